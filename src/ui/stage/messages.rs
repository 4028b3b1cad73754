//! Draws messages on a canvas above the stage, once per animation frame: those in flight, and dropped ones as they
//! fall. A message that carries a value is a small disc showing it. Others are small shapes, or words where a lesson
//! teaches the protocol.

use std::collections::BTreeMap;
use std::f64::consts::TAU;

use leptos::html::Canvas;
use leptos::prelude::*;
use netsplit_sim::base::{Endpoint, OpId, RecordId};
use netsplit_view::layout::{Layout, MessagePosition, Point};
use netsplit_view::message_under_pointer;
use netsplit_view::messages_in_flight::{FlyingMessage, MessageAnimations};
use netsplit_view::stage::{Hue, LinkState, StageFrame};
use netsplit_view::trace_index::{MessageKind, Outline};
use web_sys::CanvasRenderingContext2d;

use super::layout_state::LayoutState;
use crate::ui::canvas::{prepare_context, round_rect, stroke_line};
use crate::ui::canvas_colours::{Palette, use_palette};
use crate::ui::run_state::{RunState, use_run_state};

/// More messages than this in one direction of a link are drawn as a band with a count.
const BAND_THRESHOLD: usize = 12;

/// The opacity of a heartbeat.
const HEARTBEAT_OPACITY: f64 = 0.3;

/// The radius in pixels of the small symbol drawn for a message that carries no value.
const SHAPE_RADIUS: f64 = 5.0;

/// The fading circles that trail a value in flight: each one's distance behind as a fraction of the link, its opacity
/// and its relative size.
const TRAIL: [(f32, f64, f64); 2] = [(0.13, 0.25, 0.5), (0.07, 0.5, 0.66)];

/// The corners of the four-pointed star drawn for pre-votes. Its narrow waist keeps it from looking like a diamond,
/// however small it is.
const STAR: [(f64, f64); 8] =
    [(8.0, 0.0), (2.0, 2.0), (0.0, 8.0), (-2.0, 2.0), (-8.0, 0.0), (-2.0, -2.0), (0.0, -8.0), (2.0, -2.0)];

/// The canvas over the cluster diagram on which messages in flight and dropped messages are drawn.
#[component]
pub(super) fn Messages() -> impl IntoView {
    let (run_state, placing) = (use_run_state(), expect_context::<LayoutState>());
    let canvas = NodeRef::<Canvas>::new();
    let palette = use_palette();
    Effect::new(move |_| {
        let traffic = run_state.traffic.read();
        let marked = run_state.hovered.get();
        let layout = placing.layout.get();
        let Some(canvas) = canvas.get() else { return };
        let size = (f64::from(layout.size.width), f64::from(layout.size.height));
        let Some(pen) = prepare_context(&canvas, size) else { return };
        let frame = run_state.frame.get_untracked();
        let says = |message| crate::ui::log_board::message_label(run_state, message);
        palette.with(|ink| {
            MessagePainter {
                context: pen,
                layout: &layout,
                traffic: &traffic,
                frame: &frame,
                palette: ink,
                label_of: &says,
            }
            .draw(marked)
        });
    });
    view! { <canvas node_ref=canvas class="messages" aria-hidden="true"></canvas> }
}

/// The message nearest to a point of the stage, if one is close enough.
pub(super) fn message_at(run_state: RunState, layout: &Layout, at: Point) -> Option<RecordId> {
    message_under_pointer::message_at(&run_state.traffic.read_untracked(), layout, at)
}

/// Draws one frame of messages on the canvas.
struct MessagePainter<'a> {
    context: CanvasRenderingContext2d,
    layout: &'a Layout,
    traffic: &'a MessageAnimations,
    frame: &'a StageFrame,
    palette: &'a Palette,
    /// The word to draw on a message, if any.
    label_of: &'a dyn Fn(RecordId) -> Option<&'static str>,
}

impl MessagePainter<'_> {
    /// Draws all messages in flight and those just dropped, with a ring around the hovered one, `marked`.
    fn draw(&self, marked: Option<RecordId>) {
        let mut lanes: BTreeMap<(Endpoint, Endpoint), usize> = BTreeMap::new();
        for mover in &self.traffic.in_flight {
            *lanes.entry((mover.from, mover.to)).or_default() += 1;
        }
        for (&ends, &count) in lanes.iter().filter(|(_, count)| **count > BAND_THRESHOLD) {
            self.draw_band(ends, count);
        }
        for mover in self.traffic.in_flight.iter().filter(|mover| lanes[&(mover.from, mover.to)] <= BAND_THRESHOLD) {
            self.draw_in_flight(mover);
            if marked == Some(mover.message) {
                self.draw_hover_ring(mover);
            }
        }
        for mark in self.traffic.dropped.iter().filter(|mark| mark.is_foreground) {
            let Some(fall) = self.layout.falling_message(mark.from, mark.to, mark.progress, mark.age) else { continue };
            let turn = f64::from(fall.rotation).to_radians();
            self.draw_message((mark.kind, mark.carried_write, None), fall.point, (0.0, turn), f64::from(fall.opacity));
        }
        self.context.set_global_alpha(1.0);
    }

    /// Draws one message on its link: as a value, word or symbol, or as a faint streak if it is background traffic.
    fn draw_in_flight(&self, mover: &FlyingMessage) {
        let at = |progress| self.layout.message_at(mover.from, mover.to, progress);
        let Some(spot) = at(mover.progress) else { return };
        if mover.is_foreground {
            if let Some((_, hue)) = self.carried_value(mover.carried_write) {
                for (behind, strength, size) in TRAIL.into_iter().filter(|(behind, ..)| *behind < mover.progress) {
                    let Some(spot) = at(mover.progress - behind) else { continue };
                    self.draw_disc(spot.point, size * self.value_radius(), hue, strength);
                }
            }
            self.draw_message(
                (mover.kind, mover.carried_write, (self.label_of)(mover.message)),
                spot.point,
                (f64::from(spot.heading).to_radians(), 0.0),
                1.0,
            );
        } else if self.is_within_merged_shape(mover) {
            // It would run across the value that the shape holds.
        } else if mover.is_slow_enough(self.layout) {
            self.draw_heartbeat(spot);
        } else {
            // Too fast to follow, so flash the whole link instead, or its stub if it is cut.
            let is_cut = self.frame.link(mover.from, mover.to).is_some_and(|link| link.state == LinkState::Cut);
            let end = |progress| at(progress).map_or(spot.point, |spot| spot.point);
            let light = 4.0 * f64::from(mover.progress * (1.0 - mover.progress));
            self.draw_line((end(0.0), end(if is_cut { 0.49 } else { 1.0 })), (HEARTBEAT_OPACITY * light, 4.0));
        }
    }

    /// Whether both ends of a message are nodes that are drawn merged into one shape.
    fn is_within_merged_shape(&self, mover: &FlyingMessage) -> bool {
        let Some((from, to)) = mover.from.node().zip(mover.to.node()) else { return false };
        self.layout.merged_sets.iter().any(|shape| shape.contains(from) && shape.contains(to))
    }

    /// The text and colour of the value that a message carries for the write `brings`, if any.
    fn carried_value(&self, brings: Option<OpId>) -> Option<(&str, Hue)> {
        let (op, text) = self.traffic.payload_labels.iter().find(|(op, _)| Some(*op) == brings)?;
        Some((text, self.frame.write_colours.hue_of(*op)))
    }

    /// The radius in pixels of the circle drawn for a message that carries a value.
    fn value_radius(&self) -> f64 {
        0.9 * f64::from(self.layout.font_size)
    }

    /// Draws a filled circle in a value's colour, with the opacity `strength`.
    fn draw_disc(&self, at: Point, radius: f64, hue: Hue, strength: f64) {
        self.context.set_global_alpha(strength);
        self.context.set_fill_style_str(&self.palette.hue(hue).0);
        self.context.begin_path();
        let _ = self.context.arc(f64::from(at.x), f64::from(at.y), radius, 0.0, TAU);
        self.context.fill();
    }

    /// Draws a message as the value of the write that it `brings`, the word that it `says`, or else its kind's symbol.
    /// `turn` is a dropped message's rotation as it falls, and `strength` the opacity.
    fn draw_message(
        &self,
        (kind, brings, says): (MessageKind, Option<OpId>, Option<&str>),
        at: Point,
        (heading, turn): (f64, f64),
        strength: f64,
    ) {
        let pen = &self.context;
        let size = f64::from(self.layout.font_size);
        let (text, fill, ink, radius, letters) = match (self.carried_value(brings), says) {
            (Some((text, hue)), _) => {
                (text, &self.palette.hue(hue).0, &self.palette.hue(hue).1, self.value_radius(), 1.05 * size)
            }
            // As with shapes, requests are filled and answers are open.
            (None, Some(word)) if kind.is_reply() => (word, &self.palette.paper, &self.palette.ink, 0.75 * size, size),
            (None, Some(word)) => (word, &self.palette.ink, &self.palette.paper, 0.75 * size, size),
            (None, None) => {
                pen.set_global_alpha(strength);
                return self.draw_shape(kind, (f64::from(at.x), f64::from(at.y)), heading + turn);
            }
        };
        pen.save();
        let _ = pen.translate(f64::from(at.x), f64::from(at.y));
        let _ = pen.rotate(turn);
        pen.set_global_alpha(strength);
        pen.set_font(&format!("700 {letters:.1}px {}", self.palette.font));
        pen.set_text_align("center");
        let wide = pen.measure_text(text).map_or(0.0, |it| it.width()) + 0.7 * letters;
        let half = radius.max(wide / 2.0);
        round_rect(pen, (-half, -radius), (2.0 * half, 2.0 * radius), radius);
        pen.set_fill_style_str(fill);
        pen.fill();
        if kind.is_reply() {
            pen.set_stroke_style_str(ink);
            pen.set_line_width(1.5);
            pen.stroke();
        }
        pen.set_fill_style_str(ink);
        let _ = pen.fill_text(text, 0.0, 0.36 * letters);
        pen.restore();
    }

    fn draw_line(&self, (from, to): (Point, Point), (alpha, width): (f64, f64)) {
        self.context.set_global_alpha(alpha);
        self.context.set_stroke_style_str(&self.palette.ink);
        self.context.set_line_width(width);
        self.context.set_line_cap("round");
        stroke_line(&self.context, (f64::from(from.x), f64::from(from.y)), (f64::from(to.x), f64::from(to.y)));
    }

    /// A ring around the message under the pointer, here or on the timeline.
    fn draw_hover_ring(&self, mover: &FlyingMessage) {
        let Some(spot) = self.layout.message_at(mover.from, mover.to, mover.progress) else { return };
        self.context.set_global_alpha(1.0);
        self.context.set_stroke_style_str(&self.palette.ink);
        self.context.set_line_width(2.0);
        self.context.begin_path();
        let _ = self.context.arc(f64::from(spot.point.x), f64::from(spot.point.y), self.value_radius() + 4.0, 0.0, TAU);
        self.context.stroke();
    }

    /// Draws a heartbeat as a short, faint streak along its link.
    fn draw_heartbeat(&self, spot: MessagePosition) {
        let heading = spot.heading.to_radians();
        let reach = Point::new(10.0 * libm::cosf(heading), 10.0 * libm::sinf(heading));
        self.draw_line((spot.point.minus(reach), spot.point.plus(reach)), (HEARTBEAT_OPACITY, 4.0));
    }

    /// Draws a message without a value: filled for a request, outlined for a response.
    fn draw_shape(&self, kind: MessageKind, at: (f64, f64), heading: f64) {
        let (pen, shape) = (&self.context, kind.shape());
        pen.begin_path();
        match shape.outline {
            Outline::Triangle => polygon(
                pen,
                at,
                heading,
                &[(SHAPE_RADIUS + 1.0, 0.0), (-SHAPE_RADIUS, SHAPE_RADIUS), (-SHAPE_RADIUS, -SHAPE_RADIUS)],
            ),
            Outline::Diamond => {
                let r = SHAPE_RADIUS + 1.5;
                polygon(pen, at, 0.0, &[(r, 0.0), (0.0, r), (-r, 0.0), (0.0, -r)]);
            }
            Outline::Star => polygon(pen, at, 0.0, &STAR),
            Outline::Square => polygon(
                pen,
                at,
                0.0,
                &[
                    (SHAPE_RADIUS, SHAPE_RADIUS),
                    (-SHAPE_RADIUS, SHAPE_RADIUS),
                    (-SHAPE_RADIUS, -SHAPE_RADIUS),
                    (SHAPE_RADIUS, -SHAPE_RADIUS),
                ],
            ),
            Outline::Circle => {
                let _ = pen.arc(at.0, at.1, SHAPE_RADIUS, 0.0, TAU);
            }
        }
        pen.set_line_join("round");
        pen.set_stroke_style_str(if shape.is_filled { &self.palette.paper } else { &self.palette.line });
        pen.set_fill_style_str(if shape.is_filled { &self.palette.line } else { &self.palette.paper });
        pen.set_line_width(1.5);
        pen.fill();
        pen.stroke();
    }

    /// Draws `count` messages in one direction of a link as a single band labelled with their number.
    fn draw_band(&self, (from, to): (Endpoint, Endpoint), count: usize) {
        let spot = |share: f32| self.layout.message_at(from, to, share).map(|spot| spot.point);
        let Some(((start, middle), end)) = spot(0.0).zip(spot(0.3)).zip(spot(0.49)) else { return };
        self.draw_line((start, end), (0.2, 9.0));
        self.context.set_global_alpha(1.0);
        self.context.set_font(&format!("600 12px {}", self.palette.font));
        self.context.set_text_align("center");
        self.context.set_fill_style_str(&self.palette.ink);
        let _ = self.context.fill_text(&count.to_string(), f64::from(middle.x), f64::from(middle.y) + 4.0);
    }
}

/// Adds a closed polygon to the canvas path, with its `corners` rotated by `turn` radians and offset by `(x, y)`.
fn polygon(pen: &CanvasRenderingContext2d, (x, y): (f64, f64), turn: f64, corners: &[(f64, f64)]) {
    let (cos, sin) = (libm::cos(turn), libm::sin(turn));
    for (at, (dx, dy)) in corners.iter().enumerate() {
        let (px, py) = (x + dx * cos - dy * sin, y + dx * sin + dy * cos);
        if at == 0 { pen.move_to(px, py) } else { pen.line_to(px, py) }
    }
    pen.close_path();
}
