//! The buttons that act on the whole network. Whatever acts on one node, link or client is in its menu.

use leptos::prelude::*;
use netsplit_session::lesson::Tool;

use crate::ui::interventions::heal_all;
use crate::ui::run_state::{Dialog, use_run_state};

/// The buttons that partition the network and heal it, as far as a lesson allows them.
#[component]
pub(crate) fn NetworkButtons() -> impl IntoView {
    let run_state = use_run_state();
    view! {
        <div class="network-buttons" role="group" aria-label="Network">
            <button type="button" hidden=move || !run_state.allows(Tool::Partition) on:click=move |_| run_state.dialog.set(Some(Dialog::Partition))>"Partition…"</button>
            <button type="button" hidden=move || !run_state.allows(Tool::Heal) on:click=move |_| heal_all(run_state)>"Heal all"</button>
        </div>
    }
}
