//! Client operations: attempts, rejections, timeouts, and the three outcomes (ok, failed and unknown).

use netsplit_protocols::raft::node::{Raft, RaftConfig};
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::protocol::{Element, Operation, Refusal, Update, Value};
use netsplit_sim::sim::{
    AttemptEnd, Command, Contact, Jitter, Kind, LinkPatch, LinkSpec, Outcome, Payload, Retry, World, WorldConfig,
};
use netsplit_test_support::test_sim::{
    ALICE, N1, N2, N3, TestSim, constant_ms, crash, done, ms, op, read, world_config,
};

/// Alice makes up to `attempts` attempts with an initial backoff of 20 ms, and also retries after an unknown outcome.
fn with_retries(nodes: u8, attempts: u16) -> WorldConfig {
    let mut config = world_config(nodes);
    config.clients[0].retry = Retry { attempts, after_unknown: true, jitter: Jitter::None, ..Retry::default() };
    config
}

fn slow_link(ms: u64) -> LinkPatch {
    LinkPatch { delay: Some(constant_ms(ms)), ..LinkPatch::default() }
}

#[test]
fn a_node_that_was_down_before_the_request_was_sent_is_a_definite_failure() {
    let mut sim = TestSim::new(&world_config(1));
    sim.apply(crash(N1)).ask(N1, op("x", 1)).until(ms(50));
    // 1 ms there, 1 ms back.
    assert_eq!(sim.attempt_ends(), [(ms(2), AttemptEnd::Refused(Refusal::Down))]);
    assert_eq!(sim.outcomes(), [Outcome::Failed(Refusal::Down)]);
}

#[test]
fn a_crash_with_the_request_in_flight_gives_an_unknown_outcome() {
    let mut sim = TestSim::new(&world_config(1));
    sim.ask(N1, op("x", 1)).apply(crash(N1)).until(ms(50));
    assert_eq!(sim.attempt_ends(), [(ms(2), AttemptEnd::Reset)]);
    assert_eq!(sim.outcomes(), [Outcome::Unknown]);
}

#[test]
fn a_node_that_restarts_before_the_request_arrives_serves_it() {
    let mut sim = TestSim::new(&world_config(1));
    sim.apply(crash(N1)).ask(N1, op("burst", 0)).apply(Command::Restart(N1)).until(ms(50));
    assert_eq!(sim.outcomes(), [done()]);
}

#[test]
fn a_timeout_is_an_unknown_outcome_not_a_failure() {
    let mut sim = TestSim::new(&world_config(1));
    sim.ask(N1, op("silence", 0)).until(ms(500));
    assert_eq!(sim.attempt_ends(), [(ms(100), AttemptEnd::TimedOut)]);
    assert_eq!(sim.outcomes(), [Outcome::Unknown]);
}

#[test]
fn a_reply_after_the_operation_has_ended_changes_nothing() {
    let mut sim = TestSim::new(&world_config(1));
    sim.ask(N1, op("late", 300_000)).until(ms(299));
    assert_eq!(sim.outcomes(), [Outcome::Unknown]);
    let records = sim.world.trace().len();
    sim.until(ms(1_000));
    assert_eq!(sim.outcomes(), [Outcome::Unknown]);
    let news: Vec<_> = sim.world.trace().iter_from(netsplit_sim::base::RecordId(records)).collect();
    assert!(news.iter().any(|record| matches!(record.kind, Kind::Delivered { to, .. } if to == ALICE.into())));
    assert!(!news.iter().any(|record| matches!(record.kind, Kind::AttemptEnded { .. } | Kind::Ended { .. })));
    assert_eq!((sim.world.counters().unknown, sim.world.counters().ok), (1, 0));
}

#[test]
fn an_answer_to_an_earlier_attempt_ends_the_operation() {
    let mut sim = TestSim::new(&with_retries(1, 3));
    sim.ask(N1, op("late", 130_000)).until(ms(1_000));
    // The first attempt times out at 100 ms and the second starts at 120 ms. The first reply would arrive at 132 ms,
    // but the second request resets the node's timer, so the second reply replaces it.
    let (time, _, outcome) = sim.ends()[0].clone();
    assert_eq!(outcome, done());
    assert!(time < ms(1_000));
}

#[test]
fn a_late_rejection_makes_an_unknown_attempt_definite() {
    let mut config = with_retries(2, 2);
    config.clients[0].contact = Contact::Sticky;
    let mut sim = TestSim::new(&config);
    // The rejection from n1 takes 130 ms, so it arrives after that attempt has timed out. The one from n2 arrives in
    // time.
    sim.apply(Command::SetLink { wire: LinkSpec::one_way(N1, ALICE), patch: slow_link(130) });
    sim.apply(Command::SetLink { wire: LinkSpec::one_way(N2, ALICE), patch: slow_link(50) });
    sim.ask_anyone(op("no", 0)).until(ms(1_000));
    let ends: Vec<_> = sim.attempt_ends().into_iter().map(|(_, end)| end).collect();
    assert_eq!(ends, [AttemptEnd::TimedOut, AttemptEnd::Refused(Refusal::Unavailable)]);
    assert_eq!(sim.outcomes(), [Outcome::Failed(Refusal::Unavailable)], "both attempts were refused in the end");
}

#[test]
fn one_unknown_attempt_makes_the_operation_unknown() {
    let mut sim = TestSim::new(&with_retries(2, 2));
    sim.apply(Command::Cut(LinkSpec::one_way(N1, ALICE))).ask_anyone(op("no", 0)).until(ms(1_000));
    let ends: Vec<_> = sim.attempt_ends().into_iter().map(|(_, end)| end).collect();
    assert_eq!(ends, [AttemptEnd::TimedOut, AttemptEnd::Refused(Refusal::Unavailable)]);
    assert_eq!(sim.outcomes(), [Outcome::Unknown]);
}

#[test]
fn a_leader_hint_is_followed_at_once_and_remembered() {
    let mut config = with_retries(3, 8);
    config.clients[0].retry.after_unknown = false;
    let mut sim = TestSim::new(&config);
    sim.ask_anyone(op("try", 3)).until(ms(5));
    // n1 and then n3 itself send Alice to n3: no time passes between the refusal and the next attempt.
    assert_eq!(sim.attempts()[..3], [(ms(0), N1), (ms(2), N3), (ms(4), N3)]);
    assert_eq!(sim.world.clients().next().map(|(_, alice)| alice.contact), Some(N3));
}

#[test]
fn without_a_hint_the_next_node_is_tried_after_a_wait() {
    let mut sim = TestSim::new(&with_retries(3, 4));
    sim.ask_anyone(op("no", 0)).until(ms(1_000));
    // 20, 40 and 80 ms after each refusal, which takes 2 ms.
    assert_eq!(sim.attempts(), [(ms(0), N1), (ms(22), N2), (ms(64), N3), (ms(146), N1)]);
}

#[test]
fn a_client_bound_to_a_node_stays_there() {
    let mut config = with_retries(3, 3);
    config.clients[0].contact = Contact::Pinned(N2);
    let mut sim = TestSim::new(&config);
    sim.ask_anyone(op("try", 3)).until(ms(1_000));
    assert!(sim.attempts().iter().all(|(_, node)| *node == N2), "{:?}", sim.attempts());
}

#[test]
fn an_operation_bound_to_a_node_does_not_move_its_client() {
    let mut sim = TestSim::new(&with_retries(3, 2));
    sim.ask(N3, op("no", 0)).until(ms(1_000));
    assert!(sim.attempts().iter().all(|(_, node)| *node == N3), "{:?}", sim.attempts());
    assert_eq!(sim.world.clients().next().map(|(_, alice)| alice.contact), Some(N1), "Alice was with n1 before");
}

#[test]
fn a_client_of_any_node_asks_them_all() {
    let mut config = world_config(3);
    config.clients[0].contact = Contact::Any;
    let mut sim = TestSim::new(&config);
    for at in 0..60 {
        sim.until(ms(at * 10)).ask_anyone(op("burst", 0));
    }
    for node in [N1, N2, N3] {
        let share = sim.attempts().iter().filter(|(_, to)| *to == node).count();
        // Binomial, 4 sigma: 20 +- 15.
        assert!((5..=35).contains(&share), "{node}: {share} of 60");
    }
}

#[test]
fn backoffs_are_drawn_within_their_bounds() {
    for (jitter, floor) in [(Jitter::None, 1.0), (Jitter::Equal, 0.5), (Jitter::Full, 0.0)] {
        let mut config = with_retries(1, 7);
        config.clients[0].retry.jitter = jitter;
        config.clients[0].retry.backoff_max = SimDuration::from_millis(300);
        let mut sim = TestSim::new(&config);
        sim.ask_anyone(op("no", 0)).until(ms(5_000));
        let tried: Vec<SimTime> = sim.attempts().into_iter().map(|(time, _)| time).collect();
        assert_eq!(tried.len(), 7);
        let longest = [20_u64, 40, 80, 160, 300, 300];
        for (at, longest) in longest.into_iter().enumerate() {
            let wait = tried[at + 1].since(tried[at]).0 - 2_000;
            let least = (longest as f64 * 1_000.0 * floor) as u64;
            assert!((least..=longest * 1_000).contains(&wait), "{jitter:?}: wait {at} is {wait} us");
        }
    }
}

#[test]
fn a_permanent_rejection_is_not_retried() {
    let mut sim = TestSim::new(&with_retries(1, 5));
    sim.ask(N1, op("no", 0)).until(ms(2_000));
    assert_eq!(sim.attempts().len(), 5, "too few replicas: that may change");
    let config = WorldConfig { nodes: 1, clients: with_retries(1, 5).clients, ..WorldConfig::default() };
    let mut world: World<Raft> = World::new(&config, &RaftConfig::default(), 1);
    world.advance(ms(400));
    let set = Operation { key: "x".into(), update: Update::Include(Element::Int(1)) };
    world.apply(&Command::Invoke { client: ALICE, operation: set, contact: None }).expect("Alice may ask");
    world.advance(ms(2_000));
    let tried = world.trace().iter().filter(|record| matches!(record.kind, Kind::Attempted { .. })).count();
    assert_eq!((tried, world.counters().failed), (1, 1), "no set in this system: that will not change");
}

#[test]
fn retries_reuse_the_operations_session_sequence_number() {
    let mut config = with_retries(1, 3);
    config.clients[0].session = true;
    let mut sim = TestSim::new(&config);
    sim.ask(N1, op("no", 0)).until(ms(500)).ask(N1, op("x", 1)).until(ms(600));
    let stamps: Vec<_> = sim
        .handled(N1)
        .into_iter()
        .filter_map(|(_, payload)| if let Payload::Request(request) = payload { request.session } else { None })
        .map(|stamp| (stamp.client, stamp.sequence))
        .collect();
    assert_eq!(stamps, [(ALICE, 1), (ALICE, 1), (ALICE, 1), (ALICE, 2)]);
}

#[test]
fn without_a_session_requests_have_no_sequence_number() {
    let mut sim = TestSim::new(&world_config(1));
    sim.ask(N1, op("x", 1)).until(ms(50));
    let unstamped = |payload: &Payload<_>| matches!(payload, Payload::Request(request) if request.session.is_none());
    assert!(sim.handled(N1).iter().any(|(_, payload)| unstamped(payload)));
}

#[test]
fn a_client_hands_its_context_back() {
    let mut sim = TestSim::new(&world_config(1));
    for at in 0..3 {
        sim.until(ms(at * 10)).ask(N1, read("context"));
    }
    sim.until(ms(50)).ask(N1, read("x")).until(ms(60));
    let values: Vec<_> = sim
        .outcomes()
        .into_iter()
        .map(|outcome| match outcome {
            Outcome::Ok { values, .. } => values,
            other => panic!("{other:?}"),
        })
        .collect();
    assert_eq!(
        values[..3],
        [1, 2, 3].map(|length| vec![Value::Int(length)]),
        "one byte longer each time, for this key"
    );
    assert_eq!(values[3], [Value::Int(0)], "another key has its own");
}
