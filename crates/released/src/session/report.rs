//! A complete run, with the claims of its scenario and the invariants of its protocol checked after every event.

use netsplit_check::{Invariant, InvariantBroken, LeadershipPeriod};
use netsplit_session as engine;
use netsplit_sim::base::{Moment, SimTime};
use netsplit_sim::sim::{Command, Counters, Halt};

use crate::frozen::{Frozen, up_all};
use crate::lesson::{ClaimVerdict, Scenario};
use crate::session::Cluster;

/// The result of simulating a scenario: the final state, the verdicts on its assertions, and any invariant violations.
#[derive(Clone, Debug)]
pub struct RunReport {
    /// The world at the end, with its trace.
    pub cluster: Cluster,
    /// The moment at which the run ended.
    pub end: Moment,
    pub trace_hash: u64,
    /// Running counts at the end.
    pub counters: Counters,
    /// The verdicts on the claims, in their order.
    pub claims: Vec<ClaimVerdict>,
    /// The first violation of each invariant.
    pub broken: Vec<InvariantBroken>,
    /// The invariants that the scenario claims to be violated.
    pub claimed_broken: Vec<Invariant>,
    /// The periods of leadership.
    pub leaderships: Vec<LeadershipPeriod>,
    /// Why the run halted before its end, if it did.
    pub halted: Option<Halt>,
}

impl RunReport {
    /// Whether every claim holds and the run is safe.
    #[must_use]
    pub fn is_good(&self) -> bool {
        self.claims.iter().all(|claim| claim.holds) && self.is_safe()
    }

    /// Whether no invariant was violated, except for those that the scenario claims to be, and the run reached its end.
    #[must_use]
    pub fn is_safe(&self) -> bool {
        self.broken.iter().all(|broken| self.is_claimed(broken)) && self.halted.is_none()
    }

    /// Whether the scenario claims that this invariant is violated.
    #[must_use]
    pub fn is_claimed(&self, broken: &InvariantBroken) -> bool {
        self.claimed_broken.contains(&broken.invariant)
    }

    fn wrap(report: engine::session::RunReport) -> Self {
        let engine::session::RunReport {
            cluster,
            end,
            trace_hash,
            counters,
            claims,
            broken,
            claimed_broken,
            leaderships,
            halted,
            ..
        } = report;
        let cluster = Cluster::from_world(cluster);
        let released = |id: &str| Invariant::from_id(id).expect("a released protocol has released invariants");
        let broken = broken.into_iter().map(|it| InvariantBroken {
            invariant: released(it.invariant.id),
            at: it.at,
            seen: it.seen,
        });
        let (broken, claimed_broken) = (broken.collect(), claimed_broken.iter().map(|id| released(id)).collect());
        Self { cluster, end, trace_hash, counters, claims, broken, claimed_broken, leaderships, halted }
    }
}

/// Runs a scenario with a seed up to a time, and checks claims and invariants after every event. Calls `progress` with the
/// time every 4,096 events; if it returns `false`, the run ends early.
pub fn run_scenario(
    scenario: &Scenario,
    seed: u32,
    until: SimTime,
    progress: impl FnMut(SimTime) -> bool,
) -> RunReport {
    RunReport::wrap(engine::session::run_scenario(&scenario.up(), seed, until, progress))
}

/// Like `run_scenario`, but runs up to a moment and applies a session's commands on the way, each at its own moment.
pub fn run_with(
    scenario: &Scenario,
    seed: u32,
    commands: &[(Moment, Command)],
    end: Moment,
    progress: impl FnMut(SimTime) -> bool,
) -> RunReport {
    RunReport::wrap(engine::session::run_with(&scenario.up(), seed, &up_all(commands), end, progress))
}
