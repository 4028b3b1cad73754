//! Random testing of leader groups with clocks: what a seed draws, and how its run is judged. Clocks step and drift as far as the
//! bound allows. T1 to T5 must hold at every event, and reads of the present must be linearizable. After healing, a new write must be
//! confirmed, and all servers must come to the same logs. In the hostile class clocks may leave the bound: T4 and T5 must still hold.

mod clocks;

use netsplit_check::{Consistency, Facts, Invariant, InvariantBroken};
use netsplit_protocols::clocked::node::{Clocked, ClockedConfig, ClockedNote, Clocks, Reads};
use netsplit_session::lesson::{
    Claim, Fact, Literal, OutcomeWord, Predicate, Quantifier, SCENARIO_FORMAT, Scenario, System,
};
use netsplit_session::session::{Cluster, RunReport, run_scenario};
use netsplit_sim::base::{ClientId, Distribution, NodeId, SimDuration, SimTime, TimeSpan};
use netsplit_sim::protocol::{Operation, Order, Update, Value};
use netsplit_sim::sim::fault_plan::Normal;
use netsplit_sim::sim::{
    ClientConfig, Command, Contact, Kind, LinkPatch, LinkSettings, Mix, NetworkConfig, NodeStatus, Pace, Retry, Wire,
    Workload, WorldConfig,
};

use crate::draws::{self, Allowed, Draws, Topic};
use crate::mending::{has_time, mend, still_missing};
use crate::{Class, Coverage, Failure, FailureKind, Like, PROBE, ReplicaCoverage, Swarmed, Trial};

/// How many of the longest election timeouts a cluster has after healing: votes may split again and again.
const ELECTIONS: u64 = 8;
/// What it has besides, for queues to drain and for clients to ask again.
const PATIENCE: SimDuration = SimDuration::from_secs(2);

/// The assumptions, as bits: no disk lies or is erased; no clock leaves its bound.
const DISKS: u32 = 1;
const CLOCKS: u32 = 2;

impl Swarmed for ClockedConfig {
    const PLAINER: &'static [fn(&mut Self)] = &[|it| it.compare_interval = None, |it| it.groups = 1];

    fn pace(&self) -> SimDuration {
        self.election_timeout.min
    }

    fn draw(class: Class, seed: u32, like: Like<'_, Self>) -> Scenario {
        let mut draws = Draws::new(class, seed, Topic::Settings);
        let nodes = like.nodes(draws.pick(&[1, 2, 3, 3, 3, 4, 5]));
        let delay = draws.any_size(50, 20_000);
        let link = LinkSettings { delay: draws.lengths(delay), reorder: draws.percent(40), ..LinkSettings::default() };
        let disk = draws::disk(&mut draws);
        let across = link.delay.median().0 + disk.sync.median().0;
        let config = like.settings(settings(&mut Draws::new(class, seed, Topic::Copies), across, like.rules()));
        let heal_at = SimTime(draws.range(1_500_000, 4_000_000));
        let mut clients: Vec<ClientConfig> = (0..draws.range(2, 4)).map(|n| client(&mut draws, n, heal_at)).collect();
        let probe = ClientId(clients.len() as u8);
        let retry = Retry { attempts: u16::MAX, after_unknown: true, backoff_max: config.pace(), ..Retry::default() };
        clients.push(ClientConfig { name: PROBE.to_owned(), retry, ..ClientConfig::default() });
        let normal = Normal { nodes, link: link.clone(), sync: disk.sync };
        let is_hostile = class == Class::Hostile;
        let allowed = Allowed { clocks: is_hostile, lying_disks: is_hostile, wipes: class != Class::Safe };
        let mut schedule =
            draws::faults(&mut Draws::new(class, seed, Topic::Mood), &allowed, heal_at).commands(seed, &normal);
        schedule.extend(clocks::errors(
            &mut Draws::new(class, seed, Topic::Stamps),
            &config,
            nodes,
            &schedule,
            heal_at,
        ));
        schedule.extend(moves(&mut Draws::new(class, seed, Topic::Members), &config, nodes, heal_at));
        mend(&mut schedule, &normal, heal_at);
        let operation = Operation { key: "probe".into(), update: Update::Write(Value::Int(1)) };
        schedule.push((heal_at, Command::Invoke { client: probe, operation, contact: None }));
        let until = heal_at + patience(&config);
        // A client that is quicker than the servers' own messages sees more of their clocks.
        let near = LinkSettings { delay: Distribution::Constant(SimDuration(50)), ..LinkSettings::default() };
        let to_clients = if draws.percent(50) { near } else { link.clone() };
        let network = NetworkConfig { between_nodes: link, to_clients, rules: Vec::new() };
        Scenario {
            format: SCENARIO_FORMAT,
            id: format!("swarm-clocked-{class}-{seed}"),
            title: format!("Swarm of leader groups with clocks, class {class}, seed {seed}"),
            summary: "Drawn at random to find what breaks.".to_owned(),
            seed,
            until,
            system: System::Clocked(config),
            world: WorldConfig { nodes, network, disk, clients, schedule, ..WorldConfig::default() },
            faults: None,
            claims: if class == Class::Safe { vec![progress(probe, heal_at, until)] } else { Vec::new() },
            stores: None,
            story: Default::default(),
        }
    }

    fn judge(scenario: &Scenario) -> Trial {
        let report = run_scenario(scenario, scenario.seed, scenario.until, |_| true);
        let mut failures = failures(scenario, &report, Self::granted(scenario));
        let at = report.end.time;
        failures.extend(report.halted.map(|halt| Failure { kind: FailureKind::Halted, at, what: halt.to_string() }));
        Trial {
            seed: scenario.seed,
            fingerprint: report.trace_hash,
            end: report.end,
            counters: report.counters,
            coverage: Coverage::default(),
            replicas: ReplicaCoverage::default(),
            counts: counts(&report),
            failures,
            unasked: Vec::new(),
        }
    }

    fn granted(scenario: &Scenario) -> u32 {
        let spoils =
            |command: &Command| matches!(command, Command::Wipe(_) | Command::SetLying { flush_after: Some(_), .. });
        let has_disks = !scenario.world.schedule.iter().any(|(_, command)| spoils(command));
        let has_clocks = matches!(&scenario.system, System::Clocked(config) if clocks::are_kept(scenario, config));
        (u32::from(has_disks) * DISKS) | (u32::from(has_clocks) * CLOCKS)
    }
}

/// How long after healing a new write must be confirmed. A lease may have to run out, twice, and a wide interval to be renewed.
fn patience(config: &ClockedConfig) -> SimDuration {
    let lease = config.lease_length.0 + 4 * config.bound.0 + config.sync_interval.map_or(0, |interval| interval.0);
    SimDuration(PATIENCE.0 + ELECTIONS * config.election_timeout.max.0 + 2 * lease)
}

/// `across` is how long a message and a disk write take, in microseconds.
fn settings(draws: &mut Draws, across: u64, rules: &ClockedConfig) -> ClockedConfig {
    let heartbeat_interval = draws.any_size(40_000, 150_000);
    let shortest = heartbeat_interval.0 * draws.range(2, 4) + 8 * across;
    let clocks = draws.pick(&[Clocks::Intervals, Clocks::Intervals, Clocks::Hybrid]);
    ClockedConfig {
        groups: draws.pick(&[1, 2, 2, 3]),
        clocks,
        bound: draws.any_size(500, 200_000),
        sync_interval: draws.percent(40).then(|| draws.any_size(50_000, 1_000_000)),
        drift_bound_ppm: draws.pick(&[200, 10_000, 50_000]),
        compare_interval: draws.percent(50).then(|| draws.any_size(100_000, 1_000_000)),
        reads: draws.pick(&[Reads::Now, Reads::Now, Reads::Now, Reads::Past]),
        read_age: draws.any_size(1_000, 500_000),
        lease_length: SimDuration(shortest * draws.range(120, 300) / 100),
        election_timeout: TimeSpan { min: SimDuration(shortest), max: SimDuration(2 * shortest) },
        heartbeat_interval,
        break_it: rules.break_it,
    }
}

/// An operator who moves leaders now and then, and perhaps a link that is slow one way: a hybrid clock behind it hears stamps late.
fn moves(draws: &mut Draws, config: &ClockedConfig, nodes: u8, stop: SimTime) -> Vec<(SimTime, Command)> {
    let pair = |draws: &mut Draws| [(); 2].map(|()| NodeId(draws.range(1, u64::from(nodes)) as u8));
    let mut commands = Vec::new();
    for _ in 0..draws.pick(&[0, 2, 10]) {
        let [from, to] = pair(draws);
        let order = Command::Order { node: draws.percent(40).then_some(from), order: Order::Transfer { to } };
        commands.push((draws.time(SimTime::from_millis(100), stop), order));
    }
    for _ in 0..draws.pick(&[0, 1, 3]) {
        let [from, to] = pair(draws);
        let delay = Some(Distribution::Constant(draws.length(SimDuration(1), config.heartbeat_interval)));
        let slow =
            Command::SetLink { wire: Wire::one_way(from, to), patch: LinkPatch { delay, ..LinkPatch::default() } };
        commands.extend((from != to).then_some((SimTime::ZERO, slow)));
    }
    commands
}

fn client(draws: &mut Draws, number: u64, heal_at: SimTime) -> ClientConfig {
    let mix = Mix { read: 3, write: 2, cas: draws.range(0, 1) as u32, append: 0, add: 0 };
    let think = draws.any_size(2_000, 100_000);
    let workload = Workload {
        stop: Some(heal_at),
        pace: Pace::Closed { think: draws.lengths(think) },
        mix,
        keys: draws.range(1, 3) as u32,
        ..Workload::default()
    };
    let contact = draws.pick(&[Contact::Sticky, Contact::Any]);
    ClientConfig { name: format!("C{number}"), contact, workload: Some(workload), ..ClientConfig::default() }
}

fn progress(probe: ClientId, from: SimTime, until: SimTime) -> Claim {
    let fact = Fact::LastOutcome { client: probe, is: OutcomeWord::Ok };
    Claim {
        name: "once all is mended, a new write is confirmed".to_owned(),
        quantifier: Quantifier::Sometimes,
        predicate: Predicate::All(vec![Literal { holds: true, fact }]),
        from,
        until: Some(until),
    }
}

/// What went wrong in a run, of all that its assumptions promise.
fn failures(scenario: &Scenario, report: &RunReport, granted: u32) -> Vec<Failure> {
    let System::Clocked(config) = &scenario.system else { return Vec::new() };
    let is_promised = |broken: &&InvariantBroken| {
        let needs = match broken.invariant {
            Invariant::StampsRise | Invariant::SnapshotReads => DISKS,
            Invariant::ClocksWithinBound | Invariant::CommitWait => CLOCKS,
            _ => DISKS | CLOCKS,
        };
        granted & needs == needs
    };
    let broken = report.broken.iter().filter(is_promised).map(|broken| Failure {
        kind: FailureKind::Invariant(broken.invariant.id().to_owned()),
        at: broken.at.time,
        what: format!("{}: {}", broken.invariant, broken.seen),
    });
    let mut failures: Vec<Failure> = broken.collect();
    if granted != DISKS | CLOCKS {
        return failures;
    }
    let fails = |(kind, what)| Failure { kind, at: report.end.time, what };
    if config.reads == Reads::Now && report.cluster.verdict(Consistency::Linearizable).is_violated() {
        failures.push(fails((FailureKind::History, "what clients saw is not linearizable".to_owned())));
    }
    if has_time(scenario, patience(config)) {
        let unmet = report.claims.iter().find(|claim| !claim.holds);
        let unmet = unmet.map(|claim| (FailureKind::NoProgress, format!("it is not so that {}", claim.name)));
        let until = scenario.until + patience(config);
        let step = SimDuration(config.heartbeat_interval.0.div_ceil(3));
        failures.extend(unmet.or_else(|| still_missing(&report.cluster, step, until, differing)).map(fails));
    }
    failures
}

/// A group whose live members do not have the same committed log.
fn differing(cluster: &Cluster) -> Option<(FailureKind, String)> {
    let Cluster::Clocked(world) = cluster else { return None };
    let up = world.nodes().filter(|(_, slot)| slot.status() == NodeStatus::Up);
    let live: Vec<(NodeId, &Clocked)> = up.filter_map(|(node, slot)| Some((node, slot.process()?))).collect();
    let &(first, it) = live.first()?;
    live.iter().find_map(|(node, other)| {
        let mut pairs = it.groups().iter().zip(other.groups()).map(|(own, their)| (own.raft(), their.raft()));
        let at = pairs.position(|(own, their)| own.log() != their.log())?;
        Some((FailureKind::Diverged, format!("{first} and {node} have different logs of group {}", at + 1)))
    })
}

/// What happened in a run.
fn counts(report: &RunReport) -> Vec<(&'static str, u64)> {
    let names =
        ["writes_confirmed", "commit_waits", "reads_now", "reads_at_copies", "reads_restarted", "synchronisations"];
    let mut counts = names.map(|name| (name, 0));
    if let Cluster::Clocked(world) = &report.cluster {
        for record in world.trace().iter() {
            let Kind::Note { note, .. } = record.kind else { continue };
            let at = match note {
                ClockedNote::Confirmed { .. } => 0,
                ClockedNote::Waits { .. } => 1,
                ClockedNote::Served { read, .. } if read.is_now => 2,
                ClockedNote::Served { term: None, .. } => 3,
                ClockedNote::Restarts { .. } => 4,
                ClockedNote::Synchronised { .. } => 5,
                _ => continue,
            };
            counts[at].1 += 1;
        }
    }
    counts.to_vec()
}
