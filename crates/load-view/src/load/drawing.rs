//! A picture as a list of paths and texts, in pixels. The style sheet gives each class its look.

use std::fmt::Write;

use netsplit_load::Action;
use netsplit_view::stage::mechanisms::Tone;

/// A position as (x, y) in pixels, with y growing downwards.
pub type Point = (f64, f64);

/// A generous estimate of a character's width in pixels, at a font size of 12 px.
pub const CHARACTER_WIDTH: f64 = 7.2;

/// A text whose middle part is emphasized.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Phrase {
    pub before: String,
    /// The emphasized part, which may be empty.
    pub strong: String,
    pub after: String,
    /// Whether the emphasized part is shown as good, bad, a warning or neutral.
    pub tone: Tone,
}

impl Phrase {
    pub fn new(before: &str, strong: &str, after: &str, tone: Tone) -> Self {
        Self { before: before.to_owned(), strong: strong.to_owned(), after: after.to_owned(), tone }
    }

    /// The three parts joined into plain text.
    #[must_use]
    pub fn text(&self) -> String {
        [self.before.as_str(), &self.strong, &self.after].concat()
    }
}

impl From<String> for Phrase {
    fn from(text: String) -> Self {
        Self { before: text, strong: String::new(), after: String::new(), tone: Tone::Plain }
    }
}

impl From<&str> for Phrase {
    fn from(text: &str) -> Self {
        text.to_owned().into()
    }
}

/// A rectangle in pixels, whose top left corner is at (`x`, `y`).
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Area {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

impl Area {
    pub fn new(x: f64, y: f64, width: f64, height: f64) -> Self {
        Self { x, y, width, height }
    }

    /// The x coordinate of its right edge.
    #[must_use]
    pub fn right(self) -> f64 {
        self.x + self.width
    }

    /// The y coordinate of its bottom edge.
    #[must_use]
    pub fn bottom(self) -> f64 {
        self.y + self.height
    }

    /// The y coordinate halfway between its top and its bottom.
    pub fn middle(self) -> f64 {
        self.y + self.height / 2.0
    }

    /// The same rectangle with every edge moved outwards by `by` pixels, or inwards if that is negative.
    pub fn grown(self, by: f64) -> Self {
        Self::new(self.x - by, self.y - by, self.width + 2.0 * by, self.height + 2.0 * by)
    }
}

/// One SVG element of a picture, with the CSS classes that style it.
#[derive(Clone, Debug, PartialEq)]
pub enum Shape {
    /// A path, whose `data` is in SVG path syntax.
    Path { class: &'static str, data: String },
    /// A line of text, anchored at (`x`, `y`).
    Text { class: &'static str, x: f64, y: f64, phrase: Phrase },
}

/// A part of a picture that changes the run when it is pressed.
#[derive(Clone, Debug, PartialEq)]
pub struct StageButton {
    pub area: Area,
    pub name: String,
    pub action: Action,
    /// Whether it is the chosen one, if it is one of several options.
    pub is_pressed: Option<bool>,
}

/// A picture as plain data, which the page renders as SVG.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Drawing {
    /// In painting order, from back to front.
    pub shapes: Vec<Shape>,
    /// For each shard that can be selected, its clickable area and its name.
    pub shards: Vec<(Area, String)>,
    /// The shards that are drawn but can't be selected, by their index.
    pub(super) other_shards: Vec<(usize, Area)>,
    pub buttons: Vec<StageButton>,
}

impl Drawing {
    /// Adds a path with these CSS classes. `data` is in SVG path syntax.
    pub fn path(&mut self, class: &'static str, data: String) {
        self.shapes.push(Shape::Path { class, data });
    }

    /// Adds a text with these CSS classes, at a position that is rounded to whole pixels.
    pub fn text(&mut self, class: &'static str, (x, y): Point, phrase: impl Into<Phrase>) {
        self.shapes.push(Shape::Text { class, x: x.round(), y: y.round(), phrase: phrase.into() });
    }

    /// Adds the badge that marks a leader: a crown on a small disc.
    pub fn crown(&mut self, centre: Point) {
        self.path("ink", circle(centre, 8.0));
        self.path("on-ink", crown(centre));
    }

    /// Adds a straight arrow whose head is at `to`.
    pub fn arrow(&mut self, from: Point, to: Point) {
        self.path("wire", line(&[from, to]) + &arrowhead(from, to));
    }

    /// Where the shard with this index is drawn, if it is one of several.
    #[must_use]
    pub fn area_of(&self, shard: usize) -> Option<Area> {
        let other = || self.other_shards.iter().find(|it| it.0 == shard).map(|it| it.1);
        self.shards.get(shard).map(|it| it.0).or_else(other)
    }

    /// Every text, in the order of drawing.
    pub fn texts(&self) -> impl Iterator<Item = String> {
        self.shapes.iter().filter_map(|shape| match shape {
            Shape::Text { phrase, .. } => Some(phrase.text()),
            Shape::Path { .. } => None,
        })
    }
}

/// Formats a coordinate to a tenth of a pixel. Hundreds are written for each animation frame, and this is much faster
/// than formatting a float, because it uses integers.
pub struct Px(pub f64);

impl std::fmt::Display for Px {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let tenths = (self.0 * 10.0).round() as i32;
        write!(f, "{}{}.{}", if tenths < 0 { "-" } else { "" }, tenths.abs() / 10, tenths.abs() % 10)
    }
}

/// SVG path data for straight segments through the points.
pub fn line(points: &[Point]) -> String {
    let mut data = String::new();
    for (at, &(x, y)) in points.iter().enumerate() {
        let _ = write!(data, "{}{} {}", if at == 0 { 'M' } else { 'L' }, Px(x), Px(y));
    }
    data
}

/// SVG path data for a line through the points, with rounded corners. Panics if there are no points.
pub fn bent_line(points: &[Point]) -> String {
    /// How far from a corner its rounding begins at most, in pixels.
    const RADIUS: f64 = 18.0;
    let mut data = line(&points[..1]);
    for corner in points.windows(3) {
        let [enter, leave] =
            [corner[0], corner[2]].map(|end| toward(corner[1], end, RADIUS.min(distance(corner[1], end) / 2.0)));
        let [x1, y1, x, y, x2, y2] = [enter.0, enter.1, corner[1].0, corner[1].1, leave.0, leave.1].map(Px);
        let _ = write!(data, "L{x1} {y1}Q{x} {y} {x2} {y2}");
    }
    data + &line(&points[points.len() - 1..]).replace('M', "L")
}

/// SVG path data for an S-shaped curve that starts and ends horizontally.
pub fn curve(from: Point, to: Point) -> String {
    let [x1, y1, x, x2, y2] = [from.0, from.1, from.0.midpoint(to.0), to.0, to.1].map(Px);
    format!("M{x1} {y1}C{x} {y1} {x} {y2} {x2} {y2}")
}

/// SVG path data for a rectangle whose corners are rounded with `radius`, or less if it is too small for that.
pub fn rectangle(area: Area, radius: f64) -> String {
    let radius = radius.min(area.width / 2.0).min(area.height / 2.0);
    let [x, y, r, w, h] =
        [area.x + radius, area.y, radius, area.width - 2.0 * radius, area.height - 2.0 * radius].map(Px);
    format!(
        "M{x} {y}h{w}a{r} {r} 0 0 1 {r} {r}v{h}a{r} {r} 0 0 1 -{r} {r}h-{w}a{r} {r} 0 0 1 -{r} -{r}v-{h}a{r} {r} 0 0 1 {r} -{r}z"
    )
}

/// SVG path data for a circle around a point.
pub fn circle((x, y): Point, radius: f64) -> String {
    let radius = (radius * 10.0).round() / 10.0;
    let [x, y, r, d] = [x - radius, y, radius, 2.0 * radius].map(Px);
    format!("M{x} {y}a{r} {r} 0 1 0 {d} 0a{r} {r} 0 1 0 -{d} 0z")
}

/// SVG path data for a crown icon about 10 pixels wide, centred on a point.
pub(super) fn crown((x, y): Point) -> String {
    format!("M{} {}l-.4-6.4 3 2.4 2.2-4 2.2 4 3-2.4-.4 6.4z", Px(x - 4.8), Px(y + 4.0))
}

/// SVG path data for an X that extends `reach` pixels to each side of a point.
pub fn cross((x, y): Point, reach: f64) -> String {
    line(&[(x - reach, y - reach), (x + reach, y + reach)]) + &line(&[(x + reach, y - reach), (x - reach, y + reach)])
}

/// SVG path data for the open head of an arrow that comes from `from` and ends at `tip`.
pub fn arrowhead(from: Point, tip: Point) -> String {
    let base = toward(tip, from, 6.0);
    let (dx, dy) = ((tip.1 - base.1) * 0.85, (base.0 - tip.0) * 0.85);
    line(&[(base.0 + dx, base.1 + dy), tip, (base.0 - dx, base.1 - dy)])
}

/// The straight-line distance between two points, in pixels.
pub fn distance(from: Point, to: Point) -> f64 {
    libm::hypot(to.0 - from.0, to.1 - from.1)
}

/// The point that is `length` away from `from`, in the direction of `to`.
pub fn toward(from: Point, to: Point, length: f64) -> Point {
    let share = length / distance(from, to).max(0.001);
    (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share)
}

/// Moves labels from their `wanted` y coordinates until they are at least `gap` apart, and returns the new ones in the
/// same order. They stay between `highest` (the smallest y) and `lowest` if there is room.
pub fn spread(wanted: &[f64], gap: f64, highest: f64, lowest: f64) -> Vec<f64> {
    let mut order: Vec<usize> = (0..wanted.len()).collect();
    netsplit_sim::base::sort_by(&mut order, |one, other| wanted[*other].total_cmp(&wanted[*one]));
    let (mut placed, mut limit) = (wanted.to_vec(), lowest);
    for (rank, at) in order.into_iter().enumerate() {
        let room_above = (wanted.len() - 1 - rank) as f64 * gap;
        placed[at] = wanted[at].max(highest + room_above).min(limit);
        limit = placed[at] - gap;
    }
    placed
}
