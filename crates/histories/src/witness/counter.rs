//! Witnesses for counters. Every add can explain a part of a sum, so the adds are summed instead of being listed as rivals.

use netsplit_check::{Datum, Observed, ObservedOp, OpRequest, OpResponse, Setup};

use super::object::{initial_value, same_key};
use super::{Aspect, Witness};

/// The number in a counter. An absent one is 0.
fn number(value: &Datum) -> Option<i128> {
    match value {
        Datum::Nil => Some(0),
        Datum::Int(number) => Some(*number),
        _ => None,
    }
}

fn number_read(op: &ObservedOp) -> Option<i128> {
    if let (OpRequest::Read, Some(OpResponse::Value(value))) = (&op.ask, op.response()) { number(value) } else { None }
}

/// The adds that may have taken effect before `read` ended. `None` if anything else may have changed the key.
fn adds(observed: &Observed, read: usize) -> Option<Vec<(&ObservedOp, i128)>> {
    let end = observed.ops()[read].returned()?;
    let ops = same_key(observed, read).map(|(_, op)| op);
    let changes = ops.filter(|op| op.invoked < end && !op.has_failed() && op.ask != OpRequest::Read);
    changes.map(|op| if let OpRequest::Add(amount) = op.ask { Some((op, amount)) } else { None }).collect()
}

/// The least and the most that a read of a counter can return.
pub(crate) fn bounds(observed: &Observed, setup: &Setup, read: usize) -> Option<(i128, i128)> {
    let op = &observed.ops()[read];
    let initial = number(&initial_value(setup, op))?;
    adds(observed, read)?.into_iter().try_fold((initial, initial), |(least, most), (add, amount)| {
        let (lower, upper) = if add.precedes(op) { (amount, amount) } else { (amount.min(0), amount.max(0)) };
        Some((least.checked_add(lower)?, most.checked_add(upper)?))
    })
}

/// Whether `core` is a read outside its bounds, or a read and a later, lower one although no add is negative.
pub(super) fn proves(observed: &Observed, setup: &Setup, core: &[usize]) -> bool {
    let ops = observed.ops();
    match *core {
        [read] => (number_read(&ops[read]).zip(bounds(observed, setup, read)))
            .is_some_and(|(sum, (least, most))| sum < least || sum > most),
        [first, second] => {
            let falls = number_read(&ops[first]).zip(number_read(&ops[second])).is_some_and(|(one, two)| two < one);
            let only_grows = || adds(observed, second).is_some_and(|all| all.iter().all(|(_, amount)| *amount >= 0));
            ops[first].precedes(&ops[second]) && falls && only_grows()
        }
        _ => false,
    }
}

pub(super) fn find(observed: &Observed, setup: &Setup, wrong: usize) -> Option<Witness> {
    let earlier = same_key(observed, wrong).filter(|(_, op)| op.precedes(&observed.ops()[wrong]));
    let highest = earlier.max_by_key(|(_, op)| number_read(op)).map(|(at, _)| vec![at, wrong]);
    let core = [vec![wrong]].into_iter().chain(highest).find(|core| proves(observed, setup, core))?;
    Some(Witness { is_from_start: core.len() == 1, core, rivals: Vec::new(), aspect: Aspect::Whole })
}
