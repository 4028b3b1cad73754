//! The page's address. An exercise goes in the fragment, which browsers don't send to the host.

use leptos::prelude::*;
use wasm_bindgen::JsValue;

use super::source::{self, Source};
use super::{Page, exercise};
use crate::ui::kit::url_parameters::exercise_fragment;

const DRAFT: &str = "#draft=";

/// Stands for a file, which no address can hold.
const FILE: &str = "#file";

pub(super) const REDIS: &str = "#redis";

/// Opens what the fragment names.
pub(super) fn follow(page: Page, fragment: &str) {
    let text_after = |prefix: &str| {
        let encoded = fragment.strip_prefix(prefix)?;
        Some(js_sys::decode_uri_component(encoded).map_or_else(|_| encoded.to_owned(), String::from))
    };
    if let Some(text) = text_after(&exercise_fragment("")) {
        page.draft.set(text.clone());
        page.checks.open(Source::exercise(text), exercise::options());
    } else if let Some(text) = text_after(DRAFT) {
        page.draft.set(text);
    } else if fragment == REDIS {
        source::open_redis(page);
    }
}

/// Adds a place to the browser's history, so that Back leads to the editor with its text.
pub(super) fn enter(page: Page, fragment: Option<&str>) {
    let Ok(history) = window().history() else { return };
    let current = window().location().hash().unwrap_or_default();
    let fragment = Some(fragment.unwrap_or(FILE));
    if current.is_empty() || current.starts_with(DRAFT) {
        leave(page);
        let _ = history.push_state_with_url(&JsValue::NULL, "", fragment);
    } else {
        let _ = history.replace_state_with_url(&JsValue::NULL, "", fragment);
    }
}

/// Makes the address that of the editor.
fn leave(page: Page) {
    let fragment = format!("{DRAFT}{}", js_sys::encode_uri_component(&page.draft.read_untracked()));
    let _ = window().history().and_then(|it| it.replace_state_with_url(&JsValue::NULL, "", Some(&fragment)));
}

/// Closes the history, and returns to the first screen.
pub(super) fn close(page: Page) {
    leave(page);
    page.checks.close();
}
