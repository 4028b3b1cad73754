//! What is shown of a violation without a short proof: the operation that is wrong, and what happened around it.

use netsplit_check::OpRequest;

use super::proof::{NO_ORDER, violated};
use super::words::Cast;
use super::{Finding, Mark, SHOWN_MAX, Step, possible};
use crate::witness::Aspect;
use crate::witness::object::Object;
use crate::witness::window::Window;

/// An operation, with the latest ones on its key that overlap it, and the last that ended before it began.
pub(super) fn neighbours(cast: &Cast, op: usize) -> Vec<usize> {
    let (ops, it) = (cast.checked.history.observed.ops(), cast.op(op));
    let end = it.end.as_ref().map_or(usize::MAX, |(end, _)| *end);
    let is_informative =
        |at: &usize| ops[*at].response().is_some() || !ops[*at].has_failed() && ops[*at].ask != OpRequest::Read;
    let others = (0..ops.len())
        .filter(|at| *at != op && ops[*at].key == it.key && ops[*at].invoked < end)
        .filter(is_informative);
    let (before, overlapping): (Vec<usize>, Vec<usize>) = others.partition(|at| ops[*at].precedes(it));
    let last = before.into_iter().max_by_key(|at| ops[*at].returned());
    let mut shown: Vec<usize> = overlapping.into_iter().rev().take(SHOWN_MAX - 2).chain(last).chain([op]).collect();
    shown.sort_unstable();
    shown
}

pub(super) fn without_proof(cast: &Cast, wrong: usize) -> Finding {
    let (checked, shown) = (cast.checked, neighbours(cast, wrong));
    let object = Object::new(&checked.history.observed, &checked.setup, wrong, Aspect::Whole);
    let possible = object.as_ref().and_then(|object| {
        let core = object.completed().filter(|it| shown.contains(&it.op)).collect();
        let window =
            Window::new(object, core, false).filter(|it| it.core.last().is_some_and(|last| last.op == wrong))?;
        possible::during(cast, &window)
    });
    Finding {
        heading: "No short proof found".to_owned(),
        steps: vec![Step { text: cast.fact(wrong), lines: cast.lines(wrong), mark: Mark::On(cast.bar(wrong)) }],
        closing: "No order of the operations up to here explains this result. The picture has the latest that overlap it, but they \
                  don\u{2019}t prove it by themselves."
            .to_owned(),
        shown: shown.iter().map(|op| cast.bar(*op)).collect(),
        wrong: Some(cast.bar(wrong)),
        possible,
        ..violated(NO_ORDER, "No short proof found: this depends on earlier operations.".to_owned())
    }
}
