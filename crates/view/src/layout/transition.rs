//! The transition between two layouts: nodes move, the sheet tears or closes, and links drop or tighten.

use netsplit_sim::base::{ClientId, NodeId};

use super::Layout;
use super::geometry::{Point, Rect, segment_intersection};

impl Layout {
    /// Interpolates from another layout (`share` 0) to this one (`share` 1). Anything that the other layout lacks
    /// starts in its final position.
    #[must_use]
    pub fn interpolate_from(&self, from: &Self, share: f32) -> Self {
        let mut between = self.clone();
        for place in &mut between.nodes {
            if let Some(old) = from.node(place.node) {
                let radius = old.radius + (place.radius - old.radius) * share;
                *place = place.translated(old.centre.minus(place.centre).times(1.0 - share));
                place.radius = radius;
            }
        }
        let is_closing = from.pieces.len() > self.pieces.len();
        if is_closing {
            (between.pieces, between.heal_handle) = (from.pieces.clone(), from.heal_handle);
        }
        if from.pieces.iter().map(|piece| piece.nodes).ne(self.pieces.iter().map(|piece| piece.nodes)) {
            let open = if is_closing { 1.0 - share } else { share };
            between.pieces.iter_mut().for_each(|piece| piece.openness *= open);
        }
        for link in &mut between.links {
            if let Some(old) = from.link(link.from, link.to) {
                for (cable, old) in link.halves.iter_mut().zip(&old.halves) {
                    *cable = old.lerp(cable, share);
                }
            }
        }
        for at in 0..between.clients.len() {
            let mut place = between.clients[at];
            if let Some(old) = from.client(place.client) {
                let along = |from: f32, to: f32| from + (to - from) * share;
                let (old, new) = (old.card, place.card);
                place.card = Rect {
                    x: along(old.x, new.x),
                    y: along(old.y, new.y),
                    width: along(old.width, new.width),
                    height: along(old.height, new.height),
                };
            }
            place.curve = between.node(place.contact).map(|node| between.route_client_link(&place, node));
            between.clients[at] = place;
        }
        between
    }

    /// Whether a line that the user drew with the pointer separates a client's card from a node.
    #[must_use]
    pub fn separates(&self, stroke: &[Point], client: ClientId, node: NodeId) -> bool {
        let Some((client, node)) = self.client(client).zip(self.node(node)) else { return false };
        let (from, to) = (client.card.centre(), node.centre);
        let crossed =
            stroke.windows(2).filter(|piece| segment_intersection(from, to, piece[0], piece[1]).is_some()).count();
        // If the stroke is crossed twice, the line has passed around it.
        crossed % 2 == 1
    }
}
