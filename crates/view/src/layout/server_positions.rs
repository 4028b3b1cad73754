//! Where nodes stand on a piece of the sheet: few in a ring, so that every wire between them is seen, many in rows; with discs as large as
//! the piece allows.

use netsplit_sim::base::NodeId;

use super::geometry::{Point, Rect};
use super::room::nearest_free;

/// The light around a disc reaches this far, in radii. A leader's ring is at its edge.
pub(super) const HALO: f32 = 1.15;

/// The radius of a disc in letters, by how many nodes share the piece.
const RADII: [f32; 6] = [4.1, 3.5, 3.1, 2.7, 2.5, 2.3];
const RING: f32 = 1.4;

/// The positions of a node's parts.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct NodePlace {
    pub node: NodeId,
    /// The centre of its disc.
    pub centre: Point,
    /// The radius of its disc.
    pub radius: f32,
    /// The room of its name, below the disc or above it; empty if there is none.
    pub name: Rect,
    /// The rectangle around all parts.
    pub outline: Rect,
    /// Whether it is a part of a shape, and has its name on its disc.
    pub is_joined: bool,
}

impl NodePlace {
    /// A node with its name below its disc, or above it if the name's height is negative.
    pub(super) fn new(node: NodeId, centre: Point, radius: f32, name: (f32, f32)) -> Self {
        let disc = Rect::around(centre, 2.0 * HALO * radius, 2.0 * HALO * radius);
        let top = if name.1 < 0.0 { disc.y + name.1 } else { disc.bottom() };
        let name = Rect::new(centre.x - name.0 / 2.0, top, name.0, name.1.abs());
        Self { node, centre, radius, name, outline: disc.union(name), is_joined: false }
    }

    /// A node in a shape. What the shape holds stands in its middle, so the name is away from there. `spot` leads to it from the middle, in
    /// radii.
    pub(super) fn joined(node: NodeId, centre: Point, radius: f32, text: f32, spot: Point) -> Self {
        let away = if spot.length() < 0.4 { Point::new(0.0, 0.74) } else { spot.unit().times(0.24) };
        let name = Rect::around(centre.plus(away.times(radius)), 2.0 * text, 1.35 * text);
        let outline = Rect::around(centre, 2.0 * HALO * radius, 2.0 * HALO * radius);
        Self { node, centre, radius, name, outline, is_joined: true }
    }

    /// The radius of its light, and of the ring around a leader.
    #[must_use]
    pub fn halo(&self) -> f32 {
        self.radius * HALO
    }

    /// The part that takes clicks and touches: at least 44 px wide and high, unless others are nearer.
    #[must_use]
    pub fn is_hit(&self, point: Point) -> bool {
        self.centre.distance(point) <= self.halo().max(12.0) || self.name.contains(point)
    }

    pub(super) fn moved(&self, by: Point) -> Self {
        let rect = |rect: Rect| Rect { x: rect.x + by.x, y: rect.y + by.y, ..rect };
        Self { centre: self.centre.plus(by), name: rect(self.name), outline: rect(self.outline), ..*self }
    }
}

/// How large nodes are: their discs, and the room for their names.
#[derive(Clone, Copy, Debug)]
struct Sizes {
    radius: f32,
    name: (f32, f32),
}

impl Sizes {
    /// The size of a node's outline, and how far its disc's centre is above the middle of that.
    fn outline(self) -> (f32, f32, f32) {
        let disc = 2.0 * HALO * self.radius;
        (disc.max(self.name.0), disc + self.name.1.abs(), self.name.1 / 2.0)
    }
}

/// How nodes are seated on a piece.
#[derive(Clone, Copy, Debug)]
pub(super) struct Seating {
    pub(super) text: f32,
    /// Whether the stage is tall: what is left on a wide one is on top there.
    pub(super) is_tall: bool,
    /// Whether cables hang below the nodes, so that their names are above them.
    pub(super) hangs: bool,
    /// Whether there are so many nodes that no wires are seen between them.
    pub(super) is_crowded: bool,
    /// Whether what the nodes hold lies on the sheet, so that they are small rings.
    pub(super) are_rings: bool,
}

impl Seating {
    /// Seats nodes in a rectangle. Names have room for a leader's title if that costs little, and give way where discs would become tiny.
    pub(super) fn seats(self, nodes: &[NodeId], room: Rect) -> Vec<NodePlace> {
        if nodes.is_empty() {
            return Vec::new();
        }
        let line = if self.hangs { -1.35 } else { 1.35 } * self.text;
        let names = [(7.8 * self.text, line), (1.7 * self.text, line), (0.0, 0.0)];
        let [titled, named, bare] = names.map(|name| self.best(nodes.len(), room, name));
        let (sizes, seats) = if named.0.radius < (0.7 * bare.0.radius).min(self.text) {
            bare
        } else if titled.0.radius < 0.9 * named.0.radius {
            named
        } else {
            titled
        };
        nodes.iter().zip(seats).map(|(node, at)| NodePlace::new(*node, at, sizes.radius, sizes.name)).collect()
    }

    /// The seats with the largest discs.
    fn best(self, count: usize, room: Rect, name: (f32, f32)) -> (Sizes, Vec<Point>) {
        let most = self.text * if self.are_rings { RING } else { RADII[(count - 1).min(RADII.len() - 1)] };
        let rows = rows(count, room, most, name);
        if self.is_crowded && count > 1 {
            return rows;
        }
        // Neighbours are near each other if they can be, where there is more room than they need.
        let narrow = |share: f32| {
            if self.is_tall {
                return room;
            }
            let (width, high) = (share * room.width, room.height.min(0.9 * share * room.width));
            Rect::around(room.centre(), width, if share < 1.0 { high } else { room.height })
        };
        let rings = [0.62, 0.8, 1.0].map(|share| ring(&self.spots(count, room), narrow(share), most, name));
        let largest = rings.iter().map(|ring| ring.0.radius).fold(0.0, f32::max);
        let ring = rings.into_iter().find(|ring| ring.0.radius >= 0.95 * largest);
        ring.filter(|ring| ring.0.radius >= 0.62 * rows.0.radius).unwrap_or(rows)
    }

    /// Where nodes stand in a ring, as shares of its width and height. They go clockwise, the first on top.
    fn spots(self, count: usize, room: Rect) -> Vec<Point> {
        match count {
            1 => return vec![Point::new(0.5, 0.5)],
            2 if room.width > 1.5 * room.height => return vec![Point::new(0.0, 0.7), Point::new(1.0, 0.3)],
            2 if self.is_tall => return vec![Point::new(0.0, 1.0), Point::new(1.0, 0.0)],
            2 => return vec![Point::new(0.72, 0.0), Point::new(0.28, 1.0)],
            _ => {}
        }
        let turn = |at: usize| std::f32::consts::TAU * (at as f32 / count as f32 - 0.25);
        let spot = |at: usize| {
            let (x, y) = (libm::cosf(turn(at)), libm::sinf(turn(at)));
            if self.is_tall { Point::new(y, x) } else { Point::new(x, y) }
        };
        let spots: Vec<Point> = (0..count).map(spot).collect();
        let (low, high) = spots.iter().fold((spots[0], spots[0]), |(low, high), at| {
            (Point::new(low.x.min(at.x), low.y.min(at.y)), Point::new(high.x.max(at.x), high.y.max(at.y)))
        });
        let share = |at: &Point| Point::new((at.x - low.x) / (high.x - low.x), (at.y - low.y) / (high.y - low.y));
        spots.iter().map(share).collect()
    }
}

/// Nodes in a ring that fills the room.
fn ring(spots: &[Point], room: Rect, most: f32, name: (f32, f32)) -> (Sizes, Vec<Point>) {
    let place = |sizes: Sizes| -> Vec<Point> {
        let (width, height, up) = sizes.outline();
        let inner =
            Rect::new(room.x + width / 2.0, room.y + height / 2.0 - up, room.width - width, room.height - height);
        spots.iter().map(|spot| Point::new(inner.x + spot.x * inner.width, inner.y + spot.y * inner.height)).collect()
    };
    let fits = |sizes: Sizes| {
        let (width, height, _) = sizes.outline();
        let seats = place(sizes);
        let gap = 0.25 * sizes.radius;
        let apart = |one: &Point, other: &Point| {
            (one.x - other.x).abs() >= width + gap || (one.y - other.y).abs() >= height + 0.5 * gap
        };
        width <= room.width
            && height <= room.height
            && seats.iter().enumerate().all(|(at, one)| seats[..at].iter().all(|other| apart(one, other)))
    };
    let mut sizes = Sizes { radius: most, name };
    for _ in 0..40 {
        if fits(sizes) {
            return (sizes, place(sizes));
        }
        sizes.radius *= 0.93;
    }
    (Sizes { radius: 0.0, name }, Vec::new())
}

/// Nodes in rows, each row a little aside from the one above it, and all close together. Several rows go clockwise, too.
fn rows(count: usize, room: Rect, most: f32, name: (f32, f32)) -> (Sizes, Vec<Point>) {
    let cell = |columns: usize| {
        let rows = count.div_ceil(columns);
        // A shifted row needs half a column more.
        (room.width / (columns as f32 + if rows > 1 { 0.5 } else { 0.0 }), room.height / rows as f32)
    };
    let radius = |columns: usize| {
        let (wide, high) = cell(columns);
        let room = wide.min(high - name.1.abs()) / 2.0;
        if wide < name.0 { 0.0 } else { (0.94 * room / HALO).clamp(0.0, most) }
    };
    let largest = |one: &usize, other: &usize| radius(*one).total_cmp(&radius(*other)).then(other.cmp(one));
    let columns = (1..=count).max_by(largest).unwrap_or(1);
    let sizes = Sizes { radius: radius(columns), name };
    let (rows, (wide, high)) = (count.div_ceil(columns), cell(columns));
    let (width, height, up) = sizes.outline();
    let (wide, high) = (wide.min(width + 0.3 * sizes.radius), high.min(height + 0.2 * sizes.radius));
    let middle = room.centre();
    let seat = |at: usize| {
        let (row, column) = (at / columns, at % columns);
        let in_row = columns.min(count - row * columns);
        let aside = if rows > 1 && in_row == columns { 0.5 * (row % 2) as f32 - 0.25 } else { 0.0 };
        let x = column as f32 - (in_row as f32 - 1.0) / 2.0 + aside;
        let y = row as f32 - (rows as f32 - 1.0) / 2.0;
        Point::new(middle.x + wide * x, middle.y + high * y - up)
    };
    let mut seats: Vec<Point> = (0..count).map(seat).collect();
    if rows == 1 {
        return (sizes, seats);
    }
    let turn = |at: &Point| libm::atan2f(middle.x - at.x, at.y + up - middle.y);
    netsplit_sim::base::sort_by(&mut seats, |one, other| turn(one).total_cmp(&turn(other)));
    // From the top on.
    let first = seats.iter().position(|at| turn(at) >= 3.0).unwrap_or_default();
    seats.rotate_left(first);
    (sizes, seats)
}

/// Puts dragged nodes where they were dropped, or as near as possible on their piece. Others give way to nobody.
pub(super) fn drag(seated: &mut [NodePlace], places: &[(NodeId, f32, f32)], room: Rect, stage: Rect) {
    for (node, x, y) in places {
        let Some(at) = seated.iter().position(|place| place.node == *node) else { continue };
        let place = seated[at];
        let others: Vec<Rect> = seated.iter().filter(|other| other.node != *node).map(|other| other.outline).collect();
        let lift = place.outline.centre().minus(place.centre);
        let wish = Point::new(x * stage.width, y * stage.height).plus(lift);
        let size = (place.outline.width, place.outline.height);
        if let Some(middle) = nearest_free(wish, size, room, &others) {
            seated[at] = place.moved(middle.minus(lift).minus(place.centre));
        }
    }
}
