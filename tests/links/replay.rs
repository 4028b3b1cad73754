//! Replaying a record in slices of any size reproduces the original run.

use netsplit_session::session::{Replay, RunRecord, ScenarioRef, Session, SessionError};
use netsplit_sim::base::{Moment, NodeId, SimTime};
use netsplit_sim::sim::{Command, LinkSpec};
use proptest::prelude::*;

pub(crate) use netsplit_test_assets::scenario as named;

fn record(session: &Session) -> RunRecord {
    session.record(ScenarioRef::Named("five-nodes-writing".to_owned()))
}

/// A run with the given timed commands, with its cursor left at `left_at`, which may be before, between or after them.
fn run_with_commands(seed: u32, actions: &[(u64, Command)], left_at: u64) -> Session {
    let mut session = Session::new(&named("five-nodes-writing"), seed).expect("the scenario can run");
    for (at, command) in actions {
        session.advance(SimTime::from_millis(*at));
        session.apply(command).expect("the drawn commands name what is there");
    }
    session.seek(SimTime::from_millis(left_at));
    session
}

fn commands() -> impl Strategy<Value = Command> {
    let node = || (1_u8..=5).prop_map(NodeId);
    prop_oneof![
        (1_u8..=5, 1_u8..=4)
            .prop_map(|(a, step)| Command::Cut(LinkSpec::both(NodeId(a), NodeId((a - 1 + step) % 5 + 1)))),
        node().prop_map(|node| Command::Isolate(node.into())),
        Just(Command::HealAll),
        node().prop_map(Command::Pause),
        node().prop_map(Command::Resume),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(48) })]

    #[test]
    fn slices_of_any_size_lead_to_the_same_session(
        seed in 0_u32..20,
        mut actions in proptest::collection::vec((0_u64..3_000, commands()), 0..6),
        left_at in 0_u64..4_000,
        slices in proptest::collection::vec(0_u64..900, 1..5),
    ) {
        actions.sort_by_key(|(at, _)| *at);
        let whole = run_with_commands(seed, &actions, left_at);
        let record = record(&whole);
        let mut replay = Replay::new(whole.scenario(), record.clone()).expect("the scenario can run");
        let (mut slice, mut behind) = (slices.iter().cycle(), replay.progress_permille());
        while !replay.advance_some(*slice.next().expect("a cycle has no end")).expect("it was possible before") {
            prop_assert!(replay.progress_permille() >= behind, "a replay of commands goes forward only");
            behind = replay.progress_permille();
        }
        prop_assert_eq!(replay.progress_permille(), 1_000);
        let sliced = replay.finish().expect("nothing is left to do");
        prop_assert_eq!(sliced.record(record.scenario.clone()), record.clone());
        prop_assert_eq!((sliced.now(), sliced.trace_hash()), (record.at, record.hash));
        prop_assert_eq!(sliced.branches().len(), 1, "a replay opens no branch");
    }
}

#[test]
fn a_slice_takes_no_more_events_than_it_is_given() {
    let whole = run_with_commands(3, &[(1_000, Command::Isolate(NodeId(2).into())), (2_000, Command::HealAll)], 3_000);
    let mut replay = Replay::new(whole.scenario(), record(&whole)).expect("the scenario can run");
    let mut slices = 0_u64;
    while !replay.advance_some(100).expect("it was possible before") {
        slices += 1;
    }
    let least = whole.now().events / 100;
    assert!((least..least + 4).contains(&slices), "{slices} slices of 100 for {} events", whole.now().events);
}

#[test]
fn a_failed_replay_keeps_reporting_the_offending_command() {
    let at = Moment { time: SimTime::from_millis(10), events: 5 };
    let session = run_with_commands(1, &[], 0);
    let bad = Command::Cut(LinkSpec::both(NodeId(1), NodeId(8)));
    let record = RunRecord { commands: vec![(at, bad.into())], applied: 1, at, ..record(&session) };
    let mut replay = Replay::new(session.scenario(), record).expect("the scenario can run");
    for _ in 0..2 {
        let error = replay.advance_some(1_000).expect_err("there is no n8");
        assert!(matches!(error, SessionError::Replay { number: 1, .. }), "{error}");
    }
}

#[test]
fn a_lenient_replay_skips_impossible_commands() {
    let cut = || Command::Cut(LinkSpec::both(NodeId(1), NodeId(2)));
    let whole = run_with_commands(2, &[(500, cut()), (1_500, Command::HealAll)], 2_000);
    let mut record = record(&whole);
    let at = record.commands[0].0;
    record.commands.insert(1, (at, Command::Crash { node: NodeId(8), keep_some: false }.into()));
    record.commands.push((record.at, Command::Restart(NodeId(8)).into()));
    record.applied = 3;
    let mut replay = Replay::new(whole.scenario(), record).expect("the scenario can run");
    while !replay.advance_lenient(100) {}
    assert_eq!(replay.skipped_count(), 2);
    let replayed = replay.finish().expect("nothing is left to do");
    assert_eq!((replayed.now(), replayed.trace_hash()), (whole.now(), whole.trace_hash()));
    assert_eq!(replayed.applied(), 2);
}

#[test]
fn a_record_of_another_version_is_replayed_by_its_times() {
    let session = run_with_commands(1, &[], 0);
    let moment = |ms, events| Moment { time: SimTime::from_millis(ms), events };
    for (command_at, at) in [(moment(500, 1), moment(600, 2)), (moment(500, 1 << 40), moment(600, 1 << 41))] {
        let record =
            RunRecord { commands: vec![(command_at, Command::HealAll.into())], applied: 1, at, ..record(&session) };
        let mut replay = Replay::new(session.scenario(), record).expect("the scenario can run");
        let mut slices = 0;
        while !replay.advance_some(50).expect("links can always be healed") {
            slices += 1;
            assert!(slices < 10_000, "a replay comes to its end");
        }
        let replayed = replay.finish().expect("nothing is left to do");
        assert_eq!(replayed.now().time, at.time);
        assert_eq!(replayed.active_branch().commands().len(), 1);
    }
}
