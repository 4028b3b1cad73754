//! Where the playback of a Show me demonstration begins. The requests before that only set it up.

use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{SimDuration, SimTime};

/// The ids of the demonstrations' scenarios, in the order of their buttons.
pub const DEMO_SCENARIOS: [&str; 5] =
    ["show-quorum-2", "show-split-brain-2", "show-zombie-leader-2", "show-lww-merge-2", "show-crdt-merge-2"];

/// How long before its main event a demonstration opens.
const LEAD_IN: SimDuration = SimDuration::from_millis(5);

/// The time at which a demonstration opens. `None` for other scenarios.
#[must_use]
pub fn demo_start(scenario: &Scenario) -> Option<SimTime> {
    let main_event = scenario.story.event.filter(|_| demo_index(scenario).is_some())?;
    Some(SimTime(main_event.0.saturating_sub(LEAD_IN.0)))
}

/// Which of the demonstrations a scenario is. Links to their first editions, whose ids lack the number, still play as one.
#[must_use]
pub fn demo_index(scenario: &Scenario) -> Option<usize> {
    DEMO_SCENARIOS.iter().position(|id| *id == scenario.id || id.strip_suffix("-2") == Some(&scenario.id))
}
