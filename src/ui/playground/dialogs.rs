//! The dialogs. They are native `<dialog>` elements: the browser handles focus, Escape and the backdrop.

pub(crate) mod file;
pub(crate) mod keyboard_help;
pub(crate) mod partition_preview;
pub(crate) mod preferences;
pub(crate) mod share;
pub(crate) mod share_run;

use leptos::prelude::*;

use self::partition_preview::PartitionDialog;
use super::run_state::{Dialog, use_run_state};
use crate::ui::kit::copy_field::CopyField;
use crate::ui::kit::modal::modal;
use crate::ui::playground::later::awaited_view;
use crate::ui::playground::page_panels::PagePanel;
use crate::ui::playground::side_by_side::ComparisonDialog;
use keyboard_help::KeyboardHelp;
use preferences::Preferences;
pub(crate) use share_run::{page_url, share_url};

/// Renders whichever modal dialog is open, such as sharing, keyboard help or preferences.
#[component]
pub(crate) fn Dialogs() -> impl IntoView {
    let run_state = use_run_state();
    move || run_state.dialog.get().map(|dialog| awaited_view(move |code| (code.dialog)(dialog.clone())))
}

pub(crate) fn render_dialog(dialog: Dialog) -> AnyView {
    let run_state = use_run_state();
    let (title, body) = match dialog {
        Dialog::Partition => ("Partition the network", view! { <PartitionDialog /> }.into_any()),
        Dialog::Share => return share_run::run_dialog(run_state),
        Dialog::Keyboard => ("Keyboard", view! { <KeyboardHelp /> }.into_any()),
        Dialog::Preferences => ("Preferences", view! { <Preferences /> }.into_any()),
        Dialog::Comparison => ("A second run beside this one", view! { <ComparisonDialog /> }.into_any()),
        Dialog::BlockedWindow(address) => ("No new window", view! { <BlockedWindow address /> }.into_any()),
        Dialog::HandIn(file, tasks) => ("Hand in", PagePanel::HandIn(file, tasks).view()),
    };
    modal(title, body, Callback::new(move |()| run_state.dialog.set(None))).into_any()
}

/// Shown when the browser refused to open a link in a new window.
#[component]
fn BlockedWindow(address: String) -> impl IntoView {
    view! {
        <p>"This browser, or the page around this one, does not allow new windows here. Open this address yourself:"</p>
        <CopyField label="Address" text=address id="elsewhere" />
    }
}
