//! Building blocks for metrics: a headline figure, and buttons that jump to what a metric mentions.

use leptos::prelude::*;
use netsplit_sim::base::{OpId, SimTime};
use netsplit_view::panels::scoreboard::seek_to_incident;

use crate::ui::kit::time_labels::format_time;
use crate::ui::playground::run_state::{RunState, Selected};
use crate::ui::playground::side_by_side::run_label;
use crate::ui::playground::side_panel::details::pause_at;

/// Renders a metric's main figure, with `class` as an extra CSS class.
pub(super) fn figure(class: &'static str, text: impl Into<String>) -> impl IntoView {
    view! { <p class=format!("figure {class}")>{text.into()}</p> }
}

/// The column label of one of two compared runs: `given` if set, otherwise the short name of its PACELC class.
pub(super) fn run_name(run_state: RunState, given: Option<String>) -> String {
    let class = run_state.tracked_scenario().and_then(|scenario| scenario.system.class(scenario.world.nodes));
    let given = given.or(class.map(|class| class.name().to_owned()));
    run_label(given, class)
}

/// A button labelled `words` that pauses playback at time `at` and selects the operation `op`. Only the main run's
/// operations can be selected.
pub(super) fn seek_button(run_state: RunState, words: String, at: SimTime, op: Option<OpId>) -> impl IntoView + use<> {
    view! {
        <button
            type="button"
            class="link"
            on:click=move |_| {
                let op = op.filter(|_| run_state.id_prefix.is_empty());
                match op.filter(|_| !run_state.guided.is_confined.get_untracked()) {
                    Some(op) => _ = run_state.update(|playback| seek_to_incident(playback, at, op)),
                    None => pause_at(run_state.main(), at),
                }
                if let Some(op) = op {
                    run_state.selected.set(Some(Selected::Operation(op)));
                }
            }
        >
            {words} ", at " {format_time(at)}
        </button>
    }
}

/// A button that selects an operation of the main run. For the comparison run it is plain text.
pub(super) fn select_button(run_state: RunState, words: String, op: OpId) -> AnyView {
    if !run_state.id_prefix.is_empty() {
        return words.into_any();
    }
    view! {
        <button type="button" class="link" on:click=move |_| run_state.selected.set(Some(Selected::Operation(op)))>{words}</button>
    }
    .into_any()
}
