//! The counts of request outcomes under each of two compared runs.

use leptos::prelude::*;
use netsplit_view::client_cards::{ResponseCounter, response_counters};

use crate::ui::details::SharedMetrics;
use crate::ui::run_state::use_run_state;

/// The counts of request outcomes so far. `side` is 0 for the main run and 1 for the comparison run.
#[component]
pub(crate) fn Tallies(#[prop(optional)] side: usize) -> impl IntoView {
    let (run_state, measured) = (use_run_state(), expect_context::<SharedMetrics>());
    let all = Memo::new(move |_| {
        let comparison = run_state.comparison.get().map(|comparison| comparison.run_state).filter(|_| side == 1);
        let readings = if side == 1 { measured.readings.comparison } else { measured.readings.main };
        let readings = readings.read();
        let counted = readings.as_ref().and_then(|readings| {
            comparison.unwrap_or(run_state).with_playback(|playback| response_counters(playback, readings))
        });
        counted.filter(|_| !run_state.guided.hides_outcomes.get()).unwrap_or_default()
    });
    let one =
        |tally: ResponseCounter| view! { <li class=tally.status.class()><b>{tally.count}</b> " " {tally.label}</li> };
    view! { <ul class="tallies" aria-label="So far">{move || all.get().into_iter().map(one).collect_view()}</ul> }
}
