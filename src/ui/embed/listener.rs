//! Hears what the page around the scene says. Nobody else is heard, and no more than anybody can mean: what is too long, or comes too
//! often, is refused with a reason.

use js_sys::{Array, Object, Reflect};
use leptos::prelude::*;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::MessageEvent;

use super::events_to_host::{self, Trouble};
use super::message::{Letter, TooLong};
use super::{Scene, commands_from_host, remote};
use crate::ui::time_slice;

/// The most messages that are heard in a second.
const A_SECOND: u32 = 60;

/// How many came in the current second, and when that began.
type Count = StoredValue<(f64, u32)>;

pub(super) fn listen(scene: Scene) {
    let count: Count = StoredValue::new((0.0, 0));
    // What was said before the program was there.
    for event in heard() {
        hear(scene, count, &event);
    }
    let handle = window_event_listener(leptos::ev::message, move |event| hear(scene, count, &event));
    on_cleanup(move || handle.remove());
}

/// The messages that the page's script kept until now.
fn heard() -> Vec<MessageEvent> {
    let script = Reflect::get(&window(), &"netsplit".into()).unwrap_or(JsValue::UNDEFINED);
    let stop =
        Reflect::get(&script, &"hearNoMore".into()).ok().and_then(|stop| stop.dyn_into::<js_sys::Function>().ok());
    let kept = stop.and_then(|stop| stop.call0(&JsValue::UNDEFINED).ok());
    kept.map(|kept| Array::from(&kept).iter().filter_map(|event| event.dyn_into().ok()).collect()).unwrap_or_default()
}

fn hear(scene: Scene, count: Count, event: &MessageEvent) {
    let is_parent = scene.driver().zip(event.source()).is_some_and(|(parent, source)| Object::is(&parent, &source));
    if !is_parent {
        return;
    }
    // Files and sandboxed pages all have the origin "null": it names nobody.
    let wanted = scene.wishes.with_value(|wishes| wishes.origin.clone());
    if wanted.is_some_and(|wanted| wanted == "null" || !wanted.eq_ignore_ascii_case(&event.origin())) {
        return;
    }
    let data = event.data();
    let dialect = data.as_string().unwrap_or_default();
    match dialect.trim() {
        "slide:start" => return enter(scene),
        "slide:stop" => return leave(scene),
        _ => {}
    }
    let letter = match Letter::read(&data) {
        Ok(Some(letter)) => letter,
        // A host page may have much to say that is not for a scene.
        Ok(None) => return,
        Err(TooLong) => {
            return events_to_host::tell_trouble(
                scene,
                Trouble::Size,
                "A message has more than 65536 characters",
                None,
            );
        }
    };
    let now = time_slice::now();
    let (began, said) = count.get_value();
    let (began, said) = if now - began > 1_000.0 { (now, 1) } else { (began, said + 1) };
    count.set_value((began, said));
    if said > A_SECOND {
        if said == A_SECOND + 1 {
            events_to_host::tell_trouble(
                scene,
                Trouble::Rate,
                "More than 60 messages in a second: the rest is not heard",
                None,
            );
        }
        return;
    }
    commands_from_host::carry_out(scene, &letter);
}

/// The slide was entered.
fn enter(scene: Scene) {
    scene.is_left.set_value(false);
    scene.rests.set_value(true);
    remote::appear(scene);
}

/// It was left.
fn leave(scene: Scene) {
    scene.is_left.set_value(true);
    scene.aim.set_value(None);
    remote::vanish(scene);
    scene.rests.set_value(false);
    if scene.wishes.with_value(|wishes| wishes.starts_over) {
        remote::start_over(scene);
    }
}
