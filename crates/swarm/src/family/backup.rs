//! Random testing of primary/backup replication: what a seed draws, and how its run is judged. B1 to B7 must hold at every event,
//! and clients must see what the settings promise. After healing, a new write must be acknowledged, all servers must hear each other, and
//! their logs must be the same.

mod operator;
mod together;

use netsplit_check::{Consistency, Facts};
use netsplit_protocols::backup::monitors::succession;
use netsplit_protocols::backup::node::{BackupConfig, BackupNote, Failover, Reads};
use netsplit_session::lesson::{
    Claim, Fact, Literal, OutcomeWord, Predicate, Quantifier, SCENARIO_FORMAT, Scenario, System,
};
use netsplit_session::session::{Cluster, RunReport, run_scenario};
use netsplit_sim::base::{ClientId, NodeId, SimDuration, SimTime, TimeSpan};
use netsplit_sim::protocol::{Operation, Order, Update, Value};
use netsplit_sim::sim::fault_plan::{FaultPlan, Normal};
use netsplit_sim::sim::{
    ClientConfig, Command, Contact, Kind, LinkSettings, Mix, NetworkConfig, Pace, Retry, Workload, WorldConfig,
};

use crate::draws::{self, Allowed, Draws, Topic};
use crate::mending::{has_time, mend, still_missing};
use crate::{Class, Coverage, Failure, FailureKind, Like, PROBE, ReplicaCoverage, Swarmed, Trial};

/// How long a cluster has after healing, without failover.
const PATIENCE: SimDuration = SimDuration::from_secs(3);
/// How many of the longest failover timeouts are added with failover: two servers may stand at once, again and again.
const FAILOVERS: u64 = 15;
/// How many copy intervals after that the logs may still differ, since a write may be on its way.
const COPIES: u64 = 10;
/// How many times a delay and a disk write a lease lasts at least: a heartbeat and its acknowledgement must fit in, or it is never held.
const ROUND: u64 = 6;

impl Swarmed for BackupConfig {
    const PLAINER: &'static [fn(&mut Self)] = &[
        |it| it.copy_interval = Self::default().copy_interval.min(SimDuration(it.lease_length.0 / 2)),
        |it| it.reads = Reads::AnyCopy,
        |it| it.semi_sync_timeout = None,
        |it| it.wait_for_replica_count = 0,
        |it| it.witness = None,
        |it| it.failover = Failover::Off,
        |it| it.fencing = true,
        |it| it.least_in_touch = 0,
        |it| it.shows_unconfirmed = false,
        |it| it.arbiters = 0,
        |it| it.in_sync_within = None,
        |it| it.promotes_any_log = false,
        |it| it.keeps_data = true,
    ];

    fn pace(&self) -> SimDuration {
        self.lease_length
    }

    fn draw(class: Class, seed: u32, like: Like<'_, Self>) -> Scenario {
        let mut draws = Draws::new(class, seed, Topic::Settings);
        let nodes = like.nodes(draws.pick(&[1, 2, 3, 3, 4, 5]));
        let copy_interval = draws.any_size(10_000, 300_000);
        let delay = draws.any_size(50, 20_000);
        let link = LinkSettings { delay: draws.lengths(delay), reorder: draws.percent(40), ..LinkSettings::default() };
        let disk = draws::disk(&mut draws);
        let across = SimDuration(ROUND * (link.delay.median().0 + disk.sync.median().0));
        let config =
            settings(&mut Draws::new(class, seed, Topic::Copies), nodes, (copy_interval, across), like.rules());
        let config = like.settings(config);
        let heal_at = SimTime(draws.range(1_500_000, 4_000_000));
        let mut clients: Vec<ClientConfig> = (0..draws.range(1, 3)).map(|n| client(&mut draws, n, heal_at)).collect();
        let probe = ClientId(clients.len() as u8);
        let retry = Retry { attempts: u16::MAX, after_unknown: true, ..Retry::default() };
        clients.push(ClientConfig { name: PROBE.to_owned(), retry, ..ClientConfig::default() });
        let normal = Normal { nodes, link: link.clone(), sync: disk.sync };
        let mut schedule = faults(class, seed, heal_at).commands(seed, &normal);
        schedule.extend(orders(&mut Draws::new(class, seed, Topic::Members), &config, nodes, heal_at));
        mend(&mut schedule, &normal, heal_at);
        let operation = Operation { key: "probe".into(), update: Update::Write(Value::Int(1)) };
        schedule.push((heal_at, Command::Invoke { client: probe, operation, contact: None }));
        let until = heal_at + patience(&config);
        let world = WorldConfig {
            nodes,
            network: NetworkConfig { between_nodes: link.clone(), to_clients: link, rules: Vec::new() },
            disk,
            clients,
            schedule,
            ..WorldConfig::default()
        };
        let mut scenario = Scenario {
            format: SCENARIO_FORMAT,
            id: format!("swarm-backup-{class}-{seed}"),
            title: format!("Swarm of a primary with backups, class {class}, seed {seed}"),
            summary: "Drawn at random to find what breaks.".to_owned(),
            seed,
            until,
            system: System::Backup(config),
            world,
            faults: None,
            claims: if class == Class::Safe { vec![progress(probe, heal_at, until)] } else { Vec::new() },
            stores: None,
            story: Default::default(),
        };
        operator::attend(&mut scenario);
        scenario
    }

    fn attend(scenario: &mut Scenario) {
        operator::attend(scenario);
    }

    fn judge(scenario: &Scenario) -> Trial {
        let report = run_scenario(scenario, scenario.seed, scenario.until, |_| true);
        let at = report.end.time;
        let keeps_disks = Self::granted(scenario) == 1;
        let broken = report.broken.iter().filter(|_| keeps_disks).map(|broken| Failure {
            kind: FailureKind::Invariant(broken.invariant.id().to_owned()),
            at: broken.at.time,
            what: format!("{}: {}", broken.invariant, broken.seen),
        });
        let mut failures: Vec<Failure> = broken.collect();
        failures.extend(judge_promises(scenario, &report).filter(|_| keeps_disks));
        failures.extend(report.halted.map(|halt| Failure { kind: FailureKind::Halted, at, what: halt.to_string() }));
        let unasked = waits_for_order(scenario, &report);
        if unasked.is_none() {
            failures.extend(judge_end(scenario, &report).filter(|_| keeps_disks));
        }
        let counts = counts(&report);
        Trial {
            seed: scenario.seed,
            fingerprint: report.trace_hash,
            end: report.end,
            counters: report.counters,
            coverage: Coverage::default(),
            replicas: ReplicaCoverage::default(),
            counts,
            failures,
            unasked: unasked.into_iter().collect(),
        }
    }

    /// One bit: whether no disk lies or is erased.
    fn granted(scenario: &Scenario) -> u32 {
        let spoils =
            |command: &Command| matches!(command, Command::Wipe(_) | Command::SetLying { flush_after: Some(_), .. });
        u32::from(!scenario.world.schedule.iter().any(|(_, command)| spoils(command)))
    }
}

/// How long after healing a new write must be acknowledged, and all logs must be the same.
fn patience(config: &BackupConfig) -> SimDuration {
    let extra = if config.has_failover() { FAILOVERS * config.failover_timeout.max.0 } else { 0 };
    SimDuration(PATIENCE.0 + extra)
}

/// Draws the settings, independently of each other but for what the cluster can bear.
fn settings(
    draws: &mut Draws,
    nodes: u8,
    (copy_interval, across): (SimDuration, SimDuration),
    rules: &BackupConfig,
) -> BackupConfig {
    let backups = u64::from(nodes) - 1;
    let wait_for_replica_count = draws.range(0, backups).min(draws.range(0, backups + 1)) as u8;
    let semi_sync_timeout = draws.percent(30).then(|| draws.any_size(5_000, 1_000_000));
    let reads = draws.pick(&[Reads::AnyCopy, Reads::Primary, Reads::SessionToken]);
    let session_wait = if draws.percent(30) { SimDuration::ZERO } else { draws.any_size(1_000, 300_000) };
    let failover = draws.pick(&[Failover::Off, Failover::Manual, Failover::Automatic, Failover::Automatic]);
    let witness = draws.percent(25).then(|| draws.range(1, u64::from(nodes)) as u8);
    let lease_length = across + SimDuration(copy_interval.0 * draws.range(2, 8));
    let shortest = SimDuration(lease_length.0 * draws.range(50, 150) / 100);
    let failover_timeout = TimeSpan { min: shortest, max: SimDuration(shortest.0 * draws.range(130, 250) / 100) };
    let drift_bound_ppm = draws.pick(&[10_000, 10_000, 100_000, 300_000]);
    let least_in_touch = if draws.percent(30) { draws.range(0, backups) as u8 } else { 0 };
    let (has_failover, in_touch_within) =
        (failover != Failover::Off, SimDuration(lease_length.0 * draws.range(100, 1_000) / 100));
    let (fencing, shows_unconfirmed) = (!draws.percent(30), draws.percent(30));
    // Those that must hold data: the primary, and as many backups as writes need.
    let most_arbiters = backups - u64::from(wait_for_replica_count.max(least_in_touch));
    let arbiters = if has_failover && draws.percent(30) { draws.range(0, most_arbiters) as u8 } else { 0 };
    let has_set = draws.percent(30) && has_failover;
    let in_sync_within = has_set.then(|| SimDuration(copy_interval.0 * draws.range(2, 20)));
    BackupConfig {
        copy_interval,
        break_it: rules.break_it,
        wait_for_replica_count,
        semi_sync_timeout: semi_sync_timeout.filter(|_| !has_set),
        reads,
        session_wait,
        failover,
        failover_timeout,
        witness,
        lease_length,
        drift_bound_ppm,
        fencing,
        least_in_touch,
        in_touch_within,
        shows_unconfirmed,
        arbiters,
        in_sync_within,
        promotes_any_log: draws.percent(15),
        keeps_data: has_failover || !draws.percent(20),
    }
}

/// An operator who moves the primary now and then.
fn orders(draws: &mut Draws, config: &BackupConfig, nodes: u8, stop: SimTime) -> Vec<(SimTime, Command)> {
    let count = if config.has_failover() { draws.range(0, 4) } else { 0 };
    let order = |_| {
        let to = NodeId(draws.range(1, u64::from(nodes)) as u8);
        (draws.time(SimTime::from_millis(100), stop), Command::Order { node: None, order: Order::Transfer { to } })
    };
    (0..count).map(order).collect()
}

/// What clients must see with these settings.
fn judge_promises(scenario: &Scenario, report: &RunReport) -> Option<Failure> {
    let System::Backup(config) = &scenario.system else { return None };
    let promise = match config.reads {
        _ if !config.keeps_confirmed(scenario.world.nodes) => return None,
        Reads::AnyCopy => return None,
        // An old primary answers with old values, and an unconfirmed one may be taken back.
        Reads::Primary if config.has_failover() && (!config.fencing || config.shows_unconfirmed) => return None,
        Reads::Primary => Consistency::Linearizable,
        Reads::SessionToken => Consistency::ReadYourWrites,
    };
    let is_broken = report.cluster.verdict(promise).is_violated();
    let what = format!("clients did not see what was promised: {promise:?}");
    is_broken.then_some(Failure { kind: FailureKind::History, at: report.end.time, what })
}

/// What the cluster has not come to after the mending: a confirmed write, and servers that hear each other and have the same log.
fn judge_end(scenario: &Scenario, report: &RunReport) -> Option<Failure> {
    let System::Backup(config) = &scenario.system else { return None };
    if !has_time(scenario, patience(config)) {
        return None;
    }
    let fails = |(kind, what)| Failure { kind, at: report.end.time, what };
    if let Some(claim) = report.claims.iter().find(|claim| !claim.holds) {
        return Some(fails((FailureKind::NoProgress, format!("it is not so that {}", claim.name))));
    }
    // A write may just be on its way, or a late heartbeat may just have begun a failover.
    let failover = if config.failover == Failover::Automatic { FAILOVERS * config.failover_timeout.max.0 } else { 0 };
    let until = scenario.until + SimDuration(COPIES * config.copy_interval.0 + failover);
    still_missing(&report.cluster, config.copy_interval, until, together::missing).map(fails)
}

/// Why nothing can be asked of the end, if the cluster waits for an operator who never comes.
fn waits_for_order(scenario: &Scenario, report: &RunReport) -> Option<String> {
    let Cluster::Backup(world) = &report.cluster else { return None };
    let to = succession::wanted(world).filter(|_| !operator::is_there(scenario))?;
    Some(format!(
        "progress after the mending: failover is by hand, nobody leads, and no operator orders {to} to lead, which has \
         the latest log"
    ))
}

/// What happened in a run.
fn counts(report: &RunReport) -> Vec<(&'static str, u64)> {
    let (mut copied, mut epochs, mut alone, mut dropped, mut lost) = (0, 0, 0, 0, 0);
    if let Cluster::Backup(world) = &report.cluster {
        for record in world.trace().iter() {
            match record.kind {
                Kind::Note { note: BackupNote::Copied { first, last }, .. } => copied += last + 1 - first,
                Kind::Note { note: BackupNote::Leads { .. }, .. } => epochs += 1,
                Kind::Note { note: BackupNote::GoesOnAlone { .. }, .. } => alone += 1,
                Kind::Note { note: BackupNote::Cut { first, last, confirmed }, .. } => {
                    dropped += last + 1 - first;
                    lost += confirmed;
                }
                _ => {}
            }
        }
    }
    vec![
        ("writes_copied", copied),
        ("epochs_begun", epochs),
        ("went_on_alone", alone),
        ("entries_dropped", dropped),
        ("confirmed_entries_dropped", lost),
        ("messages_lost", report.counters.dropped),
    ]
}

fn client(draws: &mut Draws, number: u64, heal_at: SimTime) -> ClientConfig {
    let mix = Mix { read: 1, write: 2, cas: draws.range(0, 1) as u32, append: 0, add: 0 };
    let think = draws.any_size(5_000, 100_000);
    let workload = Workload {
        stop: Some(heal_at),
        pace: Pace::Closed { think: draws.lengths(think) },
        mix,
        keys: draws.range(1, 4) as u32,
        ..Workload::default()
    };
    let contact = draws.pick(&[Contact::Sticky, Contact::Any]);
    ClientConfig { name: format!("C{number}"), contact, workload: Some(workload), ..ClientConfig::default() }
}

fn faults(class: Class, seed: u32, stop: SimTime) -> FaultPlan {
    let allowed = Allowed { clocks: true, lying_disks: class == Class::Hostile, wipes: class != Class::Safe };
    draws::faults(&mut Draws::new(class, seed, Topic::Mood), &allowed, stop)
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::try_scenario;

    fn failures(off: &str, seeds: u32) -> Vec<FailureKind> {
        let mut system = System::named("backup").expect("it is listed");
        assert!(off.is_empty() || system.switch_off(off));
        let trials = (1..=seeds).map(|seed| try_scenario(&crate::draw_for(&system, Class::Safe, seed)));
        trials.flat_map(|trial| trial.failures).map(|failure| failure.kind).collect()
    }

    #[test]
    fn what_is_promised_holds_and_each_rule_is_what_it_rests_on() {
        assert_eq!(failures("", 60), []);
        // A log that is behind seldom wins.
        let seeds = |off| if off == "promote_any_log" { 180 } else { 60 };
        let broken = |off, id: &str| {
            assert!(failures(off, seeds(off)).contains(&FailureKind::Invariant(id.to_owned())), "{off}")
        };
        broken("answer_before_persisting", "B2");
        broken("copy_before_persisting", "B1");
        broken("acknowledge_before_persisting", "B3");
        broken("go_on_without_lease", "B5");
        broken("grant_during_lease", "B6");
        broken("take_epoch_ungranted", "B4");
        broken("promote_any_log", "B7");
        broken("accept_older_epochs", "B5");
    }

    #[test]
    fn what_is_drawn_can_run() {
        for class in Class::ALL {
            for seed in 0..50 {
                let scenario = BackupConfig::draw(class, seed, Like::Rules(&BackupConfig::default()));
                assert_eq!(scenario.problems(), [], "{class} {seed}");
            }
        }
    }
}
