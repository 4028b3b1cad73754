//! A warning above a stage whose cluster runs with some of its rules switched off, so that it is not taken for the correct
//! protocol. The element exists before it has any text, so that screen readers announce the text.

use leptos::prelude::*;
use netsplit_view::switched_off;

use crate::ui::lab::use_lab;

#[component]
pub(crate) fn RulesOff() -> impl IntoView {
    let lab = use_lab();
    let words = Memo::new(move |_| lab.running().and_then(|scenario| switched_off::words(&scenario.system)));
    view! { <p class="rules-off" role="status" id=format!("{}rules-off", lab.prefix)>{move || words.get()}</p> }
}
