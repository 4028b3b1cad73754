//! Hit tests: what lies under the pointer.

use netsplit_sim::base::{ClientId, Endpoint, NodeId};

use super::geometry::{Point, nearest_on_segment};
use super::{CubicBezier, Layout, LinkLayout};

/// How close to a link a mouse pointer must be to hit it, in pixels.
const LINK_HIT_DISTANCE: f32 = 8.0;

/// The node, client or link under the pointer in the cluster diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StageHit {
    /// A node's disc.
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
        self.hit_test_within(point, LINK_HIT_DISTANCE)
    }

    /// The same for a pointer that hits links up to `reach` pixels away, such as a finger.
    #[must_use]
    pub fn hit_test_within(&self, point: Point, reach: f32) -> Option<StageHit> {
        let card = self.nodes.iter().find(|node| node.is_card && node.is_hit(point));
        if let Some(node) = card.or(self.nearest_node(point)).filter(|node| node.is_hit(point)) {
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
        // The gap in a cut link counts as part of it, unless it crosses a tear. A line that is drawn there wins.
        let gap = |link: &LinkLayout| {
            let ends = link.loose_ends().filter(|_| !self.is_torn(link));
            ends.map_or(f32::MAX, |[one, other]| nearest_on_segment(one, other, point).distance(point) + reach / 2.0)
        };
        let links =
            links.map(|link| (link.halves.iter().map(far).fold(gap(link), f32::min), link.from.into(), link.to.into()));
        let wires =
            self.clients.iter().filter_map(|it| Some((far(it.curve.as_ref()?), it.client.into(), it.contact.into())));
        let nearest = links.chain(wires).min_by(|a, b| a.0.total_cmp(&b.0))?;
        (nearest.0 <= reach).then_some(StageHit::Link(nearest.1, nearest.2))
    }
}
