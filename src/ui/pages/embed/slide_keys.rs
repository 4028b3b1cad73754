//! Keys pressed inside a slide's frame. The frame may have the focus after a click, so a remote's keys must still step
//! through the scene and then reach the deck. A user who tabs through the scene keeps those keys for its controls.

use leptos::ev::KeyboardEvent;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::Event;

use super::parameters::EmbedOptions;
use super::remote::{self, RemotePress};
use super::{Scene, events_to_host};
use crate::ui::kit::url_parameters::Query;

/// Handles a presentation remote's keys, if the embedded view is on a slide or forwards keys to its host.
pub(super) fn listen_for_keys(scene: Scene) {
    let hands_on = scene.options.with_value(|options| options.forwards_keys);
    if !scene.is_slide() && !hands_on {
        return;
    }
    let is_counted = move || hands_on && scene.is_deck_driven.get_untracked();
    if scene.is_slide() {
        let tabs = StoredValue::new(false);
        listen_capturing("pointerdown", move |_| tabs.set_value(false));
        listen_capturing("keydown", move |event| {
            let Ok(event) = event.dyn_into::<KeyboardEvent>() else { return };
            if event.key() == "Tab" {
                tabs.set_value(true);
            }
            if tabs.get_value() || is_for_field_or_browser(&event) {
                return;
            }
            // Remotes also send these keys, to blank the screen.
            let is_black = matches!(event.key().as_str(), "b" | ".");
            match press_of(&event) {
                _ if is_counted() && (is_black || RemotePress::from_key(&event.key()).is_some()) => {
                    remote::release_focus();
                    send_to_deck(scene, &event);
                }
                Some(press) => drop(remote::handle_or_forward(scene, press, &event.key())),
                None => return,
            }
            event.prevent_default();
            event.stop_immediate_propagation();
        });
    }
    // Keys that nothing in the scene has handled.
    let handle = window_event_listener(leptos::ev::keydown, move |event: KeyboardEvent| {
        if event.default_prevented() || is_for_field_or_browser(&event) {
            return;
        }
        let key = event.key();
        match press_of(&event) {
            _ if is_counted() && !matches!(key.as_str(), "Tab" | "Enter" | " ") => send_to_deck(scene, &event),
            Some(press) if key.starts_with("Page") => {
                event.prevent_default();
                remote::handle_or_forward(scene, press, &key);
            }
            // A walkthrough has nothing to close, so the page that presents it may leave it.
            None if key == "Escape" && scene.is_talk() => send_to_deck(scene, &event),
            _ => {}
        }
    });
    on_cleanup(move || handle.remove());
}

/// For a page on a slide that has no steps, such as a run under load or an error. After a click into its frame, a remote's keys
/// must still change slides, except for the arrows and Space while they operate a control.
pub(crate) fn leave_keys_to_deck() {
    if !EmbedOptions::parse(&Query::pairs()).0.forwards_keys {
        return;
    }
    let _ = window_event_listener(leptos::ev::keydown, |event: KeyboardEvent| {
        let is_operating = matches!(document().query_selector(":focus-visible"), Ok(Some(_)));
        let is_free = event.key().starts_with("Page") || !is_operating;
        if let Some(press) = press_of(&event).filter(|_| is_free && !event.ctrl_key() && !event.meta_key()) {
            event.prevent_default();
            events_to_host::turn_slide(press);
        }
    });
}

/// Listens in the capture phase, before anything else in the frame. The listener is never removed, since a scene lasts
/// as long as its page.
fn listen_capturing(name: &str, hear: impl FnMut(Event) + 'static) {
    let hear = Closure::<dyn FnMut(Event)>::new(hear);
    let _ = window().add_event_listener_with_callback_and_bool(name, hear.as_ref().unchecked_ref(), true);
    hear.forget();
}

/// Whether a key moves a presentation forward or back, if at all. Shift reverses Space, as in slide decks.
fn press_of(event: &KeyboardEvent) -> Option<RemotePress> {
    match RemotePress::from_key(&event.key()) {
        Some(_) if event.key() == " " && event.shift_key() => Some(RemotePress::Back),
        press => press,
    }
}

/// Whether a key is for a field, a dialog or the browser.
fn is_for_field_or_browser(event: &KeyboardEvent) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    let is_in_field =
        target.is_some_and(|element| element.matches("input, textarea, select, dialog *").unwrap_or(false));
    is_in_field || event.ctrl_key() || event.meta_key()
}

/// Forwards a key press, with its modifiers, to the surrounding slide deck's script.
fn send_to_deck(scene: Scene, event: &KeyboardEvent) {
    events_to_host::send_key(scene, &event.key(), event.key_code(), event.shift_key(), event.alt_key());
}
