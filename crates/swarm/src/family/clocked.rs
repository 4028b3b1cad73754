//! Random testing of clocked groups: the scenario that a seed generates, and how its run is judged. Clocks step and
//! drift as far as the bound allows. The invariants must hold after every event, and strong reads must be linearizable.
//! After healing, a new write must be acknowledged and all logs must converge. In the hostile class clocks may exceed
//! the bound, but timestamps must still increase and snapshot reads must still be correct.

mod clocks;

use netsplit_check::{Consistency, Invariant, InvariantViolation};
use netsplit_protocols::clocked::node::{ClockKind, Clocked, ClockedConfig, ClockedNote, ReadTime};
use netsplit_session::lesson::{
    Claim, ClaimedOutcome, Fact, Literal, Predicate, Quantifier, SCENARIO_FORMAT, Scenario, System,
};
use netsplit_session::session::{AnyWorld, RunReport, run_scenario};
use netsplit_sim::base::{ClientId, Distribution, NodeId, SimDuration, SimTime, TimeSpan};
use netsplit_sim::protocol::{AdminCommand, Operation, Update, Value};
use netsplit_sim::sim::fault_plan::Baseline;
use netsplit_sim::sim::{
    ClientConfig, Command, Contact, Kind, LinkPatch, LinkSettings, LinkSpec, Mix, NetworkConfig, NodeStatus, Pace,
    Retry, Workload, WorldConfig,
};

use crate::draws::{self, AllowedFaults, DrawTopic, Draws};
use crate::healing::{has_time_to_recover, heal_all, run_until_converged};
use crate::{ConfigTemplate, Coverage, Failure, FailureKind, FaultClass, Fuzzable, PROBE, ReplicaCoverage, Trial};

/// The recovery time after healing, in maximum election timeouts: votes may split repeatedly.
const RECOVERY_ELECTION_TIMEOUTS: u64 = 8;
/// Extra recovery time for queues to drain and clients to retry.
const RECOVERY_SLACK: SimDuration = SimDuration::from_secs(2);

/// The bit for one of the safety assumptions that a test scenario can meet: no disk lies about syncing or is erased.
const RELIABLE_DISKS: u32 = 1;
/// The bit for one of the safety assumptions that a test scenario can meet: no clock's error exceeds its configured
/// bound.
const BOUNDED_CLOCKS: u32 = 2;

impl Fuzzable for ClockedConfig {
    const SIMPLIFICATIONS: &'static [fn(&mut Self)] = &[|it| it.compare_interval = None, |it| it.groups = 1];

    fn time_scale(&self) -> SimDuration {
        self.election_timeout.min
    }

    fn draw(class: FaultClass, seed: u32, template: ConfigTemplate<'_, Self>) -> Scenario {
        let mut draws = Draws::new(class, seed, DrawTopic::Settings);
        let nodes = template.node_count(draws.pick(&[1, 2, 3, 3, 3, 4, 5]));
        let delay = draws.log_uniform(50, 20_000);
        let link =
            LinkSettings { delay: draws.distribution(delay), reorder: draws.percent(40), ..LinkSettings::default() };
        let disk = draws::draw_disk(&mut draws);
        let hop_us = link.delay.median().0 + disk.sync.median().0;
        let config = template.resolve(draw_settings(
            &mut Draws::new(class, seed, DrawTopic::Replication),
            hop_us,
            template.config(),
        ));
        let heal_at = SimTime(draws.range(1_500_000, 4_000_000));
        let mut clients: Vec<ClientConfig> =
            (0..draws.range(2, 4)).map(|n| draw_client(&mut draws, n, heal_at)).collect();
        let probe = ClientId(clients.len() as u8);
        let retry =
            Retry { attempts: u16::MAX, after_unknown: true, backoff_max: config.time_scale(), ..Retry::default() };
        clients.push(ClientConfig { name: PROBE.to_owned(), retry, ..ClientConfig::default() });
        let normal = Baseline { nodes, link: link.clone(), sync: disk.sync };
        let is_hostile = class == FaultClass::Hostile;
        let allowed = AllowedFaults { clocks: is_hostile, lying_disks: is_hostile, wipes: class != FaultClass::Safe };
        let mut schedule =
            draws::draw_fault_plan(&mut Draws::new(class, seed, DrawTopic::FaultProfile), &allowed, heal_at)
                .commands(seed, &normal);
        schedule.extend(clocks::draw_clock_errors(
            &mut Draws::new(class, seed, DrawTopic::Timestamps),
            &config,
            nodes,
            &schedule,
            heal_at,
        ));
        schedule.extend(draw_transfers_and_slow_links(
            &mut Draws::new(class, seed, DrawTopic::Members),
            &config,
            nodes,
            heal_at,
        ));
        heal_all(&mut schedule, &normal, heal_at);
        let operation = Operation { key: "probe".into(), update: Update::Write(Value::Int(1)) };
        schedule.push((heal_at, Command::Invoke { client: probe, operation, contact: None }));
        let until = heal_at + recovery_time(&config);
        // When clients are faster than the messages between nodes, they expose more of the clock skew.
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
            claims: if class == FaultClass::Safe { vec![progress_claim(probe, heal_at, until)] } else { Vec::new() },
            stores: None,
            counter: None,
            extras: Vec::new(),
            load: None,
            story: Default::default(),
        }
    }

    fn judge(scenario: &Scenario) -> Trial {
        let report = run_scenario(scenario, scenario.seed, scenario.until, |_| true);
        let mut failures = find_failures(scenario, &report, Self::assumption_bits(scenario));
        let at = report.end.time;
        failures.extend(report.halted.map(|halt| Failure { kind: FailureKind::Halted, at, what: halt.to_string() }));
        Trial {
            seed: scenario.seed,
            fingerprint: report.trace_hash,
            end: report.end,
            counters: report.counters,
            coverage: Coverage::default(),
            replicas: ReplicaCoverage::default(),
            counts: event_counts(&report),
            failures,
            unasked: Vec::new(),
        }
    }

    fn assumption_bits(scenario: &Scenario) -> u32 {
        let damages_disk =
            |command: &Command| matches!(command, Command::Wipe(_) | Command::SetLying { flush_after: Some(_), .. });
        let has_disks = !scenario.world.schedule.iter().any(|(_, command)| damages_disk(command));
        let has_clocks =
            matches!(&scenario.system, System::Clocked(config) if clocks::stay_within_bounds(scenario, config));
        (u32::from(has_disks) * RELIABLE_DISKS) | (u32::from(has_clocks) * BOUNDED_CLOCKS)
    }
}

/// How long after healing a new write must be acknowledged. Allows for two leases to expire and for a wide clock
/// uncertainty interval to be resynchronised.
fn recovery_time(config: &ClockedConfig) -> SimDuration {
    let lease = config.lease_length.0 + 4 * config.bound.0 + config.sync_interval.map_or(0, |interval| interval.0);
    SimDuration(RECOVERY_SLACK.0 + RECOVERY_ELECTION_TIMEOUTS * config.election_timeout.max.0 + 2 * lease)
}

/// Draws random protocol settings. `hop_us` is the time for one message plus one disk write, in microseconds, and
/// `rules` supplies the switched-off protocol rules.
fn draw_settings(draws: &mut Draws, hop_us: u64, rules: &ClockedConfig) -> ClockedConfig {
    let heartbeat_interval = draws.log_uniform(40_000, 150_000);
    let shortest = heartbeat_interval.0 * draws.range(2, 4) + 8 * hop_us;
    let clocks = draws.pick(&[ClockKind::Intervals, ClockKind::Intervals, ClockKind::Hybrid]);
    ClockedConfig {
        groups: draws.pick(&[1, 2, 2, 3]),
        clocks,
        bound: draws.log_uniform(500, 200_000),
        sync_interval: draws.percent(40).then(|| draws.log_uniform(50_000, 1_000_000)),
        drift_bound_ppm: draws.pick(&[200, 10_000, 50_000]),
        compare_interval: draws.percent(50).then(|| draws.log_uniform(100_000, 1_000_000)),
        reads: draws.pick(&[ReadTime::Now, ReadTime::Now, ReadTime::Now, ReadTime::Past]),
        read_age: draws.log_uniform(1_000, 500_000),
        lease_length: SimDuration(shortest * draws.range(120, 300) / 100),
        election_timeout: TimeSpan { min: SimDuration(shortest), max: SimDuration(2 * shortest) },
        heartbeat_interval,
        break_it: rules.break_it,
    }
}

/// Draws leadership transfers, and possibly links that are slow in one direction, which delay a hybrid clock's updates.
fn draw_transfers_and_slow_links(
    draws: &mut Draws,
    config: &ClockedConfig,
    nodes: u8,
    stop: SimTime,
) -> Vec<(SimTime, Command)> {
    let pair = |draws: &mut Draws| [(); 2].map(|()| NodeId(draws.range(1, u64::from(nodes)) as u8));
    let mut commands = Vec::new();
    for _ in 0..draws.pick(&[0, 2, 10]) {
        let [from, to] = pair(draws);
        let order = Command::Order { node: draws.percent(40).then_some(from), order: AdminCommand::Transfer { to } };
        commands.push((draws.time(SimTime::from_millis(100), stop), order));
    }
    for _ in 0..draws.pick(&[0, 1, 3]) {
        let [from, to] = pair(draws);
        let delay = Some(Distribution::Constant(draws.duration(SimDuration(1), config.heartbeat_interval)));
        let slow =
            Command::SetLink { wire: LinkSpec::one_way(from, to), patch: LinkPatch { delay, ..LinkPatch::default() } };
        commands.extend((from != to).then_some((SimTime::ZERO, slow)));
    }
    commands
}

/// Draws a client, named after `number`, with a random workload that stops when faults are healed at `heal_at`.
fn draw_client(draws: &mut Draws, number: u64, heal_at: SimTime) -> ClientConfig {
    let mix = Mix { read: 3, write: 2, cas: draws.range(0, 1) as u32, append: 0, add: 0 };
    let think = draws.log_uniform(2_000, 100_000);
    let workload = Workload {
        stop: Some(heal_at),
        pace: Pace::Closed { think: draws.distribution(think) },
        mix,
        keys: draws.range(1, 3) as u32,
        ..Workload::default()
    };
    let contact = draws.pick(&[Contact::Sticky, Contact::Any]);
    ClientConfig { name: format!("C{number}"), contact, workload: Some(workload), ..ClientConfig::default() }
}

/// The liveness assertion of a test run: the `probe` client's write, issued after healing, is acknowledged between
/// `from` and `until`.
fn progress_claim(probe: ClientId, from: SimTime, until: SimTime) -> Claim {
    let fact = Fact::LastOutcome { client: probe, is: ClaimedOutcome::Ok };
    Claim {
        name: "after all faults are healed, a new write is acknowledged".to_owned(),
        quantifier: Quantifier::Sometimes,
        predicate: Predicate::All(vec![Literal { holds: true, fact }]),
        from,
        until: Some(until),
    }
}

/// The run's violations of those guarantees whose assumptions are met. `assumptions` is the bit set of assumptions that
/// hold.
fn find_failures(scenario: &Scenario, report: &RunReport, assumptions: u32) -> Vec<Failure> {
    let System::Clocked(config) = &scenario.system else { return Vec::new() };
    let is_promised = |broken: &&InvariantViolation| {
        let needs = match Invariant::from_id(broken.invariant.id) {
            Some(Invariant::StampsRise | Invariant::SnapshotReads) => RELIABLE_DISKS,
            Some(Invariant::ClocksWithinBound | Invariant::CommitWait) => BOUNDED_CLOCKS,
            _ => RELIABLE_DISKS | BOUNDED_CLOCKS,
        };
        assumptions & needs == needs
    };
    let broken = report.broken.iter().filter(is_promised).map(|broken| Failure {
        kind: FailureKind::Invariant(broken.invariant.id.to_owned()),
        at: broken.at.time,
        what: format!("{}: {}", broken.invariant, broken.seen),
    });
    let mut failures: Vec<Failure> = broken.collect();
    if assumptions != RELIABLE_DISKS | BOUNDED_CLOCKS {
        return failures;
    }
    let fails = |(kind, what)| Failure { kind, at: report.end.time, what };
    if config.reads == ReadTime::Now && report.cluster.verdict(Consistency::Linearizable).is_violated() {
        failures.push(fails((FailureKind::History, "what clients saw is not linearizable".to_owned())));
    }
    if has_time_to_recover(scenario, recovery_time(config)) {
        let unmet = report.claims.iter().find(|claim| !claim.holds);
        let unmet = unmet.map(|claim| (FailureKind::NoProgress, format!("failed to confirm that {}", claim.name)));
        let until = scenario.until + recovery_time(config);
        let step = SimDuration(config.heartbeat_interval.0.div_ceil(3));
        failures.extend(unmet.or_else(|| run_until_converged(&*report.cluster, step, until, find_diverged)).map(fails));
    }
    failures
}

/// Reports a Raft group whose live members have different logs.
fn find_diverged(cluster: &dyn AnyWorld) -> Option<(FailureKind, String)> {
    let world = cluster.downcast::<Clocked>()?;
    let up = world.nodes().filter(|(_, slot)| slot.status() == NodeStatus::Up);
    let live: Vec<(NodeId, &Clocked)> = up.filter_map(|(node, slot)| Some((node, slot.process()?))).collect();
    let &(first, it) = live.first()?;
    live.iter().find_map(|(node, other)| {
        let mut pairs = it.groups().iter().zip(other.groups()).map(|(own, their)| (own.raft(), their.raft()));
        let at = pairs.position(|(own, their)| own.log() != their.log())?;
        Some((FailureKind::Diverged, format!("{first} and {node} have different logs of group {}", at + 1)))
    })
}

/// Coverage counts: how often each notable event happened in the run.
fn event_counts(report: &RunReport) -> Vec<(&'static str, u64)> {
    let names =
        ["writes_confirmed", "commit_waits", "reads_now", "reads_at_copies", "reads_restarted", "synchronisations"];
    let mut counts = names.map(|name| (name, 0));
    if let Some(world) = report.cluster.downcast::<Clocked>() {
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
