//! Explains violations of the models whose checkers name too few operations to convince a reader.

use netsplit_check::{
    BadPattern, Consistency, ObservedOp, OpRequest, OpResponse, Setup, Violation, causal_chain, lost_writes,
};

use super::words::{Cast, capitalise};
use super::{Mark, SHOWN_MAX, Step, proof};
use crate::CheckedModel;
use crate::witness::Aspect;

/// The most operations from which a counterexample to sequential consistency is selected. Each costs a search.
const SELECTED_FROM_MAX: usize = 60;
/// The steps that one of those searches may take.
const SELECTION_BUDGET: u64 = 100_000;

/// The operations that show a violation, and what is said about them.
pub(super) struct Argument {
    /// The argument in one line, if that is possible.
    pub(super) summary: Option<String>,
    pub(super) heading: String,
    pub(super) ops: Vec<usize>,
    pub(super) steps: Vec<Step>,
    pub(super) closing: String,
    pub(super) labels: Vec<(usize, String)>,
    /// The operation that is marked as wrong.
    pub(super) wrong: usize,
}

/// `None` if the model has no argument of its own, or this violation has no short one.
pub(super) fn argument(cast: &Cast, violation: &Violation) -> Option<Argument> {
    match (cast.checked.model, cast.checked.result.pattern) {
        (_, Some(BadPattern::WriteCoInitRead | BadPattern::WriteCoRead)) => missed_cause(cast, violation),
        (CheckedModel::Consistency(Consistency::Sequential), _) => no_total_order(cast, violation),
        (CheckedModel::Consistency(Consistency::AcknowledgedWrites), _) => lost_write(cast, violation),
        _ => None,
    }
}

/// A step that says what an operation did.
pub(super) fn plain_step(cast: &Cast, op: usize) -> Step {
    Step { text: cast.fact(op), lines: cast.lines(op), mark: Mark::On(cast.bar(op)) }
}

/// The causal chain that leads to a read from a write that it should have seen.
fn missed_cause(cast: &Cast, violation: &Violation) -> Option<Argument> {
    let (read, missed) = (violation.operation, *violation.against.last()?);
    let mut chain = vec![violation.against[0]];
    for next in violation.against[1..].iter().chain([&read]) {
        let link = causal_chain(&cast.checked.history.observed, &cast.checked.setup, *chain.last()?, *next)?;
        chain.extend(&link[1..]);
    }
    // Session order is transitive, so what a client did in between doesn't matter.
    let is_in_between = |at: usize| {
        let is_own = |other: &usize| cast.op(*other).session == cast.op(chain[at]).session;
        chain[at] != missed && chain[..at].last().is_some_and(is_own) && chain.get(at + 1).is_some_and(is_own)
    };
    let ops = Vec::from_iter((0..chain.len()).filter(|at| !is_in_between(*at)).map(|at| chain[at]));
    let step = |(at, op): (usize, &usize)| {
        let step = plain_step(cast, *op);
        // Without real time, a read may be drawn before its write, and an arrow can't point backwards.
        let is_drawn_before = |write: usize| cast.op(*op).returned() > Some(cast.op(write).invoked);
        match ops[..at].last() {
            Some(write) if cast.op(*write).session != cast.op(*op).session && is_drawn_before(*write) => {
                Step { mark: Mark::SeenBy(cast.bar(*write), cast.bar(*op)), ..step }
            }
            _ => step,
        }
    };
    let of_key = cast.key(read).map_or(String::new(), |key| format!(" of {key}"));
    let summary = Some(capitalise(&format!(
        "{} causally precedes {}{of_key}, which still returned an older value.",
        cast.noun(missed),
        cast.noun(read)
    )));
    let closing = "Each operation saw the one before it, or followed it at the same client.".to_owned();
    let steps = ops.iter().enumerate().map(step).collect();
    (ops.len() <= SHOWN_MAX).then(|| Argument {
        summary,
        heading: proof::heading(ops.len()),
        ops,
        steps,
        closing,
        labels: Vec::new(),
        wrong: read,
    })
}

/// A few reads, with the writes that they saw, that fit in no total order. Leaving out a read, or a write that no
/// remaining read returned, never makes a valid history invalid, so what is left proves the violation.
fn no_total_order(cast: &Cast, violation: &Violation) -> Option<Argument> {
    let observed = &cast.checked.history.observed;
    let all = observed.ops();
    if all.len() > SELECTED_FROM_MAX || !all.iter().all(|op| matches!(op.ask, OpRequest::Read | OpRequest::Write(_))) {
        return None;
    }
    let setup = Setup { budget: SELECTION_BUDGET, ..cast.checked.setup.clone() };
    let mut ops = Vec::from_iter(0..all.len());
    let reads = (0..all.len()).rev().filter(|at| all[*at].ask == OpRequest::Read);
    for left_out in reads.chain((0..all.len()).filter(|at| all[*at].ask != OpRequest::Read)) {
        let rest = observed.only(|at| at != left_out && ops.contains(&at));
        if !rest.ops().iter().any(|read| has_returned(read, &all[left_out]))
            && Consistency::Sequential.check(&rest, &setup).is_violated()
        {
            ops.retain(|at| *at != left_out);
        }
    }
    // The search may have got stuck at a write, but only a read can return something wrong.
    let kept_reads = || ops.iter().copied().filter(|at| all[*at].ask == OpRequest::Read);
    let wrong = kept_reads().find(|at| *at == violation.operation).or_else(|| kept_reads().next_back())?;
    // A client's operations are told together, since only their order counts.
    netsplit_sim::base::sort_by_key(&mut ops, |at| (all[*at].session, *at));
    let steps = ops.iter().map(|op| plain_step(cast, *op)).collect();
    let closing =
        "However these are interleaved, keeping each client\u{2019}s own order, some read doesn\u{2019}t return the \
                   latest write."
            .to_owned();
    (ops.len() <= SHOWN_MAX).then(|| Argument {
        summary: conflicting_orders(cast, &ops),
        heading: proof::heading(ops.len()),
        ops,
        steps,
        closing,
        labels: Vec::new(),
        wrong,
    })
}

/// What the clients with several operations did, if there are just two of those. `ops` are grouped by client.
fn conflicting_orders(cast: &Cast, ops: &[usize]) -> Option<String> {
    let deed = |op: &usize| match cast.key(*op).filter(|_| ops.iter().any(|it| cast.op(*it).key != cast.op(*op).key)) {
        Some(key) => format!("{} ({key})", cast.deed(*op)),
        None => cast.deed(*op),
    };
    let story =
        |own: &[usize]| format!("{} {}", cast.client(own[0]), Vec::from_iter(own.iter().map(deed)).join(" and then "));
    let by_client = ops.chunk_by(|one, other| cast.op(*one).session == cast.op(*other).session);
    let [one @ [_, _], other @ [_, _]] = Vec::from_iter(by_client.filter(|own| own.len() > 1))[..] else { return None };
    Some(capitalise(&format!("{}, but {}. No single order allows both.", story(one), story(other))))
}

/// Whether `read` returned the value of `write`, alone or among siblings.
fn has_returned(read: &ObservedOp, write: &ObservedOp) -> bool {
    let (Some(OpResponse::Value(got)), OpRequest::Write(value)) = (read.response(), &write.ask) else { return false };
    read.key == write.key && (got == value || got.alternatives().contains(value))
}

/// The first lost write, and the last read of its key.
fn lost_write(cast: &Cast, violation: &Violation) -> Option<Argument> {
    let (observed, write) = (&cast.checked.history.observed, violation.operation);
    let is_of_key = |at: usize| cast.op(at).key == cast.op(write).key;
    let of_key = observed.only(is_of_key);
    // With these, the last read may not be what reveals the loss, or not that of one write in particular.
    if of_key.ops().iter().any(|op| matches!(op.ask, OpRequest::CompareAndSet { .. } | OpRequest::Add(_))) {
        return None;
    }
    let (place, _) = of_key.events().nth(lost_writes(&of_key, &cast.checked.setup, None).event)?;
    let read = (0..observed.ops().len()).filter(|at| is_of_key(*at)).nth(place)?;
    let aspect = match &cast.op(write).ask {
        OpRequest::Include(element) => Aspect::Elements(vec![element.clone()]),
        _ => Aspect::Whole,
    };
    let cast = &Cast { aspect, checked: cast.checked };
    let others = match violation.against.len() {
        0 => String::new(),
        1 => " One more write was lost too.".to_owned(),
        count => format!(" Another {count} writes were lost too."),
    };
    Some(Argument {
        summary: None,
        heading: "The first lost write".to_owned(),
        ops: vec![write, read],
        steps: vec![plain_step(cast, write), plain_step(cast, read)],
        closing: format!("The write was acknowledged, but the last read of its key shows that it is gone.{others}"),
        labels: Vec::from_iter(cast.label(read).map(|label| (cast.bar(read), label))),
        wrong: read,
    })
}
