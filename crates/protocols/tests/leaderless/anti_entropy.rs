//! The anti-entropy bandwidth limit applies to a node as a whole, however many peers sync with it at once.

use netsplit_protocols::leaderless::node::{AntiEntropy, Conflicts, LeaderlessConfig, LeaderlessMessage, Versions};
use netsplit_sim::base::SimDuration;
use netsplit_sim::data::Branch;
use netsplit_sim::protocol::Value;

use crate::support::replica_alone::{EffectList, Replica, sent};

/// A replica with a 1,000-byte value, which takes ten seconds to send at its bandwidth limit.
fn replica_with_a_large_value() -> Replica {
    let comparing = AntiEntropy { interval: SimDuration::from_secs(1), bytes_per_second: 100, depth: 0 };
    let config = LeaderlessConfig { anti_entropy: Some(comparing), ..LeaderlessConfig::default() };
    let mut replica = Replica::of_three(1, &config);
    let long = Value::Text("a".repeat(1_000).into());
    let versions = Versions::preloaded(Conflicts::LastWriterWins, false, &long);
    replica.receive(2, LeaderlessMessage::Repair { key: "page".into(), versions });
    replica.sync();
    replica
}

/// The number of keys in the sync messages sent.
fn keys_sent(effects: &EffectList) -> usize {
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
fn concurrent_syncs_share_the_bandwidth_limit() {
    let mut replica = replica_with_a_large_value();
    assert_eq!(keys_sent(&replica.receive(2, differs())), 1, "a leaf goes whole, however large it is");
    assert_eq!(keys_sent(&replica.receive(3, differs())), 0, "and whoever asks next waits until it is paid for");
    replica.advance_ms(5_000);
    assert_eq!(keys_sent(&replica.receive(3, differs())), 0, "half of it is");
    replica.advance_ms(6_000);
    assert_eq!(keys_sent(&replica.receive(3, differs())), 1, "all of it is");
}

#[test]
fn sync_replies_count_against_the_bandwidth_limit() {
    let mut replica = replica_with_a_large_value();
    let asked = || LeaderlessMessage::Sync { leaves: vec![0], cells: Vec::new(), is_answer: false };
    assert_eq!(keys_sent(&replica.receive(2, asked())), 1);
    assert_eq!(keys_sent(&replica.receive(3, asked())), 0);
}
