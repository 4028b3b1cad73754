//! Finds the links that a pointer stroke crosses. `src/ui/playground/interventions.rs` decides which of them to cut.

use netsplit_sim::base::{ClientId, Endpoint, NodeId};

use super::geometry::{Point, segment_intersection};
use super::{CubicBezier, Layout, LinkLayout};

impl Layout {
    /// The links that a stroke crosses, each once: those between nodes as (smaller, larger), then those of clients as
    /// (client, node).
    #[must_use]
    pub fn links_crossed_by(&self, stroke: &[Point]) -> Vec<(Endpoint, Endpoint)> {
        let crosses = |from: Point, to: Point| {
            stroke.windows(2).any(|piece| segment_intersection(from, to, piece[0], piece[1]).is_some())
        };
        let is_crossed = |link: &&LinkLayout| match link.loose_ends() {
            Some(_) => crosses(link.start, link.end),
            None => link.halves.iter().flat_map(CubicBezier::segments).any(|(from, to)| crosses(from, to)),
        };
        // A link is drawn from rim to rim, but a stroke through a disc is meant to cut the links that end there too.
        let is_grazed = |link: &&LinkLayout| {
            let ends = [(link.from, link.start), (link.to, link.end)];
            ends.into_iter().any(|(node, rim)| self.node(node).is_some_and(|node| crosses(node.centre, rim)))
        };
        let links = self.links.iter().filter(|link| is_crossed(link) || is_grazed(link));
        let mut crossed: Vec<_> = links.map(|link| (link.from.into(), link.to.into())).collect();
        for place in &self.clients {
            let Some(wire) = place.curve else { continue };
            if wire.segments().any(|(from, to)| crosses(from, to)) {
                crossed.push((place.client.into(), place.contact.into()));
            }
        }
        crossed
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
