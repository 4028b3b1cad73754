//! The stage as a world map: nodes are placed at their locations, or as close as there is room. The projection is done
//! elsewhere, so positions arrive in degrees of longitude from the map's top left.

use netsplit_sim::base::{Endpoint, NodeId};

use super::client_cards::PlacedCards;
use super::free_space::nearest_free;
use super::geometry::{Point, Rect};
use super::node_positions::NodeLayout;
use super::torn_sheet::SheetMetrics;
use super::{Layout, StageContents};

/// The positions of nodes and clients on the world map.
#[derive(Clone, Copy, Debug)]
pub struct MapSites<'a> {
    /// Each node's and client's position, in map coordinates.
    pub positions: &'a [(Endpoint, Point)],
    /// The part of the map that the stage must show.
    pub visible_area: Rect,
    /// The node or client being dragged, and its current point on the stage.
    pub dragged: Option<(Endpoint, Point)>,
}

/// The position and scale of the world map on the stage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MapLayout {
    /// The area of the stage that the map fills.
    pub bounds: Rect,
    /// The stage position of the map's top left corner, which may be out of view.
    pub origin: Point,
    /// How many pixels a degree of longitude is wide.
    pub scale: f32,
    /// Lines from map locations to the nodes that had to be moved aside.
    pub leader_lines: Vec<(Point, Point)>,
}

impl MapLayout {
    /// Converts map coordinates to stage coordinates.
    #[must_use]
    pub fn to_stage(&self, place: Point) -> Point {
        self.origin.plus(place.times(self.scale))
    }

    /// Converts stage coordinates to map coordinates.
    #[must_use]
    pub fn to_map(&self, point: Point) -> Point {
        point.minus(self.origin).times(1.0 / self.scale.max(0.01))
    }

    /// Scales the map so that the map area `frame` just fits into the screen rectangle `sheet`.
    fn fit(frame: Rect, sheet: Rect) -> Self {
        let scale = (sheet.width / frame.width).min(sheet.height / frame.height);
        let corner = sheet.centre().minus(frame.centre().times(scale));
        Self { bounds: sheet, origin: corner, scale, leader_lines: Vec::new() }
    }
}

impl Layout {
    /// Places the nodes and clients on the map. On a tall stage, the client cards go below it.
    pub(super) fn place_on_map(&mut self, sheet: &SheetMetrics, cast: &StageContents<'_>, sites: &MapSites<'_>) {
        let (count, text) = (cast.clients.len(), self.font_size);
        let mut room = sheet.bounds(count);
        let mut cards = PlacedCards::default();
        if !self.is_tall {
            cards.place_at_edges(sheet, &[], cast);
        } else if count > 0 {
            let below = (7.0 * text).min(0.36 * room.height);
            room.height -= below + 4.0;
            cards.place_in_row(Rect::new(room.x, room.bottom() + 4.0, room.width, below), count, text);
        }
        self.clients = cards.into_layouts(cast);
        let mut map = MapLayout::fit(sites.visible_area, room);
        let knob = 1.4 * text;
        self.heal_handle = (cast.groups.len() > 1).then(|| (Point::new(room.centre().x, room.y + 1.3 * knob), knob));
        let place =
            |who: Endpoint| sites.positions.iter().find(|(other, _)| *other == who).map(|(_, at)| map.to_stage(*at));
        self.nodes = place_nodes(cast.nodes, room, text, &place);
        if let Some((who, at)) = sites.dragged {
            for node in self.nodes.iter_mut().filter(|node| who == node.node.into()) {
                *node = node.translated(room.clamp(at).minus(node.centre));
            }
        }
        let held = |who: Endpoint| sites.dragged.filter(|(held, _)| *held == who).map(|(_, at)| room.clamp(at));
        for client in &mut self.clients {
            let who = client.client.into();
            let at = held(who).or_else(|| place(who));
            // A client that is at a node's location needs no pin of its own.
            client.map_pin =
                at.filter(|at| !self.nodes.iter().any(|node| node.centre.distance(*at) < node.halo_radius() + 6.0));
        }
        let lead = |node: &NodeLayout| {
            let at = place(node.node.into()).filter(|_| held(node.node.into()).is_none())?;
            let far = node.centre.distance(at);
            (far > node.radius).then(|| (at, at.towards(node.centre, 1.0 - node.radius / far)))
        };
        let leads = self.nodes.iter().filter_map(lead).collect();
        map.leader_lines = leads;
        self.map = Some(map);
    }

    /// Whether a rectangle is on the map and covers no node, client or end of a cut link.
    #[must_use]
    pub fn is_free(&self, rect: Rect) -> bool {
        let is_on_map = self.map.as_ref().is_some_and(|map| rect.is_within(map.bounds));
        let ends = self.links.iter().filter_map(super::LinkLayout::loose_ends).flatten();
        let pins = self
            .clients
            .iter()
            .filter_map(|client| client.map_pin)
            .map(|at| Rect::around(at, 2.0 * self.font_size, 2.0 * self.font_size));
        is_on_map
            && !self.occupied_rects().chain(pins).any(|it| rect.overlaps(it))
            && !ends.into_iter().any(|end| rect.contains(end))
    }

    /// A rectangle of this size on the map that covers no node or client card, as close to `node` as possible.
    #[must_use]
    pub fn free_rect_near(&self, node: NodeId, width: f32, height: f32) -> Option<Rect> {
        let place = self.node(node)?;
        let over = Point::new(place.centre.x, place.outline.y);
        let taken: Vec<Rect> = self.occupied_rects().collect();
        let middle = nearest_free(over, (width, height), self.map.as_ref()?.bounds, &taken)?;
        Some(Rect::around(middle, width, height))
    }
}

/// Places nodes on the map within `room`, drawn as large as possible while each stays near its location. `text` is the
/// font size, and `place` gives the locations.
fn place_nodes(nodes: &[NodeId], room: Rect, text: f32, place: &dyn Fn(Endpoint) -> Option<Point>) -> Vec<NodeLayout> {
    let mut best: (f32, Vec<NodeLayout>) = (f32::MAX, Vec::new());
    for radius in [2.6, 2.2, 1.8, 1.5, 1.2, 1.0, 0.8, 0.6, 0.4] {
        let radius = (radius * text).min(0.2 * room.height);
        let name = if radius > 0.9 * text { (6.2 * text, 1.35 * text) } else { (0.0, 0.0) };
        let mut found: Vec<NodeLayout> = Vec::with_capacity(nodes.len());
        let mut strain = 0.0_f32;
        for node in nodes {
            // A node that was added later has no location yet, so it goes at the bottom of the map.
            let wish = place((*node).into()).unwrap_or(Point::new(room.centre().x, room.bottom()));
            let one = NodeLayout::new(*node, wish, radius, name);
            let lift = one.outline.centre().minus(one.centre);
            let blocked: Vec<Rect> = found.iter().map(|other| other.outline.grown(2.0, 2.0)).collect();
            let size = (one.outline.width, one.outline.height);
            let Some(middle) = nearest_free(wish.plus(lift), size, room, &blocked) else { break };
            let by = middle.minus(lift).minus(one.centre);
            strain = strain.max(by.length() - radius);
            found.push(one.translated(by));
        }
        if found.len() == nodes.len() && strain < best.0 - 4.0 {
            best = (strain, found);
        }
        if best.0 <= 3.5 * text {
            break;
        }
    }
    best.1
}
