//! Judges a run: invariants, limits, progress, the clients' history, and whether the nodes agree. Checks that need an
//! assumption which the scenario breaks are skipped.

use netsplit_check::History;
use netsplit_protocols::raft::node::{Raft, RaftConfig, RaftNote, ReadPath};
use netsplit_session::lesson::Scenario;
use netsplit_session::session::RunReport;
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::{Command, Kind, NodeStatus};

use super::coverage::Coverage;
use super::{convergence, recovery_time};
use crate::healing::{has_time_to_recover, run_until_converged};
use crate::history::{self, HistoryVerdict};
use crate::{Failure, FailureKind, probe_of};

/// Which of Raft's safety assumptions a scenario meets, or a check needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Assumptions {
    /// No disk reports a write as durable that is not, and no node returns under its old id after its disk was wiped.
    pub disks: bool,
    /// No clock runs faster or slower than the drift bound allows.
    pub clocks: bool,
}

/// Which of Raft's assumptions about disks and clocks a scenario meets, judging by its scheduled faults.
#[must_use]
pub fn assumptions(scenario: &Scenario) -> Assumptions {
    let raft = scenario.system.as_raft().expect("a swarm of Raft runs Raft");
    let mut found = Assumptions { disks: true, clocks: true };
    let mut wiped: Vec<NodeId> = Vec::new();
    for (_, command) in &scenario.world.schedule {
        match command {
            Command::SetLying { flush_after: Some(_), .. } => found.disks = false,
            Command::Wipe(node) => wiped.push(*node),
            Command::Restart(node) if wiped.contains(node) => found.disks = false,
            Command::SetDrift { drift, .. } if drift.0.unsigned_abs() > raft.drift_bound_ppm => found.clocks = false,
            _ => {}
        }
    }
    found
}

/// The assumptions that each invariant needs, by invariant id. Leader append-only needs none, since it concerns one
/// process and its own log. Nor do the pre-vote and check-quorum rules, which concern what one process sends and
/// counts.
const INVARIANT_ASSUMPTIONS: [(&str, Assumptions); 13] = [
    ("R1", Assumptions { disks: true, clocks: false }),
    ("R2", Assumptions { disks: false, clocks: false }),
    ("R3", Assumptions { disks: true, clocks: false }),
    ("R4", Assumptions { disks: true, clocks: false }),
    ("R5", Assumptions { disks: true, clocks: false }),
    ("R6", Assumptions { disks: true, clocks: false }),
    ("R7", Assumptions { disks: true, clocks: false }),
    ("R8", Assumptions { disks: true, clocks: false }),
    ("R9", Assumptions { disks: true, clocks: false }),
    ("R10", Assumptions { disks: false, clocks: false }),
    ("R11", Assumptions { disks: true, clocks: true }),
    ("R12", Assumptions { disks: true, clocks: true }),
    ("R13", Assumptions { disks: true, clocks: false }),
];

impl Assumptions {
    /// Whether these assumptions include all the `required` ones.
    fn satisfy(self, required: Self) -> bool {
        (self.disks || !required.disks) && (self.clocks || !required.clocks)
    }
}

/// The assumptions about disks and clocks that the invariant with this id needs; all of them if it is not listed.
fn required_assumptions(id: &str) -> Assumptions {
    let row = INVARIANT_ASSUMPTIONS.iter().find(|(known, _)| *known == id);
    row.map_or(Assumptions { disks: true, clocks: true }, |(_, required)| *required)
}

/// Checks a finished Raft run's invariants, agreement, linearizability and progress. Returns the failures, the worst
/// first.
pub(super) fn judge(
    scenario: &Scenario,
    report: &RunReport,
    history: &History,
    coverage: &mut Coverage,
) -> Vec<Failure> {
    let assumed = assumptions(scenario);
    let mut failures = Vec::new();
    for broken in &report.broken {
        let id = broken.invariant.id;
        if assumed.satisfy(required_assumptions(id)) {
            let kind = FailureKind::Invariant(id.to_owned());
            failures.push(Failure { kind, at: broken.at.time, what: format!("{}: {}", broken.invariant, broken.seen) });
        }
    }
    if assumed.disks {
        failures.extend(check_agreement(report, history));
    }
    failures.extend(check_history(scenario, assumed, (report, history), coverage));
    if let Some(halt) = report.halted {
        failures.push(Failure { kind: FailureKind::Halted, at: report.end.time, what: halt.to_string() });
    }
    failures.extend(check_progress(scenario, report));
    failures
}

/// Checks that after healing a write is acknowledged, and that all live members have it and are in contact. Skipped if
/// the scenario does not require progress, or no majority is up.
fn check_progress(scenario: &Scenario, report: &RunReport) -> Option<Failure> {
    probe_of(&scenario.world.clients).filter(|_| has_majority(report) && !report.claims.is_empty())?;
    if let Some(claim) = report.claims.iter().find(|claim| !claim.holds) {
        let what = format!("failed to confirm that {}", claim.name);
        return Some(Failure { kind: FailureKind::NoProgress, at: report.end.time, what });
    }
    // A removed node that does not know of its removal may disrupt the others repeatedly, so converging at one moment
    // is enough.
    let step = scenario.system.as_raft()?.heartbeat_interval;
    let (kind, what) = run_until_converged(&*report.cluster, step, scenario.until, convergence::unmet_condition)?;
    Some(Failure { kind, at: scenario.until, what })
}

/// Whether a majority of the current configuration is up. That is the configuration in the most up-to-date non-learner
/// log, since a removed node may still have an older one. Every generated scenario ends with a majority; a reduced one
/// may not.
fn has_majority(report: &RunReport) -> bool {
    let world = report.cluster.downcast::<Raft>().expect("a swarm of Raft runs Raft");
    let up: NodeSet = world.nodes().filter(|(_, slot)| slot.status() == NodeStatus::Up).map(|(node, _)| node).collect();
    let processes = up.iter().filter_map(|node| Some((node, world.node(node)?.process()?)));
    let known = processes.filter(|(node, raft)| !raft.configuration().learners.contains(*node));
    let acting = known.max_by_key(|(_, raft)| raft.log().end()).map(|(_, raft)| raft.configuration());
    acting.is_some_and(|acting| acting.quorum().is_reached_by(up))
}

/// Nodes that have applied the same number of entries must hold the same data.
fn check_agreement(report: &RunReport, history: &History) -> Option<Failure> {
    let cluster = &*report.cluster;
    let mut keys: Vec<&Key> = history.operations().iter().map(|recorded| &recorded.operation.key).collect();
    netsplit_sim::base::sort(&mut keys);
    keys.dedup();
    let applied = |node: NodeId| cluster.observation(node).map(|observation| (node, observation.applied_index));
    let nodes: Vec<(NodeId, u64)> = cluster.nodes().into_iter().filter_map(applied).collect();
    for (at, &(node, index)) in nodes.iter().enumerate() {
        for &(other, _) in nodes[at + 1..].iter().filter(|(_, other)| *other == index) {
            let differs = keys.iter().find(|key| cluster.values(node, key) != cluster.values(other, key));
            if let Some(key) = differs {
                let what = format!("{node} and {other} have applied {index} entries, and differ under {key}");
                return Some(Failure { kind: FailureKind::Diverged, at: report.end.time, what });
            }
        }
    }
    None
}

/// Checks the clients' history, but only if the scenario guarantees linearizability.
fn check_history(
    scenario: &Scenario,
    assumed: Assumptions,
    (report, history): (&RunReport, &History),
    coverage: &mut Coverage,
) -> Option<Failure> {
    let raft = scenario.system.as_raft().expect("a swarm of Raft runs Raft");
    if !guarantees_linearizable(scenario, raft, assumed) {
        return None;
    }
    match history::judge(scenario, report, history) {
        HistoryVerdict::Linearizable => coverage.histories_explained += 1,
        HistoryVerdict::Undecided => coverage.histories_undecided += 1,
        HistoryVerdict::Violated { at, what } => return Some(Failure { kind: FailureKind::History, at, what }),
        // Without enough recovery time, the leader that has the acknowledged writes may still be down.
        HistoryVerdict::WrongFinalData if !has_time_to_recover(scenario, recovery_time(raft)) => {}
        HistoryVerdict::WrongFinalData if has_unapplied_commits(report) => {}
        HistoryVerdict::WrongFinalData => {
            let what = "no order of what was acknowledged explains what the cluster holds in the end".to_owned();
            return Some(Failure { kind: FailureKind::FinalData, at: report.end.time, what });
        }
    }
    None
}

/// Whether the last committed entry is in a running node's log, but no such node has applied it. A leader can commit an
/// entry and be shut down before it tells anyone. Its successor learns of that only by committing an entry of its own
/// term, which without a no-op takes another write.
fn has_unapplied_commits(report: &RunReport) -> bool {
    let world = report.cluster.downcast::<Raft>().expect("a swarm of Raft runs Raft");
    let commits = world.trace().iter().filter_map(|record| match &record.kind {
        Kind::Note { note: RaftNote::Committed { index }, .. } => Some(*index),
        _ => None,
    });
    let processes = || world.nodes().filter_map(|(_, slot)| slot.process());
    commits.max().is_some_and(|last| {
        processes().any(|raft| raft.log().last_index() >= last) && processes().all(|raft| raft.applied_index() < last)
    })
}

/// Whether the clients' history must be linearizable: no local reads at followers, no retries after an unknown outcome without a
/// session, honest disks, and for lease reads clocks within the drift bound.
fn guarantees_linearizable(scenario: &Scenario, raft: &RaftConfig, assumed: Assumptions) -> bool {
    let workloads = scenario.world.clients.iter().filter(|client| client.workload.is_some());
    let retries_safely = workloads.clone().all(|client| client.session || !client.retry.after_unknown);
    let clocks_matter = raft.reads == ReadPath::Lease;
    retries_safely && assumed.disks && (assumed.clocks || !clocks_matter) && !raft.follower_reads.may_be_stale()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{FaultClass, draw};
    use netsplit_protocols::raft::node::Breaks;
    use netsplit_session::session::run_scenario;

    #[test]
    fn only_the_hostile_class_breaks_assumptions() {
        let assumed = |class| (0..300).map(move |seed| assumptions(&draw(class, seed, Breaks::NONE)));
        assert!(
            assumed(FaultClass::Safe).chain(assumed(FaultClass::Wipe)).all(|assumed| assumed.disks && assumed.clocks)
        );
        let hostile: Vec<Assumptions> = assumed(FaultClass::Hostile).collect();
        assert!(hostile.iter().any(|assumed| !assumed.disks) && hostile.iter().any(|assumed| !assumed.clocks));
    }

    /// Progress is checked only if a majority is up, so a seed that ends without one would test nothing.
    #[test]
    fn every_seed_ends_with_a_majority() {
        for class in [FaultClass::Safe, FaultClass::Wipe] {
            for seed in 0..100 {
                let scenario = draw(class, seed, Breaks::NONE);
                let report = run_scenario(&scenario, seed, scenario.until, |_| true);
                assert!(has_majority(&report), "{class} {seed}");
            }
        }
    }

    #[test]
    fn invariants_that_need_a_broken_assumption_are_skipped() {
        let lying = Assumptions { disks: false, clocks: true };
        assert!(
            !lying.satisfy(required_assumptions("R1"))
                && lying.satisfy(required_assumptions("R10"))
                && !lying.satisfy(required_assumptions("R99"))
        );
        let drifting = Assumptions { disks: true, clocks: false };
        assert!(drifting.satisfy(required_assumptions("R1")) && !drifting.satisfy(required_assumptions("R12")));
    }
}
