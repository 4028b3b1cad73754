//! Keyboard shortcuts for play and pause, steps, undo and redo.

use leptos::prelude::*;
use netsplit_view::playback::Playback;
use wasm_bindgen::JsCast;

use super::undo_and_redo::{redo, undo};
use crate::ui::lab::Lab;
use crate::ui::prefs::{self, choice};

/// The shortcuts of playback. They work only while the stage or the cable has the focus, and can be switched off (WCAG 2.1.4). Returns
/// whether the key is one.
pub(crate) fn shortcut(lab: Lab, key: &str) -> bool {
    if prefs::chosen(choice::KEYS) == "off" {
        return false;
    }
    match key {
        "p" => lab.toggle(),
        "," => {
            lab.change(Playback::step_back);
        }
        "." => lab.step(),
        "u" => undo(lab),
        "U" => redo(lab),
        _ => return false,
    }
    true
}

/// Handles the usual shortcuts for undo and redo, wherever the focus is, except in a form field, which has an undo of its own.
pub(crate) fn undo_by_keys(lab: Lab) {
    let handle = window_event_listener(leptos::ev::keydown, move |event| {
        let is_in_field = event
            .target()
            .and_then(|target| target.dyn_into::<web_sys::Element>().ok())
            .is_some_and(|element| element.matches("input, textarea, select").unwrap_or(false));
        if is_in_field || event.alt_key() || !(event.ctrl_key() || event.meta_key()) {
            return;
        }
        match (event.key().as_str(), event.shift_key()) {
            ("z", false) => undo(lab),
            ("z" | "Z", true) | ("y", false) => redo(lab),
            _ => return,
        }
        event.prevent_default();
    });
    on_cleanup(move || handle.remove());
}
