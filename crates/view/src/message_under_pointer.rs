//! Hit tests for messages on the stage: those in flight, and those that are falling.

use netsplit_sim::base::RecordId;

use crate::layout::{Layout, Point};
use crate::messages_in_flight::{Mark, Mover, Traffic};

/// The hit distance of a message, in pixels.
const TOUCH: f32 = 14.0;

/// The nearest message at a point of the stage.
#[must_use]
pub fn message_at(traffic: &Traffic, layout: &Layout, at: Point) -> Option<RecordId> {
    let flies = |mover: &Mover| {
        let spot = layout.message_at(mover.from, mover.to, mover.progress)?;
        Some((spot.point.distance(at), mover.message))
    };
    let falls = |mark: &Mark| {
        let fall = layout.fall(mark.from, mark.to, mark.progress, mark.age)?;
        Some((fall.point.distance(at), mark.message))
    };
    let movers = traffic.movers.iter().filter(|mover| mover.is_foreground).filter_map(flies);
    // Of several that were lost at one place, take the latest.
    let near = movers.chain(traffic.marks.iter().filter_map(falls)).filter(|(far, _)| *far <= TOUCH);
    near.min_by(|one, other| one.0.total_cmp(&other.0).then(other.1.cmp(&one.1))).map(|(_, message)| message)
}
