//! Building blocks of readings: a figure, and buttons that lead to what a reading mentions.

use leptos::prelude::*;
use netsplit_sim::base::{OpId, SimTime};

use crate::ui::details::go_to;
use crate::ui::lab::{Lab, Selected};
use crate::ui::side_by_side::name_beside;
use crate::ui::time_labels::seconds;

pub(super) fn figure(class: &'static str, text: impl Into<String>) -> impl IntoView {
    view! { <p class=format!("figure {class}")>{text.into()}</p> }
}

/// The name of one of two runs that stand beside each other. A column has room for the short name of a class only.
pub(super) fn run_name(lab: Lab, given: Option<String>) -> String {
    let class = lab.running().and_then(|scenario| scenario.system.class(scenario.world.nodes));
    let given = given.or(class.map(|class| class.name().to_owned()));
    name_beside(given, class)
}

/// A button that seeks to a time, and selects the operation that it is about. Only the main run's can be selected.
pub(super) fn moment(lab: Lab, words: String, at: SimTime, op: Option<OpId>) -> impl IntoView + use<> {
    view! {
        <button
            type="button"
            class="link"
            on:click=move |_| {
                go_to(lab.main(), at);
                if let Some(op) = op.filter(|_| lab.prefix.is_empty()) {
                    lab.selected.set(Some(Selected::Operation(op)));
                }
            }
        >
            {words} ", at " {seconds(at)}
        </button>
    }
}

/// A button that selects an operation of the main run; only its words for one of the run beside it.
pub(super) fn select(lab: Lab, words: String, op: OpId) -> AnyView {
    if !lab.prefix.is_empty() {
        return words.into_any();
    }
    view! {
        <button type="button" class="link" on:click=move |_| lab.selected.set(Some(Selected::Operation(op)))>{words}</button>
    }
    .into_any()
}
