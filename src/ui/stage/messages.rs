//! Draws messages on a canvas above the stage, once per animation frame: those on their way, and those that were lost as they fall. One that
//! brings a value is a small disc with it; all others are small shapes, or words where a lesson teaches the protocol.

use std::collections::BTreeMap;
use std::f64::consts::TAU;

use leptos::html::Canvas;
use leptos::prelude::*;
use netsplit_sim::base::{Endpoint, OpId, RecordId};
use netsplit_view::chronicle::{MessageKind, Outline};
use netsplit_view::layout::{Layout, Point, Spot};
use netsplit_view::message_under_pointer;
use netsplit_view::messages_in_flight::{Mover, Traffic};
use netsplit_view::stage::{Hue, LinkState, StageFrame};
use web_sys::CanvasRenderingContext2d;

use super::placing::Placing;
use crate::ui::canvas::{pen, round_rect, stroke};
use crate::ui::canvas_colours::{Palette, use_palette};
use crate::ui::lab::{Lab, use_lab};

/// More messages than this in one direction of a link are drawn as a band with a count.
const BAND: usize = 12;

/// The opacity of a heartbeat.
const PULSE: f64 = 0.3;

/// Half the size of a message without a value.
const SIZE: f64 = 5.0;

/// How far behind a value its shadows are, as fractions of the way, with their strength and their size.
const SHADOWS: [(f32, f64, f64); 2] = [(0.13, 0.25, 0.5), (0.07, 0.5, 0.66)];

/// Four points with a waist between them, so that it is not taken for a diamond, however small it is.
const STAR: [(f64, f64); 8] =
    [(8.0, 0.0), (2.0, 2.0), (0.0, 8.0), (-2.0, 2.0), (-8.0, 0.0), (-2.0, -2.0), (0.0, -8.0), (2.0, -2.0)];

#[component]
pub(super) fn Messages() -> impl IntoView {
    let (lab, placing) = (use_lab(), expect_context::<Placing>());
    let canvas = NodeRef::<Canvas>::new();
    let palette = use_palette();
    Effect::new(move |_| {
        let traffic = lab.traffic.read();
        let marked = lab.hovered.get();
        let layout = placing.layout.get();
        let Some(canvas) = canvas.get() else { return };
        let size = (f64::from(layout.size.width), f64::from(layout.size.height));
        let Some(pen) = pen(&canvas, size) else { return };
        let frame = lab.frame.get_untracked();
        let says = |message| crate::ui::log_board::says(lab, message);
        palette.with(|ink| {
            Picture { pen, layout: &layout, traffic: &traffic, frame: &frame, ink, says: &says }.draw(marked)
        });
    });
    view! { <canvas node_ref=canvas class="messages" aria-hidden="true"></canvas> }
}

/// The message nearest to a point of the stage, if one is close enough.
pub(super) fn message_at(lab: Lab, layout: &Layout, at: Point) -> Option<RecordId> {
    message_under_pointer::message_at(&lab.traffic.read_untracked(), layout, at)
}

struct Picture<'a> {
    pen: CanvasRenderingContext2d,
    layout: &'a Layout,
    traffic: &'a Traffic,
    frame: &'a StageFrame,
    ink: &'a Palette,
    says: &'a dyn Fn(RecordId) -> Option<&'static str>,
}

impl Picture<'_> {
    fn draw(&self, marked: Option<RecordId>) {
        let mut lanes: BTreeMap<(Endpoint, Endpoint), usize> = BTreeMap::new();
        for mover in &self.traffic.movers {
            *lanes.entry((mover.from, mover.to)).or_default() += 1;
        }
        for (&ends, &count) in lanes.iter().filter(|(_, count)| **count > BAND) {
            self.band(ends, count);
        }
        for mover in self.traffic.movers.iter().filter(|mover| lanes[&(mover.from, mover.to)] <= BAND) {
            self.mover(mover);
            if marked == Some(mover.message) {
                self.ring(mover);
            }
        }
        for mark in self.traffic.marks.iter().filter(|mark| mark.is_foreground) {
            let Some(fall) = self.layout.fall(mark.from, mark.to, mark.progress, mark.age) else { continue };
            let turn = f64::from(fall.turn).to_radians();
            self.message((mark.kind, mark.brings, None), fall.point, (0.0, turn), f64::from(fall.strength));
        }
        self.pen.set_global_alpha(1.0);
    }

    fn mover(&self, mover: &Mover) {
        let at = |progress| self.layout.message_at(mover.from, mover.to, progress);
        let Some(spot) = at(mover.progress) else { return };
        if mover.is_foreground {
            if let Some((_, hue)) = self.value(mover.brings) {
                for (behind, strength, size) in SHADOWS.into_iter().filter(|(behind, ..)| *behind < mover.progress) {
                    let Some(spot) = at(mover.progress - behind) else { continue };
                    self.disc(spot.point, size * self.radius(), hue, strength);
                }
            }
            self.message(
                (mover.kind, mover.brings, (self.says)(mover.message)),
                spot.point,
                (f64::from(spot.heading).to_radians(), 0.0),
                1.0,
            );
        } else if self.is_within_a_shape(mover) {
            // It would run across the value that the shape holds.
        } else if mover.can_be_followed(self.layout) {
            self.pulse(spot);
        } else {
            // Too fast to follow: the whole link lights up and goes out, or what hangs of it.
            let is_cut = self.frame.link(mover.from, mover.to).is_some_and(|link| link.state == LinkState::Cut);
            let end = |progress| at(progress).map_or(spot.point, |spot| spot.point);
            let light = 4.0 * f64::from(mover.progress * (1.0 - mover.progress));
            self.line((end(0.0), end(if is_cut { 0.49 } else { 1.0 })), (PULSE * light, 4.0));
        }
    }

    fn is_within_a_shape(&self, mover: &Mover) -> bool {
        let Some((from, to)) = mover.from.node().zip(mover.to.node()) else { return false };
        self.layout.shapes.iter().any(|shape| shape.contains(from) && shape.contains(to))
    }

    /// What a message brings, and the colour of that.
    fn value(&self, brings: Option<OpId>) -> Option<(&str, Hue)> {
        let (op, text) = self.traffic.values.iter().find(|(op, _)| Some(*op) == brings)?;
        Some((text, self.frame.rivals.hue_of(*op)))
    }

    /// The radius of a value on its way.
    fn radius(&self) -> f64 {
        0.9 * f64::from(self.layout.text)
    }

    fn disc(&self, at: Point, radius: f64, hue: Hue, strength: f64) {
        self.pen.set_global_alpha(strength);
        self.pen.set_fill_style_str(&self.ink.hue(hue).0);
        self.pen.begin_path();
        let _ = self.pen.arc(f64::from(at.x), f64::from(at.y), radius, 0.0, TAU);
        self.pen.fill();
    }

    /// A message with its heading, and how far it has turned since it fell.
    fn message(
        &self,
        (kind, brings, says): (MessageKind, Option<OpId>, Option<&str>),
        at: Point,
        (heading, turn): (f64, f64),
        strength: f64,
    ) {
        let pen = &self.pen;
        let size = f64::from(self.layout.text);
        let (text, fill, ink, radius, letters) = match (self.value(brings), says) {
            (Some((text, hue)), _) => (text, &self.ink.hue(hue).0, &self.ink.hue(hue).1, self.radius(), 1.05 * size),
            // As with shapes, requests are filled and answers are open.
            (None, Some(word)) if kind.is_answer() => (word, &self.ink.paper, &self.ink.ink, 0.75 * size, size),
            (None, Some(word)) => (word, &self.ink.ink, &self.ink.paper, 0.75 * size, size),
            (None, None) => {
                pen.set_global_alpha(strength);
                return self.shape(kind, (f64::from(at.x), f64::from(at.y)), heading + turn);
            }
        };
        pen.save();
        let _ = pen.translate(f64::from(at.x), f64::from(at.y));
        let _ = pen.rotate(turn);
        pen.set_global_alpha(strength);
        pen.set_font(&format!("700 {letters:.1}px {}", self.ink.font));
        pen.set_text_align("center");
        let wide = pen.measure_text(text).map_or(0.0, |it| it.width()) + 0.7 * letters;
        let half = radius.max(wide / 2.0);
        round_rect(pen, (-half, -radius), (2.0 * half, 2.0 * radius), radius);
        pen.set_fill_style_str(fill);
        pen.fill();
        if kind.is_answer() {
            pen.set_stroke_style_str(ink);
            pen.set_line_width(1.5);
            pen.stroke();
        }
        pen.set_fill_style_str(ink);
        let _ = pen.fill_text(text, 0.0, 0.36 * letters);
        pen.restore();
    }

    fn line(&self, (from, to): (Point, Point), (alpha, width): (f64, f64)) {
        self.pen.set_global_alpha(alpha);
        self.pen.set_stroke_style_str(&self.ink.ink);
        self.pen.set_line_width(width);
        self.pen.set_line_cap("round");
        stroke(&self.pen, (f64::from(from.x), f64::from(from.y)), (f64::from(to.x), f64::from(to.y)));
    }

    /// A ring around the message under the pointer, here or on the timeline.
    fn ring(&self, mover: &Mover) {
        let Some(spot) = self.layout.message_at(mover.from, mover.to, mover.progress) else { return };
        self.pen.set_global_alpha(1.0);
        self.pen.set_stroke_style_str(&self.ink.ink);
        self.pen.set_line_width(2.0);
        self.pen.begin_path();
        let _ = self.pen.arc(f64::from(spot.point.x), f64::from(spot.point.y), self.radius() + 4.0, 0.0, TAU);
        self.pen.stroke();
    }

    /// A heartbeat is a faint piece of the line that moves along.
    fn pulse(&self, spot: Spot) {
        let heading = spot.heading.to_radians();
        let reach = Point::new(10.0 * libm::cosf(heading), 10.0 * libm::sinf(heading));
        self.line((spot.point.minus(reach), spot.point.plus(reach)), (PULSE, 4.0));
    }

    /// The shape of a message without a value: requests are filled, answers are open.
    fn shape(&self, kind: MessageKind, at: (f64, f64), heading: f64) {
        let (pen, shape) = (&self.pen, kind.shape());
        pen.begin_path();
        match shape.outline {
            Outline::Triangle => polygon(pen, at, heading, &[(SIZE + 1.0, 0.0), (-SIZE, SIZE), (-SIZE, -SIZE)]),
            Outline::Diamond => {
                let r = SIZE + 1.5;
                polygon(pen, at, 0.0, &[(r, 0.0), (0.0, r), (-r, 0.0), (0.0, -r)]);
            }
            Outline::Star => polygon(pen, at, 0.0, &STAR),
            Outline::Square => polygon(pen, at, 0.0, &[(SIZE, SIZE), (-SIZE, SIZE), (-SIZE, -SIZE), (SIZE, -SIZE)]),
            Outline::Circle => {
                let _ = pen.arc(at.0, at.1, SIZE, 0.0, TAU);
            }
        }
        pen.set_line_join("round");
        pen.set_stroke_style_str(if shape.is_filled { &self.ink.paper } else { &self.ink.line });
        pen.set_fill_style_str(if shape.is_filled { &self.ink.line } else { &self.ink.paper });
        pen.set_line_width(1.5);
        pen.fill();
        pen.stroke();
    }

    /// Many messages at once, as one band with their number.
    fn band(&self, (from, to): (Endpoint, Endpoint), count: usize) {
        let spot = |share: f32| self.layout.message_at(from, to, share).map(|spot| spot.point);
        let Some(((start, middle), end)) = spot(0.0).zip(spot(0.3)).zip(spot(0.49)) else { return };
        self.line((start, end), (0.2, 9.0));
        self.pen.set_global_alpha(1.0);
        self.pen.set_font(&format!("600 12px {}", self.ink.font));
        self.pen.set_text_align("center");
        self.pen.set_fill_style_str(&self.ink.ink);
        let _ = self.pen.fill_text(&count.to_string(), f64::from(middle.x), f64::from(middle.y) + 4.0);
    }
}

fn polygon(pen: &CanvasRenderingContext2d, (x, y): (f64, f64), turn: f64, corners: &[(f64, f64)]) {
    let (cos, sin) = (libm::cos(turn), libm::sin(turn));
    for (at, (dx, dy)) in corners.iter().enumerate() {
        let (px, py) = (x + dx * cos - dy * sin, y + dx * sin + dy * cos);
        if at == 0 { pen.move_to(px, py) } else { pen.line_to(px, py) }
    }
    pen.close_path();
}
