//! Receives messages from the host page and ignores all other senders. Messages that are too long or too frequent are
//! rejected with a reason.

use js_sys::{Array, Object, Reflect};
use leptos::prelude::*;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::MessageEvent;

use super::events_to_host::{self, ErrorCode};
use super::message::{IncomingMessage, TooLong};
use super::{Scene, commands_from_host, remote};
use crate::ui::kit::time_slice;

/// The rate limit for the host's messages.
const MAX_MESSAGES_PER_SECOND: u32 = 60;

/// The rate limiter's state: when the current one-second window started, and how many messages it has had.
type RateWindow = StoredValue<(f64, u32)>;

/// Starts handling `postMessage` messages from the host page, including those that arrived while the app was loading.
pub(super) fn listen(scene: Scene) {
    let count: RateWindow = StoredValue::new((0.0, 0));
    // Messages that arrived before the WebAssembly had loaded.
    for event in take_buffered_messages() {
        handle_message(scene, count, &event);
    }
    let handle = window_event_listener(leptos::ev::message, move |event| handle_message(scene, count, &event));
    on_cleanup(move || handle.remove());
}

/// Takes the messages that the page's boot script has buffered, and stops it from buffering more.
fn take_buffered_messages() -> Vec<MessageEvent> {
    let script = Reflect::get(&window(), &"netsplit".into()).unwrap_or(JsValue::UNDEFINED);
    let stop =
        Reflect::get(&script, &"hearNoMore".into()).ok().and_then(|stop| stop.dyn_into::<js_sys::Function>().ok());
    let kept = stop.and_then(|stop| stop.call0(&JsValue::UNDEFINED).ok());
    kept.map(|kept| Array::from(&kept).iter().filter_map(|event| event.dyn_into().ok()).collect()).unwrap_or_default()
}

/// Checks a posted message's sender, origin, size and rate (tracked in `count`), then executes its command.
fn handle_message(scene: Scene, count: RateWindow, event: &MessageEvent) {
    let is_parent =
        scene.controller_window().zip(event.source()).is_some_and(|(parent, source)| Object::is(&parent, &source));
    if !is_parent {
        return;
    }
    // Files and sandboxed pages all have the origin "null", so it identifies no one.
    let wanted = scene.options.with_value(|options| options.origin.clone());
    if wanted.is_some_and(|wanted| wanted == "null" || !wanted.eq_ignore_ascii_case(&event.origin())) {
        return;
    }
    let data = event.data();
    let dialect = data.as_string().unwrap_or_default();
    match dialect.trim() {
        "slide:start" => return on_slide_entered(scene),
        "slide:stop" => return on_slide_left(scene),
        _ => {}
    }
    let message = match IncomingMessage::read(&data) {
        Ok(Some(message)) => message,
        // The host page may post many messages that aren't meant for a scene.
        Ok(None) => return,
        Err(TooLong) => {
            return events_to_host::send_error(
                scene,
                ErrorCode::TooLarge,
                "A message has more than 65536 characters",
                None,
            );
        }
    };
    let now = time_slice::now();
    let (began, said) = count.get_value();
    let (began, said) = if now - began > 1_000.0 { (now, 1) } else { (began, said + 1) };
    count.set_value((began, said));
    if said > MAX_MESSAGES_PER_SECOND {
        if said == MAX_MESSAGES_PER_SECOND + 1 {
            events_to_host::send_error(
                scene,
                ErrorCode::RateLimited,
                "More than 60 messages in a second: the rest is not heard",
                None,
            );
        }
        return;
    }
    commands_from_host::execute(scene, &message);
}

/// Starts playback when the deck reaches this slide.
fn on_slide_entered(scene: Scene) {
    scene.is_slide_inactive.set_value(false);
    scene.wants_to_play.set_value(true);
    remote::resume_if_visible(scene);
}

/// Pauses when the deck leaves this slide, and starts over if the URL asks for that.
fn on_slide_left(scene: Scene) {
    scene.is_slide_inactive.set_value(true);
    scene.preview.set_value(None);
    remote::suspend(scene);
    scene.wants_to_play.set_value(false);
    if scene.options.with_value(|options| options.restarts_on_reentry) {
        remote::start_over(scene);
    }
}
