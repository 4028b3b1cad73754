//! The playground's scenarios: the home run, and the five demonstrations behind the Show me buttons.

use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_session::lesson::{Quorums, Scenario};
use netsplit_sim::base::NodeId;
use netsplit_view::playback::demo_start::{DEMO_SCENARIOS, demo_index, demo_start};
use netsplit_view::stage::StageFrame;

use super::schedule::StorySchedule;
use crate::settings::is_changed;

/// The id of the scenario on the home page.
pub const HOME_SCENARIO: &str = "playground-2";

/// Whether this is the id of the home page's scenario, or that of its first edition, which links and saved clusters have.
#[must_use]
pub fn is_home(id: &str) -> bool {
    id == HOME_SCENARIO || id == "playground"
}

/// A short run that shows one mechanism.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Demo {
    Quorum,
    SplitBrain,
    ZombieLeader,
    LwwMerge,
    CrdtMerge,
}

impl Demo {
    /// All demonstrations, in the order of their buttons.
    pub const ALL: [Self; 5] = [Self::Quorum, Self::SplitBrain, Self::ZombieLeader, Self::LwwMerge, Self::CrdtMerge];

    /// The label of its button.
    #[must_use]
    pub fn label(self) -> &'static str {
        ["Quorum", "Split brain", "Zombie leader", "LWW merge", "CRDT merge"][self as usize]
    }

    /// The id of its scenario.
    #[must_use]
    pub fn scenario_id(self) -> &'static str {
        DEMO_SCENARIOS[self as usize]
    }

    /// The demonstration that a scenario began as, whatever its settings are now.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Option<Self> {
        demo_index(scenario).map(|at| Self::ALL[at])
    }

    /// The demonstration that a scenario is now. Other settings make it none, except that the two merges differ only in
    /// their conflict rule.
    #[must_use]
    pub fn shown_in(scenario: &Scenario) -> Option<Self> {
        let capabilities = scenario.system.capabilities();
        match (Self::of(scenario)?, capabilities.quorums()) {
            (demo, _) if !is_changed(scenario) => Some(demo),
            (Self::LwwMerge | Self::CrdtMerge, Some(Quorums { w: 1, .. })) => {
                match capabilities.default_conflict_rule()? {
                    Conflicts::LastWriterWins => Some(Self::LwwMerge),
                    Conflicts::Counter => Some(Self::CrdtMerge),
                    _ => None,
                }
            }
            _ => None,
        }
    }

    /// The node whose details complete the demonstration's point: a follower of the zombie leader, whose log holds entries
    /// that will be overwritten.
    #[must_use]
    pub fn node_to_inspect(self, frame: &StageFrame) -> Option<NodeId> {
        let zombie = frame.mechanisms.rivalry.filter(|_| self == Self::ZombieLeader)?.old;
        frame.sides.iter().find(|side| side.nodes.contains(zombie))?.nodes.without(zombie).iter().next()
    }

    /// The key times of a demonstration's scenario, which ends where its point is made. `None` for other scenarios.
    #[must_use]
    pub fn schedule(scenario: &Scenario) -> Option<StorySchedule> {
        let (demo, main_event) = (Self::of(scenario)?, scenario.story.event?);
        Some(StorySchedule {
            start: demo_start(scenario)?,
            main_event,
            is_lead_in_idle: true,
            prediction_at: None,
            end: scenario.until,
            database_milestones: None,
            demo: Some(demo),
            may_merge: false,
        })
    }
}

/// Whether a scenario began as the home run or as a demonstration.
#[must_use]
pub fn is_playground(scenario: &Scenario) -> bool {
    is_home(&scenario.id) || Demo::of(scenario).is_some()
}
