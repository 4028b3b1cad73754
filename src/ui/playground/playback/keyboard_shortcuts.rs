//! Keyboard shortcuts for play and pause, steps, undo and redo.

use leptos::prelude::*;
use netsplit_view::playback::Playback;
use wasm_bindgen::JsCast;

use super::undo_and_redo::{redo, undo};
use crate::ui::kit::prefs::{self, choice};
use crate::ui::playground::run_state::RunState;

/// Handles the playback shortcuts, and returns whether the key was one. They only work while the stage or the timeline
/// has the focus, and can be switched off (WCAG 2.1.4).
pub(crate) fn handle_shortcut(run_state: RunState, key: &str) -> bool {
    if prefs::preference(choice::KEYS) == "off" {
        return false;
    }
    match key {
        "p" => run_state.toggle_play(),
        "," => {
            run_state.update(Playback::step_back);
        }
        "." => run_state.step(),
        "u" => undo(run_state),
        "U" => redo(run_state),
        _ => return false,
    }
    true
}

/// Handles the usual shortcuts for undo and redo, wherever the focus is, except in a form field, which has an undo of its own.
pub(crate) fn listen_for_undo_keys(run_state: RunState) {
    let handle = window_event_listener(leptos::ev::keydown, move |event| {
        let is_in_field = event
            .target()
            .and_then(|target| target.dyn_into::<web_sys::Element>().ok())
            .is_some_and(|element| element.matches("input, textarea, select").unwrap_or(false));
        if is_in_field || event.alt_key() || !(event.ctrl_key() || event.meta_key()) {
            return;
        }
        match (event.key().as_str(), event.shift_key()) {
            ("z", false) => undo(run_state),
            ("z" | "Z", true) | ("y", false) => redo(run_state),
            _ => return,
        }
        event.prevent_default();
    });
    on_cleanup(move || handle.remove());
}
