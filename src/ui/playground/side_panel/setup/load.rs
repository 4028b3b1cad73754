//! The Setup tab's load control.

use leptos::prelude::*;
use netsplit_guide::setup::{Change, LOADS, Setup};

use super::change_setup;
use crate::ui::playground::run_state::RunState;

/// `None` if no client sends requests by itself.
pub(super) fn load_menu(run_state: RunState, setup: Setup) -> Option<impl IntoView> {
    let choose = move |event| change_setup(run_state, Change::Load(event_target_value(&event).parse().ok()));
    let option = |rate: u8| view! { <option value=rate.to_string() prop:selected={setup.load == Some(rate)}>{format!("{rate}/s each")}</option> };
    setup.can_take_load.then(|| {
        view! {
            <label class="setup-load" title="How many requests each client sends by itself">
                "Load"
                <select on:change=choose>
                    <option value="light" prop:selected=setup.load.is_none()>"Light"</option>
                    {LOADS.into_iter().map(option).collect_view()}
                </select>
            </label>
        }
    })
}
