//! Keeps responsive breakpoints in step with the text size preference. Media queries measure `rem` in the browser's
//! default font size and ignore the page's, so their lengths are scaled here: a window fits less text when it is
//! larger.

use leptos::prelude::{document, window};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CssMediaRule, CssRule, CssRuleList, CssStyleSheet, Event};

/// Applies a change that may alter the root font size, and scales the media queries to match.
pub(crate) fn resize(change: impl FnOnce()) {
    let before = root_font_size();
    change();
    let by = root_font_size() / before;
    if !by.is_finite() || (by - 1.0).abs() < 0.001 {
        return;
    }
    // In a sandboxed frame the page's own style sheets are cross-origin. They can't be read, so the layout stays as it
    // is.
    let sheets = document().style_sheets();
    let rules =
        (0..sheets.length()).filter_map(|at| sheets.item(at)?.dyn_into::<CssStyleSheet>().ok()?.css_rules().ok());
    rules.for_each(|rules| scale_media_rules(&rules, by));
    if let Ok(resized) = Event::new("resize") {
        let _ = window().dispatch_event(&resized);
    }
}

/// The computed value of a CSS property of the root element; empty if it has none.
pub(crate) fn root_style(name: &str) -> String {
    let style = document().document_element().and_then(|root| window().get_computed_style(&root).ok().flatten());
    style.and_then(|style| style.get_property_value(name).ok()).unwrap_or_default()
}

/// The root element's font size, in pixels.
pub(crate) fn root_font_size() -> f64 {
    root_style("font-size").trim_end_matches("px").parse().unwrap_or(16.0)
}

/// Scales the media queries of these rules and of their nested rules.
fn scale_media_rules(rules: &CssRuleList, by: f64) {
    for rule in (0..rules.length()).filter_map(|at| rules.item(at)) {
        if let Some(media) = rule.dyn_ref::<CssMediaRule>().map(CssMediaRule::media) {
            media.set_media_text(&scale_query(&media.media_text(), by));
        }
        if let Some(inner) = nested_rules(&rule) {
            scale_media_rules(&inner, by);
        }
    }
}

/// The rules nested inside a CSS rule, such as an `@media` block, if it can have any.
fn nested_rules(rule: &CssRule) -> Option<CssRuleList> {
    js_sys::Reflect::get(rule, &JsValue::from_str("cssRules")).ok()?.dyn_into().ok()
}

/// Multiplies the `rem` lengths in a media query.
fn scale_query(query: &str, by: f64) -> String {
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
    fn only_rem_lengths_are_scaled() {
        let query = "(min-width: 60.01rem) and (max-height: 42rem), (orientation: landscape) and (width < 300px)";
        let large = "(min-width: 75.0125rem) and (max-height: 52.5rem), (orientation: landscape) and (width < 300px)";
        assert_eq!(scale_query(query, 1.25), large);
        assert_eq!(scale_query(large, 0.8), query);
    }
}
