//! The position and the heading of a message: on its way, and as it falls from the end of a cable.

use netsplit_sim::base::Endpoint;

use super::geometry::Point;
use super::wires::Wire;
use super::{Layout, LinkPlace};

/// The distance of a message from the middle of its link, so that requests and replies do not overlap.
const LANE: f32 = 5.0;

/// The position of a message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spot {
    /// The centre of its shape.
    pub point: Point,
    /// Its direction: an angle in degrees as in SVG, 0 to the right, 90 downwards.
    pub heading: f32,
}

/// A message that is lost.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Fall {
    pub point: Point,
    /// How far it has turned, in degrees.
    pub turn: f32,
    /// How much of it is still seen, from 1 to 0.
    pub strength: f32,
}

impl Layout {
    /// The position of a message at a fraction of its way: 0 at the sender's edge, 1 at the receiver's. Half of the way leads to the end
    /// of the sender's cable. `None` if one of the two is not on the stage.
    #[must_use]
    pub fn message_at(&self, from: Endpoint, to: Endpoint, progress: f32) -> Option<Spot> {
        let progress = if progress.is_finite() { progress.clamp(0.0, 1.0) } else { 0.0 };
        let there = |wire: &Wire, share: f32| (wire.at(share), wire.way(share));
        let back = |wire: &Wire, share: f32| (wire.at(1.0 - share), wire.way(1.0 - share).times(-1.0));
        let (on_line, way) = match (from, to) {
            (Endpoint::Node(from), Endpoint::Node(to)) => {
                let [own, other] = self.cables(self.link(from, to)?, from);
                if progress < 0.5 { there(&own, 2.0 * progress) } else { back(&other, 2.0 * progress - 1.0) }
            }
            (Endpoint::Client(client), Endpoint::Node(node)) => there(&self.wire(client, node)?, progress),
            (Endpoint::Node(node), Endpoint::Client(client)) => back(&self.wire(client, node)?, progress),
            (Endpoint::Client(_), Endpoint::Client(_)) => return None,
        };
        let heading = libm::atan2f(way.y, way.x).to_degrees();
        Some(Spot { point: on_line.plus(way.turned().times(LANE)), heading })
    }

    /// A link's cables as its sender sees them.
    fn cables(&self, link: &LinkPlace, from: netsplit_sim::base::NodeId) -> [Wire; 2] {
        let [one, other] = link.cables;
        if link.from == from { [one, other] } else { [other, one] }
    }

    /// Where a message is that was lost at a fraction of its way, from the moment of its loss (0) until it is gone (1).
    #[must_use]
    pub fn fall(&self, from: Endpoint, to: Endpoint, lost_at: f32, age: f32) -> Option<Fall> {
        let start = self.message_at(from, to, if lost_at < 1.0 { 0.499 } else { 0.97 })?.point;
        let link = from.node().zip(to.node()).and_then(|(from, to)| self.link(from, to)).filter(|_| lost_at < 1.0);
        let (gap, falls) = link.map_or((start, Point::new(0.0, 1.0)), |link| (link.gap, link.falls));
        // Over the edge first, and then ever faster.
        let over = 1.0 - (1.0 - age) * (1.0 - age);
        let across = Point::new(gap.x - start.x, gap.y - start.y).times(over);
        let across = if link.is_some_and(|link| link.ends().is_some()) { across } else { Point::default() };
        let point = start.plus(across).plus(falls.times(7.0 * self.text * age * age));
        let side = if falls.x < 0.0 { -1.0 } else { 1.0 };
        Some(Fall { point, turn: side * 120.0 * age, strength: 1.0 - age * age })
    }

    /// The length of a message's way in pixels. `None` if one of the two endpoints is not on the stage.
    #[must_use]
    pub fn way_between(&self, from: Endpoint, to: Endpoint) -> Option<f32> {
        match (from, to) {
            (Endpoint::Node(from), Endpoint::Node(to)) => {
                Some(self.link(from, to)?.cables.iter().map(Wire::length).sum())
            }
            (Endpoint::Client(client), Endpoint::Node(node)) | (Endpoint::Node(node), Endpoint::Client(client)) => {
                Some(self.wire(client, node)?.length())
            }
            (Endpoint::Client(_), Endpoint::Client(_)) => None,
        }
    }
}
