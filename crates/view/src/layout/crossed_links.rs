//! Finds the links that a pointer stroke crosses. `src/ui/interventions.rs` decides which of them to cut.

use netsplit_sim::base::Endpoint;

use super::geometry::{Point, segment_intersection};
use super::{Layout, LinkLayout};

impl Layout {
    /// The links that a stroke crosses, each once: those between nodes as (smaller, larger), then those of clients as
    /// (client, node).
    #[must_use]
    pub fn links_crossed_by(&self, stroke: &[Point]) -> Vec<(Endpoint, Endpoint)> {
        let crosses = |from: Point, to: Point| {
            stroke.windows(2).any(|piece| segment_intersection(from, to, piece[0], piece[1]).is_some())
        };
        // No links are drawn inside a merged shape, so a stroke between two nodes' centres separates them.
        let middles = |link: &LinkLayout| {
            let joined = |node| self.node(node).filter(|place| place.is_merged).map(|place| place.centre);
            joined(link.from).zip(joined(link.to)).unwrap_or((link.start, link.end))
        };
        let links = self.links.iter().filter(|link| {
            let (from, to) = middles(link);
            crosses(from, to)
        });
        let mut crossed: Vec<_> = links.map(|link| (link.from.into(), link.to.into())).collect();
        for place in &self.clients {
            let Some(wire) = place.curve else { continue };
            if wire.segments().any(|(from, to)| crosses(from, to)) {
                crossed.push((place.client.into(), place.contact.into()));
            }
        }
        crossed
    }
}
