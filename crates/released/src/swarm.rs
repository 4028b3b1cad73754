//! Random testing: each seed draws a cluster, its settings, its clients and its faults, and the run is judged.

use netsplit_protocols::{leaderless, raft};

use crate::frozen::{Frozen, back};
use crate::lesson::{Scenario, System};

pub use netsplit_swarm::{
    Assumptions, Coverage, Failure, FailureKind, FaultClass, PATIENCE, ReplicaCoverage, Trial, fingerprint_of,
    run_leaderless_seed, run_seed,
};

#[doc(hidden)]
#[deprecated = "renamed to `FaultClass`"]
pub use netsplit_swarm::FaultClass as Class;

/// A failing test scenario after it was shrunk to a smaller one with the same kind of failure.
#[derive(Clone, Debug)]
pub struct Reduced {
    pub scenario: Scenario,
    /// The failure that the reduced scenario shows.
    pub failure: Failure,
    /// How many runs the reduction took.
    pub runs: u32,
    /// How many scheduled commands there were at first.
    pub commands_before: usize,
}

/// Generates the random leaderless test scenario for a fault class and seed, with the protocol rules in `breaks`
/// switched off.
#[must_use]
pub fn draw_leaderless(class: FaultClass, seed: u32, breaks: leaderless::node::Breaks) -> Scenario {
    back(netsplit_swarm::draw_leaderless(class, seed, breaks))
}

/// Which of Raft's assumptions about disks and clocks a scenario meets, judging by its scheduled faults.
#[must_use]
pub fn assumptions(scenario: &Scenario) -> Assumptions {
    netsplit_swarm::assumptions(&scenario.up())
}

/// Generates the random Raft test scenario for a fault class and seed, with the protocol rules in `breaks` switched
/// off.
#[must_use]
pub fn draw(class: FaultClass, seed: u32, breaks: raft::node::Breaks) -> Scenario {
    back(netsplit_swarm::draw(class, seed, breaks))
}

/// Shrinks a failing scenario by delta debugging, in at most `budget` runs. Returns `None` if it does not show a
/// failure of this kind.
#[must_use]
pub fn reduce(scenario: &Scenario, kind: &FailureKind, budget: u32) -> Option<Reduced> {
    let netsplit_swarm::Reduced { scenario, failure, runs, commands_before, .. } =
        netsplit_swarm::reduce(&scenario.up(), kind, budget)?;
    Some(Reduced { scenario: back(scenario), failure, runs, commands_before })
}

/// Draws the scenario of a class and a seed. The rules that are switched off in `system` are switched off in
/// it.
#[must_use]
pub fn draw_for(system: &System, class: FaultClass, seed: u32) -> Scenario {
    back(netsplit_swarm::draw_for(&system.up(), class, seed))
}

/// Draws the scenario of a class and a seed with the settings of a known database, rescaled to the time scale
/// that the seed draws.
#[must_use]
pub fn draw_like(known: &System, class: FaultClass, seed: u32) -> Scenario {
    back(netsplit_swarm::draw_like(&known.up(), class, seed))
}

/// Runs a scenario with its own seed and judges it.
#[must_use]
pub fn try_scenario(scenario: &Scenario) -> Trial {
    netsplit_swarm::try_scenario(&scenario.up())
}
