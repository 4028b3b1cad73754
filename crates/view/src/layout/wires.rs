//! Wires between nodes, and between people and nodes. Each link is two cables that meet in its middle. When it is cut, each hangs from its
//! own node: at the torn edge if the two stand on different pieces.

use netsplit_sim::base::NodeId;

use super::geometry::{Point, Rect};
use super::server_positions::NodePlace;
use super::{CROWD, Cast, ClientPlace, Hang, Layout, Piece, size_of};

/// A Bézier curve.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Wire {
    pub start: Point,
    /// The first control point.
    pub first: Point,
    /// The second control point.
    pub second: Point,
    pub end: Point,
}

/// The number of straight pieces by which a wire is measured.
const PIECES: u8 = 16;

impl Wire {
    fn straight(start: Point, end: Point) -> Self {
        Self { start, first: start.towards(end, 1.0 / 3.0), second: start.towards(end, 2.0 / 3.0), end }
    }

    /// The curve that starts and ends in the direction of one point.
    fn bent(start: Point, by: Point, end: Point) -> Self {
        Self { start, first: start.towards(by, 2.0 / 3.0), second: end.towards(by, 2.0 / 3.0), end }
    }

    /// The shortest line from a card to a node, or on a map from where its person is.
    fn tie(client: &ClientPlace, node: &NodePlace) -> Self {
        let card = client.card;
        let is_over = (card.x..=card.right()).contains(&node.centre.x);
        let away = node.centre.minus(card.centre());
        let edge = if is_over {
            Point::new(node.centre.x, if away.y > 0.0 { card.bottom() } else { card.y })
        } else {
            Point::new(if away.x > 0.0 { card.right() } else { card.x }, card.centre().y)
        };
        let start = client.pin.unwrap_or(edge);
        let reach = node.centre.minus(start).times(0.5);
        let ahead = if is_over || client.pin.is_some() { reach } else { Point::new(reach.x, 0.0) };
        let first = start.plus(ahead);
        let end = node.centre.plus(first.minus(node.centre).unit().times(node.halo()));
        Self { start, first, second: end.towards(first, 0.4), end }
    }

    /// The point at a fraction of the wire's length. What moves along the wire so has an even speed.
    #[must_use]
    pub fn at(&self, share: f32) -> Point {
        let (piece, within) = self.piece_at(share);
        self.turn(f32::from(piece) / f32::from(PIECES))
            .towards(self.turn(f32::from(piece + 1) / f32::from(PIECES)), within)
    }

    #[must_use]
    pub fn length(&self) -> f32 {
        self.pieces().map(|(from, to)| from.distance(to)).sum()
    }

    /// The direction at a fraction of the length, as a unit vector.
    #[must_use]
    pub fn way(&self, share: f32) -> Point {
        let (piece, within) = self.piece_at(share);
        let turn = (f32::from(piece) + within) / f32::from(PIECES);
        self.turn((turn + 0.02).min(1.0)).minus(self.turn((turn - 0.02).max(0.0))).unit()
    }

    /// The piece in which a fraction of the length is reached, and how far into it.
    fn piece_at(&self, share: f32) -> (u8, f32) {
        let mut left = share.clamp(0.0, 1.0) * self.length();
        for (piece, (from, to)) in (0..PIECES).zip(self.pieces()) {
            let length = from.distance(to);
            if left <= length && length > 0.0 {
                return (piece, left / length);
            }
            left -= length;
        }
        (PIECES - 1, 1.0)
    }

    /// The point at a parameter of the curve. The parameter does not advance evenly along the length.
    fn turn(&self, turn: f32) -> Point {
        let rest = 1.0 - turn;
        let weigh = |weight: f32, point: Point| point.times(weight);
        weigh(rest * rest * rest, self.start)
            .plus(weigh(3.0 * rest * rest * turn, self.first))
            .plus(weigh(3.0 * rest * turn * turn, self.second))
            .plus(weigh(turn * turn * turn, self.end))
    }

    /// The curve as SVG path data.
    #[must_use]
    pub fn path(&self) -> String {
        let Self { start, first, second, end } = self;
        format!(
            "M{:.1} {:.1}C{:.1} {:.1} {:.1} {:.1} {:.1} {:.1}",
            start.x, start.y, first.x, first.y, second.x, second.y, end.x, end.y
        )
    }

    /// The curve as straight pieces.
    pub(super) fn pieces(&self) -> impl Iterator<Item = (Point, Point)> {
        let at = |step: u8| self.turn(f32::from(step) / f32::from(PIECES));
        (0..PIECES).map(move |step| (at(step), at(step + 1)))
    }

    /// The curve on its way to another.
    pub(super) fn towards(&self, to: &Self, share: f32) -> Self {
        Self {
            start: self.start.towards(to.start, share),
            first: self.first.towards(to.first, share),
            second: self.second.towards(to.second, share),
            end: self.end.towards(to.end, share),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LinkPlace {
    /// The node with the smaller number.
    pub from: NodeId,
    /// The other node.
    pub to: NodeId,
    /// Where it begins and ends while it is whole: at the discs' edges.
    pub start: Point,
    pub end: Point,
    /// What hangs from either node, each from its node on. They meet while the link is whole.
    pub cables: [Wire; 2],
    /// Whether it is only seen while it matters: among many nodes, and where a thick cable stands for it.
    pub is_quiet: bool,
    /// Where what is lost on it falls: from the ends of its cables into the gap, and then in this direction.
    pub gap: Point,
    pub falls: Point,
}

impl LinkPlace {
    fn new(from: &NodePlace, to: &NodePlace) -> Self {
        let way = to.centre.minus(from.centre).unit();
        let length = from.centre.distance(to.centre);
        let start = from.centre.plus(way.times(from.radius.min(length / 2.0)));
        let end = to.centre.minus(way.times(to.radius.min(length / 2.0)));
        let middle = start.towards(end, 0.5);
        let cables = [Wire::straight(start, middle), Wire::straight(end, middle)];
        let falls = Point::new(0.0, 1.0);
        Self { from: from.node, to: to.node, start, end, cables, is_quiet: false, gap: middle, falls }
    }

    /// Its middle, or what is between the ends of its cables.
    #[must_use]
    pub fn middle(&self) -> Point {
        self.cables[0].end.towards(self.cables[1].end, 0.5)
    }

    /// Its line as SVG path data.
    #[must_use]
    pub fn path(&self) -> String {
        self.cables.iter().map(Wire::path).collect()
    }

    /// The loose ends of its cables.
    #[must_use]
    pub fn ends(&self) -> Option<[Point; 2]> {
        let ends = self.cables.map(|cable| cable.end);
        (ends[0].distance(ends[1]) > 2.0).then_some(ends)
    }

    /// Lets it sag, in one bow.
    fn sag(&mut self) {
        let depth = Point::new(0.0, 0.13 * self.start.distance(self.end));
        let middle = self.start.towards(self.end, 0.5);
        let (low, lowest) = (middle.plus(depth), middle.plus(depth.times(2.0)));
        self.cables = [self.start, self.end].map(|end| Wire::bent(end, end.towards(lowest, 0.5), low));
    }
}

/// A cable that hangs loose from a node to near a point, and how far it rises before it drops.
fn loose(node: &NodePlace, end: Point, rise: f32) -> Wire {
    let by = Point::new(node.centre.x + 0.82 * (end.x - node.centre.x), end.y - rise);
    let start = node.centre.plus(by.minus(node.centre).unit().times(node.radius));
    Wire::bent(start, by, end)
}

impl Layout {
    /// The dotted line from a card to a node. It goes around other nodes where the stage has room: a line that runs behind one seems to
    /// end there.
    pub(super) fn tie(&self, client: &ClientPlace, node: &NodePlace) -> Wire {
        let direct = Wire::tie(client, node);
        let is_clear = |wire: &Wire| {
            let is_free = |at: Point| {
                let is_beside = |other: &NodePlace| other.node == node.node || other.centre.distance(at) > other.halo();
                self.nodes.iter().all(is_beside) && size_of(self.size).contains(at)
            };
            wire.pieces().all(|(_, to)| is_free(to))
        };
        if self.nodes.len() >= CROWD || self.map.is_some() || is_clear(&direct) {
            return direct;
        }
        let aside = node.centre.minus(direct.start).unit().turned().times(node.radius);
        let around = |bow: f32| {
            let [first, second] =
                [0.3, 0.7].map(|share| direct.start.towards(node.centre, share).plus(aside.times(bow)));
            let end = node.centre.plus(second.minus(node.centre).unit().times(node.halo()));
            Wire { start: direct.start, first, second, end }
        };
        [-1.0, 1.0, -2.0, 2.0, -3.0, 3.0, -4.0, 4.0].into_iter().map(around).find(is_clear).unwrap_or(direct)
    }

    /// Draws the wires of everybody who has a place.
    pub(super) fn wire_up(&mut self, cast: &Cast<'_>) {
        let hang = |link: &LinkPlace| {
            let is_it = |(one, other, _): &&(NodeId, NodeId, Hang)| {
                (*one, *other) == (link.from, link.to) || (*other, *one) == (link.from, link.to)
            };
            cast.wires.iter().find(is_it).map(|(.., hang)| *hang)
        };
        let is_between =
            |node: NodeId| !self.pieces.is_empty() && !self.pieces.iter().any(|piece| piece.nodes.contains(node));
        let mut links = Vec::with_capacity(self.nodes.len() * self.nodes.len().saturating_sub(1) / 2);
        for (at, from) in self.nodes.iter().enumerate() {
            for to in &self.nodes[at + 1..] {
                let mut link = LinkPlace::new(from, to);
                link.is_quiet = self.nodes.len() >= CROWD || is_between(from.node) || is_between(to.node);
                match hang(&link) {
                    Some(Hang::Cut) => self.cut(&mut link, from, to),
                    Some(Hang::Sags) => link.sag(),
                    None => {}
                }
                links.push(link);
            }
        }
        self.spread(&mut links);
        for node in self.nodes.iter().filter(|node| is_between(node.node)) {
            let is_up = |other: NodeId| {
                let link =
                    links.iter().find(|link| (link.from, link.to) == (node.node.min(other), node.node.max(other)));
                link.is_some_and(|link| hang(link) != Some(Hang::Cut))
            };
            for piece in self.pieces.iter().filter(|piece| piece.nodes.iter().any(is_up)) {
                let end = piece.rect().grown(-piece.teeth() - 6.0, -piece.teeth() - 6.0).clamp(node.centre);
                self.spans.push((node.centre.plus(end.minus(node.centre).unit().times(node.halo())), end));
            }
        }
        self.links = links;
        for at in 0..self.clients.len() {
            let client = self.clients[at];
            self.clients[at].wire = self.node(client.contact).map(|node| self.tie(&client, node));
        }
    }

    /// Lets both halves of a link hang: from the torn edges, or within a piece.
    fn cut(&self, link: &mut LinkPlace, from: &NodePlace, to: &NodePlace) {
        let piece = |node: &NodePlace| self.pieces.iter().find(|piece| piece.nodes.contains(node.node));
        let length = link.start.distance(link.end);
        match (piece(from), piece(to)) {
            (Some(one), Some(other)) if one != other => {
                let ends = [(one, from, to), (other, to, from)].map(|(piece, node, far)| {
                    let edge = leaves(piece, node.centre, far.centre);
                    (edge, loose_end(piece, edge, self.text))
                });
                link.gap = ends[0].0.towards(ends[1].0, 0.5);
                let is_upright = (ends[0].0.x - ends[1].0.x).abs() > (ends[0].0.y - ends[1].0.y).abs();
                link.falls = if is_upright { Point::new(0.0, 1.0) } else { Point::new(-1.0, 0.0) };
                link.cables = [loose(from, ends[0].1, 2.4 * self.text), loose(to, ends[1].1, 2.4 * self.text)];
            }
            _ => {
                let drop = Point::new(0.0, (0.1 * length + 6.0).min(2.5 * self.text));
                link.cables = [(from, 0.37), (to, 0.63)]
                    .map(|(node, share)| loose(node, link.start.towards(link.end, share).plus(drop), 1.6 * drop.y));
            }
        }
    }

    /// Keeps the loose ends at a torn edge apart, as far as there is room.
    fn spread(&self, links: &mut [LinkPlace]) {
        for piece in self.pieces.iter().filter(|_| self.pieces.len() > 1) {
            let rect = piece.rect();
            for is_upright in [true, false] {
                let along = |point: Point| if is_upright { point.y } else { point.x };
                let mut ends: Vec<(usize, usize, f32)> = Vec::new();
                for (at, link) in links.iter().enumerate().filter(|(_, link)| !link.is_quiet) {
                    for (half, node) in [link.from, link.to].into_iter().enumerate() {
                        let is_own = piece.nodes.contains(node) && (link.falls.y > 0.5) == is_upright;
                        if is_own
                            && piece.nodes.contains(link.from) != piece.nodes.contains(link.to)
                            && link.ends().is_some()
                        {
                            ends.push((at, half, along(link.cables[half].end)));
                        }
                    }
                }
                netsplit_sim::base::sort_by(&mut ends, |one, other| one.2.total_cmp(&other.2));
                let (low, high) = if is_upright { (rect.y, rect.bottom()) } else { (rect.x, rect.right()) };
                let room = (high - low - 2.0 * self.text).max(0.0);
                let step = (1.5 * self.text).min(room / ends.len().max(1) as f32);
                let mut least = low + self.text;
                for end in &mut ends {
                    end.2 = end.2.max(least);
                    least = end.2 + step;
                }
                let mut most = high - self.text;
                for (at, half, to) in ends.into_iter().rev() {
                    let to = to.min(most);
                    most = to - step;
                    let link = &mut links[at];
                    let by = to - along(link.cables[half].end);
                    let by = if is_upright { Point::new(0.0, by) } else { Point::new(by, 0.0) };
                    let node = if half == 0 { link.from } else { link.to };
                    if let Some(node) = self.node(node) {
                        link.cables[half] = loose(node, link.cables[half].end.plus(by), 2.4 * self.text);
                    }
                }
            }
        }
    }
}

/// Where a line from a point of a piece to one beyond it leaves the piece.
fn leaves(piece: &Piece, from: Point, to: Point) -> Point {
    let (rect, way) = (piece.rect(), to.minus(from));
    let share = |from: f32, way: f32, low: f32, high: f32| {
        if way.abs() < 0.01 { 1.0 } else { ((if way > 0.0 { high } else { low }) - from) / way }
    };
    let (x, y) = (share(from.x, way.x, rect.x, rect.right()), share(from.y, way.y, rect.y, rect.bottom()));
    from.towards(to, x.min(y).clamp(0.0, 1.0))
}

/// Where a cable ends that has been torn off at an edge.
fn loose_end(piece: &Piece, edge: Point, text: f32) -> Point {
    let back = piece.teeth() + 0.5 * text;
    let rect: Rect = piece.rect().grown(-back, -back);
    rect.clamp(edge.plus(Point::new(0.0, text)))
}
