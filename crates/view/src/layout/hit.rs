//! Hit tests: what lies under the pointer.

use netsplit_sim::base::{ClientId, Endpoint, NodeId};

use super::geometry::{Point, nearest_on};
use super::wires::{LinkPlace, Wire};
use super::{Layout, NodePlace};

/// Half the width of the invisible stroke that takes clicks.
const REACH: f32 = 12.0;

/// Something that can be hit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hit {
    /// A node: its disc or its name.
    Node(NodeId),
    /// A client's card.
    Client(ClientId),
    /// The link between two nodes, the smaller first, or between a client and its node.
    Link(Endpoint, Endpoint),
}

impl Layout {
    /// The topmost item at a point: a node, else a client, else the nearest link that is seen.
    #[must_use]
    pub fn hit(&self, point: Point) -> Option<Hit> {
        // Discs of one shape overlap.
        let far = |node: &&NodePlace| node.centre.distance(point);
        let hit = self.nodes.iter().filter(|node| node.is_hit(point));
        if let Some(node) = hit.min_by(|one, other| far(one).total_cmp(&far(other))) {
            return Some(Hit::Node(node.node));
        }
        if let Some(client) = self.clients.iter().find(|client| !client.card.is_empty() && client.card.contains(point))
        {
            return Some(Hit::Client(client.client));
        }
        let far = |wire: &Wire| {
            wire.pieces().map(|(from, to)| nearest_on(from, to, point).distance(point)).fold(f32::MAX, f32::min)
        };
        let links = self.links.iter().filter(|link| !link.is_quiet);
        // The gap of a cut wire belongs to it, unless the sheet is torn there.
        let gap = |link: &LinkPlace| {
            let is_torn = self.pieces.iter().any(|it| it.nodes.contains(link.from) != it.nodes.contains(link.to));
            link.ends()
                .filter(|_| !is_torn)
                .map_or(f32::MAX, |[one, other]| nearest_on(one, other, point).distance(point))
        };
        let links =
            links.map(|link| (link.cables.iter().map(far).fold(gap(link), f32::min), link.from.into(), link.to.into()));
        let wires =
            self.clients.iter().filter_map(|it| Some((far(it.wire.as_ref()?), it.client.into(), it.contact.into())));
        let nearest = links.chain(wires).min_by(|a, b| a.0.total_cmp(&b.0))?;
        (nearest.0 <= REACH).then_some(Hit::Link(nearest.1, nearest.2))
    }
}
