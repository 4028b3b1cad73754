//! Link clicks in a scene. A link to a lesson opens in the frame with the same options, and any other opens in a new
//! window. If links are disabled, clicks do nothing.

use leptos::ev::MouseEvent;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{HtmlAnchorElement, UrlSearchParams};

use super::Scene;
use crate::ui::playground::new_window;

/// Handles link clicks in an embedded view: lessons open in the frame, other links in a new window, unless links are
/// off.
pub(super) fn handle_click(scene: Scene, event: &MouseEvent) {
    let element = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    let link = element.and_then(|element| element.closest("a[href]").ok().flatten());
    let Some(link) = link.and_then(|link| link.dyn_into::<HtmlAnchorElement>().ok()) else { return };
    if event.default_prevented() {
        return;
    }
    if scene.options.with_value(|options| options.has_no_links) {
        event.prevent_default();
        return;
    }
    let location = window().location();
    let is_inside = link.origin() == location.origin().unwrap_or_default()
        && link.pathname() == location.pathname().unwrap_or_default();
    let words = UrlSearchParams::new_with_str(&link.search()).ok();
    let lesson = words.filter(|_| is_inside && link.target().is_empty()).and_then(|words| words.get("lesson"));
    match lesson {
        Some(lesson) => {
            event.prevent_default();
            open_inside(&[("lesson", lesson)], "");
        }
        None => new_window::open(scene.run_state, event, &link),
    }
}

/// Opens the lesson or run named by the URL parameters `run` in this frame, with the same settings. `state` is a shared
/// link's fragment, with its `#`.
pub(super) fn open_inside(run: &[(&str, String)], state: &str) {
    let location = window().location();
    let Ok(words) = UrlSearchParams::new_with_str(&location.search().unwrap_or_default()) else { return };
    for name in ["lesson", "step", "option", "scenario", "system", "beside", "src", "seed", "start", "end", "positions"]
    {
        words.delete(name);
    }
    for (name, value) in run {
        words.set(name, value);
    }
    let _ = location.set_href(&format!("?{}{state}", String::from(words.to_string())));
}
