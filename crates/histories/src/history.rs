//! Builds a history from the events of one or more files, ordered by line, index or time.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_check::{
    Datum, EventLine, HistoryDialect, LineReader, Model, Observed, ObservedOp, OpRequest, OpResponse, Setup,
};

use super::keys::KeyValueSplitter;
use super::order::{self, OrderConflict};
use super::read::{EventFile, LineError};
use super::sets::SetKeys;
use crate::options::EventOrder;
use crate::remark::Remark;

/// Builds a history from parsed events, and holds the options for interpreting them.
pub(super) struct HistoryBuilder {
    pub(super) model: Model,
    /// The dialect, which decides what `fail` and `null` mean.
    pub(super) dialect: HistoryDialect,
    /// Whether to split `[key, value]` pairs, as Jepsen's independent tests write them.
    pub(super) splits_pairs: bool,
    /// Whether a history without keys may be that of a set, although the model isn't one for sets.
    pub(super) allows_keyless_set: bool,
    /// How far the clocks may be off, in nanoseconds.
    pub(super) clock_error: i128,
}

/// A history, with the source location of each event.
pub(super) struct HistoryFile<'s> {
    pub(super) observed: Observed,
    /// Where each event comes from.
    entries: Vec<LocatedEvent<'s>>,
    pub(super) sources: &'s [EventFile],
    /// Whether keys were split out of `[key, value]` pairs.
    pub(super) is_split: bool,
    pub(super) order: EventOrder,
}

/// A client's event and its source location. Kept small because a history can have millions of them in memory.
#[derive(Clone, Copy)]
struct LocatedEvent<'s> {
    /// The index of its file.
    file: u32,
    /// One-based line number.
    line: u32,
    event: &'s EventLine,
}

/// An invalid event and its error message.
type EventError<'s> = (LocatedEvent<'s>, Remark);

impl LocatedEvent<'_> {
    /// The event's index or timestamp, whichever `by` orders events by.
    fn sort_key(&self, by: EventOrder) -> Option<i128> {
        let stamp = match by {
            EventOrder::Index => &self.event.index,
            EventOrder::Time => &self.event.time,
            EventOrder::Lines => return None,
        };
        if let Datum::Int(stamp) = stamp { Some(*stamp) } else { None }
    }
}

impl HistoryFile<'_> {
    /// The line number in its file of the history's event at this index.
    pub(super) fn line(&self, event: usize) -> Option<usize> {
        self.entries.get(event).map(|entry| entry.line as usize)
    }

    /// The history's event at this index, as its file has it.
    pub(super) fn event(&self, event: usize) -> &EventLine {
        self.entries[event].event
    }

    /// The file of an event, if there are several.
    pub(super) fn file(&self, event: usize) -> Option<&str> {
        let entry = self.entries.get(event).filter(|_| self.sources.len() > 1)?;
        Some(&self.sources[entry.file as usize].name)
    }

    /// The same history with its events in the order of new times, in which every invocation must still precede its completion.
    pub(super) fn reordered(&self, events: &[usize]) -> Self {
        let observed = order::reordered(&self.observed, events.iter().copied(), |_, end| end.clone());
        Self {
            observed,
            entries: events.iter().map(|event| self.entries[*event]).collect(),
            order: EventOrder::Time,
            ..*self
        }
    }

    /// The file name, or all file names joined with `+`.
    pub(super) fn name(&self) -> String {
        let names: Vec<&str> = self.sources.iter().map(|source| &*source.name).collect();
        names.join(" + ")
    }

    /// The name of the file's format, such as "json", or those of all its files joined with "and".
    pub(super) fn format(&self) -> String {
        let formats: BTreeSet<&str> = self.sources.iter().map(|source| source.format.name()).collect();
        Vec::from_iter(formats).join(" and ")
    }

    /// How many lines and objects were skipped because they are not events.
    pub(super) fn skipped_count(&self) -> usize {
        self.sources.iter().map(|source| source.skipped_count).sum()
    }

    /// Finds two events whose indexes or timestamps contradict the line order.
    ///
    /// Indexes take precedence if every event has a unique one. Jepsen's histories are ordered by index even where the
    /// timestamps are not, because its clients take the time before they log the event.
    pub(super) fn contradiction(&self) -> Option<OrderConflict> {
        self.contradiction_by(if self.is_numbered() { EventOrder::Index } else { EventOrder::Time })
    }

    /// Finds two events whose indexes or timestamps, as `by` selects, contradict the line order.
    fn contradiction_by(&self, by: EventOrder) -> Option<OrderConflict> {
        OrderConflict::find(&self.observed, |event| self.entries[event].sort_key(by), by)
    }

    /// Whether every event has a unique index.
    fn is_numbered(&self) -> bool {
        let numbers = || self.entries.iter().map(|entry| entry.sort_key(EventOrder::Index));
        let mut seen = BTreeSet::new();
        // Fast path: indexes usually just increase.
        numbers().all(|number| number.is_some())
            && (numbers().is_sorted_by(|a, b| a < b) || numbers().flatten().all(|number| seen.insert(number)))
    }

    /// Whether the timestamps contradict the line order although the indexes agree with it.
    pub(super) fn has_inexact_times(&self) -> bool {
        self.order == EventOrder::Lines && self.is_numbered() && self.contradiction_by(EventOrder::Time).is_some()
    }

    /// The first and the last time of each file.
    pub(super) fn time_ranges(&self) -> Vec<(i128, i128)> {
        let mut spans = BTreeMap::new();
        for entry in &self.entries {
            let Some(time) = entry.sort_key(EventOrder::Time) else { continue };
            let (first, last) = spans.entry(entry.file).or_insert((time, time));
            (*first, *last) = (time.min(*first), time.max(*last));
        }
        spans.into_values().collect()
    }

    /// `setup`, with the initial values that an exercise declares, and with every set empty at first. `--data` overrides
    /// both, and `--init` is for the other keys.
    pub(super) fn with_initial_values(&self, setup: &Setup) -> Setup {
        let mut setup = setup.clone();
        for (key, value) in self.sources.iter().flat_map(|source| &source.initial_values) {
            setup.data.entry(key.clone()).or_insert_with(|| value.clone());
        }
        if setup.model == Model::Any {
            for key in self.observed.ops().iter().filter(is_of_set).filter_map(|op| op.key.clone()) {
                setup.data.entry(key).or_insert_with(|| Datum::list([]));
            }
        }
        setup
    }

    /// Rejects histories that are well-formed but can't be what the user meant.
    fn check_plausible(&self, rejects_keyless_set: bool) -> Result<(), EventError<'_>> {
        let ops = self.observed.ops();
        let bad = |event: usize, what: Remark| Err((self.entries[event], what));
        let for_a_set = |what: &str| Remark::from(what).either("say --model set", "give each set a `key` of its own");
        if ops.iter().any(|op| op.key.is_some())
            && let Some(op) = ops.iter().find(|op| op.key.is_none() && !op.has_failed())
        {
            return bad(
                op.invoked,
                "this operation has no `key`, and others have one: say which object it is about".into(),
            );
        }
        if let Some(op) = ops.iter().filter(is_of_set).find(|op| rejects_keyless_set && op.key.is_none()) {
            return bad(op.invoked, for_a_set("this is an operation on a set: "));
        }
        let counters: BTreeSet<_> =
            ops.iter().filter(|op| matches!(op.ask, OpRequest::Add(_))).map(|op| &op.key).collect();
        let is_set = |answer: Option<&OpResponse>| matches!(answer, Some(OpResponse::Value(Datum::List(_))));
        if let Some(op) = ops.iter().find(|op| is_set(op.response()) && counters.contains(&op.key)) {
            let event = op.returned().unwrap_or(op.invoked);
            return bad(event, for_a_set("this read returns a list, and `add` adds to a number here: for a set "));
        }
        Ok(())
    }
}

impl HistoryBuilder {
    /// The history of one file, or of several that are logs of one test.
    pub(super) fn history<'s>(&self, sources: &'s [EventFile], order: EventOrder) -> Result<HistoryFile<'s>, Remark> {
        let refuse = |(entry, what): EventError<'_>| {
            LineError { line: entry.line as usize, what }.in_file(&sources[entry.file as usize].name)
        };
        if order != EventOrder::Time
            && let Some(source) = sources.iter().find(|source| source.has_whole_operations)
        {
            let why = "a line holds a whole operation, so only the times can order the events: ";
            let advice = ("leave --order out", "set the order to Automatic");
            return Err(Remark::from(format!("{}: {why}", source.name)).either(advice.0, advice.1));
        }
        let history = self.build(sources, order).map_err(refuse)?;
        history.check_plausible(self.model == Model::Any && !self.allows_keyless_set).map_err(refuse)?;
        Ok(history)
    }

    /// Pairs the files' events into operations and sorts them by `order`, without checking that the history is
    /// plausible.
    fn build<'s>(&self, sources: &'s [EventFile], order: EventOrder) -> Result<HistoryFile<'s>, EventError<'s>> {
        let mut entries = client_events(sources);
        let shared = shared_process_names(sources);
        let event = |entry: &LocatedEvent<'s>| {
            let mut event = entry.event.clone();
            if shared.contains(&event.process) {
                let own =
                    if let Datum::Text(name) = &event.process { name.to_string() } else { event.process.to_string() };
                event.process = format!("{own} of {}", sources[entry.file as usize].name).as_str().into();
            }
            event
        };
        if order == EventOrder::Lines {
            let (observed, is_split) = self.pair_events(&entries, &event)?;
            return Ok(HistoryFile { observed, entries, sources, is_split, order });
        }
        let mut sort_keys = Vec::with_capacity(entries.len());
        for entry in &entries {
            let by = order.name();
            let missing = || {
                (*entry, format!("this event has no `{by}`, so the lines cannot be put in the order of `{by}`").into())
            };
            sort_keys.push(entry.sort_key(order).ok_or_else(missing)?);
        }
        let mut paired = self.pair_events(&entries, &event);
        // Concatenated logs keep each process's events in order. If pairing fails, or an operation completes before it
        // is invoked, the lines are in no useful order, so sort them first.
        if !paired.as_ref().is_ok_and(|(observed, _)| all_end_after_start(observed, &sort_keys)) {
            entries.sort_by_key(|entry| entry.sort_key(order));
            sort_keys.sort_unstable();
            paired = self.pair_events(&entries, &event);
        }
        let (observed, is_split) = paired?;
        let events = if order == EventOrder::Time {
            order::by_time(&observed, &sort_keys, self.clock_error)
        } else {
            let mut events: Vec<usize> = (0..sort_keys.len()).collect();
            events.sort_by_key(|&event| sort_keys[event]);
            events
        };
        let observed = order::reordered(&observed, events.iter().copied(), |_, end| end.clone());
        let entries = events.into_iter().map(|event| entries[event]).collect();
        Ok(HistoryFile { observed, entries, sources, is_split, order })
    }

    /// Matches each completion with its invocation. Also returns whether keys were split from values. `event` maps an
    /// entry to its event.
    fn pair_events<'s>(
        &self,
        entries: &[LocatedEvent<'s>],
        event: &impl Fn(&LocatedEvent<'s>) -> EventLine,
    ) -> Result<(Observed, bool), EventError<'s>> {
        let mut pairs = KeyValueSplitter::default();
        // If any value is not a pair, none is treated as one. Usually the first value settles it.
        let is_split =
            self.splits_pairs && entries.iter().all(|entry| pairs.split(event(entry)).is_some()) && pairs.count > 0;
        let events = || {
            let mut pairs = KeyValueSplitter::default();
            entries.iter().map(move |entry| {
                let split = if is_split { pairs.split(event(entry)) } else { None };
                split.unwrap_or_else(|| event(entry))
            })
        };
        let may_be_of_set =
            |entry: &LocatedEvent<'_>| matches!(entry.event.f.as_deref(), Some("add" | "include" | "exclude"));
        let mut sets = SetKeys::default();
        if self.model == Model::Any && entries.iter().any(may_be_of_set) {
            sets = SetKeys::find(events());
            sets.keys.retain(|key| *key != Datum::Nil || self.allows_keyless_set);
        }
        let mut reader = LineReader::new(self.model, self.dialect);
        for (entry, event) in entries.iter().zip(events()) {
            let added = reader.add_line(entry.line as usize, sets.translate(event));
            // The checkers' messages speak of the flag `--model`, and the page has no flags.
            let worded = |why: String| Remark::default().either(&why, why.replace("--model", "model"));
            added.map_err(|problem| (*entry, worded(problem.to_string())))?;
        }
        Ok((reader.finish().0, is_split))
    }
}

/// Whether the operation adds an element to a set or removes one.
fn is_of_set(op: &&ObservedOp) -> bool {
    matches!(op.ask, OpRequest::Include(_) | OpRequest::Exclude(_))
}

/// Whether no operation ends before it begins, given each event's index or timestamp in `sort_keys`.
fn all_end_after_start(observed: &Observed, sort_keys: &[i128]) -> bool {
    observed.ops().iter().all(|op| op.end.as_ref().is_none_or(|(end, _)| sort_keys[op.invoked] <= sort_keys[*end]))
}

/// Whether an event belongs to Jepsen's nemesis, the process that injects faults.
pub(super) fn is_nemesis(event: &EventLine) -> bool {
    matches!(&event.process, Datum::Text(name) if name.trim_start_matches(':') == "nemesis")
}

/// The events of clients, in the order of their lines.
fn client_events(sources: &[EventFile]) -> Vec<LocatedEvent<'_>> {
    let mut entries = Vec::new();
    for (file, source) in sources.iter().enumerate() {
        let clients = source.events.iter().filter(|(_, event)| !is_nemesis(event));
        entries.extend(clients.map(|(line, event)| LocatedEvent { file: file as u32, line: *line as u32, event }));
    }
    entries
}

/// Process names that occur in more than one file. They are treated as different processes.
fn shared_process_names(sources: &[EventFile]) -> BTreeSet<&Datum> {
    let mut files = BTreeMap::new();
    let mut shared = BTreeSet::new();
    if sources.len() > 1 {
        for (file, source) in sources.iter().enumerate() {
            let others = source.events.iter().filter(|(_, event)| *files.entry(&event.process).or_insert(file) != file);
            shared.extend(others.map(|(_, event)| &event.process));
        }
    }
    shared
}
