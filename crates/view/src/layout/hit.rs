//! Hit tests: what lies under the pointer.

use netsplit_sim::base::{ClientId, Endpoint, NodeId};

use super::geometry::{Point, nearest_on_segment};
use super::link_curves::{CubicBezier, LinkLayout};
use super::{Layout, NodeLayout};

/// How close to a link the pointer must be to hit it, in pixels.
const LINK_HIT_DISTANCE: f32 = 12.0;

/// The node, client or link under the pointer in the cluster diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StageHit {
    /// A node: its disc or its name.
    Node(NodeId),
    /// A client's card.
    Client(ClientId),
    /// The link between two nodes, the smaller first, or between a client and its node.
    Link(Endpoint, Endpoint),
}

impl Layout {
    /// The topmost item at a point: a node, else a client, else the nearest visible link.
    #[must_use]
    pub fn hit_test(&self, point: Point) -> Option<StageHit> {
        // Discs of one shape overlap.
        let far = |node: &&NodeLayout| node.centre.distance(point);
        let hit = self.nodes.iter().filter(|node| node.is_hit(point));
        if let Some(node) = hit.min_by(|one, other| far(one).total_cmp(&far(other))) {
            return Some(StageHit::Node(node.node));
        }
        if let Some(client) = self.clients.iter().find(|client| !client.card.is_empty() && client.card.contains(point))
        {
            return Some(StageHit::Client(client.client));
        }
        let far = |wire: &CubicBezier| {
            wire.segments()
                .map(|(from, to)| nearest_on_segment(from, to, point).distance(point))
                .fold(f32::MAX, f32::min)
        };
        let links = self.links.iter().filter(|link| !link.is_hidden);
        // The gap in a cut link counts as part of it, unless the link crosses a partition.
        let gap = |link: &LinkLayout| {
            let is_torn = self.pieces.iter().any(|it| it.nodes.contains(link.from) != it.nodes.contains(link.to));
            link.loose_ends()
                .filter(|_| !is_torn)
                .map_or(f32::MAX, |[one, other]| nearest_on_segment(one, other, point).distance(point))
        };
        let links =
            links.map(|link| (link.halves.iter().map(far).fold(gap(link), f32::min), link.from.into(), link.to.into()));
        let wires =
            self.clients.iter().filter_map(|it| Some((far(it.curve.as_ref()?), it.client.into(), it.contact.into())));
        let nearest = links.chain(wires).min_by(|a, b| a.0.total_cmp(&b.0))?;
        (nearest.0 <= LINK_HIT_DISTANCE).then_some(StageHit::Link(nearest.1, nearest.2))
    }
}
