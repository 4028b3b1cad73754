//! The dialogs. They are native `<dialog>` elements: the browser handles focus, Escape and the backdrop.

pub(crate) mod embed_snippet;
pub(crate) mod file;
pub(crate) mod keyboard_help;
pub(crate) mod preferences;
pub(crate) mod share;
pub(crate) mod to_copy;

use leptos::html;
use leptos::prelude::*;

use super::lab::{Dialog, use_lab};
use crate::ui::lessons::HandIn;
use crate::ui::partition_preview::Partition;
use crate::ui::side_by_side::ChooseTwin;
use keyboard_help::Keyboard;
use preferences::Preferences;
use share::Share;
pub(crate) use share::{page_address, share_address};
use to_copy::ToCopy;

/// The open dialog.
#[component]
pub(crate) fn Dialogs() -> impl IntoView {
    let lab = use_lab();
    move || {
        lab.dialog.get().map(|dialog| {
            let (title, body) = match dialog {
                Dialog::Partition => ("Split the network", view! { <Partition /> }.into_any()),
                Dialog::Share => ("Share this run", view! { <Share /> }.into_any()),
                Dialog::Keyboard => ("Keyboard", view! { <Keyboard /> }.into_any()),
                Dialog::Preferences => ("Preferences", view! { <Preferences /> }.into_any()),
                Dialog::Twin => ("A second run beside this one", view! { <ChooseTwin /> }.into_any()),
                Dialog::Elsewhere(address) => ("No new window", view! { <Elsewhere address /> }.into_any()),
                Dialog::HandIn(homework, open) => ("Hand in", view! { <HandIn homework=*homework open /> }.into_any()),
            };
            view! { <Sheet title>{body}</Sheet> }
        })
    }
}

#[component]
fn Sheet(title: &'static str, children: Children) -> impl IntoView {
    let lab = use_lab();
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
        <dialog node_ref=dialog aria-labelledby="dialog-title" on:close=move |_| lab.dialog.set(None)>
            <h2 id="dialog-title">{title}</h2>
            {children()}
            // A button instead of a form that closes the dialog: a sandboxed frame may forbid forms.
            <div class="close">
                <button type="button" on:click=close>"Close"</button>
            </div>
        </dialog>
    }
}

/// Shown when the browser refused to open a link in a new window.
#[component]
fn Elsewhere(address: String) -> impl IntoView {
    view! {
        <p>"This browser, or the page around this one, does not allow new windows here. Open this address yourself:"</p>
        <ToCopy label="Address" text=address id="elsewhere" />
    }
}
