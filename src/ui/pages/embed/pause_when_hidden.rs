//! Pauses a scene while it is outside the viewport, so that it costs nothing, and resumes it when it is visible again.

use leptos::prelude::*;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{IntersectionObserver, IntersectionObserverEntry};

use super::{Scene, events_to_host, remote};

/// Pauses the embedded view while it is outside the viewport, resumes it on its return, and tells the host page.
pub(super) fn observe_visibility(scene: Scene) {
    let notice = move |entries: js_sys::Array| {
        let Some(last) = entries.iter().last().and_then(|entry| entry.dyn_into::<IntersectionObserverEntry>().ok())
        else {
            return;
        };
        let is_seen = last.is_intersecting();
        if scene.is_visible.try_get_untracked().flatten() == Some(is_seen) {
            return;
        }
        scene.is_visible.set(Some(is_seen));
        if is_seen {
            remote::resume_if_visible(scene)
        } else {
            remote::suspend(scene)
        }
        events_to_host::send_state(scene);
    };
    let notice = Closure::<dyn FnMut(js_sys::Array)>::new(notice);
    if let Ok(observer) = IntersectionObserver::new(notice.as_ref().unchecked_ref())
        && let Some(root) = document().document_element()
    {
        observer.observe(&root);
    }
    notice.forget();
}
