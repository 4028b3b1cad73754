//! Hit tests for messages on the stage: those in flight, and those that are falling.

use netsplit_sim::base::RecordId;

use crate::layout::{Layout, Point};
use crate::stage::messages_in_flight::{DroppedMessage, FlyingMessage, MessageAnimations};

/// How close to a message the pointer must be to hit it, in pixels.
const HIT_DISTANCE: f32 = 14.0;

/// The nearest message, in flight or just dropped, within hit distance of a point in the cluster diagram.
#[must_use]
pub fn message_at(traffic: &MessageAnimations, layout: &Layout, at: Point) -> Option<RecordId> {
    let flies = |flying: &FlyingMessage| {
        let spot = layout.message_at(flying.from, flying.to, flying.progress)?;
        Some((spot.point.distance(at), flying.message))
    };
    let falls = |dropped: &DroppedMessage| {
        let fall = layout.falling_message(dropped.from, dropped.to, dropped.progress, dropped.age)?;
        Some((fall.point.distance(at), dropped.message))
    };
    let movers = traffic.in_flight.iter().filter(|flying| flying.is_foreground).filter_map(flies);
    // Of several that were lost at one place, take the latest.
    let near = movers.chain(traffic.dropped.iter().filter_map(falls)).filter(|(far, _)| *far <= HIT_DISTANCE);
    near.min_by(|one, other| one.0.total_cmp(&other.0).then(other.1.cmp(&one.1))).map(|(_, message)| message)
}
