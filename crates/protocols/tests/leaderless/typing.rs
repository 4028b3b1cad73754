//! Collaborative text on leaderless replicas: an edit applies locally at once, is replicated when it is durable, and is
//! resent until the peers acknowledge it.

use netsplit_protocols::leaderless::node::{
    ArrivalPath, Conflicts, LeaderlessConfig, LeaderlessMessage, LeaderlessNote,
};
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::{Effect, Key, Refusal, Reply, Update, Value};

use crate::support::replica_alone::{EffectList, Replica, acknowledged, notes, sent, text_changes_sent};

fn settings() -> LeaderlessConfig {
    LeaderlessConfig { conflicts: Conflicts::Text, ..LeaderlessConfig::default() }
}

fn page() -> Key {
    "page".into()
}

/// Delivers the messages addressed to node `number` to the replica `to`, and returns its effects.
fn deliver(to: &mut Replica, from: u8, effects: &EffectList, number: u8) -> EffectList {
    let mut answers = EffectList::new();
    for (whom, body, _) in sent(effects) {
        if whom == number {
            answers.extend(to.receive(from, body));
        }
    }
    answers
}

fn has_hint_note(effects: &EffectList) -> bool {
    notes(effects).iter().any(|note| matches!(note, LeaderlessNote::HintKept { .. }))
}

#[test]
fn an_edit_applies_at_once_and_is_replicated_when_durable() {
    let mut n1 = Replica::of_three(1, &settings());
    let effects = n1.type_text(0, 0, "hi");
    assert_eq!(n1.page_text(), "hi");
    assert_eq!(notes(&effects), [LeaderlessNote::Typed { key: page(), typed: 2, struck: 0 }]);
    let waits: Vec<(u8, bool)> = sent(&effects).into_iter().map(|(to, _, waits)| (to, waits)).collect();
    assert_eq!(waits, [(2, true), (3, true)], "a crash before then must not give the names of these letters again");
    let replaced = n1.type_text(1, 1, "ey");
    assert_eq!(n1.page_text(), "hey");
    assert_eq!(notes(&replaced), [LeaderlessNote::Typed { key: page(), typed: 2, struck: 1 }]);
}

#[test]
fn peers_apply_an_edit_and_acknowledge_it() {
    let (mut n1, mut n2) = (Replica::of_three(1, &settings()), Replica::of_three(2, &settings()));
    let typed = n1.type_text(0, 0, "hi");
    let answer = deliver(&mut n2, 1, &typed, 2);
    assert_eq!(n2.page_text(), "hi");
    let merged = notes(&answer);
    assert!(
        matches!(&merged[..], [LeaderlessNote::Merged { from: NodeId(1), way: ArrivalPath::Typing, .. }]),
        "one account of all that came: {merged:?}"
    );
    let seen = acknowledged(&answer).expect("it says what it has");
    let done = n1.receive(2, LeaderlessMessage::LettersAck { key: page(), seen });
    assert!(notes(&done).is_empty(), "that a message has arrived is no news");
    assert!(n1.process.hints().all(|(home, ..)| home == NodeId(3)), "n3 has not said anything yet");
}

#[test]
fn unacknowledged_edits_are_resent_with_later_ones() {
    let (mut n1, mut n2) = (Replica::of_three(1, &settings()), Replica::of_three(2, &settings()));
    n1.type_text(0, 0, "a");
    let second = n1.type_text(1, 0, "b");
    assert_eq!(text_changes_sent(&second, 2).len(), 2, "n2 is not known to have the first");
    n1.advance_ms(100);
    assert!(!has_hint_note(&n1.fire_handoff_timer()), "a message may take so long");
    n1.advance_ms(100);
    let again = n1.fire_handoff_timer();
    assert!(has_hint_note(&again), "n2 has missed it");
    let answer = deliver(&mut n2, 1, &again, 2);
    assert_eq!(n2.page_text(), "ab");
    let seen = acknowledged(&answer).expect("it says what it has");
    let done = n1.receive(2, LeaderlessMessage::LettersAck { key: page(), seen });
    assert_eq!(notes(&done), [LeaderlessNote::HintDelivered { home: NodeId(2), key: page() }]);
    assert_eq!(text_changes_sent(&n1.type_text(2, 0, "c"), 2).len(), 1, "n2 has the others");
}

#[test]
fn a_partial_acknowledgement_keeps_the_hint() {
    let (mut n1, mut n2) = (Replica::of_three(1, &settings()), Replica::of_three(2, &settings()));
    let first = n1.type_text(0, 0, "a");
    let seen = acknowledged(&deliver(&mut n2, 1, &first, 2)).expect("it says what it has");
    n1.type_text(1, 0, "b");
    n1.receive(2, LeaderlessMessage::LettersAck { key: page(), seen });
    assert!(n1.process.hints().any(|(home, ..)| home == NodeId(2)));
    assert_eq!(text_changes_sent(&n1.fire_handoff_timer(), 2).len(), 1, "only b is missing");
}

#[test]
fn replicated_characters_keep_their_ids_after_a_crash() {
    let (mut n1, mut n2) = (Replica::of_three(1, &settings()), Replica::of_three(2, &settings()));
    let typed = n1.type_text(0, 0, "kept ");
    n1.sync();
    deliver(&mut n2, 1, &typed, 2);
    n1.type_text(5, 0, "lost");
    n1.restart();
    assert_eq!(n1.page_text(), "kept ", "what had not reached the disk is gone");
    let again = n1.type_text(5, 0, "new");
    deliver(&mut n2, 1, &again, 2);
    assert_eq!([n1.page_text(), n2.page_text()], ["kept new", "kept new"]);
}

#[test]
fn a_node_without_the_text_rejects_edits() {
    let mut n1 = Replica::of_three(1, &LeaderlessConfig::default());
    assert_eq!(notes(&n1.type_text(0, 0, "a")), [LeaderlessNote::NoText { key: page() }]);
    let away = settings();
    let mut all: Vec<Replica> =
        (1..=3).map(|id| Replica::of_three(id, &LeaderlessConfig { n: 1, ..away.clone() })).collect();
    let takes: Vec<bool> = all.iter_mut().map(|replica| replica.type_text(0, 0, "a").len() > 1).collect();
    assert_eq!(takes.iter().filter(|takes| **takes).count(), 1, "one of them is its only replica");
}

#[test]
fn clients_cannot_write_a_text_as_a_whole() {
    let mut n1 = Replica::of_three(1, &settings());
    let effects = n1.request(Update::Write(Value::Text("all new".into())));
    let refused =
        |effect: &Effect<_>| matches!(effect, Effect::Reply { reply: Reply::Refused(Refusal::WrongType), .. });
    assert!(effects.iter().any(refused), "{effects:?}");
}
