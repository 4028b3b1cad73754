//! Measures text as the browser draws it. The system picks the font, and DejaVu Sans is a quarter wider than Arial, so
//! text that must fit a shape is measured rather than estimated from its length.

use std::cell::Cell;

use leptos::prelude::document;
use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use super::text_size::root_style;

/// Measures text widths at one font size, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Ruler(pub(crate) f32);

/// The page's font, and an off-screen canvas for measuring text in it.
struct MeasuringCanvas {
    context: CanvasRenderingContext2d,
    font_family: String,
    /// The size and weight last set on the context. Setting them costs as much as measuring a text.
    current_font: Cell<Option<(f32, &'static str)>>,
}

impl MeasuringCanvas {
    fn create() -> Option<MeasuringCanvas> {
        let canvas: HtmlCanvasElement = document().create_element("canvas").ok()?.unchecked_into();
        let pen = canvas.get_context("2d").ok()??.unchecked_into();
        let family = root_style("--font");
        let text = if family.trim().is_empty() { "sans-serif" } else { family.trim() };
        Some(MeasuringCanvas { context: pen, font_family: text.to_owned(), current_font: Cell::new(None) })
    }
}

impl Ruler {
    /// The width of a text in the regular weight, in pixels.
    pub(crate) fn plain_width(self, text: &str) -> f32 {
        self.measure(text, "")
    }

    /// The width of a text in bold, in pixels.
    pub(crate) fn bold_width(self, text: &str) -> f32 {
        self.measure(text, "bold ")
    }

    /// The width of a text in pixels. `weight` is the prefix of the CSS font: `"bold "` or empty.
    #[expect(clippy::disallowed_types, reason = "the page's fonts are found once, and are no part of any run")]
    fn measure(self, text: &str, weight: &'static str) -> f32 {
        thread_local! {
            static FONTS: Option<MeasuringCanvas> = MeasuringCanvas::create();
        }
        let measured = FONTS.with(|fonts| {
            let fonts = fonts.as_ref()?;
            if fonts.current_font.replace(Some((self.0, weight))) != Some((self.0, weight)) {
                fonts.context.set_font(&format!("{weight}{}px {}", self.0, fonts.font_family));
            }
            Some(fonts.context.measure_text(text).ok()?.width() as f32)
        });
        // Without a canvas, as wide as in the widest of the usual fonts.
        measured.unwrap_or_else(|| text.chars().count() as f32 * self.0 * 0.7)
    }
}

/// Truncates a text with an ellipsis until it fits.
pub(crate) fn ellipsize(text: &str, fits: impl Fn(&str) -> bool) -> String {
    if fits(text) {
        return text.to_owned();
    }
    let mut letters: Vec<char> = text.chars().collect();
    while letters.pop().is_some() {
        let short: String = letters.iter().copied().chain(['…']).collect();
        if fits(&short) {
            return short;
        }
    }
    "…".to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_does_not_fit_ends_in_dots() {
        let within = |most: usize| move |text: &str| text.chars().count() <= most;
        assert_eq!(ellipsize("Frankfurt", within(9)), "Frankfurt");
        assert_eq!(ellipsize("Frankfurt", within(5)), "Fran…");
        assert_eq!(ellipsize("Frankfurt", within(0)), "…");
    }
}
