//! Judges a leaderless run: the monitors' invariants after every event; convergence, counter values and progress at the
//! end; and, where the settings guarantee them, regular registers, linearizability and causal consistency. Checks that
//! need an assumption which the scenario breaks are skipped.

use netsplit_check::{Consistency, History, Invariant, Verdict};
use netsplit_protocols::leaderless::monitors::divergence;
use netsplit_protocols::leaderless::node::{Conflicts, Detector, Leaderless, LeaderlessConfig, ReadRepair};
use netsplit_session::lesson::{Scenario, System};
use netsplit_session::session::RunReport;
use netsplit_sim::base::Drift;
use netsplit_sim::protocol::Update;
use netsplit_sim::sim::Command;

use super::alive::Suspicions;
use super::counters::find_miscounted;
use super::coverage::ReplicaCoverage;
use super::recovery_time;
use crate::healing::has_time_to_recover;
use crate::{Coverage, Failure, FailureKind, PROBE, Trial};

/// Which assumptions about disks and clocks, needed by the leaderless guarantees, a test scenario meets.
#[derive(Clone, Copy, Debug)]
pub(super) struct LeaderlessAssumptions {
    /// No disk lies about syncing.
    honest_disks: bool,
    /// Fewer than W disks were erased, so one of the W replicas that acknowledged a write still has it. A replica that returns
    /// without its data catches up.
    few_wipes: bool,
    /// No clock drifts or steps.
    exact_clocks: bool,
}

impl LeaderlessAssumptions {
    /// The assumptions about disks and clocks that a scenario meets, judging by its scheduled faults.
    pub(super) fn met_by(scenario: &Scenario) -> Self {
        let mut assumed = Self { honest_disks: true, few_wipes: true, exact_clocks: true };
        let mut wiped = 0_u32;
        let w = if let System::Leaderless(config) = &scenario.system { u32::from(config.w) } else { 1 };
        for (_, command) in &scenario.world.schedule {
            match command {
                Command::SetLying { flush_after: Some(_), .. } => assumed.honest_disks = false,
                Command::Wipe(_) => wiped += 1,
                Command::SetDrift { drift, .. } if *drift != Drift(0) => assumed.exact_clocks = false,
                Command::StepWall { .. } => assumed.exact_clocks = false,
                _ => {}
            }
        }
        assumed.few_wipes = wiped < w;
        assumed
    }

    /// The assumptions that are met, as one bit each.
    pub(super) fn bits(self) -> u32 {
        [self.honest_disks, self.few_wipes, self.exact_clocks]
            .into_iter()
            .fold(0, |bits, is_kept| bits << 1 | u32::from(is_kept))
    }
}

/// Checks a finished leaderless run for invariant violations, divergence, inconsistent histories and failure to
/// recover.
pub(super) fn judge(scenario: &Scenario, report: &RunReport) -> Trial {
    let world = report.cluster.downcast::<Leaderless>().expect("a swarm of leaderless replicas runs them");
    let config = world.protocol();
    let mut coverage = ReplicaCoverage::default();
    let mut suspicions = Suspicions::default();
    let history = History::from_trace(world.trace().iter().inspect(|record| {
        coverage.count_record(record);
        suspicions.observe(record);
    }));
    let assumed = LeaderlessAssumptions::met_by(scenario);
    let keeps_hints = !config.sloppy || config.hint_expiry.is_none();
    let mut failures = broken_invariants(report, |invariant| is_required(invariant, assumed, keeps_hints));
    let at = report.end.time;
    let has_time = has_time_to_recover(scenario, recovery_time(config, scenario.world.nodes));
    if config.anti_entropy.is_some() && assumed.honest_disks && assumed.few_wipes && has_time {
        match divergence(world) {
            Some(what) => failures.push(Failure { kind: FailureKind::Diverged, at, what }),
            None => coverage.converged += 1,
        }
        // An addition is lost if only a fallback node has counted it and its hint expires.
        match find_miscounted(world, &history).filter(|_| keeps_hints) {
            Some(what) => failures.push(Failure { kind: FailureKind::FinalData, at, what }),
            None => coverage.counted += u64::from(config.conflicts == Conflicts::Counter),
        }
    }
    if guarantees_regular(scenario, config, assumed, &history) {
        match report.cluster.verdict(Consistency::Regular) {
            Verdict::Satisfied(_) => coverage.histories_regular += 1,
            Verdict::Undecided(_) => {}
            Verdict::Violated(violation) => {
                let what = format!("a read returned neither the last write before it nor one beside it: {violation:?}");
                failures.push(Failure { kind: FailureKind::History, at, what });
            }
        }
    }
    if guarantees_linearizable(scenario, config, assumed, &history) {
        match report.cluster.verdict(Consistency::Linearizable) {
            Verdict::Satisfied(_) => coverage.histories_explained += 1,
            Verdict::Undecided(_) => {}
            Verdict::Violated(violation) => {
                let what = format!("no order explains what clients were told: {violation:?}");
                failures.push(Failure { kind: FailureKind::History, at, what });
            }
        }
    }
    if guarantees_causal(scenario, config, assumed, &history) {
        let broken = causal_violations(report);
        coverage.histories_causal += u64::from(broken.is_empty());
        failures.extend(broken.into_iter().map(|what| Failure { kind: FailureKind::History, at, what }));
    }
    if let Some(halt) = report.halted {
        failures.push(Failure { kind: FailureKind::Halted, at, what: halt.to_string() });
    }
    failures.extend(check_recovery(scenario, report, &suspicions, &mut coverage));
    Trial {
        seed: scenario.seed,
        fingerprint: report.trace_hash,
        end: report.end,
        counters: report.counters,
        coverage: Coverage::default(),
        counts: coverage.rows(),
        replicas: coverage,
        failures,
        unasked: Vec::new(),
    }
}

/// A failure for each broken invariant that the run must keep.
fn broken_invariants(report: &RunReport, is_required: impl Fn(Invariant) -> bool) -> Vec<Failure> {
    let broken = report.broken.iter().filter(|it| Invariant::from_id(it.invariant.id).is_some_and(&is_required));
    broken
        .map(|it| Failure {
            kind: FailureKind::Invariant(it.invariant.id.to_owned()),
            at: it.at.time,
            what: format!("{}: {}", it.invariant, it.seen),
        })
        .collect()
}

/// Checks recovery once all faults are healed: no running node is suspected, and a new write is acknowledged. Skipped
/// if the scenario does not require progress.
fn check_recovery(
    scenario: &Scenario,
    report: &RunReport,
    suspicions: &Suspicions,
    coverage: &mut ReplicaCoverage,
) -> Vec<Failure> {
    let (Some(world), Some(claim)) = (report.cluster.downcast::<Leaderless>(), scenario.claims.first()) else {
        return Vec::new();
    };
    let (config, at) = (world.protocol(), report.end.time);
    let lasting = suspicions.find_overdue(world, claim.from);
    let broken = report.claims.iter().find(|claim| !claim.holds);
    coverage.all_alive += u64::from(lasting.is_none() && config.detector != Detector::Off);
    coverage.confirmed_by_all += u64::from(broken.is_none() && config.w == config.n);
    let apart = lasting.map(|what| Failure { kind: FailureKind::Apart, at, what });
    let stuck = broken.map(|claim| {
        let what = format!("failed to confirm that {}", claim.name);
        Failure { kind: FailureKind::NoProgress, at, what }
    });
    apart.into_iter().chain(stuck).collect()
}

/// Whether an invariant must hold under these assumptions. Merkle tree consistency needs none, and the owner's write
/// order only honest disks. The others also need fewer than W erased disks. No-lost-update further needs hints that do
/// not expire, since a fallback node may hold the only replica.
fn is_required(invariant: Invariant, assumed: LeaderlessAssumptions, keeps_hints: bool) -> bool {
    match invariant {
        Invariant::NoLostUpdate => assumed.honest_disks && assumed.few_wipes && keeps_hints,
        Invariant::NeverOlder | Invariant::GraceOfTombstones => assumed.honest_disks && assumed.few_wipes,
        Invariant::OwnersOrder => assumed.honest_disks,
        _ => true,
    }
}

/// Whether a later write has a later timestamp, whatever the clocks say.
fn has_monotonic_timestamps(config: &LeaderlessConfig) -> bool {
    config.ask_first || config.one_owner
}

/// Whether registers must be regular. That needs strict overlapping quorums, last-writer-wins with correct clocks or
/// monotonic timestamps, only reads and writes, and clients that do not retry after an unknown outcome.
fn guarantees_regular(
    scenario: &Scenario,
    config: &LeaderlessConfig,
    assumed: LeaderlessAssumptions,
    history: &History,
) -> bool {
    let is_plain = |update: &Update| matches!(update, Update::Read | Update::Write(_));
    let is_register = history.operations().iter().all(|recorded| is_plain(&recorded.operation.update));
    let never_retries = scenario.world.clients.iter().all(|client| client.name == PROBE || !client.retry.after_unknown);
    let is_kept =
        assumed.honest_disks && assumed.few_wipes && (assumed.exact_clocks || has_monotonic_timestamps(config));
    let is_strict = config.quorums_overlap() && !config.sloppy && config.conflicts == Conflicts::LastWriterWins;
    is_strict && is_kept && never_retries && is_register
}

/// Whether the history must be linearizable. That needs strict overlapping quorums, blocking read repair,
/// last-writer-wins with correct clocks or monotonic timestamps, no purged tombstone, and clients that do not retry
/// after an unknown outcome.
fn guarantees_linearizable(
    scenario: &Scenario,
    config: &LeaderlessConfig,
    assumed: LeaderlessAssumptions,
    history: &History,
) -> bool {
    let deletes = history.operations().iter().any(|recorded| recorded.operation.update == Update::Delete);
    let may_purge = deletes && (config.tombstone_grace.0 < scenario.until.0 || !assumed.exact_clocks);
    let never_retries = scenario.world.clients.iter().all(|client| client.name == PROBE || !client.retry.after_unknown);
    let is_kept =
        assumed.honest_disks && assumed.few_wipes && (assumed.exact_clocks || has_monotonic_timestamps(config));
    has_linearizable_settings(config) && is_kept && never_retries && !may_purge
}

/// Describes violations of causal consistency and of the session guarantees that it implies.
fn causal_violations(report: &RunReport) -> Vec<String> {
    let promises = [
        Consistency::ReadYourWrites,
        Consistency::MonotonicReads,
        Consistency::MonotonicWrites,
        Consistency::WritesFollowReads,
        Consistency::Causal,
    ];
    let broken = |promise: Consistency| match report.cluster.verdict(promise) {
        Verdict::Violated(violation) => {
            Some(format!("{promise:?} does not hold, though writes carry what they rest on: {violation:?}"))
        }
        Verdict::Satisfied(_) | Verdict::Undecided(_) => None,
    };
    promises.into_iter().filter_map(broken).collect()
}

/// Whether causal consistency and the four session guarantees must hold. They need writes that carry their
/// dependencies, replicas that lose nothing, and clients that do not retry after an unknown outcome: a write that is
/// applied twice may reappear after its successor. Only registers are checked: with `Union` and `Highest` a read may
/// return a value that was not written last, and with siblings a deletion removes only what its client had read, not
/// what it had written.
fn guarantees_causal(
    scenario: &Scenario,
    config: &LeaderlessConfig,
    assumed: LeaderlessAssumptions,
    history: &History,
) -> bool {
    let deletes = history.operations().iter().any(|recorded| recorded.operation.update == Update::Delete);
    let is_register = match config.conflicts {
        Conflicts::LastWriterWins => true,
        Conflicts::Siblings => !deletes,
        Conflicts::Union
        | Conflicts::Highest
        | Conflicts::Counter
        | Conflicts::Set
        | Conflicts::Text
        | Conflicts::TwoPhaseSet
        | Conflicts::LwwSet => false,
    };
    let never_retries = scenario.world.clients.iter().all(|client| client.name == PROBE || !client.retry.after_unknown);
    config.causal && is_register && assumed.honest_disks && assumed.few_wipes && assumed.exact_clocks && never_retries
}

/// Whether the settings guarantee linearizability, given correct clocks.
pub(super) fn has_linearizable_settings(config: &LeaderlessConfig) -> bool {
    let is_last_writer = config.conflicts == Conflicts::LastWriterWins;
    config.quorums_overlap() && !config.sloppy && config.read_repair == ReadRepair::Blocking && is_last_writer
}
