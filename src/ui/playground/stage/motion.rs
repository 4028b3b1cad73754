//! Paints what moves on a canvas above the stage, once per animation frame. The view model decides every shape.

use std::f64::consts::{FRAC_PI_2, TAU};

use leptos::html::Canvas;
use leptos::prelude::*;
use netsplit_view::layout::{Layout, Point};
use netsplit_view::stage::motion::figure::{Badge, Paint, Setting, Shape};
use web_sys::CanvasRenderingContext2d;

use super::hints::covered_rects;
use super::layout_state::LayoutState;
use super::mechanisms::visible_mechanisms;
use crate::ui::kit::canvas::{prepare_context, stroke_through};
use crate::ui::kit::canvas_colours::{Palette, use_palette};
use crate::ui::kit::text_width::measure;
use crate::ui::playground::run_state::use_run_state;

/// The margin around a token that sets it off from the lines behind it, in pixels.
const MARGIN: f32 = 2.0;
/// The room that a tick takes beside a text.
const TICK_WIDTH: f32 = 12.0;
/// The only font size of the canvas, from which texts are scaled. Setting a font makes the browser recalculate the page's styles.
const FONT_SIZE: f32 = 16.0;

/// The canvas with the tokens, rings and pips.
#[component]
pub(super) fn MotionCanvas() -> impl IntoView {
    let (run_state, placing) = (use_run_state(), expect_context::<LayoutState>());
    let (canvas, palette) = (NodeRef::<Canvas>::new(), use_palette());
    let mechanisms = Memo::new(move |_| visible_mechanisms(run_state));
    let taken = Memo::new(move |_| covered_rects(&mechanisms.read(), &placing.layout.read()));
    // The line among the pips would give away a question about the quorum.
    let hides_pips = Memo::new(move |_| run_state.guided.hides_outcomes.get() || run_state.hides_after().is_some());
    Effect::new(move |_| {
        let (layout, taken, palette) = (placing.layout.get(), taken.read(), palette.read());
        let setting = Setting {
            layout: &layout,
            measure: &measure,
            taken: &taken,
            hovered: run_state.hovered.get(),
            shows_pips: !hides_pips.get(),
        };
        paint_all(canvas, &run_state.motion.read().shapes(&setting), &layout, &palette);
    });
    view! { <canvas node_ref=canvas class="messages" aria-hidden="true"></canvas> }
}

/// Replaces what is on a canvas.
fn paint_all(canvas: NodeRef<Canvas>, shapes: &[Shape], layout: &Layout, palette: &Palette) {
    let size = (f64::from(layout.size.width), f64::from(layout.size.height));
    let Some(pen) = canvas.get().and_then(|canvas| prepare_context(&canvas, size)) else { return };
    // A canvas forgets these settings when its size changes.
    if pen.text_align() != "center" {
        pen.set_line_cap("round");
        pen.set_line_join("round");
        pen.set_text_align("center");
        pen.set_font(&format!("bold {FONT_SIZE}px {}", palette.font));
    }
    let painter = Painter { pen, palette };
    shapes.iter().for_each(|shape| painter.paint(shape));
}

struct Painter<'a> {
    pen: CanvasRenderingContext2d,
    palette: &'a Palette,
}

impl Painter<'_> {
    fn paint(&self, shape: &Shape) {
        let pen = &self.pen;
        match shape {
            Shape::Line { points, width, paint, opacity } => {
                pen.set_global_alpha(f64::from(*opacity));
                stroke_through(pen, points, *width, self.palette.colour(*paint));
            }
            Shape::Polygon { points, paint, opacity } => {
                pen.set_global_alpha(f64::from(*opacity));
                stroke_through(pen, points, 1.0, self.palette.colour(*paint));
                pen.set_fill_style_str(self.palette.colour(*paint));
                pen.fill();
            }
            Shape::Arc { centre, radius, share, width, paint, opacity } => {
                let [x, y, radius, share] = [centre.x, centre.y, *radius, *share].map(f64::from);
                pen.set_global_alpha(f64::from(*opacity));
                pen.set_stroke_style_str(self.palette.colour(*paint));
                pen.set_line_width(f64::from(*width));
                pen.begin_path();
                let _ = pen.arc(x, y, radius, -FRAC_PI_2, share * TAU - FRAC_PI_2);
                pen.stroke();
            }
            Shape::Gap(rect) => pen.clear_rect(rect.x.into(), rect.y.into(), rect.width.into(), rect.height.into()),
            Shape::Badge(badge) => {
                pen.save();
                let _ = pen.translate(f64::from(badge.centre.x), f64::from(badge.centre.y));
                let _ = pen.rotate(f64::from(badge.turn).to_radians());
                let _ = pen.scale(f64::from(badge.scale), f64::from(badge.scale));
                pen.set_global_alpha(f64::from(badge.opacity));
                self.badge_outline(badge);
                self.badge_content(badge);
                pen.restore();
            }
        }
    }

    /// Fills a badge's outline around the origin, grown by a margin. It stays the current path.
    fn fill_capsule(&self, badge: &Badge, margin: f32, colour: &str) {
        let (straight, radius) = (f64::from(badge.width - badge.height) / 2.0, f64::from(badge.height / 2.0 + margin));
        self.pen.begin_path();
        let _ = self.pen.arc(straight, 0.0, radius, -FRAC_PI_2, FRAC_PI_2);
        let _ = self.pen.arc(-straight, 0.0, radius, FRAC_PI_2, -FRAC_PI_2);
        self.pen.close_path();
        self.pen.set_fill_style_str(colour);
        self.pen.fill();
    }

    fn badge_outline(&self, badge: &Badge) {
        let pen = &self.pen;
        if badge.has_margin {
            self.fill_capsule(badge, MARGIN, self.palette.colour(Paint::Card));
        }
        self.fill_capsule(badge, 0.0, self.palette.colour(badge.fill));
        let Some((paint, width)) = badge.edge else { return };
        if badge.is_dashed {
            pen.set_line_cap("butt");
            let _ = pen.set_line_dash(&js_sys::Array::of2(&4.0.into(), &2.6.into()));
        }
        pen.set_stroke_style_str(self.palette.colour(paint));
        pen.set_line_width(f64::from(width));
        pen.stroke();
    }

    fn badge_content(&self, badge: &Badge) {
        let (pen, ink, has_text) = (&self.pen, self.palette.colour(badge.ink), !badge.text.is_empty());
        if badge.has_tick {
            let x = if has_text { TICK_WIDTH - badge.width / 2.0 } else { 0.0 };
            let tick = [(-3.6, 0.2), (-1.1, 2.8), (3.7, -2.6)].map(|(right, down)| Point::new(x + right, down));
            stroke_through(pen, &tick, 2.0, ink);
        }
        if has_text {
            let (x, scale) = (if badge.has_tick { TICK_WIDTH / 2.0 } else { 0.0 }, badge.font_size / FONT_SIZE);
            let _ = pen.scale(f64::from(scale), f64::from(scale));
            pen.set_fill_style_str(ink);
            let _ = pen.fill_text(&badge.text, f64::from(x / scale), f64::from(0.35 * FONT_SIZE));
        }
    }
}
