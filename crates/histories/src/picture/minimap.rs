//! The whole history at a glance: its throughput, its faults, the first violation, and what is in view.

use super::axis::{moment_text, multiples, round_step};
use super::svg::{Colour, Hue, Palette, Rect, Stroke, Svg, Text, text_width};
use crate::timeline::{Axis, Outcome, Timeline};

/// A history with fewer operations has no minimap.
pub const OPERATIONS_MIN: usize = 17;

pub const HEIGHT: f64 = 103.0;

const COLUMN_WIDTH: f64 = 5.0;

/// The top of the faults, and the base of the columns.
const TOP: f64 = 10.0;
const BASE: f64 = 76.0;

/// What doesn't change while the view moves.
pub struct Minimap {
    width: f64,
    /// Where the axis begins and ends.
    plot: (f64, f64),
    span: (f64, f64),
    /// How many operations succeeded in each column.
    columns: Vec<u32>,
}

impl Minimap {
    pub fn new(timeline: &Timeline, width: f64) -> Self {
        let plot = (if width < 560.0 { 8.0 } else { 76.0 }, width - 8.0);
        let count = (((plot.1 - plot.0) / COLUMN_WIDTH) as usize).min(timeline.bars.len() / 2).max(1);
        let span = (timeline.span.0, timeline.span.1.max(timeline.span.0 + 1e-7));
        let mut columns = vec![0; count];
        for bar in timeline.bars.iter().filter(|bar| matches!(bar.outcome, Outcome::Ok | Outcome::Mismatch)) {
            columns[(((bar.end - span.0) / (span.1 - span.0) * count as f64) as usize).min(count - 1)] += 1;
        }
        Self { width, plot, span, columns }
    }

    fn x(&self, moment: f64) -> f64 {
        self.plot.0
            + ((moment - self.span.0) / (self.span.1 - self.span.0)).clamp(0.0, 1.0) * (self.plot.1 - self.plot.0)
    }

    /// The moment at a distance from the left edge.
    pub fn moment(&self, x: f64) -> f64 {
        self.span.0 + ((x - self.plot.0) / (self.plot.1 - self.plot.0)).clamp(0.0, 1.0) * (self.span.1 - self.span.0)
    }

    /// Draws it, with marks for the moments `in_view` and for the moment of a `violation`.
    pub fn draw(
        &self,
        timeline: &Timeline,
        in_view: Option<(f64, f64)>,
        violation: Option<f64>,
        palette: Palette,
    ) -> String {
        let mut svg = Svg::new(palette);
        if self.plot.0 > 8.0 {
            svg.text((0.0, 46.0), Text { anchor: "start", ..Text::NOTE }, "Whole", "");
            svg.text((0.0, 61.0), Text { anchor: "start", ..Text::NOTE }, "history", "");
        }
        let mut free_from = 0.0;
        for fault in &timeline.faults {
            let rect = Rect { left: self.x(fault.start), right: self.x(fault.end), top: TOP, bottom: BASE };
            svg.add(format_args!(r#"<g opacity="0.5"><title>{}</title>"#, super::escape(&fault.name)));
            svg.rect(rect, 4.0, Colour::RULE, None);
            svg.add(format_args!("</g>"));
            let (x, half) = (rect.centre().0, text_width(&fault.name, Text::NOTE.size) / 2.0);
            if x - half >= free_from && x + half <= self.width {
                svg.text((x, TOP + 11.0), Text::NOTE, &fault.name, "");
                free_from = x + half + 8.0;
            }
        }
        let pitch = (self.plot.1 - self.plot.0) / self.columns.len() as f64;
        let most = f64::from(self.columns.iter().copied().max().unwrap_or(0).max(1));
        let column = |(at, count): (usize, &u32)| {
            let (left, height, width) = (self.plot.0 + pitch * at as f64, f64::from(*count) / most * 30.0, pitch - 1.0);
            format!("M{left:.1} {BASE}v-{height:.1}h{width:.1}V{BASE}z")
        };
        svg.path(&self.columns.iter().enumerate().map(column).collect::<String>(), Some(Hue::CALM.fill), None);
        self.draw_axis(&mut svg, timeline.axis);
        if let Some((from, to)) = in_view {
            let rect = Rect { left: self.x(from) - 1.0, right: self.x(to) + 1.0, top: 42.0, bottom: BASE + 2.0 };
            let path = format!("M{:.1} {}H{:.1}V{}H{:.1}z", rect.left, rect.top, rect.right, rect.bottom, rect.left);
            svg.path(&path, None, Some(Stroke::solid(Colour::INK, 1.5)));
        }
        if let Some(x) = violation.map(|moment| self.x(moment)) {
            svg.path(&format!("M{x:.1} 40V{}", BASE + 2.0), None, Some(Stroke::solid(Colour::BROKEN, 2.0)));
            svg.cross((x, 40.0), 8.0);
        }
        svg.finish((self.width, HEIGHT), "Successful operations over the whole history, with its faults")
    }

    fn draw_axis(&self, svg: &mut Svg, axis: Axis) {
        let least = (self.span.1 - self.span.0) * 110.0 / (self.plot.1 - self.plot.0);
        let is_in_minutes = axis == Axis::Seconds && least > 20.0;
        let step = if is_in_minutes { round_step(least / 60.0).max(1.0) * 60.0 } else { round_step(least) };
        let step = if axis == Axis::Events { step.max(1.0) } else { step };
        for moment in multiples(step, self.span.0, self.span.1).filter(|_| axis != Axis::None) {
            let text =
                if is_in_minutes { format!("{:.0} min", moment / 60.0) } else { moment_text(axis, moment, step) };
            let half = text_width(&text, Text::NOTE.size) / 2.0;
            svg.text((self.x(moment).max(half).min(self.width - half), BASE + 13.0), Text::NOTE, &text, "");
        }
    }
}
