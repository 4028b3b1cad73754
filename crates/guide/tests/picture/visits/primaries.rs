//! Visits to the databases that have a primary.

use netsplit_guide::setup::{Change, Mode, Protocol};
use netsplit_guide::story::statement::Statement;
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::Class;
use netsplit_view::facts::{Hue, Obstacle};

use super::{Action, database, expect_no_contradiction};

#[test]
fn more_nodes_lead_to_the_class_that_their_hint_named() {
    for nodes in 4..=9 {
        let (_, checks) =
            expect_no_contradiction(&[database("postgresql-synchronous"), Action::Change(Change::Nodes(nodes))]);
        assert!(checks.has_seen("the class becomes what the hint said"));
    }
}

#[test]
fn a_write_also_waits_for_a_replica_that_rejoins_the_in_sync_set() {
    use Action::{Auto, HealAll, Isolate, Send, ToggleCrash, Watch};
    let shrunk = [database("kafka"), Watch(6), Isolate(1), Watch(80), Watch(80), Auto(0, false), Auto(1, false)];
    let rejoin = [Watch(20), ToggleCrash(2), Send(0, 1), Watch(2), HealAll, Watch(20), Isolate(0), Watch(2)];
    let (_, checks) = expect_no_contradiction(&[&shrunk[..], &rejoin].concat());
    assert!(checks.has_seen("a write waits for the present in-sync replicas"));
}

#[test]
fn a_primary_whose_backups_are_down_says_why_it_rejects_writes() {
    use Action::{ToggleCrash, Watch};
    for id in ["postgresql", "redis-min-replicas"] {
        let (_, checks) = expect_no_contradiction(&[database(id), ToggleCrash(1), ToggleCrash(2), Watch(80)]);
        assert!(checks.has_seen("LeaderBlocked"), "{id}");
    }
}

#[test]
fn writes_are_not_said_to_go_on_where_no_client_is() {
    let class = [Change::Mode(Mode::Pacelc), Change::Class(Class::ALL[2])].map(Action::Change);
    let (visitor, checks) =
        expect_no_contradiction(&[class, [Action::CutWithClients(2, true), Action::Watch(120)]].concat());
    assert!(visitor.frame().mechanisms.rivalry.is_some(), "the majority has a new primary");
    assert!(checks.has_seen("a class does what it is said to"));
}

#[test]
fn a_fenced_source_no_longer_shows_that_it_fell_back_to_asynchronous_replication() {
    use Action::{Cut, Send, Watch};
    let (visitor, checks) = expect_no_contradiction(&[
        database("mysql"),
        Action::Change(Change::Fencing(true)),
        Cut(1, 0),
        Send(0, 1),
        Watch(70),
    ]);
    assert!(checks.has_seen("a fenced primary isn't shown acknowledging alone"));
    assert!(visitor.frame().mechanisms.tallies.iter().all(|it| !it.words().1.ends_with("with fewer")));
}

#[test]
fn a_fenced_primary_stays_fenced_after_a_second_failure() {
    use Action::{Cut, ToggleCrash, Watch};
    let failover = [database("postgresql"), Action::Change(Change::Nodes(3)), Cut(1, 0), Watch(70)];
    let new = expect_no_contradiction(&failover).0.frame().mechanisms.rivalry.expect("it has failed over").new;
    for crashed in [1, 2] {
        let (visitor, checks) = expect_no_contradiction(&[&failover[..], &[ToggleCrash(crashed), Watch(40)]].concat());
        let frame = visitor.frame();
        assert!(frame.mechanisms.is_fenced(frame.nodes[0].id));
        assert_eq!(checks.has_seen("LeaderBlocked"), usize::from(crashed) != new.slot());
    }
}

#[test]
fn a_synchronous_backup_on_the_map_can_be_ahead_of_its_primary() {
    let setup = [Change::Protocol(Protocol::Backup), Change::Synchronous(true), Change::Mode(Mode::Pacelc)];
    let (_, checks) = expect_no_contradiction(&[&setup.map(Action::Change)[..], &[Action::Watch(40)]].concat());
    assert!(checks.has_seen("a backup that is ahead isn't said to be behind"));
}

#[test]
fn a_kafka_leader_is_said_to_wait_for_a_follower_that_is_cut_off() {
    let (visitor, _) = expect_no_contradiction(&[database("kafka"), Action::Isolate(2), Action::Watch(40)]);
    assert!(visitor.statements().contains(&Statement::LeaderBlocked(NodeId(1), Obstacle::InSyncReplica(NodeId(3)))));
}

#[test]
fn a_synchronous_standby_shows_an_add_once_it_hears_of_the_commit() {
    use Action::{Auto, Send, Watch};
    let map = Action::Change(Change::Mode(Mode::Pacelc));
    let actions =
        [database("postgresql-synchronous"), map, Auto(0, false), Auto(1, false), Watch(20), Send(0, 1), Watch(5)];
    let nodes = expect_no_contradiction(&actions).0.frame().nodes;
    assert_eq!(nodes[1].disc, nodes[0].disc);
}

#[test]
fn a_running_cluster_without_a_primary_says_so() {
    use Action::{Reinstall, Watch};
    let restart = vec![database("redis"), Watch(10), Reinstall(0, 1)];
    assert!(expect_no_contradiction(&[restart, vec![Watch(10); 10]].concat()).1.has_seen("NoPrimary"));
}

#[test]
fn a_semi_synchronous_write_is_said_to_wait_only_until_its_timeout() {
    use Action::{Send, ToggleCrash, Watch};
    let actions = [database("mysql"), ToggleCrash(1), ToggleCrash(2), Send(0, 1), Watch(5)];
    assert!(expect_no_contradiction(&actions).1.has_seen("Quorum"));
}

#[test]
fn a_follower_takes_the_colour_of_an_add_only_with_its_sum() {
    use Action::{Auto, Isolate, Send, Step, Watch};
    let start =
        [database("kafka"), Watch(30), Auto(0, false), Auto(1, false), Watch(6), Isolate(0), Watch(80), Watch(80)];
    let (mut visitor, mut checks) = expect_no_contradiction(&[&start[..], &[Send(0, 1)]].concat());
    let mut hues = Vec::new();
    for _ in 0..120 {
        assert!(visitor.act(&Step(1), &mut checks).is_ok());
        hues.extend(visitor.frame().nodes.iter().filter(|it| it.disc.pending.is_some()).map(|it| it.disc.hue));
    }
    assert!(!hues.is_empty() && !hues.contains(&Hue::First), "{hues:?}");
}
