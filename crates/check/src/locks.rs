//! Checkers for histories of locks. A mutex has one holder from each acquisition to its release, which no lock with a lease can promise.
//! A fenced lock promises less, and enough: tokens grow, and a storage takes none after a higher one.

use std::collections::BTreeMap;

use super::linearizable::linearizable;
use super::model::Model;
use super::observed::{Answer, Ask, Datum, Observed, ObservedOp};
use super::setup::Setup;
use super::verdict::{Undecided, Verdict, Violation};

/// Checks that acquisitions and releases are those of a linearizable mutex.
#[must_use]
pub fn mutex(observed: &Observed, setup: &Setup) -> Verdict {
    if !observed.ops().iter().any(|op| op.ask == Ask::Acquire) {
        return Verdict::Undecided(Undecided::NoLocks);
    }
    linearizable(observed, &Setup { budget: setup.budget, ..Setup::new(Model::Mutex) }).plain()
}

/// Checks that each acquisition has a token of its own, above those of all that had ended before it began, and that no acknowledged
/// save has a token below that of one that had ended before it began. Each lock and each file is judged by itself.
#[must_use]
pub fn fenced(observed: &Observed) -> Verdict {
    let ops = observed.ops();
    let kind = |op: &ObservedOp| (op.key.clone(), op.ask == Ask::Acquire);
    let mut highest = BTreeMap::new();
    let mut before: Vec<Option<(i128, usize)>> = vec![None; ops.len()];
    let mut handed_out = BTreeMap::new();
    for (event, (at, is_end)) in observed.events().enumerate() {
        let Some(token) = token(&ops[at]) else { continue };
        if !is_end {
            before[at] = highest.get(&kind(&ops[at])).copied();
            continue;
        }
        let twin = (ops[at].ask == Ask::Acquire).then(|| handed_out.insert((&ops[at].key, token), at)).flatten();
        let higher = before[at].filter(|(other, _)| *other > token).map(|(_, other)| other);
        if let Some(other) = higher.or(twin.filter(|twin| *twin != at)) {
            return Verdict::Violated(Violation { operation: at, event, against: vec![other] });
        }
        let best = highest.entry(kind(&ops[at])).or_insert((token, at));
        *best = (token, at).max(*best);
    }
    let lacks_token = |op: &ObservedOp| op.ask == Ask::Acquire && op.answer().is_some() && token(op).is_none();
    if highest.is_empty() || ops.iter().any(lacks_token) {
        Verdict::Undecided(Undecided::NoTokens)
    } else {
        Verdict::Satisfied(())
    }
}

/// The token of an acknowledged acquisition or save.
fn token(op: &ObservedOp) -> Option<i128> {
    match (&op.ask, op.answer()?) {
        (Ask::Acquire, Answer::Value(Datum::Int(token))) | (Ask::Save(token), _) => Some(*token),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::End;

    fn acquire(token: i128) -> (Ask, End) {
        (Ask::Acquire, End::Ok(Answer::Value(Datum::Int(token))))
    }

    fn save(token: i128) -> (Ask, End) {
        (Ask::Save(token), End::Ok(Answer::Done))
    }

    fn in_turn(all: Vec<(Ask, End)>) -> Observed {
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
        let refused = in_turn(vec![acquire(33), acquire(34), save(34), (Ask::Save(33), End::Failed)]);
        assert!(mutex(&refused, &setup).is_violated() && fenced(&refused).is_satisfied());
        let released = in_turn(vec![acquire(33), save(33), (Ask::Release, End::Ok(Answer::Done)), acquire(34)]);
        assert!(mutex(&released, &setup).is_satisfied());
    }

    #[test]
    fn an_older_token_is_named_with_the_newer_one() {
        let blamed = |all| fenced(&in_turn(all)).violation().map(|it| (it.operation, it.against[0]));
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
        let [old, new] = [33, 34].map(|token| observed.invoke(token as u64, None, Ask::Save(token)));
        observed.complete(new, End::Ok(Answer::Done));
        observed.complete(old, End::Ok(Answer::Done));
        assert!(fenced(&observed).is_satisfied());
    }

    #[test]
    fn without_tokens_nothing_is_said() {
        let silent = in_turn(vec![acquire(33), (Ask::Acquire, End::Ok(Answer::Done))]);
        assert_eq!(fenced(&silent), Verdict::Undecided(Undecided::NoTokens));
    }
}
