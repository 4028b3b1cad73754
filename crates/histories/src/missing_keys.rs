//! Finds operations that failed because their key doesn't exist, although a write to it had been acknowledged. Some
//! tools, such as Maelstrom, record that as a plain failure, which no checker judges.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_check::{Access, Completion, Datum, EventLine, Observed, ObservedOp, OpRequest, OpResponse, Setup};

use super::history::HistoryFile;
use super::judge::CheckerResult;
use super::model::CheckedModel;
use super::order::reordered;
use super::remedies;
use super::report::ReportedOp;
use super::shorten::name_counts;

/// Maelstrom's code for `key-does-not-exist`.
const MAELSTROM_CODE: &str = "20";
/// What says that a key is missing wherever it occurs in an error, in lower case and without separators.
const PHRASES: [&str; 6] =
    ["keydoesnotexist", "keydoesntexist", "keynotexist", "keynotfound", "nosuchkey", "nonodeexception"];
/// What says so only as the error's name or soon after the word "key", because a leader may be "not found" too.
const NAMES: [&str; 4] = ["notfound", "doesnotexist", "doesntexist", "nonode"];

/// A key, and in a transaction one of its registers.
type Object<'o> = (Option<&'o str>, Option<&'o str>);

/// What is known of an object at some point in the history.
#[derive(Clone, Copy, Default)]
struct Existence {
    /// Of the acknowledged writes, the one that began last.
    write: Option<usize>,
    /// The event until which a delete may take effect.
    deletable_until: Option<usize>,
}

/// A note on the operations that found an acknowledged key missing, if there are any.
pub(super) fn note(model: CheckedModel, file: &HistoryFile, judged: &CheckerResult, setup: &Setup) -> Option<String> {
    let (observed, ops) = (&file.observed, file.observed.ops());
    let says_missing = |op: &ObservedOp| {
        op.response().is_none() && op.end.as_ref().is_some_and(|(end, _)| says_key_is_missing(op, file.event(*end)))
    };
    let found = contradictions(observed, says_missing);
    let (&first, &write) = found.first_key_value()?;
    let is_read = |at: &usize| ops[*at].ask == OpRequest::Read;
    let noun = if found.keys().all(is_read) { "read" } else { "operation" };
    let (subject, verb) = if found.len() == 1 {
        (format!("1 {noun}"), "wasn't")
    } else {
        (format!("{} {noun}s", found.len()), "weren't")
    };
    let mut note = format!("{subject} failed with key-does-not-exist after an acknowledged write, and {verb} judged");
    let mut by_key: BTreeMap<&str, usize> = BTreeMap::new();
    found.keys().filter_map(|at| ops[*at].key.as_deref()).for_each(|key| *by_key.entry(key).or_default() += 1);
    if ops.iter().any(|op| op.key != ops[first].key) && !by_key.is_empty() {
        note += &format!(" ({})", name_counts(&by_key));
    }
    let lead = if found.len() == 1 { ":" } else { ". The first:" };
    note += &format!("{lead} {}, then {}", ReportedOp::new(file, write), ReportedOp::new(file, first));
    let reads: BTreeSet<usize> = found.keys().copied().filter(is_read).collect();
    if !reads.is_empty() && !judged.verdict.is_violated() {
        let nothing = Completion::Ok(OpResponse::Value(Datum::Nil));
        let end = |at, end: &Completion| if reads.contains(&at) { nothing.clone() } else { end.clone() };
        if remedies::recheck(model, &reordered(observed, 0..observed.len(), end), setup).verdict.is_violated() {
            note += ". If such a read is recorded as `ok` with `absent`, the history is violated";
        }
    }
    Some(note)
}

/// The operations that say their key is missing although no delete explains that, each with the write that it misses.
fn contradictions(observed: &Observed, says_missing: impl Fn(&ObservedOp) -> bool) -> BTreeMap<usize, usize> {
    let ops = observed.ops();
    let suspects: BTreeSet<usize> = (0..ops.len()).filter(|at| says_missing(&ops[*at])).collect();
    let (mut objects, mut found) = (BTreeMap::<Object<'_>, Existence>::new(), BTreeMap::new());
    // For each open suspect, its objects with the writes that were acknowledged before it began.
    let mut open: BTreeMap<usize, Vec<(Object<'_>, usize)>> = BTreeMap::new();
    for (at, is_end) in observed.events().take_while(|_| !suspects.is_empty()) {
        let op = &ops[at];
        if suspects.contains(&at) && !is_end {
            let written = needed_objects(op).into_iter().map(|it| Some((it, objects.get(&it)?.write?)));
            open.extend(written.collect::<Option<Vec<_>>>().map(|written| (at, written)));
        } else if let Some(written) = open.remove(&at) {
            let must_exist =
                |(object, write): &(Object<'_>, usize)| objects[object].deletable_until < Some(ops[*write].invoked);
            found.extend(written.first().filter(|_| written.iter().all(must_exist)).map(|(_, write)| (at, *write)));
        }
        for (object, is_delete) in changes(op) {
            let known = objects.entry(object).or_default();
            if is_delete && !is_end && !op.has_failed() {
                known.deletable_until = known.deletable_until.max(Some(op.returned().unwrap_or(usize::MAX)));
            } else if !is_delete && is_end && op.response().is_some_and(|it| *it != OpResponse::Mismatch) {
                known.write = known.write.filter(|other| ops[*other].invoked > op.invoked).or(Some(at));
            }
        }
    }
    found
}

/// The objects whose absence could make an operation fail.
fn needed_objects(op: &ObservedOp) -> Vec<Object<'_>> {
    let key = op.key.as_deref();
    let OpRequest::Transact(steps) = &op.ask else { return vec![(key, None)] };
    steps
        .iter()
        .filter_map(|step| if let Access::Read(name, _) = step { Some((key, Some(&**name))) } else { None })
        .collect()
}

/// The objects that an operation writes, each with whether that may remove it. Some stores drop an empty set.
fn changes(op: &ObservedOp) -> Vec<(Object<'_>, bool)> {
    let key = op.key.as_deref();
    let is_delete = match &op.ask {
        OpRequest::Write(value) | OpRequest::CompareAndSet { value, .. } => *value == Datum::Nil,
        OpRequest::Delete | OpRequest::Exclude(_) => true,
        OpRequest::Append(_) | OpRequest::Add(_) | OpRequest::Include(_) => false,
        OpRequest::Transact(steps) => {
            let writes = steps.iter().filter_map(|step| match step {
                Access::Write(name, value) => Some(((key, Some(&**name)), *value == Datum::Nil)),
                Access::Read(..) => None,
            });
            return writes.collect();
        }
        OpRequest::Read | OpRequest::Acquire | OpRequest::Release | OpRequest::KeepAlive | OpRequest::Save(_) => {
            return Vec::new();
        }
    };
    vec![((key, None), is_delete)]
}

/// Whether the completion of an unsuccessful operation says that its key doesn't exist. Its `absent` is no
/// evidence, because that is also set when a read has no value at all.
fn says_key_is_missing(op: &ObservedOp, end: &EventLine) -> bool {
    // Jepsen's older tests put the reason in the value.
    let is_value_the_reason =
        op.ask == OpRequest::Read && matches!((&end.error, &end.value), (Datum::Nil, Datum::Text(_)));
    is_missing_key_error(if is_value_the_reason { &end.value } else { &end.error })
}

/// Judges an error by its text, so that a list or a map reads the same in every format.
fn is_missing_key_error(error: &Datum) -> bool {
    let text = if let Datum::Text(text) = error { text.to_lowercase() } else { error.to_string().to_lowercase() };
    let words: Vec<&str> = text.split(|it: char| !it.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let squeezed = |text: &str| text.replace(|it: char| !it.is_alphanumeric(), "");
    // The whole error, or the first element of a list such as `[:not-found "x"]`.
    let name = squeezed(text.strip_prefix('[').map_or(&*text, |list| list.split([' ', ',']).next().unwrap_or(list)));
    let follows_key = |at: usize| {
        let rests = (at + 1..words.len()).take(3).map(|from| words[from..].iter().take(3).copied().collect::<String>());
        rests.into_iter().any(|rest| NAMES.iter().any(|name| rest.starts_with(name)))
    };
    let whole = words.concat();
    name == MAELSTROM_CODE
        || NAMES.contains(&&*name)
        || PHRASES.iter().any(|phrase| whole.contains(phrase))
        || words.windows(2).any(|pair| matches!(pair, ["code" | "error", MAELSTROM_CODE]))
        || (0..words.len()).any(|at| words[at] == "key" && follows_key(at))
}
