//! The facts that lesson claims can use. Each is shown to be both true and false in a run where that is obvious.

use netsplit_check::Facts;
use netsplit_session::lesson::{ClaimedOutcome, Comparison, Fact, FactContext, highest_term};
use netsplit_session::session::Session;
use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimTime};
use netsplit_sim::protocol::{Key, Value};
use netsplit_sim::sim::{Command, LinkSpec};

const ALICE: ClientId = ClientId(0);

fn n(number: u8) -> NodeId {
    NodeId(number)
}

/// The run of the zombie leader lesson, once n1 leads.
fn session() -> Session {
    let lesson =
        netsplit_test_assets::read_lesson(&netsplit_test_support::root().join("assets/lessons/zombie-leader.md"))
            .expect("the lesson can be read");
    let mut session = Session::new(&lesson.scenario, lesson.scenario.seed).expect("the scenario can run");
    session.advance(SimTime::from_secs(1));
    assert!(fact_holds(&session, &Fact::Leads(n(1))));
    session
}

fn fact_holds(session: &Session, fact: &Fact) -> bool {
    fact.holds(&FactContext::without_invariants(session.cluster(), 0))
}

fn apply(session: &mut Session, command: &Command) {
    session.apply(command).expect("the command can be carried out");
}

fn sides(groups: &[&[u8]]) -> Vec<Vec<NodeId>> {
    groups.iter().map(|group| group.iter().copied().map(NodeId).collect()).collect()
}

fn partition(groups: &[&[u8]]) -> Command {
    let ends = |group: Vec<NodeId>| group.into_iter().map(Endpoint::Node).collect();
    Command::Partition { groups: sides(groups).into_iter().map(ends).collect() }
}

fn write(session: &mut Session, value: i64) {
    let update = netsplit_sim::protocol::Update::Write(Value::Int(value));
    let operation = netsplit_sim::protocol::Operation { key: Key::from("x"), update };
    apply(session, &Command::Invoke { client: ALICE, operation, contact: None });
}

fn advance_ms(session: &mut Session, ms: u64) {
    let to = SimTime(session.now().time.0 + ms * 1_000);
    session.advance(to);
}

#[test]
fn sides_match_reachability_exactly() {
    let mut session = session();
    let two_and_three = Fact::Sides(sides(&[&[1, 2], &[3, 4, 5]]));
    assert!(fact_holds(&session, &Fact::Sides(sides(&[&[1, 2, 3, 4, 5]]))));
    assert!(!fact_holds(&session, &two_and_three));
    apply(&mut session, &partition(&[&[1, 2], &[3, 4, 5]]));
    assert!(fact_holds(&session, &two_and_three));
    assert!(fact_holds(&session, &Fact::Sides(sides(&[&[5, 3, 4], &[2, 1]]))), "order does not matter");
    assert!(!fact_holds(&session, &Fact::Sides(sides(&[&[1], &[2], &[3, 4, 5]]))), "finer");
    assert!(!fact_holds(&session, &Fact::Sides(sides(&[&[1, 2, 3, 4, 5]]))), "coarser");
    assert!(fact_holds(&session, &Fact::SideSizes(vec![3, 2])));
    assert!(!fact_holds(&session, &Fact::SideSizes(vec![4, 1])));
    apply(&mut session, &Command::Heal(LinkSpec::one_way(n(1), n(3))));
    assert!(!fact_holds(&session, &two_and_three), "one direction of one link is enough to be no side");
    apply(&mut session, &Command::Cut(LinkSpec::one_way(n(1), n(3))));
    apply(&mut session, &Command::Cut(LinkSpec::one_way(n(4), n(5))));
    assert!(!fact_holds(&session, &two_and_three), "a side must be whole both ways");
    assert!(!fact_holds(&session, &Fact::SideSizes(vec![3, 2])));
}

#[test]
fn a_cut_and_an_isolated_endpoint_are_seen_in_each_direction() {
    let mut session = session();
    let both = Fact::Cut(LinkSpec::both(n(1), n(2)));
    apply(&mut session, &Command::Cut(LinkSpec::one_way(n(1), n(2))));
    assert!(fact_holds(&session, &Fact::Cut(LinkSpec::one_way(n(1), n(2)))));
    assert!(!fact_holds(&session, &Fact::Cut(LinkSpec::one_way(n(2), n(1)))));
    assert!(!fact_holds(&session, &both));
    apply(&mut session, &Command::Cut(LinkSpec::one_way(n(2), n(1))));
    assert!(fact_holds(&session, &both));
    for end in [Endpoint::Node(n(4)), Endpoint::Client(ALICE)] {
        assert!(!fact_holds(&session, &Fact::Isolated(end)));
        apply(&mut session, &Command::Isolate(end));
        assert!(fact_holds(&session, &Fact::Isolated(end)));
    }
    apply(&mut session, &Command::Heal(LinkSpec::one_way(n(4), n(5))));
    assert!(!fact_holds(&session, &Fact::Isolated(Endpoint::Node(n(4)))), "one direction of one link is enough");
}

#[test]
fn operations_are_told_apart_by_number() {
    let mut session = session();
    let outcome = |nth, is| Fact::Outcome { client: ALICE, nth, is };
    assert!(!fact_holds(&session, &outcome(1, ClaimedOutcome::Open)), "not invoked");
    write(&mut session, 1);
    assert!(fact_holds(&session, &outcome(1, ClaimedOutcome::Open)));
    advance_ms(&mut session, 500);
    assert!(
        fact_holds(&session, &outcome(1, ClaimedOutcome::Ok))
            && !fact_holds(&session, &outcome(1, ClaimedOutcome::Open))
    );
    apply(&mut session, &partition(&[&[1, 2], &[3, 4, 5]]));
    write(&mut session, 2);
    advance_ms(&mut session, 500);
    assert!(
        fact_holds(&session, &outcome(2, ClaimedOutcome::Unknown))
            && fact_holds(&session, &outcome(1, ClaimedOutcome::Ok))
    );
    assert!(
        !fact_holds(&session, &outcome(2, ClaimedOutcome::Ok))
            && !fact_holds(&session, &outcome(3, ClaimedOutcome::Open))
    );
}

#[test]
fn an_update_is_held_before_it_is_committed_and_until_it_is_overwritten() {
    let mut session = session();
    let held = |node: Option<u8>| Fact::Holds { node: node.map(NodeId), key: Key::from("x"), value: Value::Int(2) };
    apply(&mut session, &partition(&[&[1, 2], &[3, 4, 5]]));
    assert!(!fact_holds(&session, &held(None)));
    write(&mut session, 2);
    advance_ms(&mut session, 200);
    assert!(
        fact_holds(&session, &held(Some(1)))
            && fact_holds(&session, &held(Some(2)))
            && fact_holds(&session, &held(None))
    );
    assert!(!fact_holds(&session, &held(Some(3))));
    advance_ms(&mut session, 2_000);
    apply(&mut session, &Command::HealAll);
    advance_ms(&mut session, 2_000);
    assert!(!fact_holds(&session, &held(None)), "overwritten");
}

#[test]
fn elections_count_from_the_start_of_the_span_and_running_excludes_paused_nodes() {
    let mut session = session();
    let began = highest_term(session.cluster());
    let elections = |session: &Session, count| {
        Fact::Elections(Comparison::exactly(count)).holds(&FactContext::without_invariants(session.cluster(), began))
    };
    let running = |count| Fact::Running(Comparison::exactly(count));
    assert!(elections(&session, 0) && fact_holds(&session, &running(5)));
    apply(&mut session, &Command::Crash { node: n(1), keep_some: false });
    assert!(fact_holds(&session, &running(4)));
    apply(&mut session, &Command::Pause(n(2)));
    assert!(fact_holds(&session, &running(3)), "a frozen process does not run");
    advance_ms(&mut session, 3_000);
    assert!(!elections(&session, 0));
    assert!(
        fact_holds(&session, &Fact::Elections(Comparison { at_least: Some(2), at_most: None })),
        "counted from 0 here"
    );
}

#[test]
fn bytes_between_nodes_are_counted_and_no_read_is_stale() {
    let mut session = session();
    let sent = |session: &Session| Facts::bytes_sent(session.cluster());
    let before = sent(&session);
    advance_ms(&mut session, 3_000);
    let after = sent(&session);
    assert!(after > before, "three seconds of heartbeats: {before} and {after} bytes");
    assert!(fact_holds(&session, &Fact::BytesSent(Comparison::exactly(after))));
    assert!(!fact_holds(&session, &Fact::BytesSent(Comparison::exactly(after + 1))));
    assert!(fact_holds(&session, &Fact::StaleReads(Comparison::exactly(0))), "nobody has read");
}

#[test]
fn the_stale_read_count_follows_seeks_in_both_directions() {
    let lesson = netsplit_test_assets::read_lesson(
        &netsplit_test_support::root().join("crates/format/tests/lessons/good-old-answer.md"),
    )
    .expect("the lesson can be read");
    let mut session = Session::new(&lesson.scenario, lesson.scenario.seed).expect("the scenario can run");
    let bob = ClientId(1);
    let read = |session: &mut Session| {
        let operation =
            netsplit_sim::protocol::Operation { key: Key::from("x"), update: netsplit_sim::protocol::Update::Read };
        apply(session, &Command::Invoke { client: bob, operation, contact: None });
        advance_ms(session, 100);
    };
    let stale = |session: &Session, count| fact_holds(session, &Fact::StaleReads(Comparison::exactly(count)));
    advance_ms(&mut session, 100);
    let groups = [vec![n(1).into(), n(2).into(), ALICE.into()], vec![n(3).into(), bob.into()]];
    apply(&mut session, &Command::Partition { groups: groups.to_vec() });
    write(&mut session, 2);
    advance_ms(&mut session, 100);
    assert!(stale(&session, 0));
    let before = session.now();
    read(&mut session);
    assert!(stale(&session, 1));
    read(&mut session);
    assert!(stale(&session, 2));
    session.seek(before.time);
    assert!(stale(&session, 0), "nobody has read by then");
    let later_on = session.now().time.0 + 100_000;
    session.seek(SimTime(later_on));
    assert!(stale(&session, 1));
}
