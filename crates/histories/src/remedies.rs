//! Looks for explanations of a violation other than a faulty system: an initial value that no option declares, or a
//! timeout recorded as a failure. Each candidate is tested, and only suggested if it changes the verdict.

use std::collections::BTreeMap;
use std::sync::Arc;

use netsplit_check::{
    Access, Completion, Datum, Observed, ObservedOp, OpRequest, OpResponse, Setup, Undecided, Verdict, Violation,
};

use super::history::HistoryFile;
use super::initial_values::format_value;
use super::judge::{CheckerResult, run_checker};
use super::model::CheckedModel;
use super::options::Adjustment;
use super::order::reordered;
use super::remark::Remark;

/// The maximum number of keys whose initial value is guessed, and of failed operations that are tried one by one. Each
/// costs a search.
const TRIES_MAX: usize = 8;

/// The step limit for each recheck of a modified history: finding a remedy must not take longer than the verdict.
const BUDGET: u64 = 500_000;

/// Suggests a change to the options or the history that would explain a violation.
pub(super) fn suggest_remedy(
    model: CheckedModel,
    file: &HistoryFile,
    violation: &Violation,
    setup: &Setup,
) -> Option<Remark> {
    let again = |observed: &Observed, setup: &Setup| match recheck(model, observed, setup).verdict {
        Verdict::Violated(violation) => Some(violation),
        // The search ran out of budget, so assume that the violation remains.
        Verdict::Undecided(Undecided::Budget(_)) => Some(violation.clone()),
        Verdict::Satisfied(_) | Verdict::Undecided(_) => None,
    };
    suggest_unknown_outcome(file, violation, setup, |observed| again(observed, setup)).map(Remark::from).or_else(|| {
        suggest_initial_values(model, &file.observed, violation, setup, |setup| again(&file.observed, setup))
    })
}

/// Checks a modified history or setup, with a reduced budget.
pub(super) fn recheck(model: CheckedModel, observed: &Observed, setup: &Setup) -> CheckerResult {
    run_checker(model, observed, &Setup { budget: setup.budget.min(BUDGET), ..setup.clone() })
}

/// Whether a violation is gone, or has moved to another, later operation.
fn is_resolved(before: &Violation, after: Option<&Violation>) -> bool {
    after.is_none_or(|after| after.operation != before.operation && after.event > before.event)
}

/// The operations on the same object that were invoked before this one completed.
fn ops_invoked_before<'o>(observed: &'o Observed, op: &'o ObservedOp) -> impl Iterator<Item = (usize, &'o ObservedOp)> {
    let end = op.end.as_ref().map_or(usize::MAX, |(end, _)| *end);
    observed.ops().iter().enumerate().filter(move |(_, other)| other.key == op.key && other.invoked < end)
}

/// Suggests a failed operation that would explain the violation if it took effect after all. `again` rechecks a
/// modified history.
fn suggest_unknown_outcome(
    file: &HistoryFile,
    violation: &Violation,
    setup: &Setup,
    again: impl Fn(&Observed) -> Option<Violation>,
) -> Option<String> {
    let observed = &file.observed;
    // If the failure was logged last, it is the violation, and the response that saw it is named beside it.
    let named = [violation.operation].into_iter().chain(violation.against.iter().copied());
    let op = named.map(|at| &observed.ops()[at]).find(|op| !op.has_failed())?;
    let initial = op.key.as_ref().and_then(|key| setup.data.get(key)).or(setup.initial.as_ref());
    let initial = OpRequest::Write(initial.cloned().unwrap_or_default());
    let may_have_effect = |other: &&ObservedOp| !other.has_failed() && other.response() != Some(&OpResponse::Mismatch);
    let sources = ops_invoked_before(observed, op).map(|(_, other)| other).filter(may_have_effect);
    let sources: Vec<&OpRequest> = sources.map(|other| &other.ask).chain([&initial]).collect();
    let explains = |(_, other): &(usize, &ObservedOp)| {
        other.has_failed() && may_explain(&other.ask, op) && !has_other_source(&other.ask, op, &sources)
    };
    let failed: Vec<usize> = ops_invoked_before(observed, op).filter(explains).map(|(at, _)| at).collect();
    let is_it = |unknown: &[usize]| {
        let end = |at: usize, end: &Completion| if unknown.contains(&at) { Completion::Unknown } else { end.clone() };
        is_resolved(violation, again(&reordered(observed, 0..observed.len(), end)).as_ref())
    };
    // The latest is the likeliest.
    let found = failed.iter().rev().take(TRIES_MAX).find(|at| is_it(&[**at]))?;
    let failed = &observed.ops()[*found];
    let (end, _) = failed.end.as_ref()?;
    let line = file.line(*end).unwrap_or_default();
    let of = file.file(*end).map_or(String::new(), |name| format!(" of {name}"));
    Some(format!(
        "`{}` is marked as failed in line {line}{of}, which says that it never took effect, and `{op}` saw \
         it: a timeout or a lost response is `info`, not `fail`",
        failed.ask
    ))
}

/// Whether what `op` saw of a `failed` request could have come from one of the `sources` instead. It may then be an
/// ordinary stale read.
fn has_other_source(failed: &OpRequest, op: &ObservedOp, sources: &[&OpRequest]) -> bool {
    fn value_after(ask: &OpRequest) -> Option<&Datum> {
        match ask {
            OpRequest::Write(value) | OpRequest::CompareAndSet { value, .. } => Some(value),
            OpRequest::Delete => Some(&Datum::Nil),
            _ => None,
        }
    }
    let is_written = |step: &Access| {
        sources.iter().any(|other| match (other, step) {
            (OpRequest::Transact(steps), _) => steps.contains(step),
            (OpRequest::Write(Datum::Map(start)), Access::Write(name, value)) => {
                start.iter().any(|(other, held)| other == name && held == value)
            }
            _ => false,
        })
    };
    match failed {
        OpRequest::Add(_) | OpRequest::Acquire | OpRequest::Release => false,
        OpRequest::Transact(steps) => {
            let is_seen = |step: &&Access| may_explain(&OpRequest::Transact(Arc::new([(*step).clone()])), op);
            steps.iter().filter(is_seen).all(is_written)
        }
        _ if value_after(failed).is_some() => sources.iter().any(|other| value_after(other) == value_after(failed)),
        _ => sources.contains(&failed),
    }
}

/// Whether `op` observed the effect that `ask` would have had.
fn may_explain(ask: &OpRequest, op: &ObservedOp) -> bool {
    let has = |value: &Datum, part: &Datum| match (value, part) {
        (Datum::List(list), part) => list.contains(part),
        (Datum::Text(text), Datum::Text(part)) => text.contains(&**part),
        _ => false,
    };
    let is_left = |seen: &Datum| match ask {
        OpRequest::Write(value) | OpRequest::CompareAndSet { value, .. } => value == seen,
        OpRequest::Append(element) | OpRequest::Include(element) => has(seen, element),
        OpRequest::Exclude(element) => !has(seen, element),
        OpRequest::Delete => *seen == Datum::Nil,
        OpRequest::Add(_) | OpRequest::Acquire | OpRequest::Release => true,
        OpRequest::Read | OpRequest::KeepAlive | OpRequest::Save(_) | OpRequest::Transact(_) => false,
    };
    match (&op.ask, op.response()) {
        (OpRequest::Read, Some(OpResponse::Value(value))) => value.alternatives().iter().any(is_left),
        (OpRequest::CompareAndSet { expect, .. }, Some(OpResponse::Done)) => is_left(expect),
        (OpRequest::Acquire | OpRequest::Release, _) => matches!(ask, OpRequest::Acquire | OpRequest::Release),
        (OpRequest::Transact(_), Some(OpResponse::Transacted(steps))) => {
            let OpRequest::Transact(written) = ask else { return false };
            steps.iter().any(|step| match step {
                Access::Read(name, Some(value)) => written.contains(&Access::Write(name.clone(), value.clone())),
                _ => false,
            })
        }
        _ => false,
    }
}

/// Suggests `--init` or `--data` options for reads of values that no operation wrote, starting at the violation
/// `first`. `again` rechecks the history with a modified setup.
fn suggest_initial_values(
    model: CheckedModel,
    observed: &Observed,
    first: &Violation,
    setup: &Setup,
    again: impl Fn(&Setup) -> Option<Violation>,
) -> Option<Remark> {
    let mut found: Vec<(Option<Arc<str>>, Datum)> = Vec::new();
    let mut what = None;
    let mut now = setup.clone();
    let mut violation = Some(first.clone());
    while let Some(wrong) = violation.clone().filter(|_| found.len() < TRIES_MAX) {
        let op = &observed.ops()[wrong.operation];
        let Some((said, start)) = find_unwritten_value(model, observed, op, &now) else { break };
        let mut next = now.clone();
        match &op.key {
            Some(key) => drop(next.data.insert(key.clone(), start.clone())),
            None => next.initial = Some(start.clone()),
        }
        violation = again(&next);
        if !is_resolved(&wrong, violation.as_ref()) {
            violation = Some(wrong);
            break;
        }
        what.get_or_insert(said);
        found.retain(|(key, _)| *key != op.key);
        found.push((op.key.clone(), start));
        now = next;
    }
    let (_, start) = found.first()?;
    let for_all = Setup { initial: Some(start.clone()), ..setup.clone() };
    let is_for_all = found.iter().all(|(key, other)| key.is_none() || other == start)
        && again(&for_all).map(|violation| violation.event) == violation.as_ref().map(|violation| violation.event);
    let data = |(key, start): &(Option<Arc<str>>, Datum)| {
        key.as_ref().map(|key| Adjustment::Data(format!("{key}={}", format_value(start))))
    };
    let data: Vec<Adjustment> = found.iter().filter_map(data).collect();
    let advice = Remark::from(format!("{} before: if it was there at the start, ", what?));
    let for_all = Adjustment::Initial(format_value(start));
    let advice = match (is_for_all, &*data) {
        (true, [only]) => advice.advise(for_all).words(", or ").option(only.clone()).words(" for this key alone"),
        (false, [first, others @ ..]) => {
            others.iter().fold(advice.advise(first.clone()), |advice, it| advice.words(" ").option(it.clone()))
        }
        _ => advice.advise(for_all),
    };
    let then = match &violation {
        Some(violation) => format!(". Even so, `{}` is wrong", observed.ops()[violation.operation]),
        None => String::new(),
    };
    Some(advice.words(then))
}

/// If an operation observed something that was never written, returns a description and the initial value that would
/// explain it.
fn find_unwritten_value(
    model: CheckedModel,
    observed: &Observed,
    op: &ObservedOp,
    setup: &Setup,
) -> Option<(String, Datum)> {
    let others: Vec<&ObservedOp> = if model.needs_real_time() {
        ops_invoked_before(observed, op).map(|(_, other)| other).collect()
    } else {
        observed.ops().iter().filter(|other| other.key == op.key).collect()
    };
    let start = op.key.as_ref().and_then(|key| setup.data.get(key)).or(setup.initial.as_ref());
    match (&op.ask, op.response()?) {
        (OpRequest::Read, OpResponse::Value(Datum::List(members)))
            if others.iter().any(|other| is_set_operation(&other.ask)) =>
        {
            let known = if let Some(Datum::List(list)) = start { list.to_vec() } else { Vec::new() };
            let is_new = |member: &&Datum| {
                !known.contains(member)
                    && !others.iter().any(|other| other.ask == OpRequest::Include((*member).clone()))
            };
            let new: Vec<Datum> = members.iter().filter(is_new).cloned().collect();
            Some((format!("nobody added {}", new.first()?), Datum::list(known.into_iter().chain(new))))
        }
        (OpRequest::Read, OpResponse::Value(value))
        | (OpRequest::CompareAndSet { expect: value, .. }, OpResponse::Done) => {
            let is_known = |value: &Datum| {
                *value == Datum::Nil
                    || start == Some(value)
                    || others.iter().any(|other| may_have_written(other, value))
            };
            let is_new = !value.alternatives().iter().any(is_known);
            is_new.then(|| (format!("nobody wrote {value}"), value.clone()))
        }
        (OpRequest::Transact(_), OpResponse::Transacted(steps)) => {
            let registers = unwritten_registers(&others, steps, start);
            let (name, value) = registers.first_key_value()?;
            let what = format!("nobody wrote {value} to {name}");
            let known = if let Some(Datum::Map(entries)) = start { entries.to_vec() } else { Vec::new() };
            let all: BTreeMap<_, _> = known.into_iter().chain(registers).collect();
            Some((what, Datum::Map(all.into_iter().collect())))
        }
        _ => None,
    }
}

/// Whether a request adds an element to a set or removes one.
const fn is_set_operation(ask: &OpRequest) -> bool {
    matches!(ask, OpRequest::Include(_) | OpRequest::Exclude(_))
}

/// Whether an operation could have produced this value, or a prefix of it.
fn may_have_written(op: &ObservedOp, value: &Datum) -> bool {
    if op.has_failed() {
        return false;
    }
    match (&op.ask, value) {
        (OpRequest::Write(made) | OpRequest::CompareAndSet { value: made, .. }, _) if made == value => true,
        (OpRequest::Write(Datum::Text(made)) | OpRequest::Append(Datum::Text(made)), Datum::Text(value)) => {
            value.starts_with(&**made) && !made.is_empty()
        }
        (OpRequest::Append(made), Datum::List(list)) => list.first() == Some(made),
        (OpRequest::Add(_), _) => true,
        _ => false,
    }
}

/// The registers that a transaction has read with values that no transaction wrote and that were not there at the start.
fn unwritten_registers(others: &[&ObservedOp], steps: &[Access], start: Option<&Datum>) -> BTreeMap<Arc<str>, Datum> {
    let is_written = |name: &Arc<str>, value: &Datum| {
        let is_it = |step: &Access| matches!(step, Access::Write(other, made) if other == name && made == value);
        others.iter().any(|other| matches!(&other.ask, OpRequest::Transact(steps) if steps.iter().any(is_it)))
    };
    let is_held =
        |name: &Arc<str>| matches!(start, Some(Datum::Map(held)) if held.iter().any(|(other, _)| other == name));
    let mut found = BTreeMap::new();
    for step in steps {
        if let Access::Read(name, Some(value)) = step
            && *value != Datum::Nil
            && !is_written(name, value)
            && !is_held(name)
        {
            found.entry(name.clone()).or_insert_with(|| value.clone());
        }
    }
    found
}
