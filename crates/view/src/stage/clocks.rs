//! Skewed wall clocks, as the stage names them.
//!
//! Only the observer sees them: a node cannot know that its own clock is off.

use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::Protocol;
use netsplit_sim::sim::{NodeSlot, World};

use super::SeenBy;

/// A clock that is off by less than this, in microseconds, counts as right.
const RIGHT: i64 = 1_000;

/// How far a node's clock is off.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClockFace {
    /// How far its wall clock is ahead of true time, in milliseconds; negative if it is behind.
    pub ahead_ms: i64,
}

impl ClockFace {
    /// "clock +500 ms"; `None` if the clock is right.
    #[must_use]
    pub fn words(self) -> Option<String> {
        let sign = if self.ahead_ms > 0 { "+" } else { "−" };
        let by = match self.ahead_ms.unsigned_abs() {
            ms @ 0..1_000 => format!("{ms} ms"),
            ms @ 1_000..1_000_000 => format!("{},{:03} ms", ms / 1_000, ms % 1_000),
            ms => format!("{} s", ms / 1_000),
        };
        (self.ahead_ms != 0).then(|| format!("clock {sign}{by}"))
    }
}

/// The clock of a node. `None` if all clocks are right, or if `seen_by` cannot know.
pub(crate) fn face<P: Protocol>(world: &World<P>, id: NodeId, seen_by: SeenBy) -> Option<ClockFace> {
    let is_any_off = || world.nodes().any(|(_, slot)| slot.process().is_some() && ahead_ms(world, slot) != 0);
    let slot = world.node(id).filter(|slot| seen_by == SeenBy::Observer && slot.process().is_some())?;
    is_any_off().then(|| ClockFace { ahead_ms: ahead_ms(world, slot) })
}

fn ahead_ms<P: Protocol>(world: &World<P>, slot: &NodeSlot<P>) -> i64 {
    let now = world.now().time;
    let ahead = slot.clock(now).wall.0.saturating_sub_unsigned(now.0);
    if ahead.abs() < RIGHT { 0 } else { ahead / 1_000 }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_says_how_far_it_is_off() {
        let told = [0, 500, -40, 3_600_000].map(|ahead_ms| ClockFace { ahead_ms }.words());
        let words = ["clock +500 ms", "clock −40 ms", "clock +3600 s"].map(|words| Some(words.to_owned()));
        assert_eq!(told[0], None);
        assert_eq!(told[1..], words);
    }
}
