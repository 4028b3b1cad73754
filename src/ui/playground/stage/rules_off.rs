//! A warning above a stage whose cluster runs with some of its rules switched off, so that it is not taken for the correct
//! protocol. The element exists before it has any text, so that screen readers announce the text.

use leptos::prelude::*;
use netsplit_view::panels::disabled_rules;

use crate::ui::playground::run_state::use_run_state;

/// A warning that the cluster runs with some of its protocol's rules switched off; empty if none is.
#[component]
pub(crate) fn RulesOff() -> impl IntoView {
    let run_state = use_run_state();
    let words = Memo::new(move |_| {
        run_state.tracked_scenario().and_then(|scenario| disabled_rules::disabled_rules_warning(&scenario.system))
    });
    // A slide leaves out the consequences, which are the last sentence.
    let sentences = move || {
        let mut rules = words.get()?;
        let consequences = rules.split_off(rules.rfind(". ").map_or(rules.len(), |at| at + 1));
        Some(view! { {rules} <span class="consequences">{consequences}</span> })
    };
    view! { <p class="rules-off" role="status" id=format!("{}rules-off", run_state.id_prefix)>{sentences}</p> }
}
