//! Keys that are pressed in the frame of a slide. A remote does not know where its speaker has clicked last, so its keys go through the
//! scene and on to the deck from here too. Whoever tabs through the scene has them for what is in it.

use leptos::ev::KeyboardEvent;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::Event;

use super::remote::{self, Press};
use super::{Scene, events_to_host};

/// Listens to the remote's keys where the scene is on a slide, or hands keys on.
pub(super) fn take(scene: Scene) {
    let hands_on = scene.wishes.with_value(|wishes| wishes.hands_on_keys);
    if !scene.is_slide() && !hands_on {
        return;
    }
    let is_counted = move || hands_on && scene.is_counted.get_untracked();
    if scene.is_slide() {
        let tabs = StoredValue::new(false);
        hear_first("pointerdown", move |_| tabs.set_value(false));
        hear_first("keydown", move |event| {
            let Ok(event) = event.dyn_into::<KeyboardEvent>() else { return };
            if event.key() == "Tab" {
                tabs.set_value(true);
            }
            if tabs.get_value() || is_elsewhere(&event) {
                return;
            }
            // The other keys of remotes make the screen black.
            let is_black = matches!(event.key().as_str(), "b" | ".");
            match press_of(&event) {
                _ if is_counted() && (is_black || Press::of(&event.key()).is_some()) => {
                    remote::let_go();
                    tell(scene, &event);
                }
                Some(press) => drop(remote::take_or_hand_on(scene, press, &event.key())),
                None => return,
            }
            event.prevent_default();
            event.stop_immediate_propagation();
        });
    }
    // What nothing in the scene has a use for.
    let handle = window_event_listener(leptos::ev::keydown, move |event: KeyboardEvent| {
        if event.default_prevented() || is_elsewhere(&event) {
            return;
        }
        let key = event.key();
        match press_of(&event) {
            _ if is_counted() && !matches!(key.as_str(), "Tab" | "Enter" | " ") => tell(scene, &event),
            Some(press) if key.starts_with("Page") => {
                event.prevent_default();
                remote::take_or_hand_on(scene, press, &key);
            }
            _ => {}
        }
    });
    on_cleanup(move || handle.remove());
}

/// Hears an event before anything in the frame does. A scene lasts as long as its page.
fn hear_first(name: &str, hear: impl FnMut(Event) + 'static) {
    let hear = Closure::<dyn FnMut(Event)>::new(hear);
    let _ = window().add_event_listener_with_callback_and_bool(name, hear.as_ref().unchecked_ref(), true);
    hear.forget();
}

/// Where a key leads: Shift turns Space round, as in decks.
fn press_of(event: &KeyboardEvent) -> Option<Press> {
    match Press::of(&event.key()) {
        Some(_) if event.key() == " " && event.shift_key() => Some(Press::Back),
        press => press,
    }
}

/// Whether a key is for a field, a dialog or the browser.
fn is_elsewhere(event: &KeyboardEvent) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    let is_in_field =
        target.is_some_and(|element| element.matches("input, textarea, select, dialog *").unwrap_or(false));
    is_in_field || event.ctrl_key() || event.meta_key()
}

fn tell(scene: Scene, event: &KeyboardEvent) {
    events_to_host::tell_key(scene, &event.key(), event.key_code(), event.shift_key(), event.alt_key());
}
