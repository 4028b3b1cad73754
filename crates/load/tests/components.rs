//! The cache, the work queue and replication costs, and each protocol as a shard.

use netsplit_load::settings::{Balancing, Writes};
use netsplit_load::{Action, Halt, LoadScenario, Measure, Settings, Simulation, Target};
use netsplit_protocols::backup::node::{BackupConfig, Failover};
use netsplit_session::lesson::System;

use crate::{ALL, assert_near, ms, run, scenario, second, server, total};

#[test]
fn a_key_misses_once_per_time_to_live() {
    let run = run(Settings { keys: 100, cache_ttl: ms(1_000), ..server(300) }, 200, &[]);
    // Each miss is followed by a second with three hits on average.
    assert_near(total(&run, Measure::CacheHits), 75.0, 1.0);
}

#[test]
fn invalidation_prevents_nearly_all_stale_reads() {
    let stale = |cache_invalidation| {
        let settings = Settings { cache_invalidation, keys: 20, reads: 900_000, cache_ttl: ms(5_000), ..server(200) };
        total(&run(settings, 20, &[]), Measure::StaleReads)
    };
    assert!(stale(false) > 2_000.0 && stale(true) < 40.0, "{} {}", stale(false), stale(true));
}

#[test]
fn coalesced_misses_share_one_read() {
    for (cache_coalescing, requests) in [(false, 500.0), (true, 1.0)] {
        let run = run(
            Settings { cache_coalescing, keys: 1, cache_ttl: ms(1_000), ..server(0) },
            1,
            &[(0, Action::Burst(500))],
        );
        assert_eq!((total(&run, Measure::Requests), total(&run, Measure::Goodput)), (requests, 500.0));
    }
}

fn queued() -> Settings {
    Settings { work_queue: true, writes: Writes::Append, rate: 0, service_time: ms(1), ..Settings::default() }
}

#[test]
fn the_backlog_drains_at_the_workers_pace_and_can_be_bounded() {
    let run = run(Settings { backlog_limit: 1_000, ..queued() }, 10, &[(0, Action::Burst(1_200))]);
    assert_eq!((total(&run, Measure::Backlog), total(&run, Measure::Shed)), (1_000.0, 200.0));
    assert_near(run.window(second(0), second(10)).rate(|it| it.jobs_done), 4.0 / 0.102, 2.0);
    assert_eq!(run.audit(), Some(Default::default()));
}

#[test]
fn a_redelivered_job_is_applied_twice_unless_it_is_idempotent() {
    let actions = [(0, Action::Stall(Target::default(), ms(2_000))), (0, Action::Burst(4)), (1, Action::CrashWorkers)];
    for (idempotent, duplicates) in [(false, 4), (true, 0)] {
        let run = run(Settings { idempotent, ..queued() }, 10, &actions);
        let audit = run.audit().expect("the shard has a leader");
        assert_eq!(
            (total(&run, Measure::Redeliveries), audit.duplicate_writes, audit.lost_writes),
            (4.0, duplicates, 0)
        );
    }
}

#[test]
fn replication_takes_the_followers_time() {
    let run = run(Settings { rate: 50, replication_cost: ms(4), ..Settings::default() }, 100, &[]);
    let busy: f64 = run.samples().iter().flat_map(|it| it.nodes()).map(|node| f64::from(node.busy_permille)).sum();
    assert_near(busy / 1_000.0, 50.0 * (10.0 + 2.0 * 4.0), 4.0);
}

#[test]
fn every_protocol_serves_again_after_a_crash() {
    let settings = Settings { shards: 2, reads: ALL / 2, balancing: Balancing::Random, ..Settings::default() };
    let base = scenario(settings, 30, &[(5, Action::Crash(Target::default())), (10, Action::Restart(0))]);
    for name in ["raft", "backup", "leaderless"] {
        let run = Simulation::run(LoadScenario { system: System::named(name).expect("it exists"), ..base.clone() });
        assert_eq!(run.window(second(20), second(30)).measure(Measure::Failed), Some(0.0), "{name}");
    }
}

#[test]
fn the_audit_finds_the_writes_that_a_split_brain_loses() {
    let backup = BackupConfig {
        failover: Failover::Automatic,
        fencing: false,
        wait_for_replica_count: 0,
        ..BackupConfig::default()
    };
    let base = scenario(Settings::default(), 30, &[(10, Action::Partition(Target::default()))]);
    let run = Simulation::run(LoadScenario { system: System::from(backup), ..base });
    let acknowledged = run.window(second(10), second(30)).count(|it| it.succeeded);
    assert_near(run.audit().expect("it has a primary").lost_writes.into(), acknowledged, 1.0);
}

#[test]
fn a_queue_that_would_fill_the_memory_stops_the_run() {
    let run = Simulation::run(scenario(server(20_000), 60, &[]));
    assert_eq!((run.halted(), run.now() < second(6)), (Some(Halt::Queued), true));
}
