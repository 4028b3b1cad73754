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
fn a_write_goes_to_the_owner_and_is_refused_without_it() {
    let (mut other, owner) = replica(false);
    let write = || Update::Write(Value::Int(1));
    let handed = sent(&other.asked(write()));
    assert!(matches!(handed[..], [(to, LeaderlessMessage::Forward(_), _)] if to == owner.0), "{handed:?}");
    other.pass(2_000);
    other.gossips();
    let effects = other.asked(write());
    let is_refusal =
        |note: &LeaderlessNote| matches!(note, LeaderlessNote::OwnerAway { owner: away, .. } if *away == owner);
    assert!(sent(&effects).is_empty() && notes(&effects).iter().any(is_refusal), "{effects:?}");
}

#[test]
fn the_owner_sends_no_write_that_it_could_forget() {
    let (mut owner, _) = replica(true);
    let sent = sent(&owner.asked(Update::Write(Value::Int(1))));
    assert_eq!(sent.len(), 2);
    assert!(sent.iter().all(|(_, body, waits)| matches!(body, LeaderlessMessage::Put { .. }) && *waits), "{sent:?}");
}
