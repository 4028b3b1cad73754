//! Paints the view model's shapes with a canvas's 2D context.

use std::f64::consts::{FRAC_PI_2, TAU};

use netsplit_view::layout::Point;
use netsplit_view::stage::motion::figure::{Badge, Paint, Shape};
use web_sys::CanvasRenderingContext2d;

use crate::ui::kit::canvas::stroke_through;
use crate::ui::kit::canvas_colours::Palette;

/// The margin around a token that sets it off from the lines behind it, in pixels.
pub(super) const MARGIN: f32 = 2.0;
/// The room that a tick takes beside a text.
const TICK_WIDTH: f32 = 12.0;
/// The only font size of a canvas, from which texts are scaled. Setting a font makes the browser recalculate the page's styles.
const FONT_SIZE: f32 = 16.0;

pub(super) struct Painter<'a> {
    pub(super) pen: &'a CanvasRenderingContext2d,
    pub(super) palette: &'a Palette,
}

impl Painter<'_> {
    /// Makes the settings that all shapes share. A canvas forgets them when its size changes.
    pub(super) fn set_up(&self) {
        self.pen.set_line_cap("round");
        self.pen.set_line_join("round");
        self.pen.set_text_align("center");
        self.pen.set_font(&format!("bold {FONT_SIZE}px {}", self.palette.font));
    }

    pub(super) fn paint(&self, shape: &Shape) {
        let pen = self.pen;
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
            Shape::Arc { centre, radius, shares, width, paint, opacity } => {
                let [x, y, radius, from, until] = [centre.x, centre.y, *radius, shares.0, shares.1].map(f64::from);
                pen.set_global_alpha(f64::from(*opacity));
                pen.set_stroke_style_str(self.palette.colour(*paint));
                pen.set_line_width(f64::from(*width));
                pen.begin_path();
                let _ = pen.arc(x, y, radius, from * TAU - FRAC_PI_2, until * TAU - FRAC_PI_2);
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
        let pen = self.pen;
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
        let (pen, ink, has_text) = (self.pen, self.palette.colour(badge.ink), !badge.text.is_empty());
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
