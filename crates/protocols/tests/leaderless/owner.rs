//! Keys with an owner, which alone takes their writes.

use netsplit_protocols::leaderless::node::{LeaderlessConfig, LeaderlessMessage, LeaderlessNote};
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::{Update, Value};

use crate::support::replica_alone::{Replica, notes, sent};

fn config() -> LeaderlessConfig {
    LeaderlessConfig { r: 1, w: 1, one_owner: true, ..LeaderlessConfig::default() }
}

/// One of the three replicas: the owner of the key that is asked for, or one that is not.
fn replica(is_owner: bool) -> (Replica, NodeId) {
    let owner = Replica::of_three(1, &config()).process.owner(&"page".into()).expect("the key has an owner");
    let other = if owner == NodeId(1) { 2 } else { 1 };
    (Replica::of_three(if is_owner { owner.0 } else { other }, &config()), owner)
}

#[test]
fn a_write_is_forwarded_to_the_owner_and_rejected_if_it_is_unreachable() {
    let (mut other, owner) = replica(false);
    let write = || Update::Write(Value::Int(1));
    let handed = sent(&other.request(write()));
    assert!(matches!(handed[..], [(to, LeaderlessMessage::Forward(_), _)] if to == owner.0), "{handed:?}");
    other.advance_ms(2_000);
    other.fire_gossip_timer();
    let effects = other.request(write());
    let is_refusal =
        |note: &LeaderlessNote| matches!(note, LeaderlessNote::OwnerAway { owner: away, .. } if *away == owner);
    assert!(sent(&effects).is_empty() && notes(&effects).iter().any(is_refusal), "{effects:?}");
}

#[test]
fn the_owner_persists_a_write_before_replicating_it() {
    let (mut owner, _) = replica(true);
    let sent = sent(&owner.request(Update::Write(Value::Int(1))));
    assert_eq!(sent.len(), 2);
    assert!(sent.iter().all(|(_, body, waits)| matches!(body, LeaderlessMessage::Put { .. }) && *waits), "{sent:?}");
}
