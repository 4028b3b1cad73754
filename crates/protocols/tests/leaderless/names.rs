//! A name is given once: a write that its replica names leaves when the name is on the disk, and a new disk brings a new name. A
//! stamp needs no such wait.

use netsplit_protocols::leaderless::node::{Break, Conflicts, LeaderlessConfig, LeaderlessMessage, Versions};
use netsplit_sim::data::Text;
use netsplit_sim::protocol::{Element, Update, Value};

use crate::support::replica_alone::{Outcome, Replica, letters, sent};

/// Whether the writes that leave wait for the disk.
fn waits(conflicts: Conflicts, update: Update, broken: &[Break]) -> Vec<bool> {
    let break_it = broken.iter().copied().collect();
    let config = LeaderlessConfig { conflicts, break_it, ..LeaderlessConfig::default() };
    let effects = Replica::of_three(1, &config).asked(update);
    let is_put = |body: &LeaderlessMessage| matches!(body, LeaderlessMessage::Put { .. });
    sent(&effects).into_iter().filter(|(_, body, _)| is_put(body)).map(|(.., waits)| waits).collect()
}

#[test]
fn a_write_waits_for_its_name() {
    assert_eq!(waits(Conflicts::Siblings, Update::Write(Value::Int(1)), &[]), [true, true]);
    assert_eq!(waits(Conflicts::Counter, Update::Add(1), &[]), [true, true]);
    assert_eq!(waits(Conflicts::Set, Update::Include(Element::Int(1)), &[]), [true, true]);
}

#[test]
fn a_stamp_is_no_name() {
    assert_eq!(waits(Conflicts::LastWriterWins, Update::Write(Value::Int(1)), &[]), [false, false]);
}

#[test]
fn with_the_rule_off_it_leaves_at_once() {
    let broken = [Break::NameBeforePersisting];
    assert_eq!(waits(Conflicts::Siblings, Update::Write(Value::Int(1)), &broken), [false, false]);
}

/// Loses its disk, and hears from the others that they hold nothing: what it had written was deleted and purged meanwhile.
fn erase(replica: &mut Replica) {
    replica.pass(1_000);
    let asked = sent(&replica.erase()).into_iter().find_map(|(_, body, _)| match body {
        LeaderlessMessage::CatchUp { since, .. } => Some(since),
        _ => None,
    });
    let since = asked.expect("it asks the others");
    for other in [2, 3] {
        let (after, cells) = (None, Vec::new());
        replica.hear(other, LeaderlessMessage::CatchUpPart { since, after, cells, is_last: true, is_whole: true });
        replica.sync();
    }
}

/// What a write sends to the others.
fn put(effects: &Outcome) -> Option<Versions> {
    sent(effects).into_iter().find_map(|(_, body, _)| match body {
        LeaderlessMessage::Put { versions, .. } => Some(versions),
        _ => None,
    })
}

#[test]
fn no_name_comes_again_with_a_new_disk() {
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
        let mut elsewhere = Versions::none(conflicts, false);
        for update in updates {
            elsewhere.merge(&put(&replica.asked(update)).expect("it writes itself"));
            erase(&mut replica);
        }
        assert_eq!(elsewhere.resolved(conflicts), expected, "who has all three keeps all three");
    }
}

#[test]
fn no_letter_gets_the_name_of_another_with_a_new_disk() {
    let mut replica =
        Replica::of_three(1, &LeaderlessConfig { conflicts: Conflicts::Text, ..LeaderlessConfig::default() });
    let mut elsewhere = Text::new();
    for letter in ["a", "b", "c"] {
        elsewhere.receive_all(letters(&replica.types(0, 0, letter), 2));
        erase(&mut replica);
    }
    assert_eq!(elsewhere.letters().len(), 3, "{}", elsewhere.text());
}

#[test]
fn without_a_name_left_it_hands_changes_on() {
    let config = LeaderlessConfig { conflicts: Conflicts::Counter, ..LeaderlessConfig::default() };
    let mut replica = Replica::of_three(1, &config);
    (0..16).for_each(|_| erase(&mut replica));
    assert!(put(&replica.asked(Update::Add(1))).is_some());
    erase(&mut replica);
    let effects = replica.asked(Update::Add(1));
    assert!(matches!(sent(&effects)[..], [(2 | 3, LeaderlessMessage::Forward(_), _)]), "{effects:?}");
}
