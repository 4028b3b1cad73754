//! Whether the clients' history is linearizable: whether a single copy could have given the same answers, and in which order.

use leptos::prelude::*;
use netsplit_guide::glossary;
use netsplit_session::lesson::Reading as Asked;
use netsplit_view::panels::readings::{LinearizabilityReport, LinearizabilityResult, Readings};
use netsplit_view::trace::lost::ReadCoverage;

use super::parts::{figure, seek_button, select_button};
use super::{Meters, MetricContext, MetricSpec, any_system};
use crate::ui::kit::glossary::Term;
use crate::ui::playground::run_state::RunState;
use crate::ui::playground::side_panel::see_why::see_why;

/// The metrics panel's consistency section: whether the clients' history is linearizable.
pub(super) const METRIC: MetricSpec = MetricSpec {
    title: "Consistency",
    selectors: &[(Asked::Consistency, any_system)],
    // While nobody has read, no answer can be wrong.
    has_value: |all| {
        all.read_coverage != ReadCoverage::NoReads
            || matches!(all.consistency.verdict, LinearizabilityResult::NotLinearizable(_))
    },
    view: |shown| view! { <VerdictView shown /> }.into_any(),
};

/// Shows whether a run's history is linearizable and, on request, an order of operations that explains it.
#[component]
fn VerdictView(shown: MetricContext) -> impl IntoView {
    let MetricContext { run_state, readings, meters: taken } = shown;
    // A memo of its own, so that the button keeps the focus while other readings change.
    let consistency = Memo::new(move |_| {
        readings.read().as_ref().map(|all| (all.consistency.clone(), all.read_coverage, all.has_lost_writes()))
    });
    view! {
        {move || consistency.get().map(|(it, readers, has_lost)| render_verdict(run_state, &it, (readers, has_lost), taken))}
        <Linearization run_state readings taken />
    }
}

/// Renders the linearizability verdict. `readers` says whether any read could have exposed a problem, `has_lost`
/// whether an acknowledged write was lost, and `taken` holds the toggle for showing the order.
fn render_verdict(
    run_state: RunState,
    it: &LinearizabilityReport,
    (readers, has_lost): (ReadCoverage, bool),
    taken: Meters,
) -> AnyView {
    let checked = match it.checked {
        1 => "1 operation checked".to_owned(),
        count => format!("{count} operations checked"),
    };
    match &it.verdict {
        LinearizabilityResult::NoOperations => ().into_any(),
        LinearizabilityResult::Linearizable if readers == ReadCoverage::NoReadsSinceLoss => {
            view! { {figure("", "no reads since")} <p class="detail">"No response has revealed the loss yet."</p> }
                .into_any()
        }
        // A history can be linearizable even though an acknowledged write is lost, so don't present it as good news.
        LinearizabilityResult::Linearizable if has_lost => {
            let words = " The responses are consistent with each other, but an acknowledged write is lost.";
            view! { {figure("", "no wrong response yet")} <p class="detail">{checked} "." {words}</p> }.into_any()
        }
        LinearizabilityResult::Linearizable => {
            let label = move || if taken.shows_order.get() { "hide the order" } else { "show the order" };
            view! {
                <p class="figure promised"><Term word="linearizable" place="reading">{glossary::meaning("linearizable")}</Term></p>
                <p class="detail">
                    {checked} " · "
                    <button
                        type="button"
                        class="link"
                        aria-expanded=move || if taken.shows_order.get() { "true" } else { "false" }
                        on:click=move |_| taken.shows_order.update(|shown| *shown = !*shown)
                    >
                        {label}
                    </button>
                </p>
            }
            .into_any()
        }
        LinearizabilityResult::NotLinearizable(offender) => {
            let not_promised = it.why_not_guaranteed();
            view! {
                {figure("broken", "not linearizable")}
                <p class="detail">
                    "This response isn't linearizable: "
                    {seek_button(run_state, offender.description.clone(), offender.at, Some(offender.op))} ". " {not_promised} " "
                    {see_why(run_state)}
                </p>
            }
            .into_any()
        }
        LinearizabilityResult::Undecided(why) => {
            view! { {figure("unknown", "not decided")} <p class="detail">{checked} ", but " {why.clone()} "."</p> }
                .into_any()
        }
    }
}

/// An order of the operations that explains every response, shown on request.
#[component]
fn Linearization(run_state: RunState, readings: Memo<Option<Readings>>, taken: Meters) -> impl IntoView {
    let is_good = move || {
        readings.read().as_ref().is_some_and(|all| {
            // Without its button, the order could not be hidden again.
            all.consistency.verdict == LinearizabilityResult::Linearizable && all.read_coverage == ReadCoverage::Covered
        })
    };
    let order = Memo::new(move |_| {
        let _ = readings.read();
        if taken.shows_order.get() && is_good() { taken.linearization(run_state) } else { Vec::new() }
    });
    move || {
        let order = order.get();
        (!order.is_empty()).then(|| {
            let rows = order
                .into_iter()
                .map(|(op, words)| view! { <li>{select_button(run_state, words, op)}</li> })
                .collect_view();
            view! {
                <p class="detail">"One order that explains every response, latest last:"</p>
                <ol class="order">{rows}</ol>
            }
        })
    }
}
