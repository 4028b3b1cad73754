//! Links that hold their messages, with each of the library's protocols.

use netsplit_session::lesson::{Scenario, System};
use netsplit_session::session::{Replay, ScenarioRef, Session, link};
use netsplit_sim::base::{Endpoint, NodeId, SimDuration};
use netsplit_sim::sim::{Command, Extra, HeldMessage, Kind, LinkSpec};
use netsplit_test_assets::scenarios;

/// For each protocol whose nodes send each other messages, a bundled scenario with its faults taken out.
fn examples() -> Vec<Scenario> {
    let all = scenarios();
    let example = |name: &str| {
        let fits = |it: &&Scenario| it.system.name() == name && it.stores.is_none() && it.world.nodes >= 3;
        let mut scenario = Scenario { faults: None, ..all.iter().find(fits).expect(name).clone() };
        scenario.world.schedule.retain(|(_, command)| matches!(command, Command::Invoke { .. }));
        scenario
    };
    System::RELEASED_NAMES.iter().copied().filter(|name| *name != "redlock").map(example).collect()
}

fn wait(session: &mut Session, ms: u64) {
    session.advance(session.now().time + SimDuration::from_millis(ms));
}

/// A run that has held everything until one link holds two messages, and the newer of those.
fn holding(scenario: &Scenario) -> (Session, HeldMessage) {
    let mut session = Session::new(scenario, scenario.seed).expect("it can run");
    session.apply(Extra::HoldAll(true)).expect("it is always possible");
    for _ in 0..200 {
        wait(&mut session, 100);
        let held = session.cluster().held_messages();
        let has_another = |at: &usize| held[..*at].iter().any(|it| (it.from, it.to) == (held[*at].from, held[*at].to));
        if let Some(at) = (0..held.len()).find(has_another) {
            return (session, HeldMessage { from: held[at].from, to: held[at].to, older: 1 });
        }
    }
    panic!("{}: no link holds two messages", scenario.id);
}

/// How many messages between nodes have arrived, and how many were dropped.
fn fates(session: &Session) -> (usize, usize) {
    let are_nodes = |from: Endpoint, to: Endpoint| from.node().and(to.node()).is_some();
    let kinds = || session.cluster().records().map(|record| record.kind);
    (
        kinds().filter(|kind| matches!(kind, Kind::Delivered { from, to, .. } if are_nodes(*from, *to))).count(),
        kinds().filter(|kind| matches!(kind, Kind::Dropped { from, to, .. } if are_nodes(*from, *to))).count(),
    )
}

#[test]
fn only_the_message_that_is_picked_arrives_or_is_lost() {
    for scenario in examples() {
        let (mut session, newer) = holding(&scenario);
        assert_eq!(fates(&session), (0, 0), "{}", scenario.id);
        let on_link = |session: &Session| -> Vec<_> {
            let held = session.cluster().held_messages().into_iter();
            held.filter(|it| (it.from, it.to) == (newer.from, newer.to)).map(|it| it.message).collect()
        };
        let before = on_link(&session);
        session.apply(Extra::Deliver(newer)).expect("it is held");
        wait(&mut session, 20);
        assert!(on_link(&session).contains(&before[0]) && !on_link(&session).contains(&before[1]), "{}", scenario.id);
        session.apply(Extra::Drop(HeldMessage { older: 0, ..newer })).expect("it is held");
        assert_eq!(fates(&session), (1, 1), "{}", scenario.id);
        assert!(session.apply(Extra::Deliver(HeldMessage { older: 9_999, ..newer })).is_err());
    }
}

#[test]
fn a_link_that_stops_holding_delivers_what_it_held_and_the_others_go_on() {
    for scenario in examples() {
        let (mut session, newer) = holding(&scenario);
        session.apply(Extra::Hold { link: LinkSpec::both(newer.from, newer.to), on: false }).expect("the link exists");
        wait(&mut session, 20);
        assert!(fates(&session).0 >= 2, "{}", scenario.id);
        assert!(session.cluster().held_messages().iter().all(|it| (it.from, it.to) != (newer.from, newer.to)));
        assert!(!session.cluster().held_links().is_empty());
        let missing = Extra::Hold { link: LinkSpec::both(NodeId(1), NodeId(scenario.world.nodes + 1)), on: true };
        assert!(session.apply(missing).is_err());
    }
}

#[test]
fn a_share_link_and_a_seek_repeat_the_run() {
    for scenario in examples() {
        let (mut session, newer) = holding(&scenario);
        for extra in [Extra::Deliver(newer), Extra::DeliverAll, Extra::HoldAll(false)] {
            session.apply(extra).expect("it is possible");
            wait(&mut session, 50);
        }
        let (end, hash) = (session.now(), session.trace_hash());
        let record = link::decode(&link::encode_whole(&session.record(ScenarioRef::Named(scenario.id.clone()))));
        let replayed = Session::replay(&scenario, &record.expect("the link opens")).expect("it replays");
        session.seek_moment(Default::default());
        session.seek_moment(end);
        assert_eq!([replayed.trace_hash(), session.trace_hash()], [hash; 2], "{}", scenario.id);
    }
}

#[test]
fn a_replay_with_other_settings_skips_a_message_that_is_missing() {
    let scenario = examples().remove(0);
    let (mut session, newer) = holding(&scenario);
    session.apply(Extra::Deliver(newer)).expect("it is held");
    let mut record = session.record(ScenarioRef::Named(scenario.id.clone()));
    record.commands[1].1 = Extra::Deliver(HeldMessage { older: 99, ..newer }).into();
    let mut replay = Replay::new(&scenario, record).expect("it can run");
    assert!(replay.advance_some(u64::MAX).is_err());
    assert!(replay.advance_changed(u64::MAX).expect("only a message is missing"));
    assert_eq!(replay.skipped_count(), 1);
}
