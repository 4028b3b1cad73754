//! A complete run, with the claims of its scenario and the invariants of its protocol checked after every event.

use netsplit_check::{InvariantViolation, LeadershipPeriod, Leaderships};
use netsplit_protocols::Invariants;
use netsplit_sim::base::{Moment, SimTime};
use netsplit_sim::sim::{Action, Counters, Halt};

use super::{AnyWorld, start_world};
use crate::lesson::{Claim, ClaimMonitor, ClaimVerdict, FactContext, Scenario};

/// The result of simulating a scenario: the final state, the verdicts on its assertions, and any invariant violations.
#[derive(Clone, Debug)]
pub struct RunReport {
    /// The world at the end, with its trace.
    pub cluster: Box<dyn AnyWorld>,
    /// The moment at which the run ended.
    pub end: Moment,
    pub trace_hash: u64,
    /// Running counts at the end.
    pub counters: Counters,
    /// The verdicts on the claims, in their order.
    pub claims: Vec<ClaimVerdict>,
    /// The first violation of each invariant.
    pub broken: Vec<InvariantViolation>,
    /// The ids of the invariants that the scenario claims to be violated.
    pub claimed_broken: Vec<String>,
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
    pub fn is_claimed(&self, broken: &InvariantViolation) -> bool {
        self.claimed_broken.iter().any(|id| id == broken.invariant.id)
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
    run_with(scenario, seed, &[], Moment { time: until, events: u64::MAX }, progress)
}

/// Like [`run_scenario`], but runs up to a moment and applies a session's commands on the way, each at its own moment.
pub fn run_with(
    scenario: &Scenario,
    seed: u32,
    commands: &[(Moment, Action)],
    end: Moment,
    mut progress: impl FnMut(SimTime) -> bool,
) -> RunReport {
    let mut cluster = start_world(scenario, seed);
    let mut claim_monitor = ClaimMonitor::new(&scenario.claims, end.time);
    let mut invariants = Invariants::default();
    let mut leaderships = Leaderships::default();
    let edge = |time: SimTime| (Moment { time, events: u64::MAX }, None);
    let mut stops: Vec<(Moment, Option<&Action>)> =
        commands.iter().map(|(moment, command)| (*moment, Some(command))).collect();
    stops.extend(claim_monitor.period_boundaries().into_iter().filter(|time| *time < end.time).map(edge));
    // At the boundary of a claim's period, everything at that time has already happened, including commands.
    netsplit_sim::base::sort_by_key(&mut stops, |(moment, command)| (moment.time, command.is_none()));
    stops.push((end, None));
    // This is the monitors' only chance to see what happened before the first event, and at what time on each node's
    // clock.
    cluster.check_invariants(&mut invariants);
    let mut goes_on = true;
    for (stop, command) in stops {
        while goes_on && cluster.now().events < stop.events && cluster.step_until(stop.time) {
            check_state(&*cluster, &mut claim_monitor, &mut invariants);
            leaderships.observe(cluster.now().time, &*cluster);
            if cluster.now().events.is_multiple_of(4_096) {
                goes_on = progress(cluster.now().time);
            }
        }
        if !goes_on {
            break;
        }
        cluster.advance_to(stop);
        if let Some(command) = command {
            // A run that has halted accepts no more commands.
            let _ = cluster.apply(command);
        }
        check_state(&*cluster, &mut claim_monitor, &mut invariants);
    }
    RunReport {
        end: cluster.now(),
        trace_hash: cluster.trace_hash(),
        counters: *cluster.counters(),
        claims: claim_monitor.verdicts(),
        broken: invariants.violations().collect(),
        claimed_broken: scenario.claims.iter().flat_map(Claim::expected_violations).map(str::to_owned).collect(),
        leaderships: leaderships.all().to_vec(),
        halted: cluster.halted(),
        cluster,
    }
}

/// Checks the protocol's invariants and the scenario's assertions against the cluster's current state.
fn check_state(cluster: &dyn AnyWorld, claim_monitor: &mut ClaimMonitor, invariants: &mut Invariants) {
    cluster.check_invariants(invariants);
    if !claim_monitor.is_empty() {
        let state = FactContext { invariants: Some(invariants), ..FactContext::without_invariants(cluster, 0) };
        claim_monitor.check(cluster.now().time, state);
    }
}
