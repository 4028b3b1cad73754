//! Links that open in a new window. Inside a frame the browser may block that, in which case the URL is shown for
//! copying.

use leptos::ev::MouseEvent;
use leptos::prelude::*;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{HtmlAnchorElement, Window};

use super::run_state::{Dialog, RunState};

/// The parent window, if this page is in a frame.
pub(crate) fn host_window() -> Option<Window> {
    let own = window();
    own.parent().ok().flatten().filter(|parent| *parent != own)
}

/// Opens a link from a frame in a new window, overriding its default action.
pub(crate) fn open(run_state: RunState, event: &MouseEvent, link: &HtmlAnchorElement) {
    event.prevent_default();
    // With `noopener`, the result would be null whether a window opened or not.
    match window().open_with_url_and_target(&link.href(), "_blank").ok().flatten() {
        Some(opened) => drop(opened.set_opener(&JsValue::NULL)),
        None => run_state.dialog.set(Some(Dialog::BlockedWindow(link.href()))),
    }
}

/// Handles a click on a link to a new window. Outside frames, or with a modifier key, the browser follows the link
/// itself.
pub(crate) fn handle_click(run_state: RunState, event: &MouseEvent) {
    let has_key = event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key();
    let link = event.current_target().and_then(|link| link.dyn_into::<HtmlAnchorElement>().ok());
    if let Some(link) = link.filter(|_| host_window().is_some() && !has_key) {
        open(run_state, event, &link);
    }
}
