//! The counter checker: each read must lie between its lower and upper bound.

use netsplit_check::{
    Completion, CounterRead, Datum, LiveCounters, Model, Observed, OpRequest, OpResponse, Undecided, Verdict,
    counter_bounds,
};
use proptest::prelude::*;

use crate::histories::{parse_history, registers, setup};
use crate::sets::cases;

/// Each read as lower bound, value and upper bound, and the first operation that is out of bounds.
fn bounds(events: &[&str], initial: &str) -> (Vec<[i128; 3]>, Option<usize>) {
    let found = counter_bounds(&parse_history(events), &setup(Model::Any, initial));
    let verdict = found.verdict();
    assert!(!matches!(verdict, Verdict::Undecided(_)), "{verdict:?}");
    let reads = found.reads().map(|read| [read.lower, read.value.expect("it is a number"), read.upper]);
    (reads.collect(), verdict.violation().map(|violation| violation.operation))
}

#[test]
fn a_read_lies_between_the_acknowledged_and_the_possible_sum() {
    // A lost update: two nodes read 5 and both write 6. A CRDT counter would reach 7.
    let both = ["0 add n 1", "1 add n 1", "0 ok", "1 ok", "2 r n"];
    assert_eq!(bounds(&[&both[..], &["2 ok 6"]].concat(), "5"), (vec![[7, 6, 7]], Some(2)));
    assert_eq!(bounds(&[&both[..], &["2 ok 7"]].concat(), "5"), (vec![[7, 7, 7]], None));
    let beside = ["0 add n 1", "0 ok", "2 r n", "0 add n 5", "2 ok 3", "0 ok"];
    assert_eq!(bounds(&beside, "nil"), (vec![[1, 3, 6]], None), "between its parts nothing is said");
    assert_eq!(bounds(&["0 add n 1", "0 info", "2 r n", "2 ok 2"], "0"), (vec![[0, 2, 1]], Some(1)));
    assert_eq!(bounds(&["0 add n 1", "0 info", "2 r n", "2 ok 0"], "0"), (vec![[0, 0, 1]], None), "unknown");
    assert_eq!(bounds(&["0 add n 1", "0 fail", "2 r n", "2 ok 1"], "0"), (vec![[0, 1, 0]], Some(1)), "failed");
}

#[test]
fn additions_of_both_signs_have_their_bounds_too() {
    let both = ["0 add n 5", "0 ok", "0 add n -2", "0 info", "1 r n"];
    for (read, is_wrong) in [("1 ok 5", false), ("1 ok 3", false), ("1 ok 2", true), ("1 ok 6", true)] {
        let (_, wrong) = bounds(&[&both[..], &[read]].concat(), "0");
        assert_eq!(wrong.is_some(), is_wrong, "{read}");
    }
    let sure = ["0 add n -2", "0 ok", "1 r n", "1 ok 0"];
    assert_eq!(bounds(&sure, "0"), (vec![[-2, 0, -2]], Some(1)));
}

#[test]
fn an_addition_that_later_fails_explains_no_read() {
    let events = ["0 add n 1", "1 r n", "1 ok 1", "0 fail"];
    let verdict = counter_bounds(&parse_history(&events), &setup(Model::Any, "nil")).verdict();
    let violation = verdict.violation().expect("nobody had added it");
    assert_eq!((violation.operation, violation.event), (1, 3));
}

#[test]
fn keys_that_are_not_counters_are_skipped() {
    let verdict =
        |events: &[&str], initial| counter_bounds(&parse_history(events), &setup(Model::Any, initial)).verdict();
    let undecided = Verdict::Undecided(Undecided::NotACounter);
    assert_eq!(verdict(&["0 w x 1", "0 ok", "1 r x", "1 ok 7"], "nil"), undecided);
    assert_eq!(verdict(&["0 add n 1", "0 ok"], "a"), undecided, "it begins as text");
    assert!(verdict(&["0 w x 1", "0 ok", "0 add n 1", "0 ok", "1 r n", "1 ok 7"], "nil").is_violated());
    assert!(verdict(&["0 add n 1", "0 ok", "1 r n", "1 ok a"], "nil").is_violated(), "that is no number");
}

#[test]
#[ignore = "needs NETSPLIT_ORACLES"]
fn jepsen_s_counters_get_their_verdicts() {
    for (id, observed, expect) in cases("counter_bounds_vectors.dev.jsonl", Model::Any) {
        let found = counter_bounds(&observed, &setup(Model::Any, "0"));
        let shown = |read: &CounterRead| [read.lower, read.value.expect("it is a number"), read.upper];
        let reads: Vec<[i128; 3]> = found.reads().map(shown).collect();
        let errors: Vec<[i128; 3]> = found.reads().filter(|read| !read.is_within()).map(shown).collect();
        let listed = |name: &str| -> Vec<[i128; 3]> { serde_json::from_value(expect[name].clone()).expect("bounds") };
        assert_eq!((reads, errors), (listed("reads"), listed("errors")), "{id}");
        assert_eq!(found.verdict().is_satisfied(), expect["valid"], "{id}");
    }
}

/// The same history with its writes turned into additions.
fn counting(observed: &Observed) -> Observed {
    let mut other = Observed::new();
    for (op, is_end) in observed.events() {
        let seen = &observed.ops()[op];
        if is_end {
            let end = match seen.end.clone().expect("it ends").1 {
                Completion::Ok(OpResponse::Mismatch) => Completion::Ok(OpResponse::Done),
                same => same,
            };
            other.complete(op, end);
            continue;
        }
        let ask = match &seen.ask {
            OpRequest::Read => OpRequest::Read,
            OpRequest::Write(Datum::Int(amount)) => OpRequest::Add(*amount),
            OpRequest::CompareAndSet { .. } => OpRequest::Add(2),
            _ => OpRequest::Add(-1),
        };
        other.invoke(seen.session, seen.key.clone(), ask);
    }
    other
}

/// Brute force: for each read separately, tries every subset of the additions that may have taken effect, and looks for
/// one sum at most and one at least the value read.
fn naive(observed: &Observed) -> bool {
    observed.ops().iter().all(|read| {
        let (OpRequest::Read, Some(OpResponse::Value(value))) = (&read.ask, read.response()) else { return true };
        let value = if let Datum::Int(number) = value { *number } else { 0 };
        let mut sums = vec![0];
        for op in observed.ops().iter().filter(|op| op.key == read.key && !op.has_failed()) {
            let OpRequest::Add(amount) = op.ask else { continue };
            if op.precedes(read) {
                sums.iter_mut().for_each(|sum| *sum += amount);
            } else if !read.precedes(op) {
                sums.extend(sums.clone().iter().map(|sum| sum + amount));
            }
        }
        sums.iter().any(|sum| *sum <= value) && sums.iter().any(|sum| *sum >= value)
    })
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(2_000) })]

    #[test]
    fn bounds_agree_with_brute_force_at_every_prefix(observed in registers(12, 2)) {
        let observed = counting(&observed);
        let setup = setup(Model::Any, "0");
        let mut live = LiveCounters::new(setup.clone());
        for (event, verdict) in live.follow(&observed).enumerate() {
            let prefix = observed.prefix(event + 1);
            prop_assert_eq!(&verdict, &counter_bounds(&prefix, &setup).verdict());
            prop_assert_eq!(verdict.is_satisfied(), naive(&prefix), "after event {}", event);
            if netsplit_check::linearizable(&prefix, &setup).is_satisfied() {
                prop_assert!(verdict.is_satisfied(), "what is linearizable is within its bounds");
            }
        }
    }
}
