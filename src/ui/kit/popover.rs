//! A button that opens a small panel above itself. The panel closes on Escape or when it loses the focus.

use leptos::html::{Button, Div};
use leptos::prelude::*;
use wasm_bindgen::JsCast;

/// A button that opens a small panel above itself, which closes on Escape or when it loses the focus.
#[component]
pub(crate) fn Popover(
    /// What the panel is for.
    name: &'static str,
    /// The button's accessible name.
    #[prop(into)]
    label: Signal<String>,
    /// The button's visible content.
    #[prop(into)]
    face: ViewFn,
    is_open: RwSignal<bool>,
    children: ChildrenFn,
) -> impl IntoView {
    let (key, panel) = (NodeRef::<Button>::new(), NodeRef::<Div>::new());
    let leave = move |event: web_sys::FocusEvent| {
        let to = event.related_target().and_then(|to| to.dyn_into::<web_sys::Node>().ok());
        let is_inside = panel.get_untracked().is_some_and(|panel| panel.contains(to.as_ref()));
        let is_key = key.get_untracked().is_some_and(|key| key.contains(to.as_ref()));
        if !is_inside && !is_key {
            is_open.set(false);
        }
    };
    let escape = move |event: web_sys::KeyboardEvent| {
        if event.key() == "Escape" && is_open.get_untracked() {
            event.stop_propagation();
            is_open.set(false);
            key.get_untracked().map(|key| key.focus());
        }
    };
    view! {
        <div class="popover" on:keydown=escape on:focusout=leave>
            <button
                type="button"
                class="key"
                node_ref=key
                aria-label=label
                aria-expanded=move || if is_open.get() { "true" } else { "false" }
                on:click=move |_| is_open.update(|open| *open = !*open)
            >
                {face.run()}
            </button>
            <Show when=move || is_open.get()>
                <div class="panel-above" node_ref=panel tabindex="-1" role="group" aria-label=name>{children()}</div>
            </Show>
        </div>
    }
}
