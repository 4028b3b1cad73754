//! A dot (a replica's id and counter) is never reused: a write is replicated only once its dot is durable, and a
//! replica with a new disk gets a new id. Timestamped writes don't need to wait.

use netsplit_protocols::leaderless::node::{Break, Conflicts, LeaderlessConfig, LeaderlessMessage, Versions};
use netsplit_sim::data::Text;
use netsplit_sim::protocol::{Element, Update, Value};

use crate::support::replica_alone::{EffectList, Replica, sent, text_changes_sent};

/// For each replication message of an update, whether it waits for the disk.
fn waits(conflicts: Conflicts, update: Update, broken: &[Break]) -> Vec<bool> {
    let break_it = broken.iter().copied().collect();
    let config = LeaderlessConfig { conflicts, break_it, ..LeaderlessConfig::default() };
    let effects = Replica::of_three(1, &config).request(update);
    let is_put = |body: &LeaderlessMessage| matches!(body, LeaderlessMessage::Put { .. });
    sent(&effects).into_iter().filter(|(_, body, _)| is_put(body)).map(|(.., waits)| waits).collect()
}

#[test]
fn a_write_is_replicated_only_once_its_dot_is_durable() {
    assert_eq!(waits(Conflicts::Siblings, Update::Write(Value::Int(1)), &[]), [true, true]);
    assert_eq!(waits(Conflicts::Counter, Update::Add(1), &[]), [true, true]);
    assert_eq!(waits(Conflicts::Set, Update::Include(Element::Int(1)), &[]), [true, true]);
}

#[test]
fn a_timestamped_write_is_replicated_at_once() {
    assert_eq!(waits(Conflicts::LastWriterWins, Update::Write(Value::Int(1)), &[]), [false, false]);
}

#[test]
fn with_the_rule_off_a_write_is_replicated_at_once() {
    let broken = [Break::NameBeforePersisting];
    assert_eq!(waits(Conflicts::Siblings, Update::Write(Value::Int(1)), &broken), [false, false]);
}

/// Wipes the replica and completes its catch-up from peers that hold nothing, as if its writes had been deleted and
/// purged.
fn erase(replica: &mut Replica) {
    replica.advance_ms(1_000);
    let asked = sent(&replica.erase()).into_iter().find_map(|(_, body, _)| match body {
        LeaderlessMessage::CatchUp { since, .. } => Some(since),
        _ => None,
    });
    let since = asked.expect("it asks the others");
    for other in [2, 3] {
        let (after, cells) = (None, Vec::new());
        replica.receive(other, LeaderlessMessage::CatchUpPart { since, after, cells, is_last: true, is_whole: true });
        replica.sync();
    }
}

/// What a write sends to the others.
fn put(effects: &EffectList) -> Option<Versions> {
    sent(effects).into_iter().find_map(|(_, body, _)| match body {
        LeaderlessMessage::Put { versions, .. } => Some(versions),
        _ => None,
    })
}

#[test]
fn no_dot_is_reused_after_a_disk_wipe() {
    let (one, two, three) = (Element::Int(1), Element::Int(2), Element::Int(3));
    let write = |number| Update::Write(Value::Int(number));
    let all = Value::List(vec![one.clone(), two.clone(), three.clone()]);
    let cases = [
        (Conflicts::Siblings, [write(1), write(2), write(3)], vec![Value::Int(1), Value::Int(2), Value::Int(3)]),
        (Conflicts::Counter, [Update::Add(1), Update::Add(1), Update::Add(1)], vec![Value::Int(3)]),
        (Conflicts::Set, [one, two, three].map(Update::Include), vec![all]),
    ];
    for (conflicts, updates, expected) in cases {
        let config = LeaderlessConfig { conflicts, ..LeaderlessConfig::default() };
        let mut replica = Replica::of_three(1, &config);
        let mut elsewhere = Versions::empty(conflicts, false);
        for update in updates {
            elsewhere.merge(&put(&replica.request(update)).expect("it writes itself"));
            erase(&mut replica);
        }
        assert_eq!(elsewhere.resolved(conflicts), expected, "who has all three keeps all three");
    }
}

#[test]
fn no_character_id_is_reused_after_a_disk_wipe() {
    let mut replica =
        Replica::of_three(1, &LeaderlessConfig { conflicts: Conflicts::Text, ..LeaderlessConfig::default() });
    let mut elsewhere = Text::new();
    for letter in ["a", "b", "c"] {
        elsewhere.receive_all(text_changes_sent(&replica.type_text(0, 0, letter), 2));
        erase(&mut replica);
    }
    assert_eq!(elsewhere.letters().len(), 3, "{}", elsewhere.text());
}

#[test]
fn a_replica_that_has_run_out_of_ids_forwards_writes() {
    let config = LeaderlessConfig { conflicts: Conflicts::Counter, ..LeaderlessConfig::default() };
    let mut replica = Replica::of_three(1, &config);
    (0..16).for_each(|_| erase(&mut replica));
    assert!(put(&replica.request(Update::Add(1))).is_some());
    erase(&mut replica);
    let effects = replica.request(Update::Add(1));
    assert!(matches!(sent(&effects)[..], [(2 | 3, LeaderlessMessage::Forward(_), _)]), "{effects:?}");
}
