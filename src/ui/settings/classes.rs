//! The PACELC class of a run as a signal, and the button that segmented switches consist of.

use leptos::prelude::*;
use netsplit_sim::protocol::Class;

use crate::ui::run_state::RunState;

/// The PACELC class of a run, as a reactive memo. `None` for a single node, or if a safety rule is switched off. While
/// no run is loaded, it keeps its last value.
pub(crate) fn class_of(run_state: RunState) -> Memo<Option<Class>> {
    let turn = Memo::new(move |_| run_state.status.get().revision);
    Memo::new(move |before: Option<&Option<Class>>| {
        turn.get();
        let now = run_state.with_playback(|playback| {
            let scenario = playback.session().scenario();
            scenario.system.class(scenario.world.nodes)
        });
        now.unwrap_or_else(|| before.copied().flatten())
    })
}

/// One option of a segmented switch. It stays pressed while selected.
#[component]
pub(crate) fn ToggleButton(
    #[prop(into)] is_on: Signal<bool>,
    #[prop(optional)] title: Option<&'static str>,
    children: Children,
) -> impl IntoView {
    view! {
        <button type="button" class:on=is_on aria-pressed=move || if is_on.get() { "true" } else { "false" } title=title>
            {children()}
        </button>
    }
}
