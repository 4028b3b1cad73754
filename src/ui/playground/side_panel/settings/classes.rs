//! The button that segmented switches consist of.

use leptos::prelude::*;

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
