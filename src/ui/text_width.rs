//! How wide texts are, as the browser draws them. The system chooses the page's font, and a text in DejaVu Sans is a quarter wider than in
//! Arial: what has to fit into a shape is measured, and never counted in letters.

use std::cell::Cell;

use leptos::prelude::document;
use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use super::text_size::root_style;

/// Measures texts of one size, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Ruler(pub(crate) f32);

/// The page's font, and a canvas that is never shown.
struct Fonts {
    pen: CanvasRenderingContext2d,
    text: String,
    /// The size and weight that the pen has: to set them costs as much as to measure a text.
    set: Cell<Option<(f32, &'static str)>>,
}

impl Fonts {
    fn find() -> Option<Fonts> {
        let canvas: HtmlCanvasElement = document().create_element("canvas").ok()?.unchecked_into();
        let pen = canvas.get_context("2d").ok()??.unchecked_into();
        let family = root_style("--font");
        let text = if family.trim().is_empty() { "sans-serif" } else { family.trim() };
        Some(Fonts { pen, text: text.to_owned(), set: Cell::new(None) })
    }
}

impl Ruler {
    pub(crate) fn plain(self, text: &str) -> f32 {
        self.measure(text, "")
    }

    pub(crate) fn bold(self, text: &str) -> f32 {
        self.measure(text, "bold ")
    }

    #[expect(clippy::disallowed_types, reason = "the page's fonts are found once, and are no part of any run")]
    fn measure(self, text: &str, weight: &'static str) -> f32 {
        thread_local! {
            static FONTS: Option<Fonts> = Fonts::find();
        }
        let measured = FONTS.with(|fonts| {
            let fonts = fonts.as_ref()?;
            if fonts.set.replace(Some((self.0, weight))) != Some((self.0, weight)) {
                fonts.pen.set_font(&format!("{weight}{}px {}", self.0, fonts.text));
            }
            Some(fonts.pen.measure_text(text).ok()?.width() as f32)
        });
        // Without a canvas, as wide as in the widest of the usual fonts.
        measured.unwrap_or_else(|| text.chars().count() as f32 * self.0 * 0.7)
    }
}

/// A text, cut off with dots if it does not fit.
pub(crate) fn shortened(text: &str, fits: impl Fn(&str) -> bool) -> String {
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
        assert_eq!(shortened("Frankfurt", within(9)), "Frankfurt");
        assert_eq!(shortened("Frankfurt", within(5)), "Fran…");
        assert_eq!(shortened("Frankfurt", within(0)), "…");
    }
}
