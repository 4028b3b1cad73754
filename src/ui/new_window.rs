//! Links that open in a new window. Inside a frame, the browser may refuse that; then the address is shown to be copied.

use leptos::ev::MouseEvent;
use leptos::prelude::*;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{HtmlAnchorElement, Window};

use super::lab::{Dialog, Lab};

/// The page that has this one in a frame.
pub(crate) fn host() -> Option<Window> {
    let own = window();
    own.parent().ok().flatten().filter(|parent| *parent != own)
}

/// Opens a link of a frame outside of it, whatever else it would do.
pub(crate) fn open(lab: Lab, event: &MouseEvent, link: &HtmlAnchorElement) {
    event.prevent_default();
    // With `noopener`, the result would be null whether a window opened or not.
    match window().open_with_url_and_target(&link.href(), "_blank").ok().flatten() {
        Some(opened) => drop(opened.set_opener(&JsValue::NULL)),
        None => lab.dialog.set(Some(Dialog::Elsewhere(link.href()))),
    }
}

/// Handles a click on such a link. Outside of frames, and with a modifier key, the browser follows the link itself.
pub(crate) fn follow(lab: Lab, event: &MouseEvent) {
    let has_key = event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key();
    let link = event.current_target().and_then(|link| link.dyn_into::<HtmlAnchorElement>().ok());
    if let Some(link) = link.filter(|_| host().is_some() && !has_key) {
        open(lab, event, &link);
    }
}
