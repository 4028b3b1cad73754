//! Keeps a list's search and scroll position in the browser's history entry, so that Back finds the list as it was.
//! The browser can't restore them itself, because the list is fetched after the page has loaded.

use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;

use crate::ui::playground::saved_cluster::is_return_visit;

/// The scroll position and the search that the user left this list with.
fn saved() -> Option<(u32, String)> {
    let state = window().history().ok()?.state().ok()?.as_string().filter(|_| is_return_visit())?;
    let (top, search) = state.split_once(' ')?;
    Some((top.parse().ok()?, search.to_owned()))
}

/// The text that the list's search field starts with.
pub(super) fn initial_search() -> String {
    saved().map(|(_, search)| search).unwrap_or_default()
}

/// Scrolls the list, which is being rendered, to where it was left.
pub(super) fn restore() {
    if let Some((top, _)) = saved() {
        request_animation_frame(move || window().scroll_to_with_x_and_y(0.0, top.into()));
    }
}

/// Restores a list page's scroll position from the browser's history entry, and saves its scroll position and search
/// text there when the user leaves the page. The search text is restored through `initial_search`.
pub(crate) fn restore_and_keep() {
    restore();
    let _ = window_event_listener_untyped("beforeunload", |_| {
        let field = document().get_element_by_id("search").map(JsCast::unchecked_into::<HtmlInputElement>);
        let top = window().scroll_y().unwrap_or_default() as u32;
        let state = format!("{top} {}", field.map(|field| field.value()).unwrap_or_default());
        let _ = window().history().and_then(|history| history.replace_state(&state.into(), ""));
    });
}
