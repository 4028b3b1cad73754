//! The incremental linearizability checker must agree with the batch checker at every prefix of a history.

use netsplit_check::{LiveLinearizability, Model, Observed, Setup, Undecided, Verdict, linearizable};
use proptest::prelude::*;

use crate::histories::{parse_history, registers, setup};
use crate::oracles::{Case, generated, knossos, porcupine};

/// Compares the two checkers every `stride` events, around the first violation, and at the end.
fn compare(observed: &Observed, setup: &Setup, stride: usize) {
    let mut live = LiveLinearizability::new(setup.clone());
    let verdicts: Vec<Verdict> = live.follow(observed).collect();
    let first = verdicts.iter().position(Verdict::is_violated);
    for (event, verdict) in verdicts.iter().enumerate() {
        let is_near = first.is_some_and(|first| event.abs_diff(first) <= 2);
        if event % stride == 0 || is_near || event + 1 == observed.len() {
            let batch = linearizable(&observed.prefix(event + 1), setup).without_witness();
            assert_eq!(*verdict, batch, "after event {event}");
        }
        assert!(first.is_none_or(|first| event < first || verdict == &verdicts[first]), "red stays red");
    }
}

#[test]
#[ignore = "needs NETSPLIT_ORACLES"]
fn checkers_agree_at_every_prefix_of_recorded_histories() {
    let stride = |case: &Case| if case.observed.len() < 120 { 1 } else { 29 };
    for case in porcupine().iter().chain(&knossos()) {
        compare(&case.observed, &case.setup, stride(case));
    }
}

#[test]
#[ignore = "needs NETSPLIT_ORACLES"]
fn checkers_agree_at_every_prefix_of_generated_histories() {
    for vector in generated() {
        let setup = Setup::new(Model::Register).with_initial(vector.init.clone());
        compare(&vector.observed(Model::Register), &setup, 1);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(1_500) })]

    #[test]
    fn checkers_agree_at_every_prefix_of_random_histories(observed in registers(14, 2)) {
        compare(&observed, &setup(Model::Any, "0"), 1);
    }
}

#[test]
fn a_pending_operation_assumed_to_have_happened_may_still_fail() {
    let seen_early = ["0 w x 1", "0 ok", "1 cas x 1 2", "2 r x", "2 ok 2"];
    let endings = ["1 no", "1 ok", "1 fail", "1 info"];
    let wrong = endings.map(|ending| {
        let observed = parse_history(&[&seen_early[..], &[ending, "2 r x", "2 ok 2"]].concat());
        compare(&observed, &setup(Model::Any, "nil"), 1);
        linearizable(&observed, &setup(Model::Any, "nil")).violation().map(|violation| violation.event)
    });
    assert_eq!(wrong, [Some(5), None, Some(5), None]);
}

#[test]
fn a_cloned_checker_is_independent() {
    let setup = setup(Model::Any, "nil");
    let observed = parse_history(&["0 w x 1", "0 ok", "1 r x", "1 ok nil", "1 r x", "1 ok 1"]);
    let mut live = LiveLinearizability::new(setup.clone());
    assert!(live.follow(&observed.prefix(3)).all(|verdict| verdict.is_satisfied()));
    let mut other = live.clone();
    live.complete(1, netsplit_check::Completion::Ok(netsplit_check::OpResponse::Value(netsplit_check::Datum::Nil)));
    other.complete(1, netsplit_check::Completion::Ok(netsplit_check::OpResponse::Value(1.into())));
    assert!(live.verdict().is_violated() && other.verdict().is_satisfied());
    other.complete(1, netsplit_check::Completion::Failed);
    assert!(other.verdict().is_satisfied(), "a second end says nothing");
}

#[test]
fn after_the_budget_runs_out_only_a_violation_changes_the_verdict() {
    let tight = Setup { budget: 2, ..setup(Model::Any, "nil") };
    let mut live = LiveLinearizability::new(tight);
    let events = ["0 w x 1", "1 w x 2", "0 ok", "1 ok", "2 r x", "2 ok 1", "2 r x", "2 ok 1", "3 r y", "3 ok 4"];
    let verdicts: Vec<Verdict> = live.follow(&parse_history(&events)).collect();
    assert!(verdicts[4].is_satisfied());
    let lost = Verdict::Undecided(Undecided::Budget(2));
    assert_eq!(verdicts[5..9], [lost.clone(), lost.clone(), lost.clone(), lost]);
    assert!(verdicts[9].is_violated(), "another key goes wrong: {:?}", verdicts[9]);
}
