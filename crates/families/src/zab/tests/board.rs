//! What the board shows of elections, synchronizations and crashes.

use netsplit_sim::base::NodeId;
use netsplit_view::facts::SeenBy;
use netsplit_view::facts::phase_board::EntryState::{self, Committed, Logged, Snapshot, Truncated};
use netsplit_view::facts::phase_board::PhaseRow;

use super::schedules::quick;
use crate::scripted::{Cluster, NODES};
use crate::zab::board::phase_board;

const N1: NodeId = NODES[0];
const N2: NodeId = NODES[1];
const N3: NodeId = NODES[2];

fn row(it: &Cluster, node: NodeId) -> PhaseRow {
    let mut rows = phase_board(it.world(), SeenBy::Observer).rows.into_iter();
    rows.find(|row| row.node == node).expect("the observer sees every node")
}

#[track_caller]
fn assert_history(it: &Cluster, node: NodeId, expected: &[(&str, EntryState)]) {
    let entries = row(it, node).entries;
    assert_eq!(entries.iter().map(|it| (it.id.as_str(), it.state)).collect::<Vec<_>>(), expected);
}

/// n3 has committed 1:1, and was cut off with 1:2. n2 leads epoch 2.
fn with_deposed_leader() -> Cluster {
    let mut it = Cluster::new(quick(N3), 1);
    assert!(it.wait(1_000).commit(N3, 1));
    assert_eq!(it.wait(100).isolate(N3).write(N3, 2).wait(2_000).leader(), Some(N2));
    it
}

#[test]
fn a_leader_and_a_follower_pass_through_the_phases_in_order() {
    let expected = [
        (N3, ["vote n3", "waiting", "epoch 1", "0 of 3", "1 of 3", "leader"], [1, 2, 2, 3, 3, 4]),
        (N1, ["vote n1", "vote n3", "waiting", "waiting", "SNAP", "follower"], [1, 1, 2, 3, 3, 4]),
    ];
    for (node, words, phases) in expected {
        let mut it = Cluster::new(quick(N3), 1);
        for (word, phase) in words.into_iter().zip(phases) {
            let is_there = |it: &Cluster| {
                let progress = row(it, node).progress;
                progress.len() == phase && progress[phase - 1] == word
            };
            assert!(it.wait_for(1_000, is_there), "{node} never shows {word} in phase {phase}");
        }
        assert_eq!(row(&it, node).epoch, 1);
    }
}

#[test]
fn a_truncated_transaction_stays_in_view_until_the_history_grows() {
    let mut it = with_deposed_leader();
    assert_eq!(row(&it, N3).progress, ["vote n3"]);
    assert_history(&it, N3, &[("1:1", Committed), ("1:2", Logged)]);
    assert_eq!(row(it.heal().wait(1_000), N3).progress, ["vote n2", "epoch 2", "TRUNC", "follower"]);
    assert_history(&it, N3, &[("1:1", Committed), ("1:2", Truncated)]);
    assert!(it.commit(N2, 3));
    assert_history(it.wait(100), N3, &[("1:1", Committed), ("2:1", Committed)]);
    assert_eq!(row(&it, N1).summary, "DIFF");
}

#[test]
fn a_snapshot_replaces_the_history() {
    let mut it = with_deposed_leader();
    assert!(it.commit(N2, 3));
    assert_eq!(row(it.heal().wait(1_000), N3).summary, "SNAP");
    assert_history(&it, N3, &[("2:1", Snapshot)]);
}

#[test]
fn a_node_that_is_down_shows_its_disk_and_a_viewpoint_only_itself() {
    let mut it = with_deposed_leader();
    assert!(it.crash(N3).commit(N2, 3));
    assert_eq!((row(&it, N3).progress.len(), row(&it, N3).epoch), (0, 1));
    assert_history(&it, N3, &[("1:1", Committed), ("1:2", Logged)]);
    assert_eq!(phase_board(it.world(), SeenBy::Node(N1)).rows, [row(&it, N1)]);
}
