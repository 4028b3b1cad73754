//! Applications: the safe mechanisms do no harm with any seed or fault, and the unsafe ones do the harm that theory predicts.

use netsplit_load::Settings;
use netsplit_load::application::{
    AppSettings, Application, ApplicationRun, ClaimMethod, Counting, Cutover, Fault, Harm, HoldExpiry, Migration, Pick,
    QueueKind, Regions, Report, Site, WhenEmpty, Workload,
};
use netsplit_load::settings::Writes;
use netsplit_protocols::raft::node::RaftConfig;
use netsplit_session::lesson::System;
use netsplit_sim::base::SimTime;

use super::{ms, second};

/// How many seeds each safe design gets.
#[expect(clippy::disallowed_methods, reason = "a longer run is asked for from outside")]
pub(super) fn seeds() -> u32 {
    std::env::var("NETSPLIT_APPLICATION_SEEDS").map_or(40, |it| it.parse().expect("it is a number of seeds"))
}

pub(super) fn application(load: Settings, settings: AppSettings) -> Application {
    let site = |name: &str| Site { name: name.to_owned(), ..Site::default() };
    Application {
        seed: 1,
        until: second(14),
        system: System::from(RaftConfig::default()),
        old_system: None,
        load: Settings { service_time: ms(1), retries: 2, backoff: ms(200), ..load },
        settings: AppSettings { rush: ms(3_000), ..settings },
        sites: vec![site("East"), site("Middle"), site("West")],
        faults: Vec::new(),
    }
}

pub(super) fn run(application: Application) -> Report {
    application.validate().expect("it is valid");
    let report = ApplicationRun::new(application).finish();
    assert_eq!(report.halted, None);
    report
}

/// A different mix of faults, at different times, for each seed.
fn with_faults(application: &Application, seed: u32) -> Application {
    let at = SimTime::ZERO + ms(100 + u64::from(seed % 41) * 67);
    let fault =
        [Fault::KillLeaderAfterClaim, Fault::Partition((seed % 3) as u8), Fault::LoseReplies(3), Fault::KillQueue]
            [seed as usize % 4];
    let mut faults =
        vec![(SimTime::ZERO, Fault::LoseMessages(seed % 5 * 20_000)), (at, fault), (second(5), Fault::Heal)];
    faults.extend(&application.faults);
    netsplit_sim::base::sort_by_key(&mut faults, |(time, _)| *time);
    Application { seed, faults, ..application.clone() }
}

fn assert_harmless(application: &Application, harms: &[Harm]) {
    for seed in 0..seeds() {
        let report = run(with_faults(application, seed));
        let frame = report.last();
        assert!(
            frame.sum(|it| it.served) > 0 && frame.sum(|it| it.arrived) == application.settings.users,
            "seed {seed}"
        );
        for harm in harms {
            assert_eq!(frame.harms[*harm], 0, "seed {seed}: {harm:?} with {:?}", application.settings);
        }
    }
}

#[test]
fn conditional_writes_and_holds_on_a_quorum_never_oversell_or_lose_a_sale() {
    let load = Settings { work_time: ms(200), work_queue: true, workers: 6, shards: 2, ..Settings::default() };
    for (claim, pick) in [(ClaimMethod::Conditional, Pick::Lowest), (ClaimMethod::Hold, Pick::Popular)] {
        let settings = AppSettings {
            claim,
            pick,
            regions: Regions::Spread,
            request_ids: true,
            hold_expiry: HoldExpiry::Deadline,
            hold_time: ms(500),
            late_payments: 200_000,
            ..AppSettings::default()
        };
        assert_harmless(&application(load, settings), &[Harm::Oversold, Harm::Duplicated, Harm::Lost]);
    }
}

#[test]
fn escrow_never_oversells_however_records_move() {
    for when_empty in [WhenEmpty::Reject, WhenEmpty::Forward, WhenEmpty::Refill] {
        let settings = AppSettings {
            pick: Pick::Next,
            regions: Regions::PerSite,
            when_empty,
            last_site_share: 700_000,
            records: 30,
            users: 60,
            request_ids: true,
            ..AppSettings::default()
        };
        assert_harmless(
            &application(Settings { work_time: ms(0), ..Settings::default() }, settings),
            &[Harm::Oversold, Harm::Lost],
        );
    }
}

#[test]
fn running_totals_count_every_user_once() {
    let settings = AppSettings {
        workload: Workload::Count,
        counting: Counting::RunningTotal,
        batch: ms(500),
        regions: Regions::Spread,
        ..AppSettings::default()
    };
    assert_harmless(&application(Settings::default(), settings), &[Harm::Lost, Harm::Duplicated, Harm::Errors]);
}

#[test]
fn a_relay_and_a_drained_cutover_lose_and_repeat_nothing() {
    let settings = AppSettings {
        pick: Pick::Own,
        users: 24,
        migration: Migration::Relay,
        cutover: Cutover::Drain,
        duplicates: 1_000_000,
        request_ids: true,
        ..AppSettings::default()
    };
    let faults = vec![(second(1), Fault::Backfill(ms(500))), (second(2), Fault::Cutover)];
    assert_harmless(
        &Application { faults, ..application(Settings { work_time: ms(50), ..Settings::default() }, settings) },
        &[Harm::Lost, Harm::Duplicated],
    );
}

#[test]
fn transfers_with_a_log_and_ids_keep_the_books_balanced() {
    for writes in [Writes::TwoPhaseCommit, Writes::Saga] {
        let load = Settings { writes, shards: 2, declined: 100_000, ..Settings::default() };
        let settings =
            AppSettings { workload: Workload::Transfer, records: 40, request_ids: true, ..AppSettings::default() };
        let faults = vec![(second(1), Fault::CrashCoordinator), (second(2), Fault::RestartCoordinator)];
        assert_harmless(&Application { faults, ..application(load, settings) }, &[Harm::Lost, Harm::Duplicated]);
    }
}

#[test]
fn with_read_then_write_every_worker_sells_the_first_ticket() {
    for workers in [1, 2, 4] {
        let load = Settings { work_time: ms(1_000), work_queue: true, workers, ..Settings::default() };
        let report = run(application(
            load,
            AppSettings { claim: ClaimMethod::ReadThenWrite, users: 3_000, ..AppSettings::default() },
        ));
        assert_eq!(report.last().claims[0], workers);
    }
}

#[test]
fn a_queue_loses_what_it_has_acknowledged_but_not_replicated() {
    let lost = |queue| {
        let load = Settings { work_time: ms(1_000), work_queue: true, workers: 1, ..Settings::default() };
        let faults = vec![(second(2), Fault::KillQueue)];
        run(Application { faults, ..application(load, AppSettings { queue, users: 3_000, ..AppSettings::default() }) })
            .last()
            .harms[Harm::Lost]
    };
    assert_eq!(lost(QueueKind::AllAck), 0);
    assert!(lost(QueueKind::LeaderAck).abs_diff(20) <= 1, "1,000 a second, for the 20 ms of replication");
    assert!(lost(QueueKind::Memory).abs_diff(500) <= 2, "a quarter of the 2,000 who wait");
}

#[test]
fn a_crash_after_a_payment_needs_both_redelivery_and_a_key() {
    let harms = |work_queue, redelivery, payment_keys| {
        let load = Settings { work_time: ms(500), work_queue, visibility_timeout: ms(200), ..Settings::default() };
        let settings = AppSettings { redelivery, payment_keys, users: 15, ..AppSettings::default() };
        let report =
            run(Application { faults: vec![(SimTime::ZERO, Fault::CrashWorker)], ..application(load, settings) });
        assert!(matches!(report.application.faults[..], [(at, Fault::CrashWorker)] if at > SimTime::ZERO));
        [Harm::Lost, Harm::Duplicated, Harm::Waiting].map(|harm| report.last().harms[harm])
    };
    assert_eq!(harms(false, true, true), [1, 0, 0], "without a queue, nothing remembers the request");
    assert_eq!(harms(true, false, true), [1, 0, 0], "at most once");
    assert_eq!(harms(true, true, false), [0, 1, 0], "at least once");
    assert_eq!(harms(true, true, true), [0, 0, 0]);
}

#[test]
fn a_standby_coordinator_ends_the_outage_and_keeps_the_books_balanced() {
    let errors = |coordinator_failover| {
        let load = Settings { writes: Writes::TwoPhaseCommit, shards: 2, ..Settings::default() };
        let settings =
            AppSettings { workload: Workload::Transfer, users: 300, coordinator_failover, ..AppSettings::default() };
        let faults = vec![(second(1), Fault::CrashCoordinator), (second(3), Fault::RestartCoordinator)];
        let report = run(Application { faults, ..application(load, settings) });
        assert_eq!(report.last().total, 0);
        (report.last().harms[Harm::Errors], report.application.faults[1].1)
    };
    assert!(matches!(errors(ms(0)), (195..=210, Fault::RestartCoordinator)), "100 a second, for two seconds");
    assert!(matches!(errors(ms(500)), (45..=60, Fault::PromoteCoordinator)));
}

#[test]
fn the_same_application_gives_the_same_report() {
    let it = with_faults(
        &application(Settings::default(), AppSettings { regions: Regions::Spread, ..AppSettings::default() }),
        1,
    );
    assert_eq!(run(it.clone()), run(it.clone()));
    assert_ne!(run(it.clone()).events, run(Application { seed: 2, ..it }).events);
}
