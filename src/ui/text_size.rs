//! What larger letters mean for the layout. A media query counts `rem` in the browser's letters and knows nothing of the page's
//! own. So the lengths in all queries grow with these: a window has room for fewer large letters.

use leptos::prelude::{document, window};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CssMediaRule, CssRule, CssRuleList, CssStyleSheet, Event};

/// Makes a change that may resize the letters, and lets the layout follow.
pub(crate) fn resize(change: impl FnOnce()) {
    let before = size();
    change();
    let by = size() / before;
    if !by.is_finite() || (by - 1.0).abs() < 0.001 {
        return;
    }
    // In a sandboxed frame the page's own styles are a foreign host's: they cannot be read, and the layout stays.
    let sheets = document().style_sheets();
    let rules =
        (0..sheets.length()).filter_map(|at| sheets.item(at)?.dyn_into::<CssStyleSheet>().ok()?.css_rules().ok());
    rules.for_each(|rules| stretch(&rules, by));
    if let Ok(resized) = Event::new("resize") {
        let _ = window().dispatch_event(&resized);
    }
}

/// A property of the root element as the styles have it now; empty if it has none.
pub(crate) fn root_style(name: &str) -> String {
    let style = document().document_element().and_then(|root| window().get_computed_style(&root).ok().flatten());
    style.and_then(|style| style.get_property_value(name).ok()).unwrap_or_default()
}

/// The size of the root's letters, in pixels.
pub(crate) fn size() -> f64 {
    root_style("font-size").trim_end_matches("px").parse().unwrap_or(16.0)
}

/// Stretches the queries of rules, and of the rules within them.
fn stretch(rules: &CssRuleList, by: f64) {
    for rule in (0..rules.length()).filter_map(|at| rules.item(at)) {
        if let Some(media) = rule.dyn_ref::<CssMediaRule>().map(CssMediaRule::media) {
            media.set_media_text(&stretched(&media.media_text(), by));
        }
        if let Some(inner) = within(&rule) {
            stretch(&inner, by);
        }
    }
}

fn within(rule: &CssRule) -> Option<CssRuleList> {
    js_sys::Reflect::get(rule, &JsValue::from_str("cssRules")).ok()?.dyn_into().ok()
}

/// A query whose lengths in `rem` are multiplied.
fn stretched(query: &str, by: f64) -> String {
    let mut pieces = query.split("rem").peekable();
    let mut out = String::new();
    while let Some(piece) = pieces.next() {
        if pieces.peek().is_none() {
            out += piece;
            break;
        }
        let (before, number) =
            piece.split_at(piece.trim_end_matches(|it: char| it.is_ascii_digit() || it == '.').len());
        let length = number.parse::<f64>().unwrap_or_default() * by;
        out += &format!("{before}{}rem", (length * 10_000.0).round() / 10_000.0);
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_lengths_in_letters_grow() {
        let query = "(min-width: 60.01rem) and (max-height: 42rem), (orientation: landscape) and (width < 300px)";
        let large = "(min-width: 75.0125rem) and (max-height: 52.5rem), (orientation: landscape) and (width < 300px)";
        assert_eq!(stretched(query, 1.25), large);
        assert_eq!(stretched(large, 0.8), query);
    }
}
