//! Geometry in CSS pixels: points, rectangles and lines, with the operations that the layout needs. Knows nothing of nodes.

use std::fmt::Write;

/// How much two rectangles may overlap before it counts: the rounding noise of 32-bit sums, far below a pixel.
const OVERLAP_TOLERANCE: f32 = 0.05;

/// A point on the stage, or a vector. y grows downwards.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    /// Pixels from the stage's left edge.
    pub x: f32,
    /// Pixels from the stage's top edge.
    pub y: f32,
}

impl Point {
    #[must_use]
    pub const fn new(x: f32, y: f32) -> Self {
        Self { x, y }
    }

    /// This point moved by a vector.
    #[must_use]
    pub fn plus(self, by: Self) -> Self {
        Self::new(self.x + by.x, self.y + by.y)
    }

    /// The vector that leads from the other point to this one.
    #[must_use]
    pub fn minus(self, other: Self) -> Self {
        Self::new(self.x - other.x, self.y - other.y)
    }

    /// The vector, scaled by a factor.
    #[must_use]
    pub fn times(self, factor: f32) -> Self {
        Self::new(self.x * factor, self.y * factor)
    }

    /// The point at a fraction of the way to another.
    #[must_use]
    pub fn towards(self, other: Self, fraction: f32) -> Self {
        self.plus(other.minus(self).times(fraction))
    }

    /// The length of the vector.
    #[must_use]
    pub fn length(self) -> f32 {
        (self.x * self.x + self.y * self.y).sqrt()
    }

    /// The distance to the other point.
    #[must_use]
    pub fn distance(self, other: Self) -> f32 {
        self.minus(other).length()
    }

    /// The unit vector in this direction. To the right if the vector has no length, so that nothing divides by zero.
    #[must_use]
    pub fn unit(self) -> Self {
        let length = self.length();
        if length > 1e-6 { self.times(1.0 / length) } else { Self::new(1.0, 0.0) }
    }

    /// The vector turned clockwise by 90°, as seen on the screen.
    #[must_use]
    pub fn perpendicular(self) -> Self {
        Self::new(-self.y, self.x)
    }

    /// The dot product.
    #[must_use]
    pub fn dot(self, other: Self) -> f32 {
        self.x * other.x + self.y * other.y
    }

    /// The cross product: positive if the other vector points to the right of this one, as seen on the screen.
    #[must_use]
    pub fn cross(self, other: Self) -> f32 {
        self.x * other.y - self.y * other.x
    }
}

/// An axis-aligned rectangle.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    /// Its left edge.
    pub x: f32,
    /// Its top edge.
    pub y: f32,
    /// Its width, never negative.
    pub width: f32,
    /// Its height, never negative.
    pub height: f32,
}

impl Rect {
    /// A rectangle from its top left corner and its size.
    #[must_use]
    pub fn new(x: f32, y: f32, width: f32, height: f32) -> Self {
        Self { x, y, width: width.max(0.0), height: height.max(0.0) }
    }

    /// A rectangle from its centre and its size.
    #[must_use]
    pub fn around(centre: Point, width: f32, height: f32) -> Self {
        Self::new(centre.x - width / 2.0, centre.y - height / 2.0, width, height)
    }

    #[must_use]
    pub fn right(self) -> f32 {
        self.x + self.width
    }

    #[must_use]
    pub fn bottom(self) -> f32 {
        self.y + self.height
    }

    #[must_use]
    pub fn centre(self) -> Point {
        Point::new(self.x + self.width / 2.0, self.y + self.height / 2.0)
    }

    /// The corners, clockwise from the top left.
    #[must_use]
    pub fn corners(self) -> [Point; 4] {
        [
            Point::new(self.x, self.y),
            Point::new(self.right(), self.y),
            Point::new(self.right(), self.bottom()),
            Point::new(self.x, self.bottom()),
        ]
    }

    /// Whether it has no area.
    #[must_use]
    pub fn is_empty(self) -> bool {
        self.width <= 0.0 || self.height <= 0.0
    }

    /// Whether a point lies in it or on its edge.
    #[must_use]
    pub fn contains(self, point: Point) -> bool {
        (self.x..=self.right()).contains(&point.x) && (self.y..=self.bottom()).contains(&point.y)
    }

    /// Whether the two share more than an edge. An empty rectangle overlaps nothing.
    #[must_use]
    pub fn overlaps(self, other: Self) -> bool {
        let wide = self.right().min(other.right()) - self.x.max(other.x);
        let high = self.bottom().min(other.bottom()) - self.y.max(other.y);
        wide > OVERLAP_TOLERANCE && high > OVERLAP_TOLERANCE
    }

    /// Whether all of it lies in the other.
    #[must_use]
    pub fn is_within(self, other: Self) -> bool {
        self.x >= other.x - OVERLAP_TOLERANCE
            && self.y >= other.y - OVERLAP_TOLERANCE
            && self.right() <= other.right() + OVERLAP_TOLERANCE
            && self.bottom() <= other.bottom() + OVERLAP_TOLERANCE
    }

    /// The rectangle with each edge moved outwards. Negative numbers move edges inwards, until nothing is left.
    #[must_use]
    pub fn grown(self, across: f32, down: f32) -> Self {
        let across = across.max(-self.width / 2.0);
        let down = down.max(-self.height / 2.0);
        Self::new(self.x - across, self.y - down, self.width + 2.0 * across, self.height + 2.0 * down)
    }

    /// The smallest rectangle around both. An empty one adds nothing.
    #[must_use]
    pub fn union(self, other: Self) -> Self {
        if self.is_empty() {
            return other;
        }
        if other.is_empty() {
            return self;
        }
        let (x, y) = (self.x.min(other.x), self.y.min(other.y));
        Self::new(x, y, self.right().max(other.right()) - x, self.bottom().max(other.bottom()) - y)
    }

    /// Clamps a point to the rectangle.
    #[must_use]
    pub fn clamp(self, point: Point) -> Point {
        Point::new(point.x.min(self.right()).max(self.x), point.y.min(self.bottom()).max(self.y))
    }
}

/// The line through these points, as SVG path data.
#[must_use]
pub fn polyline(points: &[Point]) -> String {
    let mut path = String::new();
    for point in points {
        let verb = if path.is_empty() { 'M' } else { 'L' };
        let _ = write!(path, "{verb}{:.1} {:.1}", point.x, point.y);
    }
    path
}

/// Where the first line segment crosses the second, as a fraction of the first.
#[must_use]
pub(super) fn segment_intersection(from: Point, to: Point, other_from: Point, other_to: Point) -> Option<f32> {
    let (along, other) = (to.minus(from), other_to.minus(other_from));
    let turn = along.cross(other);
    if turn.abs() < 1e-9 {
        return None;
    }
    let between = other_from.minus(from);
    let (at, other_at) = (between.cross(other) / turn, between.cross(along) / turn);
    ((0.0..=1.0).contains(&at) && (0.0..=1.0).contains(&other_at)).then_some(at)
}

/// The point of a line segment that is nearest to a point.
#[must_use]
pub(super) fn nearest_on_segment(from: Point, to: Point, point: Point) -> Point {
    let along = to.minus(from);
    let square = along.dot(along);
    if square < 1e-9 {
        return from;
    }
    from.plus(along.times((point.minus(from).dot(along) / square).clamp(0.0, 1.0)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rectangles_overlap_only_beyond_their_edges() {
        let left = Rect::new(0.0, 0.0, 10.0, 10.0);
        assert!(!left.overlaps(Rect::new(10.0, 0.0, 5.0, 5.0)));
        assert!(left.overlaps(Rect::new(9.0, 9.0, 5.0, 5.0)));
        assert!(!left.overlaps(Rect::new(5.0, 5.0, 0.0, 0.0)));
    }

    #[test]
    fn segments_intersect_only_within_both() {
        let at = segment_intersection(
            Point::new(0.0, 0.0),
            Point::new(4.0, 0.0),
            Point::new(1.0, -1.0),
            Point::new(1.0, 1.0),
        );
        assert!((at.expect("they cross") - 0.25).abs() < 1e-6);
        let beside = segment_intersection(
            Point::new(0.0, 0.0),
            Point::new(4.0, 0.0),
            Point::new(5.0, -1.0),
            Point::new(5.0, 1.0),
        );
        assert_eq!(beside, None);
    }
}
