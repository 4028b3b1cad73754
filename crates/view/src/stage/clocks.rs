//! Skewed wall clocks, as the stage names them.
//!
//! Only the observer sees them: a node cannot know that its own clock is off.

use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::Protocol;
use netsplit_sim::sim::{NodeSlot, World};

use super::SeenBy;

/// A clock that is off by less than this, in microseconds, counts as right.
const SKEW_TOLERANCE_US: i64 = 1_000;

/// How far a node's clock is off.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClockSkew {
    /// How far its wall clock is ahead of true time, in milliseconds; negative if it is behind.
    pub ahead_ms: i64,
}

impl ClockSkew {
    /// The skew as a label: "clock +500 ms". `None` if the clock is accurate.
    #[must_use]
    pub fn label(self) -> Option<String> {
        let sign = if self.ahead_ms > 0 { "+" } else { "−" };
        let by = match self.ahead_ms.unsigned_abs() {
            ms @ 0..1_000 => format!("{ms} ms"),
            ms @ 1_000..1_000_000 => format!("{},{:03} ms", ms / 1_000, ms % 1_000),
            ms => format!("{} s", ms / 1_000),
        };
        (self.ahead_ms != 0).then(|| format!("clock {sign}{by}"))
    }
}

/// A node's clock skew. `None` if all clocks are accurate, or if `seen_by` can't know it.
pub(crate) fn visible_skew<P: Protocol>(world: &World<P>, id: NodeId, seen_by: SeenBy) -> Option<ClockSkew> {
    let is_any_off = || world.nodes().any(|(_, slot)| slot.process().is_some() && ahead_ms(world, slot) != 0);
    let slot = world.node(id).filter(|slot| seen_by == SeenBy::Observer && slot.process().is_some())?;
    is_any_off().then(|| ClockSkew { ahead_ms: ahead_ms(world, slot) })
}

/// How far a node's wall clock is ahead of true time, in milliseconds. 0 within the tolerance.
fn ahead_ms<P: Protocol>(world: &World<P>, slot: &NodeSlot<P>) -> i64 {
    let now = world.now().time;
    let ahead = slot.clock(now).wall.0.saturating_sub_unsigned(now.0);
    if ahead.abs() < SKEW_TOLERANCE_US { 0 } else { ahead / 1_000 }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_says_how_far_it_is_off() {
        let told = [0, 500, -40, 3_600_000].map(|ahead_ms| ClockSkew { ahead_ms }.label());
        let text = ["clock +500 ms", "clock −40 ms", "clock +3600 s"].map(|text| Some(text.to_owned()));
        assert_eq!(told[0], None);
        assert_eq!(told[1..], text);
    }
}
