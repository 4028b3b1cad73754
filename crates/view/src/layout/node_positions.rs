//! Node positions on a sheet piece. A few nodes form a ring, so that every link is visible, and many form rows. Discs
//! are as large as the piece allows.

use netsplit_sim::base::NodeId;

use super::free_space::nearest_free;
use super::geometry::{Point, Rect};

/// The radius of the glow around a node's circle, relative to the circle's radius. A leader's ring is drawn at its
/// edge.
pub(super) const HALO_SCALE: f32 = 1.15;

/// The maximum radius of a node's circle in ems, by the number of nodes on its side of the partition.
const MAX_RADII_EM: [f32; 6] = [4.1, 3.5, 3.1, 2.7, 2.5, 2.3];
/// The radius in ems of a node that is drawn as a small ring, without its value.
const RING_RADIUS_EM: f32 = 1.4;

/// Where a node's circle (its disc) and name are drawn in the cluster diagram.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct NodeLayout {
    pub node: NodeId,
    /// The centre of its disc.
    pub centre: Point,
    /// The radius of its disc.
    pub radius: f32,
    /// The area for its name, below or above the disc. Empty if the name is hidden.
    pub name_rect: Rect,
    /// The rectangle around all parts.
    pub outline: Rect,
    /// Whether the node is part of a merged shape, with its name on its disc.
    pub is_merged: bool,
}

impl NodeLayout {
    /// Lays out a node. `name` is the width and height of its name, which goes below the circle, or above it if the
    /// height is negative.
    pub(super) fn new(node: NodeId, centre: Point, radius: f32, name: (f32, f32)) -> Self {
        let disc = Rect::around(centre, 2.0 * HALO_SCALE * radius, 2.0 * HALO_SCALE * radius);
        let top = if name.1 < 0.0 { disc.y + name.1 } else { disc.bottom() };
        let name = Rect::new(centre.x - name.0 / 2.0, top, name.0, name.1.abs());
        Self { node, centre, radius, name_rect: name, outline: disc.union(name), is_merged: false }
    }

    /// Lays out a node that is merged into one shape with others of the same value. The value is drawn at the shape's
    /// centre, so the name is moved away from it. `spot` is the node's offset from that centre in radii, and `text` is
    /// the font size.
    pub(super) fn merged(node: NodeId, centre: Point, radius: f32, text: f32, spot: Point) -> Self {
        let away = if spot.length() < 0.4 { Point::new(0.0, 0.74) } else { spot.unit().times(0.24) };
        let name = Rect::around(centre.plus(away.times(radius)), 2.0 * text, 1.35 * text);
        let outline = Rect::around(centre, 2.0 * HALO_SCALE * radius, 2.0 * HALO_SCALE * radius);
        Self { node, centre, radius, name_rect: name, outline, is_merged: true }
    }

    /// The radius of the glow around the node's circle, and of a leader's ring.
    #[must_use]
    pub fn halo_radius(&self) -> f32 {
        self.radius * HALO_SCALE
    }

    /// Whether a click or touch at this point hits the node's circle or name. Tiny circles get a minimum hit radius.
    #[must_use]
    pub fn is_hit(&self, point: Point) -> bool {
        self.centre.distance(point) <= self.halo_radius().max(12.0) || self.name_rect.contains(point)
    }

    pub(super) fn translated(&self, by: Point) -> Self {
        let rect = |rect: Rect| Rect { x: rect.x + by.x, y: rect.y + by.y, ..rect };
        Self { centre: self.centre.plus(by), name_rect: rect(self.name_rect), outline: rect(self.outline), ..*self }
    }
}

/// The size of a node as drawn: the radius of its circle and the space for its name.
#[derive(Clone, Copy, Debug)]
struct NodeSize {
    radius: f32,
    /// The width and height of the name. A negative height puts it above the disc.
    name_size: (f32, f32),
}

impl NodeSize {
    /// The width and height of a node's bounding box, and how far its circle's centre is above the middle of that box.
    fn outline(self) -> (f32, f32, f32) {
        let disc = 2.0 * HALO_SCALE * self.radius;
        (disc.max(self.name_size.0), disc + self.name_size.1.abs(), self.name_size.1 / 2.0)
    }
}

/// The options for arranging the nodes of one side of a partition, or of the whole cluster, in a ring or in rows.
#[derive(Clone, Copy, Debug)]
pub(super) struct NodePlacer {
    pub(super) font_size: f32,
    /// Whether the stage is tall, which transposes the arrangement: left becomes top.
    pub(super) is_tall: bool,
    /// Whether names go above the discs, because cut links hang below them.
    pub(super) names_above: bool,
    /// Whether there are so many nodes that the links between them are hidden.
    pub(super) is_crowded: bool,
    /// Whether nodes are drawn as small rings, because their value is shown on the sheet instead.
    pub(super) as_small_rings: bool,
}

impl NodePlacer {
    /// Places nodes in a rectangle. Names get room for a leader's title if that costs little, and are dropped if the
    /// nodes' circles would otherwise be tiny.
    pub(super) fn place(self, nodes: &[NodeId], room: Rect) -> Vec<NodeLayout> {
        if nodes.is_empty() {
            return Vec::new();
        }
        let line = if self.names_above { -1.35 } else { 1.35 } * self.font_size;
        let names = [(7.8 * self.font_size, line), (1.7 * self.font_size, line), (0.0, 0.0)];
        let [titled, named, bare] = names.map(|name| self.best_arrangement(nodes.len(), room, name));
        let (sizes, seats) = if named.0.radius < (0.7 * bare.0.radius).min(self.font_size) {
            bare
        } else if titled.0.radius < 0.9 * named.0.radius {
            named
        } else {
            titled
        };
        nodes.iter().zip(seats).map(|(node, at)| NodeLayout::new(*node, at, sizes.radius, sizes.name_size)).collect()
    }

    /// The node size and positions of the arrangement, ring or rows, that allows the largest node circles. `name` is
    /// the width and height of a node's name.
    fn best_arrangement(self, count: usize, room: Rect, name: (f32, f32)) -> (NodeSize, Vec<Point>) {
        let most = self.font_size
            * if self.as_small_rings { RING_RADIUS_EM } else { MAX_RADII_EM[(count - 1).min(MAX_RADII_EM.len() - 1)] };
        let rows = arrange_in_rows(count, room, most, name);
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
        let rings =
            [0.62, 0.8, 1.0].map(|share| arrange_in_ring(&self.ring_positions(count, room), narrow(share), most, name));
        let largest = rings.iter().map(|ring| ring.0.radius).fold(0.0, f32::max);
        let ring = rings.into_iter().find(|ring| ring.0.radius >= 0.95 * largest);
        ring.filter(|ring| ring.0.radius >= 0.62 * rows.0.radius).unwrap_or(rows)
    }

    /// Node positions in a ring, as fractions of its width and height, clockwise from the top.
    fn ring_positions(self, count: usize, room: Rect) -> Vec<Point> {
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

/// Fits a ring of nodes into `room`, with the largest radius up to `most` that avoids overlaps. `spots` are positions
/// as fractions of the ring's size, and `name` is the size of a node's name.
fn arrange_in_ring(spots: &[Point], room: Rect, most: f32, name: (f32, f32)) -> (NodeSize, Vec<Point>) {
    let place = |sizes: NodeSize| -> Vec<Point> {
        let (width, height, up) = sizes.outline();
        let inner =
            Rect::new(room.x + width / 2.0, room.y + height / 2.0 - up, room.width - width, room.height - height);
        spots.iter().map(|spot| Point::new(inner.x + spot.x * inner.width, inner.y + spot.y * inner.height)).collect()
    };
    let fits = |sizes: NodeSize| {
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
    let mut sizes = NodeSize { radius: most, name_size: name };
    for _ in 0..40 {
        if fits(sizes) {
            return (sizes, place(sizes));
        }
        sizes.radius *= 0.93;
    }
    (NodeSize { radius: 0.0, name_size: name }, Vec::new())
}

/// Arranges nodes in compact, staggered rows, with a radius up to `most` and names of size `name`. With several rows,
/// the order is still clockwise.
fn arrange_in_rows(count: usize, room: Rect, most: f32, name: (f32, f32)) -> (NodeSize, Vec<Point>) {
    let cell = |columns: usize| {
        let rows = count.div_ceil(columns);
        // A shifted row needs half a column more.
        (room.width / (columns as f32 + if rows > 1 { 0.5 } else { 0.0 }), room.height / rows as f32)
    };
    let radius = |columns: usize| {
        let (wide, high) = cell(columns);
        let room = wide.min(high - name.1.abs()) / 2.0;
        if wide < name.0 { 0.0 } else { (0.94 * room / HALO_SCALE).clamp(0.0, most) }
    };
    let largest = |one: &usize, other: &usize| radius(*one).total_cmp(&radius(*other)).then(other.cmp(one));
    let columns = (1..=count).max_by(largest).unwrap_or(1);
    let sizes = NodeSize { radius: radius(columns), name_size: name };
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
    // Start at the top.
    let first = seats.iter().position(|at| turn(at) >= 3.0).unwrap_or_default();
    seats.rotate_left(first);
    (sizes, seats)
}

/// Moves dragged nodes to where they were dropped (`places`, in fractions of the whole diagram `stage`), or to the
/// nearest free spot in `room`. Other nodes don't move.
pub(super) fn apply_drags(seated: &mut [NodeLayout], places: &[(NodeId, f32, f32)], room: Rect, stage: Rect) {
    for (node, x, y) in places {
        let Some(at) = seated.iter().position(|place| place.node == *node) else { continue };
        let place = seated[at];
        let others: Vec<Rect> = seated.iter().filter(|other| other.node != *node).map(|other| other.outline).collect();
        let lift = place.outline.centre().minus(place.centre);
        let wish = Point::new(x * stage.width, y * stage.height).plus(lift);
        let size = (place.outline.width, place.outline.height);
        if let Some(middle) = nearest_free(wish, size, room, &others) {
            seated[at] = place.translated(middle.minus(lift).minus(place.centre));
        }
    }
}
