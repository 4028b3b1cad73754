//! Whether the scene is in sight. One that is not costs nothing: it stands still, and goes on when it is seen again.

use leptos::prelude::*;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{IntersectionObserver, IntersectionObserverEntry};

use super::{Scene, events_to_host, remote};

pub(super) fn follow(scene: Scene) {
    let notice = move |entries: js_sys::Array| {
        let Some(last) = entries.iter().last().and_then(|entry| entry.dyn_into::<IntersectionObserverEntry>().ok())
        else {
            return;
        };
        let is_seen = last.is_intersecting();
        if scene.is_seen.try_get_untracked().flatten() == Some(is_seen) {
            return;
        }
        scene.is_seen.set(Some(is_seen));
        if is_seen {
            remote::appear(scene)
        } else {
            remote::vanish(scene)
        }
        events_to_host::tell_state(scene);
    };
    let notice = Closure::<dyn FnMut(js_sys::Array)>::new(notice);
    if let Ok(observer) = IntersectionObserver::new(notice.as_ref().unchecked_ref())
        && let Some(root) = document().document_element()
    {
        observer.observe(&root);
    }
    notice.forget();
}
