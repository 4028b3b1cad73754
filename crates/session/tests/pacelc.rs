//! PACELC classification: the class derived from a system's settings matches the class measured by running it.

use std::pin::pin;
use std::task::{Context, Poll, Waker};

use netsplit_protocols::backup::node::{BackupConfig, Failover, ReadRouting};
use netsplit_protocols::leaderless::node::{Conflicts, LeaderlessConfig, ReadRepair};
use netsplit_protocols::raft::node::{FollowerReads, RaftConfig, ReadPath};
use netsplit_session::lesson::{SCENARIO_FORMAT, Scenario, System};
use netsplit_session::session::pacelc::{Anomaly, PacelcError, PacelcMeasurement, measure_pacelc};
use netsplit_sim::base::{Distribution, SimDuration, SimTime};
use netsplit_sim::sim::{LinkSettings, NetworkConfig, WorldConfig};
use netsplit_test_assets::scenario as known;

fn scenario(nodes: u8, system: System) -> Scenario {
    let delay = Distribution::Uniform { min: SimDuration::from_millis(15), max: SimDuration::from_millis(25) };
    let link = LinkSettings { delay, ..LinkSettings::default() };
    let network = NetworkConfig { between_nodes: link.clone(), to_clients: link, rules: Vec::new() };
    Scenario {
        format: SCENARIO_FORMAT,
        id: "placed".to_owned(),
        title: String::new(),
        summary: String::new(),
        seed: 1,
        until: SimTime::from_secs(60),
        system,
        world: WorldConfig { nodes, network, ..WorldConfig::default() },
        faults: None,
        claims: Vec::new(),
        stores: None,
        counter: None,
        story: Default::default(),
        extras: Vec::new(),
        load: None,
    }
}

fn classify(scenario: &Scenario) -> Result<PacelcMeasurement, PacelcError> {
    match pin!(measure_pacelc(scenario, async || true)).poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(found) => found,
        Poll::Pending => unreachable!("nothing waits"),
    }
}

fn class(nodes: u8, system: System) -> &'static str {
    classify(&scenario(nodes, system)).expect("it has a class").class.name()
}

/// Leaderless replicas with quorums, and whatever else is given.
fn leaderless((n, r, w): (u8, u8, u8), sloppy: bool, rest: LeaderlessConfig) -> System {
    System::Leaderless(LeaderlessConfig { n, r, w, sloppy, ..rest })
}

/// The settings that make overlapping quorums linearizable: reads write back, and writes query the replicas first.
fn like_one_copy() -> LeaderlessConfig {
    LeaderlessConfig { read_repair: ReadRepair::Blocking, ask_first: true, ..LeaderlessConfig::default() }
}

fn raft(follower_reads: FollowerReads) -> System {
    let election_timeout = RaftConfig::default().election_timeout;
    let slower = |length: SimDuration| SimDuration(length.0 * 3);
    let election_timeout =
        netsplit_sim::base::TimeSpan { min: slower(election_timeout.min), max: slower(election_timeout.max) };
    System::from(RaftConfig {
        election_timeout,
        follower_reads,
        reads: ReadPath::ReadIndex,
        check_quorum: true,
        ..RaftConfig::default()
    })
}

fn backup(wait_for_replica_count: u8, reads: ReadRouting, failover: Failover) -> System {
    System::from(BackupConfig { wait_for_replica_count, reads, failover, ..BackupConfig::default() })
}

/// A system with a leader for each key, the way D. Abadi classified `BigTable` in 2012. `tests/systems.rs` covers the
/// other real-world systems.
#[test]
fn cockroachdb_matches_the_published_class() {
    let scenario = known("like-cockroachdb");
    assert_eq!(classify(&scenario).map(|place| place.class.name()), Ok("PC/EC"));
    let by_settings = scenario.system.class(scenario.world.nodes);
    assert_eq!(by_settings.map(|class| class.name()), Some("PC/EC"), "by its settings");
}

/// Systems with one primary for each key, following the same paper's reasoning. It classifies the `MongoDB` of 2012 as
/// PA/EC: clients read from the primary, and a partition loses the writes that only the primary had acknowledged.
#[test]
fn primary_backup_systems_match_their_published_classes() {
    let (any, primary) = (ReadRouting::AnyCopy, ReadRouting::Primary);
    for (what, system, published) in [
        ("PNUTS: asynchronous, nobody takes over", backup(0, any, Failover::Off), "PC/EL"),
        ("PostgreSQL, asynchronous with failover", backup(0, any, Failover::Automatic), "PA/EL"),
        ("MySQL, asynchronous, failover by hand", backup(0, any, Failover::Manual), "PA/EL"),
        ("MongoDB of 2012", backup(0, primary, Failover::Automatic), "PA/EC"),
        ("PostgreSQL, synchronous, read at the primary", backup(2, primary, Failover::Automatic), "PC/EC"),
        ("a primary and a majority", backup(1, primary, Failover::Automatic), "PC/EC"),
        ("MongoDB with majority writes and reads", raft(FollowerReads::Refuse), "PC/EC"),
    ] {
        assert_eq!(class(3, system), published, "{what}");
    }
}

#[test]
fn overlapping_quorums_alone_are_not_linearizable() {
    let place =
        classify(&scenario(5, leaderless((3, 2, 2), true, LeaderlessConfig::default()))).expect("it has a class");
    assert_eq!((place.class.name(), place.stale_reads), ("PA/EL", 0), "no read misses a confirmed write");
    assert!(matches!(place.anomaly, Some(Anomaly::DuringWrite | Anomaly::BrokenOff)), "{place:?}");
    let by_clocks = LeaderlessConfig { ask_first: false, ..like_one_copy() };
    let place = classify(&scenario(5, leaderless((3, 2, 2), true, by_clocks))).expect("it has a class");
    assert_eq!(place.anomaly, Some(Anomaly::InTurn));
    assert_eq!(class(5, leaderless((3, 2, 2), true, like_one_copy())), "PA/EC");
}

#[test]
fn available_systems_lose_writes_or_conflict_in_a_partition() {
    let place = classify(&scenario(3, backup(0, ReadRouting::AnyCopy, Failover::Automatic))).expect("it has a class");
    assert!(place.lost_when_cut > 0 && place.refused_when_cut > 0, "{place:?}");
    let place =
        classify(&scenario(3, leaderless((3, 1, 1), false, LeaderlessConfig::default()))).expect("it has a class");
    assert!(place.conflicts_when_cut > 0, "{place:?}");
}

/// Asserts that the class derived from the settings equals the measured class.
fn compare(nodes: u8, system: &System) {
    let measured = classify(&scenario(nodes, system.clone()));
    let found = measured.as_ref().map(|place| place.class).ok();
    assert_eq!(found, system.class(nodes), "{nodes} servers of {system:?}: {measured:?}");
}

#[test]
fn a_system_whose_halves_both_write_is_available() {
    let usual = LeaderlessConfig::default;
    for (system, expected) in [
        (leaderless((4, 2, 2), false, usual()), "PA/EL"),
        (leaderless((3, 2, 2), true, usual()), "PA/EL"),
        (leaderless((3, 2, 2), true, like_one_copy()), "PA/EC"),
        (leaderless((3, 2, 2), false, usual()), "PC/EL"),
        (raft(FollowerReads::Refuse), "PC/EC"),
        (backup(2, ReadRouting::Primary, Failover::Automatic), "PC/EC"),
    ] {
        assert_eq!(system.class(4).map(|class| class.name()), Some(expected), "{system:?}");
        compare(4, &system);
    }
}

#[test]
#[ignore = "slow: measures many combinations of settings"]
fn quorum_systems_measure_as_their_settings_predict() {
    for (r, w) in [1, 2, 3].into_iter().flat_map(|r| [1, 2, 3].map(|w| (r, w))) {
        for rest in [LeaderlessConfig::default(), like_one_copy()] {
            compare(3, &leaderless((3, r, w), false, rest.clone()));
            compare(5, &leaderless((3, r, w), false, rest.clone()));
            compare(5, &leaderless((3, r, w), true, rest));
        }
    }
    for conflicts in [Conflicts::Siblings, Conflicts::Counter, Conflicts::Set, Conflicts::Highest] {
        compare(5, &leaderless((3, 2, 2), true, LeaderlessConfig { conflicts, ..like_one_copy() }));
    }
}

#[test]
#[ignore = "slow: measures many combinations of settings"]
fn leader_based_systems_measure_as_their_settings_predict() {
    for reads in [FollowerReads::Refuse, FollowerReads::ReadIndex, FollowerReads::Local, FollowerReads::WithLeader] {
        compare(3, &raft(reads));
        compare(5, &raft(reads));
    }
    for failover in [Failover::Off, Failover::Manual, Failover::Automatic] {
        for copies in [0, 1, 2] {
            compare(3, &backup(copies, ReadRouting::AnyCopy, failover));
            compare(3, &backup(copies, ReadRouting::SessionToken, failover));
            compare(3, &backup(copies, ReadRouting::Primary, failover));
            compare(5, &backup(copies, ReadRouting::Primary, failover));
        }
    }
    // The primary gives up waiting for its backup, once before its lease is over and once after.
    for milliseconds in [300, 10_000] {
        let semi_sync_timeout = Some(SimDuration::from_millis(milliseconds));
        let (wait_for_replica_count, failover) = (1, Failover::Automatic);
        let config = BackupConfig { wait_for_replica_count, failover, semi_sync_timeout, ..BackupConfig::default() };
        compare(3, &System::from(config));
    }
}

#[test]
fn an_unclassifiable_system_gets_a_reason() {
    assert_eq!(
        classify(&scenario(1, leaderless((1, 1, 1), false, LeaderlessConfig::default()))),
        Err(PacelcError::OneNode)
    );
    let mut deaf = scenario(3, raft(FollowerReads::Refuse));
    deaf.world.network.between_nodes.loss_ppm = 1_000_000;
    assert_eq!(classify(&deaf), Err(PacelcError::Unanswered));
}
