//! A native modal dialog, and the one that shares a page.

use leptos::html;
use leptos::prelude::*;

use crate::ui::kit::copy_field::CopyField;

/// The share dialog of a page without a run: its address.
#[component]
pub(crate) fn SharePage(is_open: RwSignal<bool>) -> impl IntoView {
    let address = window().location().href().unwrap_or_default();
    let body = view! { <CopyField label="Link" text=address id="share-link" at_once=true /> };
    modal("Share this page", body.into_any(), Callback::new(move |()| is_open.set(false)))
}

/// A native modal `<dialog>` with a title, the given content and a Close button.
pub(crate) fn modal(title: &'static str, body: AnyView, on_close: Callback<()>) -> impl IntoView {
    let dialog = NodeRef::<html::Dialog>::new();
    Effect::new(move |_| {
        if let Some(dialog) = dialog.get() {
            let _ = dialog.show_modal();
        }
    });
    let close = move |_| {
        if let Some(dialog) = dialog.get_untracked() {
            dialog.close();
        }
    };
    view! {
        <dialog node_ref=dialog aria-labelledby="dialog-title" on:close=move |_| on_close.run(())>
            <h2 id="dialog-title">{title}</h2>
            {body}
            // A button instead of a form that closes the dialog: a sandboxed frame may forbid forms.
            <div class="close">
                <button type="button" on:click=close>"Close"</button>
            </div>
        </dialog>
    }
}
