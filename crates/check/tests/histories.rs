//! Test histories, written in a compact notation, generated at random or loaded from recordings, and a replayer that
//! validates a witness order.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::sync::Arc;

use netsplit_check::{
    Completion, Datum, EventLine, HistoryDialect, LineReader, Model, Observed, OpRequest, OpResponse, Setup,
};
use netsplit_sim::base::SimTime;
use proptest::prelude::*;
use serde::Deserialize;

/// Parses a history with one event in each string. `0 w x 1` invokes a write of 1 to x by process 0, and `0 ok`
/// completes it. `0 r x` and `0 ok 1` are a read, with `nil` for no value. There are also `0 cas x 1 2`, `0 app x a`,
/// `0 add x 2` and `0 del x`. `0 no` is a compare-and-set mismatch, and `0 fail` and `0 info` mean what they do in
/// Jepsen. `@5` sets the time to 5 ms.
pub(crate) fn parse_history(events: &[&str]) -> Observed {
    let mut observed = Observed::new();
    let mut open: BTreeMap<u64, usize> = BTreeMap::new();
    for event in events {
        if let Some(ms) = event.strip_prefix('@') {
            observed.set_time(Some(SimTime::from_millis(ms.parse().expect("a time is a number"))));
            continue;
        }
        let words: Vec<&str> = event.split(' ').collect();
        let process: u64 = words[0].parse().expect("a process is a number");
        let ask = match words[1] {
            "r" => OpRequest::Read,
            "w" => OpRequest::Write(datum(words[3])),
            "cas" => OpRequest::CompareAndSet { expect: datum(words[3]), value: datum(words[4]) },
            "app" => OpRequest::Append(datum(words[3])),
            "add" => OpRequest::Add(words[3].parse().expect("an amount is a number")),
            "del" => OpRequest::Delete,
            "inc" => OpRequest::Include(datum(words[3])),
            "exc" => OpRequest::Exclude(datum(words[3])),
            end => {
                let op = open.remove(&process).expect("what ends has begun");
                observed.complete(op, end_of(end, words.get(2)));
                continue;
            }
        };
        open.insert(process, observed.invoke(process, Some(words[2].into()), ask));
    }
    observed
}

fn end_of(word: &str, value: Option<&&str>) -> Completion {
    match (word, value) {
        ("ok", None) => Completion::Ok(OpResponse::Done),
        ("ok", Some(value)) => Completion::Ok(OpResponse::Value(datum(value))),
        ("no", _) => Completion::Ok(OpResponse::Mismatch),
        ("fail", _) => Completion::Failed,
        ("info", _) => Completion::Unknown,
        other => panic!("{other:?} is no end"),
    }
}

/// Parses `nil`, a number, a comma-separated list, or text.
pub(crate) fn datum(word: &str) -> Datum {
    match (word, word.parse::<i64>()) {
        ("nil", _) => Datum::Nil,
        (_, Ok(number)) => number.into(),
        _ if word.contains(',') => Datum::list(word.split(',').filter(|part| !part.is_empty()).map(datum)),
        _ => word.into(),
    }
}

pub(crate) fn setup(model: Model, initial: &str) -> Setup {
    Setup::new(model).with_initial(datum(initial))
}

/// Loads a history from a file with one event a line.
pub(crate) fn load(path: &Path, model: Model, reading: HistoryDialect) -> Observed {
    let text = fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let mut reader = LineReader::new(model, reading);
    for (at, line) in text.lines().enumerate() {
        let line: EventLine = serde_json::from_str(line).expect("each line is an event");
        reader.add_line(at + 1, line).unwrap_or_else(|error| panic!("{}:{}: {error}", path.display(), at + 1));
    }
    reader.finish().0
}

/// A test vector: one line of a file of test cases.
#[derive(Deserialize)]
pub(crate) struct Vector {
    pub(crate) id: String,
    pub(crate) model: String,
    pub(crate) init: Datum,
    pub(crate) history: Vec<EventLine>,
    pub(crate) expect: Expected,
}

#[derive(Deserialize)]
pub(crate) struct Expected {
    pub(crate) linearizable: bool,
    pub(crate) sequential: Option<bool>,
}

impl Vector {
    pub(crate) fn all(path: &Path) -> Vec<Self> {
        let text = fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        text.lines().map(|line| serde_json::from_str(line).expect("each line is a case")).collect()
    }

    pub(crate) fn observed(&self, model: Model) -> Observed {
        let mut reader = LineReader::new(model, HistoryDialect::Porcupine);
        for (at, line) in self.history.iter().enumerate() {
            reader.add_line(at + 1, line.clone()).unwrap_or_else(|error| panic!("{}: {error}", self.id));
        }
        reader.finish().0
    }
}

/// Validates a witness order by executing it sequentially. Each response must be correct, every completed operation
/// must appear exactly once, and the order must respect `is_first`.
pub(crate) fn replay(
    observed: &Observed,
    setup: &Setup,
    order: &[usize],
    is_first: impl Fn(usize, usize) -> bool,
) -> Result<(), String> {
    let ops = observed.ops();
    let distinct: BTreeSet<usize> = order.iter().copied().collect();
    if distinct.len() != order.len() {
        return Err("something is done twice".to_owned());
    }
    for (at, op) in ops.iter().enumerate() {
        let is_unsaid = matches!(op.response(), Some(OpResponse::Unsaid));
        if op.returned().is_some() && !is_unsaid && !distinct.contains(&at) {
            return Err(format!("{op} is left out"));
        }
    }
    let mut states: BTreeMap<Option<Arc<str>>, Datum> = BTreeMap::new();
    for (place, &at) in order.iter().enumerate() {
        let op = &ops[at];
        if op.has_failed() {
            return Err(format!("{op} is in the order"));
        }
        if let Some(late) = order[place..].iter().find(|&&late| is_first(late, at)) {
            return Err(format!("{} comes after {op}", ops[*late]));
        }
        let start = || setup.initial.clone().unwrap_or_else(|| setup.model.initial());
        let state = states.entry(op.key.clone()).or_insert_with(start);
        *state = next_state(setup.model, state, &op.ask, op.response()).ok_or_else(|| format!("{op} finds {state}"))?;
    }
    Ok(())
}

/// The state after an operation, or `None` if the response is impossible. This is an independent implementation of the
/// models, for tests.
pub(crate) fn next_state(model: Model, state: &Datum, ask: &OpRequest, answer: Option<&OpResponse>) -> Option<Datum> {
    let is_same = |a: &Datum, b: &Datum| a == b || (model == Model::Append && a.is_empty() && b.is_empty());
    match (ask, answer) {
        (OpRequest::Read, Some(OpResponse::Value(value))) => is_same(value, state).then(|| state.clone()),
        (OpRequest::CompareAndSet { expect, .. }, Some(OpResponse::Mismatch)) => {
            (!is_same(expect, state)).then(|| state.clone())
        }
        (OpRequest::CompareAndSet { expect, value }, _) => is_same(expect, state).then(|| value.clone()),
        (OpRequest::Write(value), _) => Some(value.clone()),
        (OpRequest::Delete, _) => Some(Datum::Nil),
        (OpRequest::Append(more), _) => match (state, more) {
            (empty, Datum::Text(_)) if empty.is_empty() => Some(more.clone()),
            (empty, _) if empty.is_empty() => Some(Datum::list([more.clone()])),
            (Datum::Text(text), Datum::Text(more)) => Some(format!("{text}{more}").as_str().into()),
            (Datum::List(list), _) => Some(Datum::list(list.iter().chain([more]).cloned())),
            _ => None,
        },
        (OpRequest::Add(amount), _) => match state {
            Datum::Nil => Some(Datum::Int(*amount)),
            Datum::Int(number) => Some(Datum::Int(number + amount)),
            _ => None,
        },
        (OpRequest::Include(element), _) => {
            let Datum::List(list) = state else { return None };
            Some(Datum::list(list.iter().chain([element]).cloned().collect::<BTreeSet<_>>()))
        }
        _ => Some(state.clone()),
    }
}

/// The real-time order: whether one operation completed before another was invoked.
pub(crate) fn real_time_order(observed: &Observed) -> impl Fn(usize, usize) -> bool {
    |first, second| observed.ops()[first].precedes(&observed.ops()[second])
}

/// The real-time order restricted to operations of the same session.
pub(crate) fn session_order(observed: &Observed) -> impl Fn(usize, usize) -> bool {
    |first, second| {
        let (first, second) = (&observed.ops()[first], &observed.ops()[second]);
        first.session == second.session && first.precedes(second)
    }
}

/// A step of a random history.
#[derive(Clone, Debug)]
pub(crate) struct Step {
    process: u64,
    key: usize,
    ask: usize,
    values: (i64, i64),
    end: usize,
}

/// Small random histories of registers: up to `most` operations by up to three processes, on one or two keys.
pub(crate) fn registers(most: usize, keys: usize) -> impl Strategy<Value = Observed> {
    let step = (0..3_u64, 0..keys, 0..8_usize, (0..3_i64, 0..3_i64), 0..12_usize);
    let step = step.prop_map(|(process, key, ask, values, end)| Step { process, key, ask, values, end });
    prop::collection::vec(step, 2..=most * 2).prop_map(move |steps| random(&steps, most))
}

/// Each step invokes an operation for its process, or completes the one that is pending.
fn random(steps: &[Step], most: usize) -> Observed {
    let mut observed = Observed::new();
    let mut open: BTreeMap<u64, usize> = BTreeMap::new();
    for step in steps {
        let (first, second) = step.values;
        if let Some(op) = open.remove(&step.process) {
            let ask = observed.ops()[op].ask.clone();
            observed.complete(op, random_end(&ask, step.end, first));
        } else if observed.ops().len() < most {
            let ask = match step.ask {
                0..4 => OpRequest::Read,
                4 | 5 => OpRequest::Write(first.into()),
                6 => OpRequest::CompareAndSet { expect: first.into(), value: second.into() },
                _ => OpRequest::Delete,
            };
            let key = ["x", "y"][step.key];
            open.insert(step.process, observed.invoke(step.process, Some(key.into()), ask));
        }
    }
    observed
}

fn random_end(ask: &OpRequest, end: usize, value: i64) -> Completion {
    match (ask, end) {
        (_, 0) => Completion::Failed,
        (_, 1 | 2) => Completion::Unknown,
        (OpRequest::Read, 3) => Completion::Ok(OpResponse::Value(Datum::Nil)),
        (OpRequest::Read, 4) => Completion::Ok(OpResponse::Unsaid),
        (OpRequest::Read, _) => Completion::Ok(OpResponse::Value(value.into())),
        (OpRequest::CompareAndSet { .. }, 3..8) => Completion::Ok(OpResponse::Mismatch),
        _ => Completion::Ok(OpResponse::Done),
    }
}
