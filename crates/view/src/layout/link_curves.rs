//! The curves of links between nodes, and between clients and nodes. A link between nodes consists of two halves that
//! meet in the middle. When it is cut, each half hangs from its own node, ending at the torn edge if the nodes are on
//! different sheet pieces.

use netsplit_sim::base::NodeId;

use super::geometry::{Point, Rect};
use super::node_positions::NodeLayout;
use super::{CROWDED_NODE_COUNT, ClientLayout, Layout, LinkShape, SheetPiece, StageContents, stage_rect};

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
    fn straight(start: Point, end: Point) -> Self {
        Self { start, control1: start.towards(end, 1.0 / 3.0), control2: start.towards(end, 2.0 / 3.0), end }
    }

    /// The quadratic Bézier curve with the control point `by`.
    fn quadratic(start: Point, by: Point, end: Point) -> Self {
        Self { start, control1: start.towards(by, 2.0 / 3.0), control2: end.towards(by, 2.0 / 3.0), end }
    }

    /// The direct curve to a node from a client's card, or from its pin on the map.
    fn client_to_node(client: &ClientLayout, node: &NodeLayout) -> Self {
        let card = client.card;
        let is_over = (card.x..=card.right()).contains(&node.centre.x);
        let away = node.centre.minus(card.centre());
        let edge = if is_over {
            Point::new(node.centre.x, if away.y > 0.0 { card.bottom() } else { card.y })
        } else {
            Point::new(if away.x > 0.0 { card.right() } else { card.x }, card.centre().y)
        };
        let start = client.map_pin.unwrap_or(edge);
        let reach = node.centre.minus(start).times(0.5);
        let ahead = if is_over || client.map_pin.is_some() { reach } else { Point::new(reach.x, 0.0) };
        let first = start.plus(ahead);
        let end = node.centre.plus(first.minus(node.centre).unit().times(node.halo_radius()));
        Self { start, control1: first, control2: end.towards(first, 0.4), end }
    }

    /// The point at a fraction of the curve's length, so that anything moving along it has constant speed.
    #[must_use]
    pub fn point_at(&self, share: f32) -> Point {
        let (piece, within) = self.segment_at(share);
        self.evaluate(f32::from(piece) / f32::from(SEGMENTS))
            .towards(self.evaluate(f32::from(piece + 1) / f32::from(SEGMENTS)), within)
    }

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

/// The geometry of the link between two nodes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LinkLayout {
    /// The node with the smaller number.
    pub from: NodeId,
    /// The other node.
    pub to: NodeId,
    /// Where the intact link starts, at the edge of the first node's disc.
    pub start: Point,
    /// Where the intact link ends, at the edge of the second node's disc.
    pub end: Point,
    /// The two halves of the link, each starting at its own node. They meet unless the link is cut.
    pub halves: [CubicBezier; 2],
    /// Whether the link is hidden unless it matters, because the stage is crowded or a thick bridge line replaces it.
    pub is_hidden: bool,
    /// The point between the cut ends from which dropped messages fall.
    pub drop_point: Point,
    /// The direction in which dropped messages fall.
    pub fall_direction: Point,
}

impl LinkLayout {
    fn new(from: &NodeLayout, to: &NodeLayout) -> Self {
        let way = to.centre.minus(from.centre).unit();
        let length = from.centre.distance(to.centre);
        let start = from.centre.plus(way.times(from.radius.min(length / 2.0)));
        let end = to.centre.minus(way.times(to.radius.min(length / 2.0)));
        let middle = start.towards(end, 0.5);
        let cables = [CubicBezier::straight(start, middle), CubicBezier::straight(end, middle)];
        let falls = Point::new(0.0, 1.0);
        Self {
            from: from.node,
            to: to.node,
            start,
            end,
            halves: cables,
            is_hidden: false,
            drop_point: middle,
            fall_direction: falls,
        }
    }

    /// The midpoint of the link, or of the gap if it is cut.
    #[must_use]
    pub fn middle(&self) -> Point {
        self.halves[0].end.towards(self.halves[1].end, 0.5)
    }

    /// Both halves of the link as SVG path data.
    #[must_use]
    pub fn path(&self) -> String {
        self.halves.iter().map(CubicBezier::path).collect()
    }

    /// The loose ends of the two halves. `None` unless the link is cut.
    #[must_use]
    pub fn loose_ends(&self) -> Option<[Point; 2]> {
        let ends = self.halves.map(|cable| cable.end);
        (ends[0].distance(ends[1]) > 2.0).then_some(ends)
    }

    /// Makes the link sag in a single arc, which is how a slow link is drawn.
    fn sag(&mut self) {
        let depth = Point::new(0.0, 0.13 * self.start.distance(self.end));
        let middle = self.start.towards(self.end, 0.5);
        let (low, lowest) = (middle.plus(depth), middle.plus(depth.times(2.0)));
        self.halves = [self.start, self.end].map(|end| CubicBezier::quadratic(end, end.towards(lowest, 0.5), low));
    }
}

/// Half of a cut link, hanging from a node to `end`. It rises by `rise` before it drops.
fn hanging_curve(node: &NodeLayout, end: Point, rise: f32) -> CubicBezier {
    let by = Point::new(node.centre.x + 0.82 * (end.x - node.centre.x), end.y - rise);
    let start = node.centre.plus(by.minus(node.centre).unit().times(node.radius));
    CubicBezier::quadratic(start, by, end)
}

impl Layout {
    /// The dotted line from a client's card to a node. It bends around other nodes if there is room, because a line
    /// that passes behind a node seems to end there.
    pub(super) fn route_client_link(&self, client: &ClientLayout, node: &NodeLayout) -> CubicBezier {
        let direct = CubicBezier::client_to_node(client, node);
        let is_clear = |wire: &CubicBezier| {
            let is_free = |at: Point| {
                let is_beside =
                    |other: &NodeLayout| other.node == node.node || other.centre.distance(at) > other.halo_radius();
                self.nodes.iter().all(is_beside) && stage_rect(self.size).contains(at)
            };
            wire.segments().all(|(_, to)| is_free(to))
        };
        if self.nodes.len() >= CROWDED_NODE_COUNT || self.map.is_some() || is_clear(&direct) {
            return direct;
        }
        let aside = node.centre.minus(direct.start).unit().perpendicular().times(node.radius);
        let around = |bow: f32| {
            let [first, second] =
                [0.3, 0.7].map(|share| direct.start.towards(node.centre, share).plus(aside.times(bow)));
            let end = node.centre.plus(second.minus(node.centre).unit().times(node.halo_radius()));
            CubicBezier { start: direct.start, control1: first, control2: second, end }
        };
        [-1.0, 1.0, -2.0, 2.0, -3.0, 3.0, -4.0, 4.0].into_iter().map(around).find(is_clear).unwrap_or(direct)
    }

    /// Lays out the links of all placed nodes and clients.
    pub(super) fn lay_out_links(&mut self, cast: &StageContents<'_>) {
        let hang = |link: &LinkLayout| {
            let is_it = |(one, other, _): &&(NodeId, NodeId, LinkShape)| {
                (*one, *other) == (link.from, link.to) || (*other, *one) == (link.from, link.to)
            };
            cast.link_shapes.iter().find(is_it).map(|(.., hang)| *hang)
        };
        let is_between =
            |node: NodeId| !self.pieces.is_empty() && !self.pieces.iter().any(|piece| piece.nodes.contains(node));
        let mut links = Vec::with_capacity(self.nodes.len() * self.nodes.len().saturating_sub(1) / 2);
        for (at, from) in self.nodes.iter().enumerate() {
            for to in &self.nodes[at + 1..] {
                let mut link = LinkLayout::new(from, to);
                link.is_hidden = self.nodes.len() >= CROWDED_NODE_COUNT || is_between(from.node) || is_between(to.node);
                match hang(&link) {
                    Some(LinkShape::Cut) => self.hang_cut_link(&mut link, from, to),
                    Some(LinkShape::Sagging) => link.sag(),
                    None => {}
                }
                links.push(link);
            }
        }
        self.spread_loose_ends(&mut links);
        for node in self.nodes.iter().filter(|node| is_between(node.node)) {
            let is_up = |other: NodeId| {
                let link =
                    links.iter().find(|link| (link.from, link.to) == (node.node.min(other), node.node.max(other)));
                link.is_some_and(|link| hang(link) != Some(LinkShape::Cut))
            };
            for piece in self.pieces.iter().filter(|piece| piece.nodes.iter().any(is_up)) {
                let end = piece.rect().grown(-piece.tooth_depth() - 6.0, -piece.tooth_depth() - 6.0).clamp(node.centre);
                self.bridge_lines
                    .push((node.centre.plus(end.minus(node.centre).unit().times(node.halo_radius())), end));
            }
        }
        self.links = links;
        for at in 0..self.clients.len() {
            let client = self.clients[at];
            self.clients[at].curve = self.node(client.contact).map(|node| self.route_client_link(&client, node));
        }
    }

    /// Makes both halves of a cut link hang loose: at the edges of the partition's gap, or in place if both nodes are
    /// on one side.
    fn hang_cut_link(&self, link: &mut LinkLayout, from: &NodeLayout, to: &NodeLayout) {
        let piece = |node: &NodeLayout| self.pieces.iter().find(|piece| piece.nodes.contains(node.node));
        let length = link.start.distance(link.end);
        match (piece(from), piece(to)) {
            (Some(one), Some(other)) if one != other => {
                let ends = [(one, from, to), (other, to, from)].map(|(piece, node, far)| {
                    let edge = exit_point(piece, node.centre, far.centre);
                    (edge, loose_end(piece, edge, self.font_size))
                });
                link.drop_point = ends[0].0.towards(ends[1].0, 0.5);
                let is_upright = (ends[0].0.x - ends[1].0.x).abs() > (ends[0].0.y - ends[1].0.y).abs();
                link.fall_direction = if is_upright { Point::new(0.0, 1.0) } else { Point::new(-1.0, 0.0) };
                link.halves = [
                    hanging_curve(from, ends[0].1, 2.4 * self.font_size),
                    hanging_curve(to, ends[1].1, 2.4 * self.font_size),
                ];
            }
            _ => {
                let drop = Point::new(0.0, (0.1 * length + 6.0).min(2.5 * self.font_size));
                link.halves = [(from, 0.37), (to, 0.63)].map(|(node, share)| {
                    hanging_curve(node, link.start.towards(link.end, share).plus(drop), 1.6 * drop.y)
                });
            }
        }
    }

    /// Spaces out the loose ends of cut links along the edges of the partition's gap, as far as there is room.
    fn spread_loose_ends(&self, links: &mut [LinkLayout]) {
        for piece in self.pieces.iter().filter(|_| self.pieces.len() > 1) {
            let rect = piece.rect();
            for is_upright in [true, false] {
                let along = |point: Point| if is_upright { point.y } else { point.x };
                let mut ends: Vec<(usize, usize, f32)> = Vec::new();
                for (at, link) in links.iter().enumerate().filter(|(_, link)| !link.is_hidden) {
                    for (half, node) in [link.from, link.to].into_iter().enumerate() {
                        let is_own = piece.nodes.contains(node) && (link.fall_direction.y > 0.5) == is_upright;
                        if is_own
                            && piece.nodes.contains(link.from) != piece.nodes.contains(link.to)
                            && link.loose_ends().is_some()
                        {
                            ends.push((at, half, along(link.halves[half].end)));
                        }
                    }
                }
                netsplit_sim::base::sort_by(&mut ends, |one, other| one.2.total_cmp(&other.2));
                let (low, high) = if is_upright { (rect.y, rect.bottom()) } else { (rect.x, rect.right()) };
                let room = (high - low - 2.0 * self.font_size).max(0.0);
                let step = (1.5 * self.font_size).min(room / ends.len().max(1) as f32);
                let mut least = low + self.font_size;
                for end in &mut ends {
                    end.2 = end.2.max(least);
                    least = end.2 + step;
                }
                let mut most = high - self.font_size;
                for (at, half, to) in ends.into_iter().rev() {
                    let to = to.min(most);
                    most = to - step;
                    let link = &mut links[at];
                    let by = to - along(link.halves[half].end);
                    let by = if is_upright { Point::new(0.0, by) } else { Point::new(by, 0.0) };
                    let node = if half == 0 { link.from } else { link.to };
                    if let Some(node) = self.node(node) {
                        link.halves[half] = hanging_curve(node, link.halves[half].end.plus(by), 2.4 * self.font_size);
                    }
                }
            }
        }
    }
}

/// The point where a line from inside `piece`, the background of one side of a partition, crosses its edge.
fn exit_point(piece: &SheetPiece, from: Point, to: Point) -> Point {
    let (rect, way) = (piece.rect(), to.minus(from));
    let share = |from: f32, way: f32, low: f32, high: f32| {
        if way.abs() < 0.01 { 1.0 } else { ((if way > 0.0 { high } else { low }) - from) / way }
    };
    let (x, y) = (share(from.x, way.x, rect.x, rect.right()), share(from.y, way.y, rect.y, rect.bottom()));
    from.towards(to, x.min(y).clamp(0.0, 1.0))
}

/// Where half of a cut link ends: just inside `piece`, near the point `edge` where the link would leave it. `text` is
/// the font size.
fn loose_end(piece: &SheetPiece, edge: Point, text: f32) -> Point {
    let back = piece.tooth_depth() + 0.5 * text;
    let rect: Rect = piece.rect().grown(-back, -back);
    rect.clamp(edge.plus(Point::new(0.0, text)))
}
