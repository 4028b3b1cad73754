//! A choice between two options of an export.

use leptos::prelude::*;

/// Two buttons, of which the second is pressed while `is_second` holds. While `is_fixed` does, the other is disabled.
pub(super) fn either(
    label: &'static str,
    names: [String; 2],
    is_second: Signal<bool>,
    is_fixed: Signal<bool>,
    choose: Callback<bool>,
) -> AnyView {
    let button = move |(name, value): (String, bool)| {
        let is_pressed = move || is_second.get() == value;
        view! {
            <button type="button" aria-pressed=move || is_pressed().to_string() disabled=move || is_fixed.get() && !is_pressed() on:click=move |_| choose.run(value)>
                {name}
            </button>
        }
    };
    view! { <div class="segmented" role="group" aria-label=label>{names.into_iter().zip([false, true]).map(button).collect_view()}</div> }
        .into_any()
}
