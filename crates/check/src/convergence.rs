//! Convergence as clients see it: once writes have stopped and a settling time has passed, all reads of a key return the
//! same. Does not know what the replicas hold. Needs the complete history: another write starts the settling time again.

use std::collections::BTreeSet;

use super::observed::{Datum, Observed, ObservedOp, OpRequest, OpResponse};
use super::setup::{KeyOps, Setup, ops_by_key};
use super::verdict::{Undecided, Verdict, Violation};

/// Checks that all reads of a key agree if they began at least [`Setup::settle`] after its last write ended.
///
/// A write with an unknown outcome ends when its client gives up. It may still take effect within the settling time; a
/// later change is a violation. The order of siblings does not matter. The verdict is undecided if a write never ended, if a
/// key was not read at least twice after it had settled, or if there is a settling time but the history has no timestamps.
/// A violation names the first read that differs from the earliest one.
#[must_use]
pub fn convergence(observed: &Observed, setup: &Setup) -> Verdict {
    let mut first: Option<Violation> = None;
    let mut undecided = None;
    for object in ops_by_key(observed) {
        match check_key(observed, &object, setup) {
            Ok(None) => {}
            Ok(Some(violation)) => {
                if first.as_ref().is_none_or(|first| violation.event < first.event) {
                    first = Some(violation);
                }
            }
            Err(why) => undecided = undecided.or(Some(why)),
        }
    }
    match (first, undecided) {
        (Some(violation), _) => Verdict::Violated(violation),
        (None, Some(why)) => Verdict::Undecided(why),
        (None, None) => Verdict::Satisfied(()),
    }
}

/// Whether an operation may have changed its key: it is not a read, didn't fail, and isn't a mismatched
/// compare-and-set.
fn is_write(op: &ObservedOp) -> bool {
    op.ask != OpRequest::Read && !op.has_failed() && op.response() != Some(&OpResponse::Mismatch)
}

/// Checks that the reads of one key agree once its writes have settled. Returns the first read that differs, if any.
fn check_key(observed: &Observed, object: &KeyOps<'_>, setup: &Setup) -> Result<Option<Violation>, Undecided> {
    let ops = || object.ops.iter().map(|&at| (at, &observed.ops()[at]));
    let mut last = None;
    for (_, write) in ops().filter(|(_, op)| is_write(op)) {
        let (end, _) = write.end.as_ref().ok_or(Undecided::NotSettled)?;
        last = last.max(Some(*end));
    }
    let mut reads = Vec::new();
    for (at, op) in ops().filter(|(_, op)| last.is_none_or(|last| last < op.invoked)) {
        let Some(value) = op.value_read().filter(|_| op.ask == OpRequest::Read) else { continue };
        if is_late_enough(observed, last, op.invoked, setup)? {
            reads.push((op.returned(), at, canonical(value, setup)));
        }
    }
    netsplit_sim::base::sort(&mut reads);
    let Some(((_, one, value), others)) = reads.split_first() else { return Err(Undecided::NotSettled) };
    if others.is_empty() {
        return Err(Undecided::NotSettled);
    }
    let odd = others.iter().find(|(_, _, other)| other != value);
    Ok(odd.and_then(|&(returned, operation, _)| Some(Violation { operation, event: returned?, against: vec![*one] })))
}

/// Whether a read invoked at event `began` started at least the settling time after event `last`, the end of the key's
/// last write (`None` if it has no writes).
fn is_late_enough(observed: &Observed, last: Option<usize>, began: usize, setup: &Setup) -> Result<bool, Undecided> {
    let Some(last) = last.filter(|_| !setup.settle.is_zero()) else { return Ok(true) };
    match (observed.time(last), observed.time(began)) {
        (Some(last), Some(began)) => Ok(began.since(last) >= setup.settle),
        _ => Err(Undecided::NoTimes),
    }
}

/// A read's value, or its concurrent sibling values, as a set in the model's canonical form.
fn canonical(value: &Datum, setup: &Setup) -> BTreeSet<Datum> {
    value.alternatives().iter().map(|one| setup.model.canonical(one)).collect()
}
