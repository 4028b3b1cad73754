//! Judges a run of leaderless replicas: D3 to D6 at every event, convergence and correct counters at the end, progress, and,
//! where the settings promise them, regular registers (D1), linearizability (D2), and causal order. Checks that need an
//! assumption which the scenario breaks are skipped.

use netsplit_check::{Consistency, Facts, History, Invariant, Verdict};
use netsplit_protocols::leaderless::monitors::divergence;
use netsplit_protocols::leaderless::node::{Conflicts, Detector, LeaderlessConfig, ReadRepair};
use netsplit_session::lesson::{Scenario, System};
use netsplit_session::session::RunReport;
use netsplit_sim::base::Drift;
use netsplit_sim::protocol::Update;
use netsplit_sim::sim::Command;

use super::alive::Suspicions;
use super::counters::miscounted;
use super::coverage::ReplicaCoverage;
use super::patience;
use crate::mending::has_time;
use crate::{Coverage, Failure, FailureKind, PROBE, Trial};

/// The assumptions that a scenario may keep or break.
#[derive(Clone, Copy, Debug)]
pub(super) struct Kept {
    /// No disk lies.
    honest: bool,
    /// Fewer than W disks were erased, so one of the W replicas that acknowledged a write still has it. A replica that returns
    /// without its data catches up.
    remembers: bool,
    /// No clock drifts or steps.
    clocks: bool,
}

impl Kept {
    pub(super) fn by(scenario: &Scenario) -> Self {
        let mut kept = Self { honest: true, remembers: true, clocks: true };
        let mut wiped = 0_u32;
        let w = if let System::Leaderless(config) = &scenario.system { u32::from(config.w) } else { 1 };
        for (_, command) in &scenario.world.schedule {
            match command {
                Command::SetLying { flush_after: Some(_), .. } => kept.honest = false,
                Command::Wipe(_) => wiped += 1,
                Command::SetDrift { drift, .. } if *drift != Drift(0) => kept.clocks = false,
                Command::StepWall { .. } => kept.clocks = false,
                _ => {}
            }
        }
        kept.remembers = wiped < w;
        kept
    }

    /// One bit for each assumption.
    pub(super) fn bits(self) -> u32 {
        [self.honest, self.remembers, self.clocks].into_iter().fold(0, |bits, is_kept| bits << 1 | u32::from(is_kept))
    }
}

pub(super) fn judge(scenario: &Scenario, report: &RunReport) -> Trial {
    let world = report.cluster.as_leaderless().expect("a swarm of leaderless replicas runs them");
    let config = world.protocol();
    let mut replicas = ReplicaCoverage::default();
    let mut suspicions = Suspicions::default();
    let history = History::of(world.trace().iter().inspect(|record| {
        replicas.see(record);
        suspicions.see(record);
    }));
    let kept = Kept::by(scenario);
    let mut failures = Vec::new();
    let keeps_hints = !config.sloppy || config.hint_expiry.is_none();
    for broken in report.broken.iter().filter(|broken| may_ask(broken.invariant, kept, keeps_hints)) {
        let kind = FailureKind::Invariant(broken.invariant.id().to_owned());
        failures.push(Failure { kind, at: broken.at.time, what: format!("{}: {}", broken.invariant, broken.seen) });
    }
    let at = report.end.time;
    let has_time = has_time(scenario, patience(config, scenario.world.nodes));
    if config.anti_entropy.is_some() && kept.honest && kept.remembers && has_time {
        match divergence(world) {
            Some(what) => failures.push(Failure { kind: FailureKind::Diverged, at, what }),
            None => replicas.converged += 1,
        }
        // An addition is lost if only a stand-in has counted it and its hint expires.
        match miscounted(world, &history).filter(|_| keeps_hints) {
            Some(what) => failures.push(Failure { kind: FailureKind::FinalData, at, what }),
            None => replicas.counted += u64::from(config.conflicts == Conflicts::Counter),
        }
    }
    if promises_regular(scenario, config, kept, &history) {
        match report.cluster.verdict(Consistency::Regular) {
            Verdict::Satisfied(_) => replicas.histories_regular += 1,
            Verdict::Undecided(_) => {}
            Verdict::Violated(violation) => {
                let what = format!("a read returned neither the last write before it nor one beside it: {violation:?}");
                failures.push(Failure { kind: FailureKind::History, at, what });
            }
        }
    }
    if promises_one_copy(scenario, config, kept, &history) {
        match report.cluster.verdict(Consistency::Linearizable) {
            Verdict::Satisfied(_) => replicas.histories_explained += 1,
            Verdict::Undecided(_) => {}
            Verdict::Violated(violation) => {
                let what = format!("no order explains what clients were told: {violation:?}");
                failures.push(Failure { kind: FailureKind::History, at, what });
            }
        }
    }
    if promises_causal(scenario, config, kept, &history) {
        let broken = without_causes(report);
        replicas.histories_causal += u64::from(broken.is_empty());
        failures.extend(broken.into_iter().map(|what| Failure { kind: FailureKind::History, at, what }));
    }
    if let Some(halt) = report.halted {
        failures.push(Failure { kind: FailureKind::Halted, at, what: halt.to_string() });
    }
    failures.extend(what_is_not_mended(scenario, report, &suspicions, &mut replicas));
    Trial {
        seed: scenario.seed,
        fingerprint: report.trace_hash,
        end: report.end,
        counters: report.counters,
        coverage: Coverage::default(),
        counts: replicas.rows(),
        replicas,
        failures,
        unasked: Vec::new(),
    }
}

/// Judges what must come once all faults are repaired: every running server counts as alive, and a new write is acknowledged. A
/// scenario has a claim only where that is demanded.
fn what_is_not_mended(
    scenario: &Scenario,
    report: &RunReport,
    suspicions: &Suspicions,
    replicas: &mut ReplicaCoverage,
) -> Vec<Failure> {
    let (Some(world), Some(claim)) = (report.cluster.as_leaderless(), scenario.claims.first()) else {
        return Vec::new();
    };
    let (config, at) = (world.protocol(), report.end.time);
    let lasting = suspicions.lasting(world, claim.from);
    let broken = report.claims.iter().find(|claim| !claim.holds);
    replicas.all_alive += u64::from(lasting.is_none() && config.detector != Detector::Off);
    replicas.confirmed_by_all += u64::from(broken.is_none() && config.w == config.n);
    let apart = lasting.map(|what| Failure { kind: FailureKind::Apart, at, what });
    let stuck = broken.map(|claim| {
        let what = format!("it is not so that {}", claim.name);
        Failure { kind: FailureKind::NoProgress, at, what }
    });
    apart.into_iter().chain(stuck).collect()
}

/// Whether an invariant can be demanded. D3 needs no assumption. The others need disks that do not lie, and fewer than W erased
/// ones; D4 also needs hints that do not expire, since a stand-in may have the only copy.
fn may_ask(invariant: Invariant, kept: Kept, keeps_hints: bool) -> bool {
    match invariant {
        Invariant::NoLostUpdate => kept.honest && kept.remembers && keeps_hints,
        Invariant::NeverOlder | Invariant::GraceOfTombstones => kept.honest && kept.remembers,
        Invariant::OwnersOrder => kept.honest,
        _ => true,
    }
}

/// Whether a later write has a later timestamp, whatever the clocks say.
fn has_order(config: &LeaderlessConfig) -> bool {
    config.ask_first || config.one_owner
}

/// D1 needs strict quorums that overlap, last-writer-wins with correct clocks or with writes that have an order without them, no
/// operations but reads and writes, and clients that do not retry after an unknown outcome.
fn promises_regular(scenario: &Scenario, config: &LeaderlessConfig, kept: Kept, history: &History) -> bool {
    let is_plain = |update: &Update| matches!(update, Update::Read | Update::Write(_));
    let is_register = history.operations().iter().all(|recorded| is_plain(&recorded.operation.update));
    let is_careful = scenario.world.clients.iter().all(|client| client.name == PROBE || !client.retry.after_unknown);
    let is_kept = kept.honest && kept.remembers && (kept.clocks || has_order(config));
    let is_strict = config.quorums_overlap() && !config.sloppy && config.conflicts == Conflicts::LastWriterWins;
    is_strict && is_kept && is_careful && is_register
}

/// D2 needs strict quorums that overlap, blocking read repair, last-writer-wins with correct clocks or with writes that have an
/// order without them, no tombstone that is purged, and clients that do not retry after an unknown outcome.
fn promises_one_copy(scenario: &Scenario, config: &LeaderlessConfig, kept: Kept, history: &History) -> bool {
    let deletes = history.operations().iter().any(|recorded| recorded.operation.update == Update::Delete);
    let is_forgotten = deletes && (config.tombstone_grace.0 < scenario.until.0 || !kept.clocks);
    let is_careful = scenario.world.clients.iter().all(|client| client.name == PROBE || !client.retry.after_unknown);
    let is_kept = kept.honest && kept.remembers && (kept.clocks || has_order(config));
    is_strict(config) && is_kept && is_careful && !is_forgotten
}

/// Violations of causal order, and of the session guarantees that come with it.
fn without_causes(report: &RunReport) -> Vec<String> {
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

/// Causal order across keys and the four session guarantees need writes that carry their dependencies, and replicas that forget
/// nothing. They also need clients that do not retry after an unknown outcome: a write that is applied twice may return after its
/// successor. Only registers are checked: with `Union` and `Highest` a read may return a value that was not written last, and
/// with siblings a deletion removes only what its client had read, not what it had written.
fn promises_causal(scenario: &Scenario, config: &LeaderlessConfig, kept: Kept, history: &History) -> bool {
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
    let is_careful = scenario.world.clients.iter().all(|client| client.name == PROBE || !client.retry.after_unknown);
    config.causal && is_register && kept.honest && kept.remembers && kept.clocks && is_careful
}

/// Whether the settings promise linearizability.
pub(super) fn is_strict(config: &LeaderlessConfig) -> bool {
    let is_last_writer = config.conflicts == Conflicts::LastWriterWins;
    config.quorums_overlap() && !config.sloppy && config.read_repair == ReadRepair::Blocking && is_last_writer
}
