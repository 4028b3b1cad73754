//! Measures text as the browser draws it. The system picks the font, and DejaVu Sans is a quarter wider than Arial, so
//! text that must fit a shape is measured rather than estimated from its length.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use leptos::prelude::document;
use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use super::text_size::root_style;

/// How many widths are kept. Values keep changing, so the cache starts again when it is full.
const MAX_CACHED_WIDTHS: usize = 1_024;

/// Measures text widths at one font size, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Ruler(pub(crate) f32);

/// The page's font, and an off-screen canvas for measuring text in it.
struct MeasuringCanvas {
    context: CanvasRenderingContext2d,
    font_family: String,
    /// The size and weight last set on the context. Setting them costs as much as measuring a text.
    current_font: Cell<Option<(f32, bool)>>,
    /// Widths by the font size's bits, boldness and text. Most texts are measured again on every update.
    widths: RefCell<BTreeMap<(u32, bool, String), f32>>,
}

impl MeasuringCanvas {
    /// Creates a detached canvas that measures text in the page's font, or `None` if the browser can't provide one.
    fn create() -> Option<MeasuringCanvas> {
        let canvas: HtmlCanvasElement = document().create_element("canvas").ok()?.unchecked_into();
        let pen = canvas.get_context("2d").ok()??.unchecked_into();
        let family = root_style("--font");
        let text = if family.trim().is_empty() { "sans-serif" } else { family.trim() };
        Some(MeasuringCanvas {
            context: pen,
            font_family: text.to_owned(),
            current_font: Cell::new(None),
            widths: RefCell::default(),
        })
    }

    /// The width of the text in pixels at this font size and weight. Results are cached.
    fn width(&self, text: &str, size: f32, is_bold: bool) -> Option<f32> {
        let (key, mut widths) = ((size.to_bits(), is_bold, text.to_owned()), self.widths.borrow_mut());
        if let Some(&width) = widths.get(&key) {
            return Some(width);
        }
        if self.current_font.replace(Some((size, is_bold))) != Some((size, is_bold)) {
            self.context.set_font(&format!("{}{size}px {}", if is_bold { "bold " } else { "" }, self.font_family));
        }
        let width = self.context.measure_text(text).ok()?.width() as f32;
        if widths.len() >= MAX_CACHED_WIDTHS {
            widths.clear();
        }
        widths.insert(key, width);
        Some(width)
    }
}

impl Ruler {
    /// The width of a text in the regular weight, in pixels.
    pub(crate) fn plain_width(self, text: &str) -> f32 {
        measure(text, self.0, false)
    }

    /// The width of a text in bold, in pixels.
    pub(crate) fn bold_width(self, text: &str) -> f32 {
        measure(text, self.0, true)
    }
}

/// The width of a text at a font size, in pixels.
#[expect(clippy::disallowed_types, reason = "the page's fonts are found once, and are no part of any run")]
pub(crate) fn measure(text: &str, size: f32, is_bold: bool) -> f32 {
    thread_local! {
        static CANVAS: Option<MeasuringCanvas> = MeasuringCanvas::create();
    }
    let measured = CANVAS.with(|canvas| canvas.as_ref()?.width(text, size, is_bold));
    // Without a canvas, as wide as in the widest of the usual fonts.
    measured.unwrap_or_else(|| text.chars().count() as f32 * size * 0.7)
}
