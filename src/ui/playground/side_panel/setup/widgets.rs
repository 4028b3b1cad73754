//! The buttons, steppers and switches of the Setup tab. They are rebuilt in place when the run changes, so they keep the
//! keyboard focus.

use leptos::prelude::*;
use netsplit_guide::setup::Change;

use super::change_setup;
use crate::ui::playground::run_state::RunState;

/// A button that makes a change. Without one, it is disabled but stays focusable. `is_pressed` makes it one of several
/// options.
pub(super) fn button(
    run_state: RunState,
    name: &'static str,
    detail: &'static str,
    is_pressed: Option<bool>,
    change: Option<Change>,
) -> AnyView {
    let word = |is: bool| if is { "true" } else { "false" };
    let disabled = word(change.is_none());
    let press = move |_| {
        if let Some(change) = change.clone() {
            change_setup(run_state, change);
        }
    };
    view! {
        <button type="button" aria-pressed=is_pressed.map(word) aria-disabled=disabled on:click=press>
            <b>{name}</b> " " <small>{detail}</small>
        </button>
    }
    .into_any()
}

/// A number from 1 to `max` between a minus and a plus button, whose accessible names are `more` and `fewer`.
pub(super) fn stepper(
    run_state: RunState,
    [more, fewer]: [&'static str; 2],
    value: u8,
    max: u8,
    change: &dyn Fn(u8) -> Change,
) -> AnyView {
    // The style sheet draws the signs, and leaves the names to screen readers.
    view! {
        <div class="setup-stepper">
            {button(run_state, fewer, "", None, (value > 1).then(|| change(value - 1)))}
            <output>{value.to_string()}</output>
            {button(run_state, more, "", None, (value < max).then(|| change(value + 1)))}
        </div>
    }
    .into_any()
}

/// A labelled switch with an explanation.
pub(super) fn switch(
    run_state: RunState,
    name: &'static str,
    explanation: String,
    is_on: bool,
    change: fn(bool) -> Change,
) -> AnyView {
    view! {
        <label class="setup-switch">
            <b>{run_state.reword(name)}</b> " " <small>{run_state.reword(&explanation)}</small>
            <input type="checkbox" role="switch" prop:checked=is_on on:change=move |_| change_setup(run_state, change(!is_on)) />
        </label>
    }
    .into_any()
}
