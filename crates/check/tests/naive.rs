//! Compares the checkers with a brute-force checker that tries every order of a tiny history.

use std::collections::BTreeMap;
use std::sync::Arc;

use netsplit_check::{
    Datum, Model, Observed, OpRequest, OpResponse, Setup, Verdict, linearizable, sequential, sequential_by_search,
};
use proptest::prelude::*;

use crate::histories::{next_state, real_time_order, registers, replay, session_order, setup};
use crate::metamorphic::including;

/// Whether some order of the completed operations, plus any subset of the incomplete ones, explains the history.
fn has_valid_order(observed: &Observed, setup: &Setup, is_first: &dyn Fn(usize, usize) -> bool) -> bool {
    extend(observed, setup, is_first, &mut Vec::new(), &BTreeMap::new())
}

type States = BTreeMap<Option<Arc<str>>, Datum>;

fn extend(
    observed: &Observed,
    setup: &Setup,
    is_first: &dyn Fn(usize, usize) -> bool,
    done: &mut Vec<usize>,
    states: &States,
) -> bool {
    let ops = observed.ops();
    let due: Vec<usize> = (0..ops.len()).filter(|at| ops[*at].returned().is_some() && !done.contains(at)).collect();
    if due.is_empty() {
        return true;
    }
    for (next, op) in ops.iter().enumerate() {
        let waits = due.iter().any(|&other| is_first(other, next));
        if done.contains(&next) || op.has_failed() || waits {
            continue;
        }
        let state = states.get(&op.key).cloned().or(setup.initial.clone()).unwrap_or_default();
        let Some(state) = next_state(setup.model, &state, &op.ask, op.response()) else { continue };
        let mut states = states.clone();
        states.insert(op.key.clone(), state);
        done.push(next);
        if extend(observed, setup, is_first, done, &states) {
            return true;
        }
        done.pop();
    }
    false
}

fn assert_agrees_with_brute_force(
    found: Verdict<Vec<usize>>,
    observed: &Observed,
    setup: &Setup,
    is_first: &dyn Fn(usize, usize) -> bool,
) -> Result<(), TestCaseError> {
    let expected = has_valid_order(observed, setup, is_first);
    prop_assert_eq!(found.is_satisfied(), expected, "{:?}", &found);
    prop_assert_eq!(found.is_violated(), !expected);
    if let Verdict::Satisfied(order) = found {
        let replayed = replay(observed, setup, &order, is_first);
        prop_assert!(replayed.is_ok(), "{replayed:?}");
    }
    Ok(())
}

/// The same history, with appends of its values instead of writes, and reads of what was appended.
fn appending(observed: &Observed) -> Observed {
    let mut other = Observed::new();
    let mut places = vec![0; observed.ops().len()];
    let text = |value: &Datum| match value {
        Datum::Int(0) => "ab".into(),
        Datum::Int(1) => "a".into(),
        Datum::Int(_) => "b".into(),
        _ => Datum::Nil,
    };
    for (op, is_end) in observed.events() {
        let seen = &observed.ops()[op];
        if is_end {
            let mut end = seen.end.clone().expect("it ends").1;
            if let netsplit_check::Completion::Ok(OpResponse::Value(value)) = &mut end {
                *value = text(value);
            }
            other.complete(places[op], end);
            continue;
        }
        let ask = match &seen.ask {
            OpRequest::Write(value) if *value == Datum::Int(0) => OpRequest::Write("a".into()),
            OpRequest::Write(value) => OpRequest::Append(text(value)),
            OpRequest::CompareAndSet { expect, value } => {
                OpRequest::CompareAndSet { expect: text(expect), value: text(value) }
            }
            same => same.clone(),
        };
        places[op] = other.invoke(seen.session, seen.key.clone(), ask);
    }
    other
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(1_200) })]

    #[test]
    fn linearizability_is_what_the_naive_checker_says(observed in registers(7, 1)) {
        let setup = setup(Model::Any, "0");
        assert_agrees_with_brute_force(linearizable(&observed, &setup), &observed, &setup, &real_time_order(&observed))?;
    }

    #[test]
    fn linearizability_of_two_keys_is_what_the_naive_checker_says(observed in registers(7, 2)) {
        let setup = setup(Model::Any, "1");
        assert_agrees_with_brute_force(linearizable(&observed, &setup), &observed, &setup, &real_time_order(&observed))?;
    }

    #[test]
    fn linearizability_of_appends_is_what_the_naive_checker_says(observed in registers(7, 1)) {
        let (observed, setup) = (appending(&observed), setup(Model::Append, ""));
        assert_agrees_with_brute_force(linearizable(&observed, &setup), &observed, &setup, &real_time_order(&observed))?;
    }

    #[test]
    fn orders_of_grow_only_sets_are_what_the_naive_checker_says(observed in registers(7, 2)) {
        let (observed, setup) = (including(&observed, Datum::from), setup(Model::Set, ","));
        assert_agrees_with_brute_force(linearizable(&observed, &setup), &observed, &setup, &real_time_order(&observed))?;
        assert_agrees_with_brute_force(sequential_by_search(&observed, &setup), &observed, &setup, &session_order(&observed))?;
    }

    #[test]
    fn sequential_consistency_is_what_the_naive_checker_says(observed in registers(6, 2)) {
        let setup = setup(Model::Any, "0");
        assert_agrees_with_brute_force(sequential_by_search(&observed, &setup), &observed, &setup, &session_order(&observed))?;
        assert_agrees_with_brute_force(sequential(&observed, &setup), &observed, &setup, &session_order(&observed))?;
    }

    #[test]
    fn the_first_violating_event_matches_the_naive_checker(observed in registers(6, 2)) {
        let setup = setup(Model::Any, "0");
        let is_wrong = |events: &usize| {
            let prefix = observed.prefix(*events);
            !has_valid_order(&prefix, &setup, &real_time_order(&prefix))
        };
        let expected = (0..=observed.len()).find(is_wrong).map(|events| events - 1);
        let found = linearizable(&observed, &setup).violation().map(|violation| violation.event);
        prop_assert_eq!(found, expected);
    }
}
