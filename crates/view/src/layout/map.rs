//! The sheet as a map: nodes stand at their places on it, or as near as there is room. Knows no projection: places come in degrees of
//! longitude from the map's top left.

use netsplit_sim::base::{Endpoint, NodeId};

use super::geometry::{Point, Rect};
use super::people::Cards;
use super::room::nearest_free;
use super::server_positions::NodePlace;
use super::torn_sheet::Sheet;
use super::{Cast, Layout};

/// Who is where on the map.
#[derive(Clone, Copy, Debug)]
pub struct Sites<'a> {
    pub all: &'a [(Endpoint, Point)],
    /// The part of the map that the stage must show.
    pub frame: Rect,
    /// Who is being carried, and the point of the stage where they are held.
    pub held: Option<(Endpoint, Point)>,
}

/// The map on the stage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MapPlace {
    /// The sheet that it is on.
    pub sheet: Rect,
    /// Where its top left corner would be.
    pub corner: Point,
    /// How many pixels a degree of longitude is wide.
    pub scale: f32,
    /// Lines from places to those who had to stand beside them.
    pub leads: Vec<(Point, Point)>,
}

impl MapPlace {
    /// A place of the map on the stage.
    #[must_use]
    pub fn on_stage(&self, place: Point) -> Point {
        self.corner.plus(place.times(self.scale))
    }

    /// The place of the map at a point of the stage.
    #[must_use]
    pub fn on_map(&self, point: Point) -> Point {
        point.minus(self.corner).times(1.0 / self.scale.max(0.01))
    }

    /// The map, large enough that its frame just fits on the sheet.
    fn fitting(frame: Rect, sheet: Rect) -> Self {
        let scale = (sheet.width / frame.width).min(sheet.height / frame.height);
        let corner = sheet.centre().minus(frame.centre().times(scale));
        Self { sheet, corner, scale, leads: Vec::new() }
    }
}

impl Layout {
    /// Puts everybody on the map. On a tall stage, people stand below it.
    pub(super) fn fill_map(&mut self, sheet: &Sheet, cast: &Cast<'_>, sites: &Sites<'_>) {
        let (count, text) = (cast.clients.len(), self.text);
        let mut room = sheet.room(count);
        let mut cards = Cards::default();
        if !self.is_tall {
            cards.beside(sheet, &[], cast);
        } else if count > 0 {
            let below = (7.0 * text).min(0.36 * room.height);
            room.height -= below + 4.0;
            cards.in_row(Rect::new(room.x, room.bottom() + 4.0, room.width, below), count, text);
        }
        self.clients = cards.places(cast);
        let mut map = MapPlace::fitting(sites.frame, room);
        let knob = 1.4 * text;
        self.handle = (cast.groups.len() > 1).then(|| (Point::new(room.centre().x, room.y + 1.3 * knob), knob));
        let place = |who: Endpoint| sites.all.iter().find(|(other, _)| *other == who).map(|(_, at)| map.on_stage(*at));
        self.nodes = seats(cast.nodes, room, text, &place);
        if let Some((who, at)) = sites.held {
            for node in self.nodes.iter_mut().filter(|node| who == node.node.into()) {
                *node = node.moved(room.clamp(at).minus(node.centre));
            }
        }
        let held = |who: Endpoint| sites.held.filter(|(held, _)| *held == who).map(|(_, at)| room.clamp(at));
        for client in &mut self.clients {
            let who = client.client.into();
            let at = held(who).or_else(|| place(who));
            // Who is where their server is needs no mark of their own.
            client.pin = at.filter(|at| !self.nodes.iter().any(|node| node.centre.distance(*at) < node.halo() + 6.0));
        }
        let lead = |node: &NodePlace| {
            let at = place(node.node.into()).filter(|_| held(node.node.into()).is_none())?;
            let far = node.centre.distance(at);
            (far > node.radius).then(|| (at, at.towards(node.centre, 1.0 - node.radius / far)))
        };
        let leads = self.nodes.iter().filter_map(lead).collect();
        map.leads = leads;
        self.map = Some(map);
    }

    /// Whether nothing else is in a rectangle of the map.
    #[must_use]
    pub fn is_free(&self, rect: Rect) -> bool {
        let is_on_map = self.map.as_ref().is_some_and(|map| rect.is_within(map.sheet));
        let ends = self.links.iter().filter_map(super::LinkPlace::ends).flatten();
        let pins = self
            .clients
            .iter()
            .filter_map(|client| client.pin)
            .map(|at| Rect::around(at, 2.0 * self.text, 2.0 * self.text));
        is_on_map
            && !self.taken().chain(pins).any(|it| rect.overlaps(it))
            && !ends.into_iter().any(|end| rect.contains(end))
    }

    /// Free room of this size as near to a node as can be.
    #[must_use]
    pub fn room_near(&self, node: NodeId, width: f32, height: f32) -> Option<Rect> {
        let place = self.node(node)?;
        let over = Point::new(place.centre.x, place.outline.y);
        let taken: Vec<Rect> = self.taken().collect();
        let middle = nearest_free(over, (width, height), self.map.as_ref()?.sheet, &taken)?;
        Some(Rect::around(middle, width, height))
    }
}

/// Nodes at their places: as large as leaves everybody near theirs.
fn seats(nodes: &[NodeId], room: Rect, text: f32, place: &dyn Fn(Endpoint) -> Option<Point>) -> Vec<NodePlace> {
    let mut best: (f32, Vec<NodePlace>) = (f32::MAX, Vec::new());
    for radius in [2.6, 2.2, 1.8, 1.5, 1.2, 1.0, 0.8, 0.6, 0.4] {
        let radius = (radius * text).min(0.2 * room.height);
        let name = if radius > 0.9 * text { (6.2 * text, 1.35 * text) } else { (0.0, 0.0) };
        let mut found: Vec<NodePlace> = Vec::with_capacity(nodes.len());
        let mut strain = 0.0_f32;
        for node in nodes {
            // A server that was added later is nowhere yet, and waits in the south.
            let wish = place((*node).into()).unwrap_or(Point::new(room.centre().x, room.bottom()));
            let one = NodePlace::new(*node, wish, radius, name);
            let lift = one.outline.centre().minus(one.centre);
            let blocked: Vec<Rect> = found.iter().map(|other| other.outline.grown(2.0, 2.0)).collect();
            let size = (one.outline.width, one.outline.height);
            let Some(middle) = nearest_free(wish.plus(lift), size, room, &blocked) else { break };
            let by = middle.minus(lift).minus(one.centre);
            strain = strain.max(by.length() - radius);
            found.push(one.moved(by));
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
