//! Random testing of lock services in any family: lock clients that work, sleep and are partitioned, plus all node
//! faults. The lock and fencing invariants must hold after every event, and where the storage checks tokens the history
//! must be that of a fenced lock. After healing, every node must be reachable and a new client must get the lock.

use netsplit_check::{Consistency, Invariant, RecordedOp};
use netsplit_session::lesson::{Claim, Fact, Literal, Predicate, Quantifier, SCENARIO_FORMAT, Scenario, System};
use netsplit_session::session::{RunReport, run_scenario};
use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{LockOp, LockPolicy, Operation, Refusal, StorageMode, Update};
use netsplit_sim::sim::fault_plan::Baseline;
use netsplit_sim::sim::{
    ClientConfig, Command, LinkSettings, LinkSpec, LockHolder, NetworkConfig, Outcome, Retry, WorldConfig,
};

use super::draws::{self, AllowedFaults, DrawTopic, Draws};
use super::healing::{has_time_to_recover, heal_all};
use super::{Coverage, Failure, FailureKind, FaultClass, PROBE, ReplicaCoverage, Trial};

/// The recovery time after healing, in addition to two leases.
const RECOVERY_SLACK: SimDuration = SimDuration::from_secs(8);

/// How long after healing a lock test first runs, in addition to one lease. It is rerun in full only if the new client
/// has not got the lock by then.
const SHORT_RUN_SLACK: SimDuration = SimDuration::from_millis(600);

/// Draws a seed's lease length.
pub(crate) fn draw_lease(draws: &mut Draws) -> SimDuration {
    draws.log_uniform(200_000, 1_200_000)
}

/// Draws a seed's scenario for a system with locks and the given number of nodes.
pub(crate) fn draw(class: FaultClass, seed: u32, system: System, nodes: u8, draws: &mut Draws) -> Scenario {
    let terms = system.locks().expect("a swarm of locks has them");
    let delay = draws.log_uniform(50, 8_000);
    let link = LinkSettings { delay: draws.distribution(delay), reorder: draws.percent(40), ..LinkSettings::default() };
    let (disk, heal_at) = (draws::draw_disk(draws), SimTime(draws.range(2_500_000, 6_000_000)));
    let client_draws = &mut Draws::new(class, seed, DrawTopic::Clients);
    let mut clients: Vec<ClientConfig> =
        (0..client_draws.range(2, 4)).map(|n| draw_client(client_draws, n, terms, &system)).collect();
    let probe = ClientId(clients.len() as u8);
    let normal = Baseline { nodes, link: link.clone(), sync: disk.sync };
    // Mutual exclusion is not guaranteed once a clock exceeds its bound, so few seeds allow that.
    let allowed = AllowedFaults {
        clocks: client_draws.percent(15),
        lying_disks: class == FaultClass::Hostile,
        wipes: class == FaultClass::Hostile,
    };
    let mut schedule = draws::draw_fault_plan(&mut Draws::new(class, seed, DrawTopic::FaultProfile), &allowed, heal_at)
        .commands(seed, &normal);
    for client in (0..probe.0).map(ClientId) {
        schedule.extend(draw_client_faults(client_draws, client, (terms, nodes), heal_at));
        schedule.extend([Command::Wake(client), Command::SetWorkload { client, on: false }].map(|it| (heal_at, it)));
    }
    schedule.extend(draw_bounded_drifts(client_draws, terms, nodes));
    heal_all(&mut schedule, &normal, heal_at);
    // The probe requests the lock at once, and from then on follows its script.
    let holder = LockHolder {
        start: heal_at + terms.lease,
        tries_every: SimDuration::from_millis(100),
        ..LockHolder::default()
    };
    let operation = Operation { key: holder.lock.clone(), update: Update::Lock(LockOp::Acquire) };
    schedule.push((heal_at, Command::Invoke { client: probe, operation, contact: None }));
    let timeout = SimDuration(terms.lease.0.min(600_000));
    clients.push(ClientConfig { name: PROBE.to_owned(), timeout, holder: Some(holder), ..ClientConfig::default() });
    let until = heal_at + recovery_time(terms);
    let network = NetworkConfig { between_nodes: link.clone(), to_clients: link, rules: Vec::new() };
    Scenario {
        format: SCENARIO_FORMAT,
        id: format!("swarm-locks-{class}-{seed}"),
        title: format!("Swarm of locks, class {class}, seed {seed}"),
        summary: "Drawn at random to find what breaks.".to_owned(),
        seed,
        until,
        system,
        world: WorldConfig { nodes, network, disk, clients, schedule, ..WorldConfig::default() },
        faults: None,
        claims: class.demands_progress().then(|| progress_claim(probe, heal_at, until)).into_iter().collect(),
        stores: None,
        counter: None,
        extras: Vec::new(),
        load: None,
        story: Default::default(),
    }
}

/// How long after all faults are healed a new client has to get the lock: two leases plus some slack.
fn recovery_time(terms: LockPolicy) -> SimDuration {
    RECOVERY_SLACK + terms.lease + terms.lease
}

/// The liveness assertion of a test run: the `probe` client, which starts after healing, gets the lock between `from`
/// and `until`.
fn progress_claim(probe: ClientId, from: SimTime, until: SimTime) -> Claim {
    let predicate = Predicate::All(vec![Literal { holds: true, fact: Fact::Believes(probe) }]);
    let name = "after all faults are healed, a new client gets the lock".to_owned();
    Claim { name, quantifier: Quantifier::Sometimes, predicate, from, until: Some(until) }
}

/// Draws a client, named after `number`, that repeatedly takes the lock and works, with timings relative to the lease
/// length.
fn draw_client(draws: &mut Draws, number: u64, terms: LockPolicy, system: &System) -> ClientConfig {
    let part = |draws: &mut Draws, least: u64, most: u64| SimDuration(terms.lease.0 * draws.range(least, most) / 100);
    let holder = LockHolder {
        file: (terms.storage != StorageMode::None).then(|| "file".into()),
        start: SimTime(draws.range(0, 600_000)),
        tries_every: part(draws, 5, 40),
        // Some renew at the last moment, when the expiry of their lease may already be in flight.
        renews_every: draws.percent(85).then(|| part(draws, 20, 110)),
        works: part(draws, 5, 50),
        pieces: draws.percent(80).then(|| draws.range(1, 8) as u32),
        rests: Some(part(draws, 5, 60)),
        looks_first: draws.percent(30),
        ..LockHolder::default()
    };
    let retry = Retry { attempts: draws.range(1, 5) as u16, after_unknown: draws.percent(50), ..Retry::default() };
    let (timeout, session) = (draws.log_uniform(50_000, 800_000), draws.percent(50) && system.has_sessions());
    ClientConfig {
        name: format!("C{number}"),
        timeout,
        retry,
        session,
        holder: Some(holder),
        ..ClientConfig::default()
    }
}

/// Draws a client's faults: it sleeps, or is cut off from one node or all. The storage may restart just before a fault
/// ends.
fn draw_client_faults(
    draws: &mut Draws,
    client: ClientId,
    (terms, nodes): (LockPolicy, u8),
    stop: SimTime,
) -> Vec<(SimTime, Command)> {
    let mut all = Vec::new();
    let sleep_stops_clock = draws.percent(10);
    for _ in 0..draws.range(0, 5) {
        let from = draws.time(SimTime::from_millis(200), SimTime(stop.0 - 1));
        let until = (from + SimDuration(terms.lease.0 * draws.range(10, 300) / 100)).min(SimTime(stop.0 - 1));
        let wire = LinkSpec::both(client, NodeId(draws.range(1, u64::from(nodes)) as u8));
        let (begins, ends) = match draws.range(0, 5) {
            0 => (Command::Cut(wire), Command::Heal(wire)),
            1 => (
                Command::Isolate(client.into()),
                Command::HealMany((1..=nodes).map(|it| LinkSpec::both(client, NodeId(it))).collect()),
            ),
            _ => (Command::Sleep { client, stops_clock: sleep_stops_clock }, Command::Wake(client)),
        };
        all.extend([(from, begins), (until, ends)]);
        // A client that wakes up then finds a storage that has just restarted.
        if let Some(node) = terms.storage_node(nodes).filter(|_| draws.percent(25)) {
            let at = SimTime(until.0.saturating_sub(draws.range(1, 30_000)));
            all.extend([(at, Command::Crash { node, keep_some: true }), (at, Command::Restart(node))]);
        }
    }
    all
}

/// Draws each node's clock drift as zero or exactly at the bound that leases allow for.
fn draw_bounded_drifts(draws: &mut Draws, terms: LockPolicy, nodes: u8) -> Vec<(SimTime, Command)> {
    let bound = terms.drift_bound_ppm.cast_signed();
    let drift = |node| {
        (
            SimTime::ZERO,
            Command::SetDrift { node: NodeId(node), drift: netsplit_sim::base::Drift(draws.pick(&[-bound, 0, bound])) },
        )
    };
    (1..=nodes).map(drift).collect()
}

/// The safety assumptions that the scenario meets, as one bit: no disk lies about syncing or is erased.
pub(crate) fn assumption_bits(scenario: &Scenario) -> u32 {
    let damages_disk = |it: &Command| matches!(it, Command::Wipe(_) | Command::SetLying { flush_after: Some(_), .. });
    u32::from(!scenario.world.schedule.iter().any(|(_, command)| damages_disk(command)))
}

/// Runs a lock service's test scenario and checks it for failures.
pub(crate) fn judge(scenario: &Scenario) -> Trial {
    // Progress nearly always comes early, and nothing happens after it.
    let run = |until| run_scenario(scenario, scenario.seed, until, |_| true);
    let short_end = scenario
        .claims
        .first()
        .map(|claim| claim.from + SHORT_RUN_SLACK + scenario.system.locks().map(|it| it.lease).unwrap_or_default());
    let early = short_end
        .filter(|short_end| *short_end < scenario.until)
        .map(run)
        .filter(|it| it.claims.iter().all(|claim| claim.holds));
    let report = early.unwrap_or_else(|| run(scenario.until));
    let at = report.end.time;
    let mut failures = if assumption_bits(scenario) == 1 { find_failures(scenario, &report) } else { Vec::new() };
    failures.extend(report.halted.map(|halt| Failure { kind: FailureKind::Halted, at, what: halt.to_string() }));
    Trial {
        seed: scenario.seed,
        fingerprint: report.trace_hash,
        end: report.end,
        counters: report.counters,
        coverage: Coverage::default(),
        replicas: ReplicaCoverage::default(),
        counts: event_counts(report.cluster.history().operations()),
        failures,
        unasked: Vec::new(),
    }
}

/// Checks a finished lock run for invariant violations, a history that breaks fencing, and failure to recover after
/// healing.
fn find_failures(scenario: &Scenario, report: &RunReport) -> Vec<Failure> {
    let Some(terms) = scenario.system.locks() else { return Vec::new() };
    // Raft's own leases depend on clocks, and are tested by Raft's main swarm.
    let broken = report
        .broken
        .iter()
        .filter(|it| it.invariant != Invariant::LeaseSafety && it.invariant != Invariant::ReadSafety);
    let failure = |it: &netsplit_check::InvariantViolation| Failure {
        kind: FailureKind::Invariant(it.invariant.id.to_owned()),
        at: it.at.time,
        what: format!("{}: {}", it.invariant, it.seen),
    };
    let mut all: Vec<Failure> = broken.map(failure).collect();
    let mut fail = |kind, what: String| all.push(Failure { kind, at: report.end.time, what });
    if terms.storage == StorageMode::Checks && report.cluster.verdict(Consistency::Fenced).is_violated() {
        fail(FailureKind::History, "the history is not that of a fenced lock".to_owned());
    }
    if let Some(claim) = report.claims.first().filter(|_| has_time_to_recover(scenario, recovery_time(terms))) {
        let probe = Endpoint::from(ClientId(scenario.world.clients.len() as u8 - 1));
        let is_apart = |node: &NodeId| !report.cluster.passes(probe, (*node).into());
        if !claim.holds {
            fail(FailureKind::NoProgress, format!("failed to confirm that {}", claim.name));
        } else if let Some(node) = report.cluster.nodes().into_iter().find(is_apart) {
            fail(FailureKind::Apart, format!("{node} cannot be reached"));
        }
    }
    all
}

/// Coverage counts: how often each notable event happened in the run.
fn event_counts(all: &[RecordedOp]) -> Vec<(&'static str, u64)> {
    let (mut acquired, mut lost, mut saved, mut fenced) = (0, 0, 0, 0);
    for it in all {
        match (&it.operation.update, it.end.as_ref().map(|(_, outcome)| outcome)) {
            (Update::Lock(LockOp::Acquire), Some(Outcome::Ok { swapped: true, .. })) => acquired += 1,
            (Update::Lock(LockOp::KeepAlive(_)), Some(Outcome::Ok { swapped: false, .. })) => lost += 1,
            (_, Some(Outcome::Failed(Refusal::OldToken { .. }))) => fenced += 1,
            (Update::Lock(LockOp::Save(_)), Some(Outcome::Ok { .. })) => saved += 1,
            _ => {}
        }
    }
    let names = ["locks_acquired", "renewals_too_late", "saves_taken", "saves_fenced_off"];
    names.into_iter().zip([acquired, lost, saved, fenced]).collect()
}
