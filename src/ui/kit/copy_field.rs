//! A read-only text field with a Copy button.

use leptos::prelude::*;
use leptos::task::spawn_local;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};

/// A text field with a button that selects and copies it. If the clipboard is blocked, the user can copy the selection
/// by hand.
#[component]
pub(crate) fn CopyField(
    /// What the text is, in a word.
    label: &'static str,
    text: String,
    id: &'static str,
    /// Whether to copy the text without a click, if the browser allows it.
    #[prop(optional)]
    at_once: bool,
) -> impl IntoView {
    let done = RwSignal::new(String::new());
    let name = label.to_lowercase();
    let copied = format!("Copied the {name}.");
    let by_hand = format!("Copying is not allowed here. The {name} is selected: copy it by hand.");
    if at_once {
        copy(text.clone(), done, copied.clone(), String::new());
    }
    let value = text.clone();
    let press = move |_| {
        let field = document().get_element_by_id(id);
        match field.map(|field| field.dyn_into::<HtmlInputElement>()) {
            Some(Ok(field)) => field.select(),
            Some(Err(field)) => drop(field.dyn_into::<HtmlTextAreaElement>().map(|field| field.select())),
            None => {}
        }
        copy(text.clone(), done, copied.clone(), by_hand.clone());
    };
    let field = if value.contains('\n') {
        view! { <textarea readonly rows="4" prop:value=value id=id></textarea> }.into_any()
    } else {
        view! { <input type="text" readonly prop:value=value id=id /> }.into_any()
    };
    view! {
        <label class="address">{label} " " {field}</label>
        <button type="button" class="go" on:click=press>"Copy the " {name}</button>
        <p role="status">{move || done.get()}</p>
    }
}

/// Copies a text to the clipboard, and sets the status `done` to `copied`, or to `or` if the browser does not allow it.
pub(crate) fn copy(text: String, done: RwSignal<String>, copied: String, or: String) {
    // Only secure contexts have a clipboard.
    if !window().is_secure_context() {
        done.set(or);
        return;
    }
    spawn_local(async move {
        let is_copied = JsFuture::from(window().navigator().clipboard().write_text(&text)).await.is_ok();
        done.try_set(if is_copied { copied } else { or });
    });
}
