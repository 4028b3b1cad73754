//! The 2D context of a canvas, and the lines that are drawn with it. Knows nothing of what they stand for.

use netsplit_view::layout::Point;
use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

/// The 2D context of a canvas, cleared and scaled to the screen's pixel ratio. `None` if the browser provides no context.
pub(crate) fn prepare_context(
    canvas: &HtmlCanvasElement,
    (width, height): (f64, f64),
) -> Option<CanvasRenderingContext2d> {
    let ratio = leptos::prelude::window().device_pixel_ratio().max(1.0);
    let (w, h) = ((width * ratio) as u32, (height * ratio) as u32);
    if canvas.width() != w || canvas.height() != h {
        canvas.set_width(w);
        canvas.set_height(h);
    }
    let pen: CanvasRenderingContext2d = canvas.get_context("2d").ok().flatten()?.unchecked_into();
    let _ = pen.set_transform(ratio, 0.0, 0.0, ratio, 0.0, 0.0);
    pen.clear_rect(0.0, 0.0, width, height);
    Some(pen)
}

/// Draws a line through some points, with round ends. A short, wide one is a dot or a pill.
pub(crate) fn stroke_through(pen: &CanvasRenderingContext2d, points: &[Point], width: f32, colour: &str) {
    pen.set_stroke_style_str(colour);
    pen.set_line_width(f64::from(width));
    pen.begin_path();
    points.iter().for_each(|point| pen.line_to(f64::from(point.x), f64::from(point.y)));
    pen.stroke();
}
