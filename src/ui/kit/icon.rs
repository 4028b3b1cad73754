//! Icons. Their drawings are in `index.html`, once each.

use leptos::prelude::*;

/// An icon beside a text that says the same, so it is hidden from screen readers.
#[component]
pub(crate) fn Icon(#[prop(into)] name: Signal<&'static str>) -> impl IntoView {
    view! {
        <svg class="icon" width="16" height="16" aria-hidden="true" focusable="false">
            <use href=move || format!("#i-{}", name.get())></use>
        </svg>
    }
}
