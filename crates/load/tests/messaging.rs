//! Feeds and chats: each mechanism prevents the harm that it is meant to, and its absence does what theory predicts.

use netsplit_load::Settings;
use netsplit_load::application::{
    AppSettings, Application, Delivery, FanOut, Fault, Harm, MessageOrder, OwnReads, Pick, ReadFrom, Report, Site,
    Workload,
};
use netsplit_protocols::backup::node::{BackupConfig, Failover};
use netsplit_session::lesson::System;
use netsplit_sim::base::SimTime;

use super::application::{application, run, seeds};
use super::{ms, second};

fn at_one_site(load: Settings, settings: AppSettings, faults: &[(SimTime, Fault)]) -> Application {
    Application { sites: vec![Site::default()], faults: faults.to_vec(), ..application(load, settings) }
}

fn feed() -> AppSettings {
    AppSettings {
        workload: Workload::Feed,
        pick: Pick::Popular,
        users: 10,
        records: 200,
        follows: 5,
        freshness: ms(500),
        ..AppSettings::default()
    }
}

/// Five channels of six members, with a message in each every 250 ms.
fn chat() -> AppSettings {
    AppSettings {
        workload: Workload::Chat,
        users: 60,
        records: 5,
        request_ids: true,
        freshness: ms(8_000),
        ..AppSettings::default()
    }
}

fn with_replicas(settings: AppSettings) -> AppSettings {
    AppSettings { read_replicas: 2, read_from: ReadFrom::ReadReplica, ..settings }
}

fn requests(report: &Report) -> u32 {
    report.samples.iter().flat_map(|it| &it.shards).map(|it| it.counts.requests).sum()
}

#[test]
fn fan_out_moves_the_work_between_readers_and_authors() {
    let cost = |fan_out, users, readers| {
        let settings = AppSettings { fan_out, users, readers, celebrity: true, ..feed() };
        let report = run(at_one_site(Settings::default(), settings, &[(SimTime::ZERO, Fault::CelebrityPosts)]));
        assert_eq!(report.last().harms, Default::default());
        requests(&report)
    };
    let all = [FanOut::OnRead, FanOut::OnWrite, FanOut::Hybrid];
    assert_eq!(
        all.map(|it| cost(it, 0, 10)),
        [60, 10, 20],
        "six accounts, a timeline, or a timeline and the celebrity"
    );
    assert_eq!(all.map(|it| cost(it, 1, 0)), [1, 201, 1], "the celebrity's post, and perhaps 200 timelines");
}

#[test]
fn an_invalidated_entry_is_refilled_from_a_lagging_replica() {
    let stale = |settings| {
        let load = Settings { nodes: 5, cache_ttl: ms(60_000), cache_invalidation: true, ..Settings::default() };
        let settings = AppSettings { fan_out: FanOut::Hybrid, celebrity: true, readers: 150, ..settings };
        let report = run(at_one_site(load, settings, &[(second(1), Fault::CelebrityPosts)]));
        (report.last().harms[Harm::Stale], report.last().stale_sources.cache)
    };
    assert_eq!(stale(feed()), (0, 0));
    let (all, cached) = stale(with_replicas(feed()));
    assert!(cached > 40 && all - cached <= 2, "{all}, of which {cached} from the cache");
}

#[test]
fn only_the_leader_is_sure_to_have_an_authors_own_post() {
    let stale = |own_reads| {
        let load = Settings { nodes: 5, cache_ttl: ms(1_000), ..Settings::default() };
        let settings = with_replicas(AppSettings { own_reads, reload_after: ms(100), ..feed() });
        let sources = run(at_one_site(load, settings, &[])).last().stale_sources;
        (sources.cache, sources.node)
    };
    assert_eq!([OwnReads::Usual, OwnReads::Uncached, OwnReads::Leader].map(stale), [(10, 0), (0, 10), (0, 0)]);
}

#[test]
fn coalesced_misses_take_one_read() {
    let reads = |cache_coalescing| {
        let load = Settings { cache_ttl: ms(60_000), cache_coalescing, network_delay: ms(10), ..Settings::default() };
        let settings =
            AppSettings { fan_out: FanOut::OnRead, celebrity: true, follows: 0, users: 0, readers: 3_000, ..feed() };
        requests(&run(at_one_site(load, settings, &[])))
    };
    assert_eq!(reads(true), 1);
    assert!(reads(false) >= 20, "one a millisecond, for a round trip");
}

#[test]
fn a_chat_on_a_quorum_delivers_each_message_once_and_in_order() {
    for seed in 0..seeds() {
        let at = SimTime::ZERO + ms(100 + u64::from(seed % 41) * 67);
        let fault =
            [Fault::KillLeaderAfterClaim, Fault::LoseReplies(3), Fault::LoseMessages(50_000)][seed as usize % 3];
        let faults = [(SimTime::ZERO, Fault::SkewClocks(ms(2_000))), (at, fault), (at, Fault::KillGateway(ms(500)))];
        let settings = AppSettings { reconnect_jitter: ms(1_000), ..chat() };
        let report =
            run(Application { seed, ..at_one_site(Settings { shards: 2, ..Settings::default() }, settings, &faults) });
        assert!(report.last().sum(|it| it.served) > 30, "seed {seed}");
        for harm in [Harm::Lost, Harm::Duplicated, Harm::Reordered, Harm::Undelivered] {
            assert_eq!(report.last().harms[harm], 0, "seed {seed}: {harm:?}");
        }
    }
}

#[test]
fn each_flaw_of_a_chat_does_its_own_harm() {
    let harms = |settings: AppSettings, fault| {
        let report = run(at_one_site(Settings { nodes: 5, ..Settings::default() }, settings, &[(second(1), fault)]));
        Harm::ALL.into_iter().map(|it| (it.1, report.last().harms[it.1])).filter(|it| it.1 > 0).collect::<Vec<_>>()
    };
    assert_eq!(harms(AppSettings { request_ids: false, ..chat() }, Fault::LoseReplies(3)), [(Harm::Duplicated, 3)]);
    let by_gateway = AppSettings { message_order: MessageOrder::Gateway, ..chat() };
    assert_eq!(harms(by_gateway, Fault::SkewClocks(ms(2_000))), [(Harm::Reordered, 20)], "half of the last 40");
    assert_eq!(harms(by_gateway, Fault::SkewClocks(ms(100))), [], "the skew is less than the time between replies");
    let crash = Fault::KillGateway(ms(1_000));
    let pushed = harms(AppSettings { delivery: Delivery::Push, ..chat() }, crash);
    assert!(matches!(pushed[..], [(Harm::Undelivered, 19..=21)]), "a second's worth: {pushed:?}");
    let lagging = harms(with_replicas(AppSettings { replica_lag: ms(100), ..chat() }), crash);
    assert!(matches!(lagging[..], [(Harm::Undelivered, 1..=5)]), "the replicas' lag: {lagging:?}");
    assert_eq!(harms(AppSettings { delivery: Delivery::Poll, ..chat() }, crash), []);
}

#[test]
fn asynchronous_replication_loses_what_it_has_just_acknowledged() {
    let system = System::from(BackupConfig {
        wait_for_replica_count: 0,
        failover: Failover::Automatic,
        ..BackupConfig::default()
    });
    let faults = [(second(1), Fault::Lag(ms(200))), (second(1), Fault::KillLeaderAfterClaim)];
    for settings in [feed(), chat()] {
        let report = run(Application { system: system.clone(), ..at_one_site(Settings::default(), settings, &faults) });
        assert_eq!(report.last().harms[Harm::Lost], 1, "{:?}", settings.workload);
    }
}
