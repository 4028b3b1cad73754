//! Runs of three nodes, most of them twice: with all rules, and with one switched off.

use netsplit_check::Consistency;
use netsplit_sim::base::{NodeId, SimDuration};
use netsplit_sim::protocol::{Role, Update, Value};
use netsplit_sim::sim::{Command, LinkSpec};

use crate::scripted::{ALICE, Cluster, NODES};
use crate::zab::history::Durable;
use crate::zab::monitor::{PREFIXES, PRIMARY_INTEGRITY};
use crate::zab::node::Zab;
use crate::zab::settings::{Break, Breaks, Reads, ZabConfig};

const N1: NodeId = NODES[0];
const N2: NodeId = NODES[1];
const N3: NodeId = NODES[2];

/// Nodes give each other up after 400 ms.
pub(super) fn quick(highest_id: NodeId) -> ZabConfig {
    let (tick, finalize_wait) = (SimDuration::from_millis(200), SimDuration::from_millis(50));
    ZabConfig { tick, sync_limit: 2, finalize_wait, highest_id: Some(highest_id.0), ..ZabConfig::default() }
}

fn disk(it: &Cluster, node: NodeId) -> &Durable {
    it.slot::<Zab>(node).disk().durable()
}

/// Checks that a schedule loses a committed transaction if a rule is off, and violates nothing otherwise.
fn loses_a_transaction(rule: Break, highest_id: NodeId, schedule: impl Fn(&mut Cluster)) {
    let [with, without] = [Breaks::NONE, rule.into()].map(|break_it| {
        let mut cluster = Cluster::new(ZabConfig { break_it, ..quick(highest_id) }, 1);
        schedule(&mut cluster);
        let [leader, ..] = cluster.settle();
        assert!(cluster.commit(leader, 9));
        cluster.violated()
    });
    assert_eq!((with, without), (vec![], vec![PRIMARY_INTEGRITY.id, PREFIXES.id]));
}

/// A new rule doesn't compile without a schedule here, and each schedule fails unless its rule makes the difference.
#[test]
fn every_rule_that_is_switched_off_is_caught() {
    for rule in Break::ALL {
        match rule {
            Break::ElectById => electing_by_id_loses_a_transaction(rule),
            Break::IgnoreCurrentEpoch => ignoring_the_current_epoch_loses_a_transaction(rule),
            Break::EpochBeforeHistory => storing_the_epoch_first_loses_a_transaction_as_in_zookeeper_4643(rule),
            Break::AcknowledgeBeforePersisting => acknowledging_early_loses_a_transaction_as_in_zookeeper_3911(rule),
            Break::ServeClientsAhead => {
                a_node_refuses_a_client_that_has_seen_a_later_zxid_and_gives_others_a_stale_value(rule)
            }
        }
    }
}

fn electing_by_id_loses_a_transaction(rule: Break) {
    loses_a_transaction(rule, N3, |it| {
        assert!(it.isolate(N3).wait(1_000).commit(N2, 1));
        it.crash(N2).heal();
    });
}

fn ignoring_the_current_epoch_loses_a_transaction(rule: Break) {
    loses_a_transaction(rule, N2, |it| {
        assert_eq!(it.wait(1_000).isolate(N2).write(N2, 1).wait(2_000).leader(), Some(N3));
        it.isolate(N3).write(N3, 2).wait(1_000).apply(Command::Heal(LinkSpec::both(N1, N2))).wait(2_000);
        it.crash(N2).heal();
    });
}

fn storing_the_epoch_first_loses_a_transaction_as_in_zookeeper_4643(rule: Break) {
    loses_a_transaction(rule, N1, |it| {
        assert!(it.wait(1_000).isolate(N3).commit(N1, 1));
        assert!(it.crash(N2).wait(1_000).heal().wait_for(2_000, |it| disk(it, N3).current_epoch == 2));
        it.crash(N3).crash(N1).restart(N2).restart(N3);
    });
}

fn acknowledging_early_loses_a_transaction_as_in_zookeeper_3911(rule: Break) {
    loses_a_transaction(rule, N2, |it| {
        it.wait(1_000).crash(N1).crash(N3).write(N2, 1).wait(1_000).restart(N1);
        assert!(it.wait_for(2_000, |it| disk(it, N1).accepted_epoch == 2));
        it.set_disk(N1, 500).wait(100).crash(N1).crash(N2).set_disk(N1, 1).restart(N1).restart(N3);
    });
}

fn a_node_refuses_a_client_that_has_seen_a_later_zxid_and_gives_others_a_stale_value(rule: Break) {
    let results = [Breaks::NONE, rule.into()].map(|break_it| {
        let mut it = Cluster::new(ZabConfig { break_it, ..quick(N1) }, 1);
        assert!(it.wait(1_000).isolate(N3).commit(N1, 1));
        (it.ask(ALICE, N3, Update::Read), it.read(N3), it.violates(Consistency::Sequential))
    });
    assert_eq!(results, [(None, Some(0), false), (Some(vec![Value::Int(0)]), Some(0), true)]);
}

#[test]
fn a_read_waits_for_its_clients_earlier_write() {
    let mut it = Cluster::new(quick(N1), 1);
    assert_eq!(it.wait(1_000).write(N2, 1).ask(ALICE, N2, Update::Read), Some(vec![Value::Int(1)]));
}

#[test]
fn a_sync_catches_up_with_the_leader() {
    let reads = [Reads::Local, Reads::Sync].map(|reads| {
        let mut it = Cluster::new(ZabConfig { reads, ..quick(N1) }, 1);
        assert!(it.wait(1_000).commit(N1, 1));
        it.read(N3)
    });
    assert_eq!(reads, [Some(0), Some(1)]);
}

/// ZOOKEEPER-1675, with ZooKeeper's own timeouts.
#[test]
fn a_sync_at_a_replaced_leader_is_stale_until_that_drops_its_clients() {
    let mut it = Cluster::new(ZabConfig { reads: Reads::Sync, highest_id: Some(1), ..ZabConfig::default() }, 1);
    assert!(it.wait(2_500).isolate(N1).write(N1, 2).wait_for(12_000, |it| it.leader() == Some(N3)));
    assert!(it.commit(N3, 1));
    assert_eq!((it.role(N1), it.read(N1)), (Some(Role::Leader), Some(0)));
    assert_eq!(it.wait(3_000).read(N1), None);
}

#[test]
fn the_longer_history_wins_and_the_higher_id_breaks_a_tie() {
    let winners = [true, false].map(|n3_lags| {
        let mut it = Cluster::new(quick(N1), 1);
        it.wait(1_000);
        if n3_lags {
            it.isolate(N3);
        }
        assert!(it.commit(N1, 1));
        it.heal().crash(N1).settle()[0]
    });
    assert_eq!(winners, [N2, N3]);
}

#[test]
fn an_old_leader_rejoins_by_trunc_or_once_the_new_epoch_has_commits_by_snap() {
    let results = [false, true].map(|has_commits| {
        let mut it = Cluster::new(quick(N1), 1);
        assert!(it.wait(1_000).commit(N1, 1));
        let [leader, ..] = it.isolate(N1).write(N1, 2).settle();
        assert!(!has_commits || it.commit(leader, 3));
        assert_eq!(it.heal().settle()[0], leader, "it deposes no leader");
        (it.measure("truncs", N1), it.measure("snaps", N1), it.read(N1))
    });
    assert_eq!(results, [(1, 0, Some(1)), (0, 1, Some(3))]);
}

#[test]
fn a_follower_gets_diff_unless_it_is_too_far_behind() {
    let results = [3, 2].map(|diff_limit| {
        let mut it = Cluster::new(ZabConfig { diff_limit, ..quick(N1) }, 1);
        assert!(it.wait(1_000).commit(N1, 1));
        assert!(it.wait(100).crash(N3).commit(N1, 2) && it.commit(N1, 3));
        (it.restart(N3).wait(1_000).measure("diffs", N3), it.read(N3))
    });
    assert_eq!(results, [(1, Some(3)), (0, Some(3))]);
}

#[test]
fn a_connection_outlasts_a_short_partition_and_resends_its_packets() {
    let mut it = Cluster::new(quick(N1), 1);
    it.wait(1_000).isolate(N3).write(N3, 2);
    assert!(it.commit(N1, 1));
    assert_eq!(
        (it.wait(100).heal().wait(500).read(N3), it.measure("snaps", N3) + it.measure("diffs", N3)),
        (Some(2), 1)
    );
}

#[test]
fn in_read_only_mode_a_node_without_a_quorum_serves_its_whole_log_and_no_write() {
    let results = [false, true].map(|read_only_mode| {
        let mut it = Cluster::new(ZabConfig { read_only_mode, ..quick(N1) }, 1);
        it.wait(1_000).isolate(N1).write(N1, 1).wait(2_000);
        (it.read(N1), it.commit(N1, 2), it.heal().wait(1_000).read(N1))
    });
    assert_eq!(results[0], (None, false, Some(0)));
    assert_eq!(results[1], (Some(1), false, Some(0)));
}
