//! Random testing of primary/backup replication: the scenario that a seed generates, and how its run is judged. The
//! invariants must hold after every event, and clients must get the consistency that the settings guarantee. After
//! healing, a new write must be acknowledged, every backup must follow the primary, and all logs must converge.

mod convergence;
mod operator;

use netsplit_check::Consistency;
use netsplit_protocols::backup::monitors::succession;
use netsplit_protocols::backup::node::{Backup, BackupConfig, BackupNote, Failover, ReadRouting};
use netsplit_session::lesson::{
    Claim, ClaimedOutcome, Fact, Literal, Predicate, Quantifier, SCENARIO_FORMAT, Scenario, System,
};
use netsplit_session::session::{RunReport, run_scenario};
use netsplit_sim::base::{ClientId, NodeId, SimDuration, SimTime, TimeSpan};
use netsplit_sim::protocol::{AdminCommand, Operation, Update, Value};
use netsplit_sim::sim::fault_plan::{Baseline, FaultPlan};
use netsplit_sim::sim::{
    ClientConfig, Command, Contact, Kind, LinkSettings, Mix, NetworkConfig, Pace, Retry, Workload, WorldConfig,
};

use crate::draws::{self, AllowedFaults, DrawTopic, Draws};
use crate::healing::{has_time_to_recover, heal_all, run_until_converged};
use crate::{ConfigTemplate, Coverage, Failure, FailureKind, FaultClass, Fuzzable, PROBE, ReplicaCoverage, Trial};

/// How long a cluster without failover gets to recover after healing.
const RECOVERY_TIME: SimDuration = SimDuration::from_secs(3);
/// Extra recovery time with failover, in maximum failover timeouts: two nodes may split the vote repeatedly.
const RECOVERY_FAILOVER_TIMEOUTS: u64 = 15;
/// For how many replication intervals after a test run's end the logs may still differ, since a write may be in flight.
const CONVERGENCE_INTERVALS: u64 = 10;
/// The minimum lease length, in multiples of one link delay plus one disk sync. A lease too short for a heartbeat and
/// its acknowledgement is never held.
const MIN_LEASE_FACTOR: u64 = 6;

impl Fuzzable for BackupConfig {
    const SIMPLIFICATIONS: &'static [fn(&mut Self)] = &[
        |it| it.copy_interval = Self::default().copy_interval.min(SimDuration(it.lease_length.0 / 2)),
        |it| it.reads = ReadRouting::AnyCopy,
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

    fn time_scale(&self) -> SimDuration {
        self.lease_length
    }

    fn draw(class: FaultClass, seed: u32, template: ConfigTemplate<'_, Self>) -> Scenario {
        let mut draws = Draws::new(class, seed, DrawTopic::Settings);
        let nodes = template.node_count(draws.pick(&[1, 2, 3, 3, 4, 5]));
        let copy_interval = draws.log_uniform(10_000, 300_000);
        let delay = draws.log_uniform(50, 20_000);
        let link =
            LinkSettings { delay: draws.distribution(delay), reorder: draws.percent(40), ..LinkSettings::default() };
        let disk = draws::draw_disk(&mut draws);
        let min_lease = SimDuration(MIN_LEASE_FACTOR * (link.delay.median().0 + disk.sync.median().0));
        let config = draw_settings(
            &mut Draws::new(class, seed, DrawTopic::Replication),
            nodes,
            (copy_interval, min_lease),
            template.config(),
        );
        let config = template.resolve(config);
        let heal_at = SimTime(draws.range(1_500_000, 4_000_000));
        let mut clients: Vec<ClientConfig> =
            (0..draws.range(1, 3)).map(|n| draw_client(&mut draws, n, heal_at)).collect();
        let probe = ClientId(clients.len() as u8);
        let retry = Retry { attempts: u16::MAX, after_unknown: true, ..Retry::default() };
        clients.push(ClientConfig { name: PROBE.to_owned(), retry, ..ClientConfig::default() });
        let normal = Baseline { nodes, link: link.clone(), sync: disk.sync };
        let mut schedule = draw_faults(class, seed, heal_at).commands(seed, &normal);
        schedule.extend(draw_switchovers(&mut Draws::new(class, seed, DrawTopic::Members), &config, nodes, heal_at));
        heal_all(&mut schedule, &normal, heal_at);
        let operation = Operation { key: "probe".into(), update: Update::Write(Value::Int(1)) };
        schedule.push((heal_at, Command::Invoke { client: probe, operation, contact: None }));
        let until = heal_at + recovery_time(&config);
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
            system: System::from(config),
            world,
            faults: None,
            claims: if class == FaultClass::Safe { vec![progress_claim(probe, heal_at, until)] } else { Vec::new() },
            stores: None,
            counter: None,
            extras: Vec::new(),
            load: None,
            story: Default::default(),
        };
        operator::schedule_promotions(&mut scenario);
        scenario
    }

    fn schedule_operator_orders(scenario: &mut Scenario) {
        operator::schedule_promotions(scenario);
    }

    fn judge(scenario: &Scenario) -> Trial {
        let report = run_scenario(scenario, scenario.seed, scenario.until, |_| true);
        let at = report.end.time;
        let keeps_disks = Self::assumption_bits(scenario) == 1;
        let broken = report.broken.iter().filter(|_| keeps_disks).map(|broken| Failure {
            kind: FailureKind::Invariant(broken.invariant.id.to_owned()),
            at: broken.at.time,
            what: format!("{}: {}", broken.invariant, broken.seen),
        });
        let mut failures: Vec<Failure> = broken.collect();
        failures.extend(check_consistency(scenario, &report).filter(|_| keeps_disks));
        failures.extend(report.halted.map(|halt| Failure { kind: FailureKind::Halted, at, what: halt.to_string() }));
        let skipped = waits_for_order(scenario, &report);
        if skipped.is_none() {
            failures.extend(check_recovery(scenario, &report).filter(|_| keeps_disks));
        }
        let counts = event_counts(&report);
        Trial {
            seed: scenario.seed,
            fingerprint: report.trace_hash,
            end: report.end,
            counters: report.counters,
            coverage: Coverage::default(),
            replicas: ReplicaCoverage::default(),
            counts,
            failures,
            unasked: skipped.into_iter().collect(),
        }
    }

    /// The safety assumptions that the scenario meets, as one bit: no disk lies about syncing or is erased.
    fn assumption_bits(scenario: &Scenario) -> u32 {
        let damages_disk =
            |command: &Command| matches!(command, Command::Wipe(_) | Command::SetLying { flush_after: Some(_), .. });
        u32::from(!scenario.world.schedule.iter().any(|(_, command)| damages_disk(command)))
    }
}

/// How long after healing a new write must be acknowledged and all logs must have converged.
fn recovery_time(config: &BackupConfig) -> SimDuration {
    let extra = if config.has_failover() { RECOVERY_FAILOVER_TIMEOUTS * config.failover_timeout.max.0 } else { 0 };
    SimDuration(RECOVERY_TIME.0 + extra)
}

/// Draws primary/backup settings independently of each other, within what makes a valid cluster. `copy_interval` is the
/// replication interval, and `rules` supplies the switched-off protocol rules.
fn draw_settings(
    draws: &mut Draws,
    nodes: u8,
    (copy_interval, min_lease): (SimDuration, SimDuration),
    rules: &BackupConfig,
) -> BackupConfig {
    let backups = u64::from(nodes) - 1;
    let wait_for_replica_count = draws.range(0, backups).min(draws.range(0, backups + 1)) as u8;
    let semi_sync_timeout = draws.percent(30).then(|| draws.log_uniform(5_000, 1_000_000));
    let reads = draws.pick(&[ReadRouting::AnyCopy, ReadRouting::Primary, ReadRouting::SessionToken]);
    let session_wait = if draws.percent(30) { SimDuration::ZERO } else { draws.log_uniform(1_000, 300_000) };
    let failover = draws.pick(&[Failover::Off, Failover::Manual, Failover::Automatic, Failover::Automatic]);
    let witness = draws.percent(25).then(|| draws.range(1, u64::from(nodes)) as u8);
    let lease_length = min_lease + SimDuration(copy_interval.0 * draws.range(2, 8));
    let shortest = SimDuration(lease_length.0 * draws.range(50, 150) / 100);
    let failover_timeout = TimeSpan { min: shortest, max: SimDuration(shortest.0 * draws.range(130, 250) / 100) };
    let drift_bound_ppm = draws.pick(&[10_000, 10_000, 100_000, 300_000]);
    let least_in_touch = if draws.percent(30) { draws.range(0, backups) as u8 } else { 0 };
    let (has_failover, in_touch_within) =
        (failover != Failover::Off, SimDuration(lease_length.0 * draws.range(100, 1_000) / 100));
    let (fencing, shows_unconfirmed) = (!draws.percent(30), draws.percent(30));
    // The primary and as many backups as writes need must hold data.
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

/// Draws a few operator commands, timed before `stop`, that transfer the primary role to a random node.
fn draw_switchovers(draws: &mut Draws, config: &BackupConfig, nodes: u8, stop: SimTime) -> Vec<(SimTime, Command)> {
    let count = if config.has_failover() { draws.range(0, 4) } else { 0 };
    let order = |_| {
        let to = NodeId(draws.range(1, u64::from(nodes)) as u8);
        (
            draws.time(SimTime::from_millis(100), stop),
            Command::Order { node: None, order: AdminCommand::Transfer { to } },
        )
    };
    (0..count).map(order).collect()
}

/// Checks the history against the consistency model that these settings guarantee.
fn check_consistency(scenario: &Scenario, report: &RunReport) -> Option<Failure> {
    let System::Backup(config) = &scenario.system else { return None };
    let promise = match config.reads {
        _ if !config.preserves_acked_writes(scenario.world.nodes) => return None,
        ReadRouting::AnyCopy => return None,
        // A deposed primary serves stale values, and an uncommitted value may be rolled back.
        ReadRouting::Primary if config.has_failover() && (!config.fencing || config.shows_unconfirmed) => return None,
        ReadRouting::Primary => Consistency::Linearizable,
        ReadRouting::SessionToken => Consistency::ReadYourWrites,
    };
    let is_broken = report.cluster.verdict(promise).is_violated();
    let what = format!("clients did not see what was promised: {promise:?}");
    is_broken.then_some(Failure { kind: FailureKind::History, at: report.end.time, what })
}

/// Checks that the cluster recovered after healing: a new write is acknowledged, and all nodes follow one primary and
/// have the same log.
fn check_recovery(scenario: &Scenario, report: &RunReport) -> Option<Failure> {
    let System::Backup(config) = &scenario.system else { return None };
    if !has_time_to_recover(scenario, recovery_time(config)) {
        return None;
    }
    let fails = |(kind, what)| Failure { kind, at: report.end.time, what };
    if let Some(claim) = report.claims.iter().find(|claim| !claim.holds) {
        return Some(fails((FailureKind::NoProgress, format!("failed to confirm that {}", claim.name))));
    }
    // A write may still be in flight, or a late heartbeat may have just triggered a failover.
    let failover = if config.failover == Failover::Automatic {
        RECOVERY_FAILOVER_TIMEOUTS * config.failover_timeout.max.0
    } else {
        0
    };
    let until = scenario.until + SimDuration(CONVERGENCE_INTERVALS * config.copy_interval.0 + failover);
    run_until_converged(&*report.cluster, config.copy_interval, until, convergence::unmet_condition).map(fails)
}

/// Why recovery cannot be required, if the cluster is waiting for an operator's order that never comes.
fn waits_for_order(scenario: &Scenario, report: &RunReport) -> Option<String> {
    let world = report.cluster.downcast::<Backup>()?;
    let to = succession::node_to_promote(world).filter(|_| !operator::has_order_after_healing(scenario))?;
    Some(format!(
        "progress after healing: failover is by hand, nobody leads, and no operator orders {to} to lead, which has \
         the latest log"
    ))
}

/// Coverage counts: how often each notable event happened in the run.
fn event_counts(report: &RunReport) -> Vec<(&'static str, u64)> {
    let (mut replicated, mut epochs, mut alone, mut dropped, mut lost) = (0, 0, 0, 0, 0);
    if let Some(world) = report.cluster.downcast::<Backup>() {
        for record in world.trace().iter() {
            match record.kind {
                Kind::Note { note: BackupNote::Copied { first, last }, .. } => replicated += last + 1 - first,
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
        ("writes_copied", replicated),
        ("epochs_begun", epochs),
        ("went_on_alone", alone),
        ("entries_dropped", dropped),
        ("confirmed_entries_dropped", lost),
        ("messages_lost", report.counters.dropped),
    ]
}

/// Draws a client, named after `number`, with a random workload that stops when faults are healed at `heal_at`.
fn draw_client(draws: &mut Draws, number: u64, heal_at: SimTime) -> ClientConfig {
    let mix = Mix { read: 1, write: 2, cas: draws.range(0, 1) as u32, append: 0, add: 0 };
    let think = draws.log_uniform(5_000, 100_000);
    let workload = Workload {
        stop: Some(heal_at),
        pace: Pace::Closed { think: draws.distribution(think) },
        mix,
        keys: draws.range(1, 4) as u32,
        ..Workload::default()
    };
    let contact = draws.pick(&[Contact::Sticky, Contact::Any]);
    ClientConfig { name: format!("C{number}"), contact, workload: Some(workload), ..ClientConfig::default() }
}

/// Draws which kinds of fault a run has and how often, among those that `class` allows, up to time `stop`.
fn draw_faults(class: FaultClass, seed: u32, stop: SimTime) -> FaultPlan {
    let allowed =
        AllowedFaults { clocks: true, lying_disks: class == FaultClass::Hostile, wipes: class != FaultClass::Safe };
    draws::draw_fault_plan(&mut Draws::new(class, seed, DrawTopic::FaultProfile), &allowed, stop)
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::try_scenario;

    fn failures(off: &str, seeds: u32) -> Vec<FailureKind> {
        let mut system = System::named("backup").expect("it is listed");
        assert!(off.is_empty() || system.switch_off(off));
        let trials = (1..=seeds).map(|seed| try_scenario(&crate::draw_for(&system, FaultClass::Safe, seed)));
        trials.flat_map(|trial| trial.failures).map(|failure| failure.kind).collect()
    }

    #[test]
    fn invariants_hold_and_breaking_each_rule_violates_one() {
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
    fn generated_scenarios_are_valid() {
        for class in FaultClass::ALL {
            for seed in 0..50 {
                let scenario = BackupConfig::draw(class, seed, ConfigTemplate::BrokenRules(&BackupConfig::default()));
                assert_eq!(scenario.problems(), [], "{class} {seed}");
            }
        }
    }
}
