//! The 2D context of a canvas, and the few shapes that are drawn with it. Knows nothing of what they stand for.

use std::f64::consts::TAU;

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

/// Draws a straight line.
pub(crate) fn stroke_line(pen: &CanvasRenderingContext2d, from: (f64, f64), to: (f64, f64)) {
    pen.begin_path();
    pen.move_to(from.0, from.1);
    pen.line_to(to.0, to.1);
    pen.stroke();
}

/// Begins a path around a rectangle with rounded corners.
pub(crate) fn round_rect(pen: &CanvasRenderingContext2d, (x, y): (f64, f64), (width, height): (f64, f64), radius: f64) {
    let r = radius.min(width / 2.0).min(height / 2.0).max(0.0);
    pen.begin_path();
    let _ = pen.arc(x + r, y + r, r, TAU / 2.0, TAU * 0.75);
    let _ = pen.arc(x + width - r, y + r, r, TAU * 0.75, TAU);
    let _ = pen.arc(x + width - r, y + height - r, r, 0.0, TAU / 4.0);
    let _ = pen.arc(x + r, y + height - r, r, TAU / 4.0, TAU / 2.0);
    pen.close_path();
}
