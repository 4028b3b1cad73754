//! Curves, and points along them at an even pace. Knows nothing of what they connect.

use super::geometry::Point;

/// A cubic Bézier curve.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct CubicBezier {
    pub start: Point,
    /// The first control point.
    pub control1: Point,
    /// The second control point.
    pub control2: Point,
    pub end: Point,
}

/// The number of straight segments used to approximate a curve.
const SEGMENTS: u8 = 16;

impl CubicBezier {
    /// A straight line from `start` to `end`, with evenly spaced control points.
    pub(super) fn straight(start: Point, end: Point) -> Self {
        Self { start, control1: start.towards(end, 1.0 / 3.0), control2: start.towards(end, 2.0 / 3.0), end }
    }

    /// The quadratic Bézier curve with the control point `by`.
    pub(super) fn quadratic(start: Point, by: Point, end: Point) -> Self {
        Self { start, control1: start.towards(by, 2.0 / 3.0), control2: end.towards(by, 2.0 / 3.0), end }
    }

    /// The point at a fraction of the curve's length, so that anything moving along it has constant speed.
    #[must_use]
    pub fn point_at(&self, share: f32) -> Point {
        let (piece, within) = self.segment_at(share);
        self.evaluate(f32::from(piece) / f32::from(SEGMENTS))
            .towards(self.evaluate(f32::from(piece + 1) / f32::from(SEGMENTS)), within)
    }

    /// The arc length in pixels, approximated by straight segments.
    #[must_use]
    pub fn length(&self) -> f32 {
        self.segments().map(|(from, to)| from.distance(to)).sum()
    }

    /// The direction at a fraction of the length, as a unit vector.
    #[must_use]
    pub fn direction_at(&self, share: f32) -> Point {
        let (piece, within) = self.segment_at(share);
        let turn = (f32::from(piece) + within) / f32::from(SEGMENTS);
        self.evaluate((turn + 0.02).min(1.0)).minus(self.evaluate((turn - 0.02).max(0.0))).unit()
    }

    /// The segment that contains a fraction of the length, and the fraction within that segment.
    fn segment_at(&self, share: f32) -> (u8, f32) {
        let mut left = share.clamp(0.0, 1.0) * self.length();
        for (piece, (from, to)) in (0..SEGMENTS).zip(self.segments()) {
            let length = from.distance(to);
            if left <= length && length > 0.0 {
                return (piece, left / length);
            }
            left -= length;
        }
        (SEGMENTS - 1, 1.0)
    }

    /// The point at a parameter of the curve. The parameter does not advance evenly along the length.
    fn evaluate(&self, turn: f32) -> Point {
        let rest = 1.0 - turn;
        let weigh = |weight: f32, point: Point| point.times(weight);
        weigh(rest * rest * rest, self.start)
            .plus(weigh(3.0 * rest * rest * turn, self.control1))
            .plus(weigh(3.0 * rest * turn * turn, self.control2))
            .plus(weigh(turn * turn * turn, self.end))
    }

    /// The curve as SVG path data.
    #[must_use]
    pub fn path(&self) -> String {
        let Self { start, control1: first, control2: second, end } = self;
        format!(
            "M{:.1} {:.1}C{:.1} {:.1} {:.1} {:.1} {:.1} {:.1}",
            start.x, start.y, first.x, first.y, second.x, second.y, end.x, end.y
        )
    }

    /// The curve approximated by straight segments.
    pub(super) fn segments(&self) -> impl Iterator<Item = (Point, Point)> {
        let at = |step: u8| self.evaluate(f32::from(step) / f32::from(SEGMENTS));
        (0..SEGMENTS).map(move |step| (at(step), at(step + 1)))
    }

    /// Interpolates linearly between this curve and another.
    pub(super) fn lerp(&self, to: &Self, share: f32) -> Self {
        Self {
            start: self.start.towards(to.start, share),
            control1: self.control1.towards(to.control1, share),
            control2: self.control2.towards(to.control2, share),
            end: self.end.towards(to.end, share),
        }
    }
}
