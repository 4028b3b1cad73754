//! Checkers for lock histories. A mutex has one holder from each acquisition to its release, which no lease-based lock
//! can guarantee. A fenced lock guarantees less, but enough: tokens increase, and the storage server rejects a token
//! once it has accepted a higher one.

use std::collections::BTreeMap;

use super::linearizable::linearizable;
use super::model::Model;
use super::observed::{Datum, Observed, ObservedOp, OpRequest, OpResponse};
use super::setup::Setup;
use super::verdict::{Undecided, Verdict, Violation};

/// Checks that acquisitions and releases are those of a linearizable mutex.
#[must_use]
pub fn mutex(observed: &Observed, setup: &Setup) -> Verdict {
    if !observed.ops().iter().any(|op| op.ask == OpRequest::Acquire) {
        return Verdict::Undecided(Undecided::NoLocks);
    }
    linearizable(observed, &Setup { budget: setup.budget, ..Setup::new(Model::Mutex) }).without_witness()
}

/// Checks fencing tokens. Each acquisition must get a unique token, higher than those of all acquisitions that ended
/// before it began. No acknowledged save may have a lower token than one that ended before it began. Each lock and each
/// file is checked separately.
#[must_use]
pub fn fenced(observed: &Observed) -> Verdict {
    let ops = observed.ops();
    let kind = |op: &ObservedOp| (op.key.clone(), op.ask == OpRequest::Acquire);
    let mut highest = BTreeMap::new();
    let mut before: Vec<Option<(i128, usize)>> = vec![None; ops.len()];
    let mut handed_out = BTreeMap::new();
    for (event, (at, is_end)) in observed.events().enumerate() {
        let Some(token) = token(&ops[at]) else { continue };
        if !is_end {
            before[at] = highest.get(&kind(&ops[at])).copied();
            continue;
        }
        let duplicate =
            (ops[at].ask == OpRequest::Acquire).then(|| handed_out.insert((&ops[at].key, token), at)).flatten();
        let higher = before[at].filter(|(other, _)| *other > token).map(|(_, other)| other);
        if let Some(other) = higher.or(duplicate.filter(|duplicate| *duplicate != at)) {
            return Verdict::Violated(Violation { operation: at, event, against: vec![other] });
        }
        let best = highest.entry(kind(&ops[at])).or_insert((token, at));
        *best = (token, at).max(*best);
    }
    let lacks_token = |op: &ObservedOp| op.ask == OpRequest::Acquire && op.response().is_some() && token(op).is_none();
    if highest.is_empty() || ops.iter().any(lacks_token) {
        Verdict::Undecided(Undecided::NoTokens)
    } else {
        Verdict::Satisfied(())
    }
}

/// The fencing token of an acknowledged lock acquisition, or of an acknowledged save under a lock.
fn token(op: &ObservedOp) -> Option<i128> {
    match (&op.ask, op.response()?) {
        (OpRequest::Acquire, OpResponse::Value(Datum::Int(token))) | (OpRequest::Save(token), _) => Some(*token),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Completion;

    fn acquire(token: i128) -> (OpRequest, Completion) {
        (OpRequest::Acquire, Completion::Ok(OpResponse::Value(Datum::Int(token))))
    }

    fn save(token: i128) -> (OpRequest, Completion) {
        (OpRequest::Save(token), Completion::Ok(OpResponse::Done))
    }

    fn sequential_history(all: Vec<(OpRequest, Completion)>) -> Observed {
        let mut observed = Observed::new();
        for (ask, end) in all {
            let op = observed.invoke(0, None, ask);
            observed.complete(op, end);
        }
        observed
    }

    #[test]
    fn a_lease_that_runs_out_breaks_a_mutex_and_no_fence() {
        let setup = Setup::new(Model::Any);
        let refused =
            sequential_history(vec![acquire(33), acquire(34), save(34), (OpRequest::Save(33), Completion::Failed)]);
        assert!(mutex(&refused, &setup).is_violated() && fenced(&refused).is_satisfied());
        let released = sequential_history(vec![
            acquire(33),
            save(33),
            (OpRequest::Release, Completion::Ok(OpResponse::Done)),
            acquire(34),
        ]);
        assert!(mutex(&released, &setup).is_satisfied());
    }

    #[test]
    fn an_older_token_is_named_with_the_newer_one() {
        let blamed = |all| fenced(&sequential_history(all)).violation().map(|it| (it.operation, it.against[0]));
        assert_eq!(blamed(vec![acquire(33), acquire(34), save(34), save(33)]), Some((3, 2)));
        assert_eq!(
            blamed(vec![acquire(33), acquire(34), save(33), save(34), save(34)]),
            None,
            "it has not seen 34 yet"
        );
        assert_eq!(blamed(vec![acquire(34), acquire(33)]), Some((1, 0)));
        assert_eq!(blamed(vec![acquire(33), acquire(33)]), Some((1, 0)));
    }

    #[test]
    fn saves_that_overlap_may_have_come_in_either_order() {
        let mut observed = Observed::new();
        let [old, new] = [33, 34].map(|token| observed.invoke(token as u64, None, OpRequest::Save(token)));
        observed.complete(new, Completion::Ok(OpResponse::Done));
        observed.complete(old, Completion::Ok(OpResponse::Done));
        assert!(fenced(&observed).is_satisfied());
    }

    #[test]
    fn without_tokens_the_verdict_is_undecided() {
        let silent = sequential_history(vec![acquire(33), (OpRequest::Acquire, Completion::Ok(OpResponse::Done))]);
        assert_eq!(fenced(&silent), Verdict::Undecided(Undecided::NoTokens));
    }
}
