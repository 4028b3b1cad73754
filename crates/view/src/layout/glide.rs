//! The transition between two layouts: nodes move, the tear opens or closes, and cables drop or are pulled tight.

use netsplit_sim::base::{ClientId, NodeId};

use super::Layout;
use super::geometry::{Point, Rect, crossing};

impl Layout {
    /// Everything on its way from another layout (`share` 0) to this one (`share` 1). What the other layout does not have is in its final
    /// place.
    #[must_use]
    pub fn between(&self, from: &Self, share: f32) -> Self {
        let mut between = self.clone();
        for place in &mut between.nodes {
            if let Some(old) = from.node(place.node) {
                let radius = old.radius + (place.radius - old.radius) * share;
                *place = place.moved(old.centre.minus(place.centre).times(1.0 - share));
                place.radius = radius;
            }
        }
        let is_closing = from.pieces.len() > self.pieces.len();
        if is_closing {
            (between.pieces, between.handle) = (from.pieces.clone(), from.handle);
        }
        if from.pieces.iter().map(|piece| piece.nodes).ne(self.pieces.iter().map(|piece| piece.nodes)) {
            let open = if is_closing { 1.0 - share } else { share };
            between.pieces.iter_mut().for_each(|piece| piece.open *= open);
        }
        for link in &mut between.links {
            if let Some(old) = from.link(link.from, link.to) {
                for (cable, old) in link.cables.iter_mut().zip(&old.cables) {
                    *cable = old.towards(cable, share);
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
            place.wire = between.node(place.contact).map(|node| between.tie(&place, node));
            between.clients[at] = place;
        }
        between
    }

    /// Whether a stroke separates a client's card from a node.
    #[must_use]
    pub fn separates(&self, stroke: &[Point], client: ClientId, node: NodeId) -> bool {
        let Some((client, node)) = self.client(client).zip(self.node(node)) else { return false };
        let (from, to) = (client.card.centre(), node.centre);
        let crossed = stroke.windows(2).filter(|piece| crossing(from, to, piece[0], piece[1]).is_some()).count();
        // If the stroke is crossed twice, the line has passed around it.
        crossed % 2 == 1
    }
}
