//! A recorded run that a lesson replays, and the stops at which its steps end.

use netsplit_sim::base::{NodeId, SimTime};
use serde::{Deserialize, Serialize};

use super::scenario::Scenario;
use crate::session::RunRecord;

/// A run as somebody made it on the page. Its commands are carried out at their recorded moments as time passes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Recording {
    /// The scenario, which the record may only name.
    pub scenario: Scenario,
    pub record: RunRecord,
    /// Where nodes were dragged to.
    pub positions: Vec<NodePosition>,
}

impl Recording {
    /// The recording of a run of `scenario`. A lesson has one store, and the scenario's claims and story are about its
    /// author's run, so those are left out.
    #[must_use]
    pub fn new(scenario: &Scenario, record: RunRecord, positions: Vec<NodePosition>) -> Self {
        let mut scenario = Scenario { seed: record.seed, ..scenario.per_store().swap_remove(0) };
        scenario.claims.clear();
        scenario.story.bet = None;
        Self { scenario, record: record.of_store_at(0), positions }
    }
}

/// A node's place on the stage, in thousandths of its width and height.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NodePosition {
    pub node: NodeId,
    pub x: u16,
    pub y: u16,
}

impl NodePosition {
    /// The coordinate of the right and bottom edges.
    pub const MAX: u16 = 1_000;

    /// From fractions of the stage.
    #[must_use]
    pub fn from_fractions((node, x, y): (NodeId, f32, f32)) -> Self {
        let coordinate = |fraction: f32| (fraction.clamp(0.0, 1.0) * f32::from(Self::MAX) + 0.5) as u16;
        Self { node, x: coordinate(x), y: coordinate(y) }
    }

    /// As fractions of the stage.
    #[must_use]
    pub fn fractions(self) -> (NodeId, f32, f32) {
        let fraction = |coordinate: u16| f32::from(coordinate.min(Self::MAX)) / f32::from(Self::MAX);
        (self.node, fraction(self.x), fraction(self.y))
    }
}

/// An exact position in a recorded run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Stop {
    pub time: SimTime,
    /// Set if the stop comes before something else that happens at the same time.
    pub within: Option<Counts>,
}

/// How many events have been processed, and how many commands have been carried out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Counts {
    pub events: u64,
    pub commands: u32,
}

impl Stop {
    /// The stop after everything that happens at a time.
    #[must_use]
    pub fn after(time: SimTime) -> Self {
        Self { time, within: None }
    }
}

impl Ord for Stop {
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        let key = |stop: &Self| (stop.time, stop.within.is_none(), stop.within);
        key(self).cmp(&key(other))
    }
}

impl PartialOrd for Stop {
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}
