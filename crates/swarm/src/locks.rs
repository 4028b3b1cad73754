//! Random testing of locks, whichever family hands them out: holders that work, sleep and are cut off, and all faults of servers. F1 to
//! F4 must hold at every event, the history must be that of a fenced lock where the storage checks, and once all is mended, every
//! server must answer and somebody must get the lock.

use netsplit_check::{Consistency, Facts, Invariant, Recorded};
use netsplit_session::lesson::{Claim, Fact, Literal, Predicate, Quantifier, SCENARIO_FORMAT, Scenario, System};
use netsplit_session::session::{RunReport, run_scenario};
use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{LockAct, LockTerms, Operation, Refusal, StorageMode, Update};
use netsplit_sim::sim::fault_plan::Normal;
use netsplit_sim::sim::{
    ClientConfig, Command, Holder, LinkSettings, NetworkConfig, Outcome, Retry, Wire, WorldConfig,
};

use super::draws::{self, Allowed, Draws, Topic};
use super::mending::{has_time, mend};
use super::{Class, Coverage, Failure, FailureKind, PROBE, ReplicaCoverage, Trial};

/// How long a cluster has after the mending, besides two leases.
const PATIENCE: SimDuration = SimDuration::from_secs(8);

const SOON: SimDuration = SimDuration::from_millis(600);

/// The lease of a seed.
pub(crate) fn lease(draws: &mut Draws) -> SimDuration {
    draws.any_size(200_000, 1_200_000)
}

/// The scenario of a seed around a system with locks, and so many nodes.
pub(crate) fn draw(class: Class, seed: u32, system: System, nodes: u8, draws: &mut Draws) -> Scenario {
    let terms = system.locks().expect("a swarm of locks has them");
    let delay = draws.any_size(50, 8_000);
    let link = LinkSettings { delay: draws.lengths(delay), reorder: draws.percent(40), ..LinkSettings::default() };
    let (disk, heal_at) = (draws::disk(draws), SimTime(draws.range(2_500_000, 6_000_000)));
    let people = &mut Draws::new(class, seed, Topic::Clients);
    let mut clients: Vec<ClientConfig> = (0..people.range(2, 4)).map(|n| client(people, n, terms, &system)).collect();
    let probe = ClientId(clients.len() as u8);
    let normal = Normal { nodes, link: link.clone(), sync: disk.sync };
    // With a clock beyond the bound F4 says nothing, so few seeds have one.
    let allowed =
        Allowed { clocks: people.percent(15), lying_disks: class == Class::Hostile, wipes: class == Class::Hostile };
    let mut schedule =
        draws::faults(&mut Draws::new(class, seed, Topic::Mood), &allowed, heal_at).commands(seed, &normal);
    for client in (0..probe.0).map(ClientId) {
        schedule.extend(mishaps(people, client, (terms, nodes), heal_at));
        schedule.extend([Command::Wake(client), Command::SetWorkload { client, on: false }].map(|it| (heal_at, it)));
    }
    schedule.extend(clocks_within(people, terms, nodes));
    mend(&mut schedule, &normal, heal_at);
    // The probe asks at once, and from then on by its program.
    let holder =
        Holder { start: heal_at + terms.lease, tries_every: SimDuration::from_millis(100), ..Holder::default() };
    let operation = Operation { key: holder.lock.clone(), update: Update::Lock(LockAct::Acquire) };
    schedule.push((heal_at, Command::Invoke { client: probe, operation, contact: None }));
    let timeout = SimDuration(terms.lease.0.min(600_000));
    clients.push(ClientConfig { name: PROBE.to_owned(), timeout, holder: Some(holder), ..ClientConfig::default() });
    let until = heal_at + patience(terms);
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
        claims: class.demands_progress().then(|| progress(probe, heal_at, until)).into_iter().collect(),
        stores: None,
        story: Default::default(),
    }
}

fn patience(terms: LockTerms) -> SimDuration {
    PATIENCE + terms.lease + terms.lease
}

fn progress(probe: ClientId, from: SimTime, until: SimTime) -> Claim {
    let predicate = Predicate::All(vec![Literal { holds: true, fact: Fact::Believes(probe) }]);
    let name = "once all is mended, a new client gets the lock".to_owned();
    Claim { name, quantifier: Quantifier::Sometimes, predicate, from, until: Some(until) }
}

fn client(draws: &mut Draws, number: u64, terms: LockTerms, system: &System) -> ClientConfig {
    let part = |draws: &mut Draws, least: u64, most: u64| SimDuration(terms.lease.0 * draws.range(least, most) / 100);
    let holder = Holder {
        file: (terms.storage != StorageMode::None).then(|| "file".into()),
        start: SimTime(draws.range(0, 600_000)),
        tries_every: part(draws, 5, 40),
        // Some renew at the last moment, when the end of their lease may be on its way.
        renews_every: draws.percent(85).then(|| part(draws, 20, 110)),
        works: part(draws, 5, 50),
        pieces: draws.percent(80).then(|| draws.range(1, 8) as u32),
        rests: Some(part(draws, 5, 60)),
        looks_first: draws.percent(30),
        ..Holder::default()
    };
    let retry = Retry { attempts: draws.range(1, 5) as u16, after_unknown: draws.percent(50), ..Retry::default() };
    let (timeout, session) = (draws.any_size(50_000, 800_000), draws.percent(50) && system.has_sessions());
    ClientConfig {
        name: format!("C{number}"),
        timeout,
        retry,
        session,
        holder: Some(holder),
        ..ClientConfig::default()
    }
}

/// What happens to a client: it sleeps, is cut off from a node or from all, or its saves are slow.
fn mishaps(
    draws: &mut Draws,
    client: ClientId,
    (terms, nodes): (LockTerms, u8),
    stop: SimTime,
) -> Vec<(SimTime, Command)> {
    let mut all = Vec::new();
    let has_lid = draws.percent(10);
    for _ in 0..draws.range(0, 5) {
        let from = draws.time(SimTime::from_millis(200), SimTime(stop.0 - 1));
        let until = (from + SimDuration(terms.lease.0 * draws.range(10, 300) / 100)).min(SimTime(stop.0 - 1));
        let wire = Wire::both(client, NodeId(draws.range(1, u64::from(nodes)) as u8));
        let (begins, ends) = match draws.range(0, 5) {
            0 => (Command::Cut(wire), Command::Heal(wire)),
            1 => (
                Command::Isolate(client.into()),
                Command::HealMany((1..=nodes).map(|it| Wire::both(client, NodeId(it))).collect()),
            ),
            _ => (Command::Sleep { client, stops_clock: has_lid }, Command::Wake(client)),
        };
        all.extend([(from, begins), (until, ends)]);
        // A storage that has just restarted meets whoever wakes.
        if let Some(node) = terms.storage_of(nodes).filter(|_| draws.percent(25)) {
            let at = SimTime(until.0.saturating_sub(draws.range(1, 30_000)));
            all.extend([(at, Command::Crash { node, keep_some: true }), (at, Command::Restart(node))]);
        }
    }
    all
}

/// Clocks that are as wrong as leases allow for.
fn clocks_within(draws: &mut Draws, terms: LockTerms, nodes: u8) -> Vec<(SimTime, Command)> {
    let bound = terms.drift_bound_ppm.cast_signed();
    let drift = |node| {
        (
            SimTime::ZERO,
            Command::SetDrift { node: NodeId(node), drift: netsplit_sim::base::Drift(draws.pick(&[-bound, 0, bound])) },
        )
    };
    (1..=nodes).map(drift).collect()
}

/// One bit: whether no disk lies or is erased.
pub(crate) fn granted(scenario: &Scenario) -> u32 {
    let spoils = |it: &Command| matches!(it, Command::Wipe(_) | Command::SetLying { flush_after: Some(_), .. });
    u32::from(!scenario.world.schedule.iter().any(|(_, command)| spoils(command)))
}

/// Runs a scenario and judges it.
pub(crate) fn judge(scenario: &Scenario) -> Trial {
    // Progress nearly always comes early, and nothing happens after it.
    let run = |until| run_scenario(scenario, scenario.seed, until, |_| true);
    let soon = scenario
        .claims
        .first()
        .map(|claim| claim.from + SOON + scenario.system.locks().map(|it| it.lease).unwrap_or_default());
    let early =
        soon.filter(|soon| *soon < scenario.until).map(run).filter(|it| it.claims.iter().all(|claim| claim.holds));
    let report = early.unwrap_or_else(|| run(scenario.until));
    let at = report.end.time;
    let mut failures = if granted(scenario) == 1 { failures(scenario, &report) } else { Vec::new() };
    failures.extend(report.halted.map(|halt| Failure { kind: FailureKind::Halted, at, what: halt.to_string() }));
    Trial {
        seed: scenario.seed,
        fingerprint: report.trace_hash,
        end: report.end,
        counters: report.counters,
        coverage: Coverage::default(),
        replicas: ReplicaCoverage::default(),
        counts: counts(report.cluster.history().operations()),
        failures,
        unasked: Vec::new(),
    }
}

fn failures(scenario: &Scenario, report: &RunReport) -> Vec<Failure> {
    let Some(terms) = scenario.system.locks() else { return Vec::new() };
    // Raft's own leases rest on clocks, and have a swarm of their own.
    let broken =
        report.broken.iter().filter(|it| !matches!(it.invariant, Invariant::LeaseSafety | Invariant::ReadSafety));
    let failure = |it: &netsplit_check::InvariantBroken| Failure {
        kind: FailureKind::Invariant(it.invariant.id().to_owned()),
        at: it.at.time,
        what: format!("{}: {}", it.invariant, it.seen),
    };
    let mut all: Vec<Failure> = broken.map(failure).collect();
    let mut fail = |kind, what: String| all.push(Failure { kind, at: report.end.time, what });
    if terms.storage == StorageMode::Checks && report.cluster.verdict(Consistency::Fenced).is_violated() {
        fail(FailureKind::History, "the history is not that of a fenced lock".to_owned());
    }
    if let Some(claim) = report.claims.first().filter(|_| has_time(scenario, patience(terms))) {
        let probe = Endpoint::from(ClientId(scenario.world.clients.len() as u8 - 1));
        let is_apart = |node: &NodeId| !report.cluster.passes(probe, (*node).into());
        if !claim.holds {
            fail(FailureKind::NoProgress, format!("it is not so that {}", claim.name));
        } else if let Some(node) = report.cluster.nodes().into_iter().find(is_apart) {
            fail(FailureKind::Apart, format!("{node} cannot be reached"));
        }
    }
    all
}

/// What happened in a run.
fn counts(all: &[Recorded]) -> Vec<(&'static str, u64)> {
    let (mut acquired, mut lost, mut saved, mut fenced) = (0, 0, 0, 0);
    for it in all {
        match (&it.operation.update, it.end.as_ref().map(|(_, outcome)| outcome)) {
            (Update::Lock(LockAct::Acquire), Some(Outcome::Ok { swapped: true, .. })) => acquired += 1,
            (Update::Lock(LockAct::KeepAlive(_)), Some(Outcome::Ok { swapped: false, .. })) => lost += 1,
            (_, Some(Outcome::Failed(Refusal::OldToken { .. }))) => fenced += 1,
            (Update::Lock(LockAct::Save(_)), Some(Outcome::Ok { .. })) => saved += 1,
            _ => {}
        }
    }
    let names = ["locks_acquired", "renewals_too_late", "saves_taken", "saves_fenced_off"];
    names.into_iter().zip([acquired, lost, saved, fenced]).collect()
}
