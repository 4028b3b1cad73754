//! Where the playback of a Show me demonstration begins. The requests before that only set it up.

use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{SimDuration, SimTime};

/// The ids of the demonstrations' scenarios, in the order of their buttons.
pub const DEMO_SCENARIOS: [&str; 5] =
    ["show-quorum", "show-split-brain", "show-zombie-leader", "show-lww-merge", "show-crdt-merge"];

/// How long before its main event a demonstration opens.
const LEAD_IN: SimDuration = SimDuration::from_millis(5);

/// The time at which a demonstration opens. `None` for other scenarios.
#[must_use]
pub fn demo_start(scenario: &Scenario) -> Option<SimTime> {
    let main_event = scenario.story.event.filter(|_| DEMO_SCENARIOS.contains(&scenario.id.as_str()))?;
    Some(SimTime(main_event.0.saturating_sub(LEAD_IN.0)))
}
