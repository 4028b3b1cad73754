//! A second opinion on witnesses that shares no code with them. It knows nothing of rivals or aspects: every other operation on
//! the key that overlaps the window may take effect, on the key's whole value.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_check::{Access, Datum, Observed, ObservedOp, OpRequest, OpResponse};

fn members(value: &Datum) -> BTreeSet<Datum> {
    if let Datum::List(list) = value { list.iter().cloned().collect() } else { BTreeSet::new() }
}

/// Runs a request on a single copy. `None` if it has to wait, as for a lock that is held.
pub(crate) fn execute(state: &Datum, ask: &OpRequest) -> Option<(Datum, OpResponse)> {
    let next = match (ask, state) {
        (OpRequest::Read, _) => return Some((state.clone(), OpResponse::Value(state.clone()))),
        (OpRequest::CompareAndSet { expect, .. }, _) if expect != state => {
            return Some((state.clone(), OpResponse::Mismatch));
        }
        (OpRequest::Write(value) | OpRequest::CompareAndSet { value, .. }, _) => value.clone(),
        (OpRequest::Delete, _) => Datum::Nil,
        (OpRequest::Append(Datum::Text(more)), Datum::Text(text)) => format!("{text}{more}").as_str().into(),
        (OpRequest::Append(more @ Datum::Text(_)), Datum::Nil) => more.clone(),
        (OpRequest::Append(more), Datum::List(list)) => Datum::list(list.iter().chain([more]).cloned()),
        (OpRequest::Append(more), Datum::Nil) => Datum::list([more.clone()]),
        (OpRequest::Add(amount), Datum::Int(sum)) => Datum::Int(sum + amount),
        (OpRequest::Include(it), _) => Datum::list(members(state).union(&[it.clone()].into()).cloned()),
        (OpRequest::Exclude(it), _) => Datum::list(members(state).into_iter().filter(|other| other != it)),
        (OpRequest::Acquire, Datum::Bool(false)) => Datum::Bool(true),
        (OpRequest::Release, Datum::Bool(true)) => Datum::Bool(false),
        (OpRequest::Transact(accesses), Datum::Map(entries)) => {
            let mut registers: BTreeMap<_, _> = entries.iter().cloned().collect();
            let run = |access: &Access| match access {
                Access::Read(name, _) => Access::Read(name.clone(), Some(registers[name].clone())),
                Access::Write(name, value) => {
                    registers.insert(name.clone(), value.clone());
                    access.clone()
                }
            };
            let done = accesses.iter().map(run).collect();
            return Some((Datum::Map(registers.into_iter().collect()), OpResponse::Transacted(done)));
        }
        _ => return None,
    };
    Some((next, OpResponse::Done))
}

/// Whether no order explains `core`, whichever of `starts` the key holds at first. With `is_from_start`, all earlier operations
/// may take effect too.
pub(crate) fn has_no_order(observed: &Observed, core: &[usize], is_from_start: bool, starts: &[Datum]) -> bool {
    let ops = observed.ops();
    let from = if is_from_start { 0 } else { core.iter().map(|op| ops[*op].invoked).min().expect("it has a core") };
    let to = core.iter().filter_map(|op| ops[*op].returned()).max().expect("the core is completed");
    let overlaps = |op: &ObservedOp| op.invoked < to && op.returned().is_none_or(|end| end > from);
    let others = (0..ops.len()).filter(|at| !core.contains(at)).map(|at| &ops[at]);
    let others =
        others.filter(|op| op.key == ops[core[0]].key && !op.has_failed() && op.ask != OpRequest::Read && overlaps(op));
    let others = others.filter(|op| op.response() != Some(&OpResponse::Mismatch));
    let all: Vec<&ObservedOp> = core.iter().map(|op| &ops[*op]).chain(others).collect();
    let mut open: Vec<(Vec<bool>, Datum)> =
        starts.iter().map(|start| (vec![false; all.len()], start.clone())).collect();
    let mut seen = BTreeSet::new();
    while let Some((is_past, state)) = open.pop() {
        if is_past[..core.len()].iter().all(|it| *it) {
            return false;
        }
        for (at, op) in all.iter().enumerate().filter(|(at, _)| !is_past[*at]) {
            let waits = (0..core.len()).any(|other| !is_past[other] && all[other].precedes(op));
            let Some((next, response)) = execute(&state, &op.ask).filter(|_| !waits) else { continue };
            let is_told = op.response().is_some_and(|it| *it != OpResponse::Unsaid);
            if is_told && op.response() != Some(&response) {
                continue;
            }
            // Whatever ended before this operation began has had its chance.
            let is_past =
                (0..all.len()).map(|other| is_past[other] || other == at || all[other].precedes(op)).collect();
            let situation: (Vec<bool>, Datum) = (is_past, next);
            if seen.insert(situation.clone()) {
                open.push(situation);
            }
        }
    }
    true
}

/// Values to start a register or a text with: all that a history mentions, every start of those, and one that it doesn't mention.
pub(crate) fn mentioned_values(observed: &Observed, core: &[usize]) -> Vec<Datum> {
    let mut values = BTreeSet::from([Datum::Nil, "never mentioned".into()]);
    for op in observed.ops() {
        if let OpRequest::CompareAndSet { expect, .. } = &op.ask {
            values.insert(expect.clone());
        }
    }
    for op in core {
        let Some(OpResponse::Value(value)) = observed.ops()[*op].response() else { continue };
        values.insert(value.clone());
        match value {
            Datum::Text(text) => values.extend(text.char_indices().skip(1).map(|(at, _)| text[..at].into())),
            Datum::List(list) => values.extend((1..list.len()).map(|at| Datum::list(list[..at].iter().cloned()))),
            _ => {}
        }
    }
    Vec::from_iter(values)
}
