//! The 2D context of a canvas, and the lines that are drawn with it. Knows nothing of what they stand for.

use netsplit_view::layout::Point;
use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

/// How many of the screen's pixels make one of the page's.
pub(crate) fn pixel_ratio() -> f64 {
    leptos::prelude::window().device_pixel_ratio().max(1.0)
}

/// Context: how much a CSS transform enlarges the stage. Its canvas needs that many more pixels to stay sharp.
#[derive(Clone, Copy)]
pub(crate) struct Enlargement(pub(crate) leptos::prelude::Signal<f64>);

/// A canvas's 2D context, which draws in the page's pixels.
pub(crate) struct Surface {
    pub(crate) pen: CanvasRenderingContext2d,
    /// The canvas's size in the screen's pixels.
    pub(crate) size: (u32, u32),
    pub(crate) ratio: f64,
}

impl Surface {
    /// Gives a canvas a size, which also resets it. `None` if the browser provides no context.
    pub(crate) fn new(canvas: &HtmlCanvasElement, size: (u32, u32), ratio: f64) -> Option<Self> {
        canvas.set_width(size.0);
        canvas.set_height(size.1);
        let pen: CanvasRenderingContext2d = canvas.get_context("2d").ok().flatten()?.unchecked_into();
        let _ = pen.scale(ratio, ratio);
        Some(Self { pen, size, ratio })
    }

    pub(crate) fn clear(&self) {
        self.pen.clear_rect(0.0, 0.0, f64::from(self.size.0), f64::from(self.size.1));
    }
}

/// Draws a line through some points, with round ends. A short, wide one is a dot or a pill.
pub(crate) fn stroke_through(pen: &CanvasRenderingContext2d, points: &[Point], width: f32, colour: &str) {
    pen.set_stroke_style_str(colour);
    pen.set_line_width(f64::from(width));
    pen.begin_path();
    points.iter().for_each(|point| pen.line_to(f64::from(point.x), f64::from(point.y)));
    pen.stroke();
}
