//! The lines of links between nodes, and the curves from clients to nodes. A link consists of two halves that meet in
//! the middle. When it is cut, each half shrinks to a stub at its own node.

use netsplit_sim::base::NodeId;

use super::curve::CubicBezier;
use super::geometry::{Point, nearest_on_segment, segment_intersection};
use super::node_positions::NodeLayout;
use super::{ClientLayout, Layout, LinkShape, StageContents};

/// How far from the corners of a card its connection starts, in pixels.
const CARD_CORNER: f32 = 22.0;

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
    /// Whether the link is only counted at its tear, because the stage is crowded.
    pub is_hidden: bool,
}

impl LinkLayout {
    /// An intact, visible link: a straight line between the edges of the two nodes' discs.
    fn new(from: &NodeLayout, to: &NodeLayout) -> Self {
        let way = to.centre.minus(from.centre).unit();
        let length = from.centre.distance(to.centre);
        let start = from.centre.plus(way.times(from.radius.min(length / 2.0)));
        let end = to.centre.minus(way.times(to.radius.min(length / 2.0)));
        let halves = [start, end].map(|at| CubicBezier::straight(at, start.towards(end, 0.5)));
        Self { from: from.node, to: to.node, start, end, halves, is_hidden: false }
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

    /// The ends of the two stubs. `None` unless the link is cut.
    #[must_use]
    pub fn loose_ends(&self) -> Option<[Point; 2]> {
        let ends = self.halves.map(|half| half.end);
        (ends[0].distance(ends[1]) > 2.0).then_some(ends)
    }

    /// Bends the link into a single arc, whose middle is moved by a vector.
    fn bend(&mut self, by: Point) {
        let middle = self.start.towards(self.end, 0.5);
        let (apex, control) = (middle.plus(by), middle.plus(by.times(2.0)));
        self.halves = [self.start, self.end].map(|end| CubicBezier::quadratic(end, end.towards(control, 0.5), apex));
    }
}

impl Layout {
    /// Lays out the links of all placed nodes and clients.
    pub(super) fn lay_out_links(&mut self, contents: &StageContents<'_>) {
        let (mut links, tears) = (Vec::new(), self.tear_lines());
        for (at, from) in self.nodes.iter().enumerate() {
            for to in &self.nodes[at + 1..] {
                let mut link = LinkLayout::new(from, to);
                let shape =
                    contents.link_shapes.iter().find(|it| (it.0.min(it.1), it.0.max(it.1)) == (link.from, link.to));
                match shape.map(|it| it.2) {
                    Some(LinkShape::Cut) => self.cut_to_stubs(&mut link),
                    _ if self.map.is_some() => self.bend_around_nodes(&mut link),
                    // A node that is carried across a tear pulls its links along.
                    _ if contents.held.is_some_and(|(who, _)| who == from.node.into() || who == to.node.into()) => {}
                    shape => link = self.route_link(from, to, shape.is_some(), &tears).unwrap_or(link),
                }
                links.push(link);
            }
        }
        self.links = links;
        self.route_client_links();
    }

    /// The straightest curve for an uncut link between two nodes that avoids `tears`, the jagged gaps drawn between
    /// the sides of a partition. `None` if no curve does. With `sags`, which marks a slow link, a slight downward bend
    /// is preferred to a straight line.
    pub(super) fn route_link(
        &self,
        from: &NodeLayout,
        to: &NodeLayout,
        sags: bool,
        tears: &[Vec<Point>],
    ) -> Option<LinkLayout> {
        let straight = LinkLayout::new(from, to);
        let aside = straight.end.minus(straight.start).perpendicular();
        let down = if aside.y < 0.0 { aside.times(-1.0) } else { aside };
        let bows = if sags { [0.08, -0.08, 0.0] } else { [0.0, 0.08, -0.08] };
        bows.into_iter().chain([0.15, -0.15, 0.23, -0.23]).enumerate().find_map(|(turn, bow)| {
            let mut link = straight;
            if bow == 0.0 {
                return (!self.touches_tear(link.start, link.end, tears)).then_some(link);
            }
            link.bend(down.times(bow));
            let is_clear = |half: &CubicBezier| {
                // A detour must not lead behind another node.
                (turn == 0 || self.passes_nodes(half, [from.node, to.node]))
                    && !half.segments().any(|(start, end)| self.touches_tear(start, end, tears))
            };
            link.halves.iter().all(is_clear).then_some(link)
        })
    }

    /// Whether a line reaches into the gap of one of the `tears`.
    fn touches_tear(&self, from: Point, to: Point, tears: &[Vec<Point>]) -> bool {
        tears.iter().flat_map(|line| line.windows(2)).any(|tooth| {
            nearest_on_segment(from, to, tooth[0]).distance(tooth[0]) < self.gap / 2.0 + 1.0
                || segment_intersection(from, to, tooth[0], tooth[1]).is_some()
        })
    }

    /// Whether a curve stays on the sheet, and passes behind no node other than its `ends`.
    fn passes_nodes(&self, curve: &CubicBezier, ends: [NodeId; 2]) -> bool {
        curve.segments().all(|(from, to)| {
            let is_beside = |other: &NodeLayout| {
                ends.contains(&other.node)
                    || nearest_on_segment(from, to, other.centre).distance(other.centre) > other.ring_radius()
            };
            self.nodes.iter().all(is_beside) && self.sheet().contains(to)
        })
    }

    /// Whether a tear runs between the two nodes of a link.
    pub(super) fn is_torn(&self, link: &LinkLayout) -> bool {
        self.pieces.iter().any(|piece| piece.nodes.contains(link.from) != piece.nodes.contains(link.to))
    }

    /// Shortens both halves of a link to stubs that end well before any tear.
    pub(super) fn cut_to_stubs(&self, link: &mut LinkLayout) {
        let length = link.start.distance(link.end).max(1.0);
        let usual = (self.radius() * if self.radius() > 40.0 { 1.6 } else { 0.95 } / length).min(0.33);
        let clearance = self.gap + (0.3 * self.radius()).min(10.0);
        link.is_hidden = self.is_crowded() && self.is_torn(link);
        link.halves = [(link.start, link.end), (link.end, link.start)].map(|(from, to)| {
            let tears = self.seams().filter_map(|seam| segment_intersection(from, to, seam.0, seam.1));
            let share = tears.fold(usual, |share, tear| share.min(tear - clearance / length));
            CubicBezier::straight(from, from.towards(to, share.max(0.3 * usual)))
        });
    }

    /// Bends a link away from a node that it would graze, since regions often lie on one line.
    fn bend_around_nodes(&self, link: &mut LinkLayout) {
        let others = self.nodes.iter().filter(|node| node.node != link.from && node.node != link.to);
        let mut ways = others.map(|node| nearest_on_segment(link.start, link.end, node.centre).minus(node.centre));
        if let Some(away) = ways.find(|way| way.length() < 2.2 * self.radius()) {
            let across = link.end.minus(link.start).perpendicular();
            // On a small map it bends further, so that its round-trip time fits beside that node.
            let lack = (self.radius() + 22.0 - away.length()) / across.length().max(1.0);
            let aside = across.times(lack.clamp(0.05, 0.1));
            link.bend(if aside.dot(away) < 0.0 { aside.times(-1.0) } else { aside });
        }
    }

    /// Draws each client's connection to its contact node.
    pub(super) fn route_client_links(&mut self) {
        for at in 0..self.clients.len() {
            let client = self.clients[at];
            self.clients[at].curve = self.node(client.contact).map(|node| {
                let curve = self.route_client_link(&client, node);
                // A cut connection across a tear is a stub, like a cut link.
                let is_torn = client.is_cut_off && self.side_at(client.card.centre()) != self.side_at(node.centre);
                let stub_end = curve.start.plus(curve.direction_at(0.0).times(0.7 * node.radius));
                if is_torn { CubicBezier::straight(curve.start, stub_end) } else { curve }
            });
        }
    }

    /// The dotted curve from a client to a node. It bends around other nodes if there is room, because a line that
    /// passes behind a node seems to end there, and around the tears if both are on one side.
    pub(super) fn route_client_link(&self, client: &ClientLayout, node: &NodeLayout) -> CubicBezier {
        let (start, control) = self.leave_card(client, node);
        let end_from = |at: Point| node.centre.plus(at.minus(node.centre).unit().times(node.ring_radius()));
        // A control point under the disc would make the curve overshoot and turn back.
        let is_under = control.distance(node.centre) < 1.4 * node.ring_radius();
        let control = if is_under { start.towards(control, 0.45) } else { control };
        let direct = CubicBezier::quadratic(start, control, end_from(control));
        let is_clear = |curve: &CubicBezier| self.passes_nodes(curve, [node.node; 2]);
        let is_one_side = self.side_at(start).is_some_and(|side| side.contains(node.node));
        let tears = if is_one_side { self.tear_lines() } else { Vec::new() };
        let is_whole = |curve: &CubicBezier| !curve.segments().any(|(from, to)| self.touches_tear(from, to, &tears));
        // On a phone, a connection crosses its whole side, and would be taken for a link if it arrived along one.
        let is_distinct = |curve: &CubicBezier| {
            let others = self.nodes.iter().filter(|it| it.node != node.node && self.is_upright);
            others.map(|other| end_from(other.centre)).all(|link| link.distance(curve.end) > 0.4 * node.radius)
        };
        // A line that passes behind another client's card seems to start there.
        let is_uncovered = |curve: &CubicBezier| {
            let mut others = self.clients.iter().filter(|it| it.client != client.client && it.map_pin.is_none());
            others.all(|it| curve.segments().all(|(_, to)| !it.card.grown(4.0, 4.0).contains(to)))
        };
        if is_clear(&direct) && is_whole(&direct) && is_distinct(&direct) && is_uncovered(&direct) {
            return direct;
        }
        let aside = node.centre.minus(start).unit().perpendicular().times(node.radius);
        let around = |bow: f32| {
            let [control1, control2] = [0.3, 0.7].map(|share| start.towards(node.centre, share).plus(aside.times(bow)));
            CubicBezier { start, control1, control2, end: end_from(control2) }
        };
        let detours = [0.0, -1.0, 1.0, -2.0, 2.0, -3.0, 3.0, -4.0, 4.0].into_iter().map(around);
        let mut clear: Vec<CubicBezier> = [direct].into_iter().chain(detours).filter(is_clear).collect();
        let uncovered = clear.iter().copied().chain(self.curves_from_side(client, node).into_iter().filter(is_clear));
        let uncovered: Vec<CubicBezier> = uncovered.filter(|it| is_uncovered(it) && is_whole(it)).collect();
        if !uncovered.is_empty() {
            clear = uncovered;
        }
        let whole = || clear.iter().copied().filter(is_whole);
        whole().find(is_distinct).or_else(|| whole().next()).or(clear.first().copied()).unwrap_or(direct)
    }

    /// Connections that leave a card by its inner side, and swing ever wider around the cards above or below it.
    fn curves_from_side(&self, client: &ClientLayout, node: &NodeLayout) -> [CubicBezier; 3] {
        let card = client.card;
        let (x, out) = if card.centre().x < self.size.width / 2.0 { (card.right(), 1.0) } else { (card.x, -1.0) };
        let start = Point::new(x, card.centre().y);
        [0.6, 1.2, 2.0].map(|swing| {
            let control1 = start.plus(Point::new(out * swing * node.radius, 0.0));
            let control2 = Point::new(control1.x, start.towards(node.centre, 0.6).y);
            let end = node.centre.plus(control2.minus(node.centre).unit().times(node.ring_radius()));
            CubicBezier { start, control1, control2, end }
        })
    }

    /// Where a client's connection to a node starts, and the point that it heads for at first.
    fn leave_card(&self, client: &ClientLayout, node: &NodeLayout) -> (Point, Point) {
        let (card, to) = (client.card, node.centre);
        if let Some(pin) = client.map_pin {
            return (pin, pin.towards(to, 0.5));
        }
        let (edge, inner) = (card.clamp(to), card.grown(-CARD_CORNER, -CARD_CORNER));
        let away = to.minus(edge);
        if away.y.abs() <= 0.6 * away.x.abs() {
            let start = Point::new(edge.x, inner.clamp(to).y);
            return (start, Point::new(start.x + 0.75 * away.x, start.y));
        }
        if away.x.abs() > 0.0 {
            return (Point::new(card.centre().x, edge.y), Point::new(card.centre().x, to.y));
        }
        // The node is straight above or below, so the curve swings out towards the edge of the sheet.
        let (x, out) = if card.centre().x < self.size.width / 2.0 { (inner.x, -1.0) } else { (inner.right(), 1.0) };
        (Point::new(x, edge.y), Point::new(x + out * CARD_CORNER, edge.y + 0.7 * away.y))
    }
}
