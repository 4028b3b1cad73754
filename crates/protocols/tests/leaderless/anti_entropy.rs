//! What a node may send for comparisons is the node's, however many of the others compare with it at once.

use netsplit_protocols::leaderless::node::{AntiEntropy, Conflicts, LeaderlessConfig, LeaderlessMessage, Versions};
use netsplit_sim::base::SimDuration;
use netsplit_sim::data::Branch;
use netsplit_sim::protocol::Value;

use crate::support::replica_alone::{Outcome, Replica, sent};

/// A value of a thousand bytes takes ten seconds at this rate.
fn replica_with_a_lot_to_say() -> Replica {
    let comparing = AntiEntropy { interval: SimDuration::from_secs(1), bytes_per_second: 100, depth: 0 };
    let config = LeaderlessConfig { anti_entropy: Some(comparing), ..LeaderlessConfig::default() };
    let mut replica = Replica::of_three(1, &config);
    let long = Value::Text("a".repeat(1_000).into());
    let versions = Versions::preloaded(Conflicts::LastWriterWins, false, &long);
    replica.hear(2, LeaderlessMessage::Repair { key: "page".into(), versions });
    replica.sync();
    replica
}

/// How many keys leave for another when it has said that its tree differs.
fn keys_sent(effects: &Outcome) -> usize {
    let cells = |body: LeaderlessMessage| match body {
        LeaderlessMessage::Sync { cells, .. } => cells.len(),
        _ => 0,
    };
    sent(effects).into_iter().map(|(_, body, _)| cells(body)).sum()
}

fn differs() -> LeaderlessMessage {
    LeaderlessMessage::Differ { branches: vec![Branch::ROOT] }
}

#[test]
fn two_who_compare_at_once_share_what_may_be_sent() {
    let mut replica = replica_with_a_lot_to_say();
    assert_eq!(keys_sent(&replica.hear(2, differs())), 1, "a leaf goes whole, however large it is");
    assert_eq!(keys_sent(&replica.hear(3, differs())), 0, "and whoever asks next waits until it is paid for");
    replica.pass(5_000);
    assert_eq!(keys_sent(&replica.hear(3, differs())), 0, "half of it is");
    replica.pass(6_000);
    assert_eq!(keys_sent(&replica.hear(3, differs())), 1, "all of it is");
}

#[test]
fn what_is_sent_in_answer_counts_as_well() {
    let mut replica = replica_with_a_lot_to_say();
    let asked = || LeaderlessMessage::Sync { leaves: vec![0], cells: Vec::new(), is_answer: false };
    assert_eq!(keys_sent(&replica.hear(2, asked())), 1);
    assert_eq!(keys_sent(&replica.hear(3, asked())), 0);
}
