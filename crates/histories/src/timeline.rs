//! A history as plain values to draw: a bar for each operation, on an axis that keeps the order of events that was checked.

use std::collections::BTreeMap;

use netsplit_check::{Access, Datum, Observed, ObservedOp, OpRequest, OpResponse};
use serde::{Deserialize, Serialize};

use crate::finding::capitalise;
use crate::history::HistoryFile;
use crate::shorten::{brief, brief_value};
use crate::{HistoryFormat, faults};

/// What separates events with equal times, so that their order shows.
const INSTANT: f64 = 1e-9;

/// Times from here on are dates, and the axis starts at the first event instead. In nanoseconds: a day.
const DATES_FROM: i128 = 86_400_000_000_000;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Timeline {
    /// The name of the file.
    pub name: String,
    pub axis: Axis,
    pub clients: Vec<String>,
    /// A history without keys has one with an empty name.
    pub keys: Vec<String>,
    /// The values, shortened. Equal values have the same index.
    pub values: Vec<String>,
    pub bars: Vec<Bar>,
    pub faults: Vec<Fault>,
    /// The moments of the first and the last event.
    pub span: (f64, f64),
}

/// What the numbers on the axis mean.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Axis {
    Seconds,
    /// The times of an exercise.
    Units,
    /// Without times, events are counted.
    Events,
    /// An exercise without times, in which positions only show each client's own order.
    None,
}

/// An operation. Its numbers are indexes in the lists of the [`Timeline`].
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Bar {
    pub client: u32,
    pub key: u32,
    pub action: Action,
    /// What it wrote or read.
    pub value: Option<u32>,
    pub outcome: Outcome,
    pub start: f64,
    /// When it completed or timed out, or else its start.
    pub end: f64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Action {
    Read,
    Write,
    /// A compare-and-set, with the value that it expects.
    CompareAndSet(u32),
    Append,
    Add,
    Remove,
    Delete,
    Acquire,
    Release,
    KeepAlive,
    Save,
    Transaction,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    Ok,
    /// A compare-and-set found another value.
    Mismatch,
    Failed,
    Unknown,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Fault {
    pub name: String,
    pub start: f64,
    pub end: f64,
}

/// New times for one bar.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Edit {
    pub bar: usize,
    pub start: f64,
    pub end: f64,
}

/// Where the events of a history lie on the axis.
pub(crate) struct Moments {
    axis: Axis,
    /// The time that is 0 on the axis, in nanoseconds.
    origin: i128,
    of_events: Vec<f64>,
    /// The bar of each operation, if edits may have changed their order.
    bars: Option<Vec<usize>>,
}

impl Moments {
    pub(crate) fn of(history: &HistoryFile) -> Self {
        let time = |event: usize| if let Datum::Int(time) = history.event(event).time { Some(time) } else { None };
        let events = 0..history.observed.len();
        let Some(times) = events.clone().map(time).collect::<Option<Vec<i128>>>() else {
            let of_events = events.map(|event| event as f64 + 1.0).collect();
            return Self { axis: Axis::Events, origin: 0, of_events, bars: None };
        };
        let axis = match () {
            () if history.sources.iter().any(|it| it.is_untimed) => Axis::None,
            () if history.sources.iter().all(|it| it.format == HistoryFormat::Exercise) => Axis::Units,
            () => Axis::Seconds,
        };
        let first = times.iter().copied().min().filter(|_| axis == Axis::Seconds);
        let origin = first.filter(|first| !(0..DATES_FROM).contains(first)).unwrap_or(0);
        // Where times contradict the order that was checked, the order wins.
        let mut earliest = f64::NEG_INFINITY;
        let moment = |time: i128| {
            let moment = earliest.max(time.saturating_sub(origin) as f64 / 1e9);
            earliest = (moment + INSTANT).max(moment.next_up());
            moment
        };
        Self { axis, origin, of_events: times.into_iter().map(moment).collect(), bars: None }
    }

    pub(crate) fn of_event(&self, event: usize) -> f64 {
        self.of_events[event]
    }

    pub(crate) fn last(&self) -> f64 {
        self.of_events.last().copied().unwrap_or_default()
    }

    /// The moment of an event of the nemesis, which has this `time` and follows so many events of clients.
    pub(crate) fn of_nemesis(&self, time: &Datum, events_before: usize) -> f64 {
        match time {
            Datum::Int(time) if self.axis == Axis::Seconds => time.saturating_sub(self.origin) as f64 / 1e9,
            _ => self.of_events.get(events_before).copied().unwrap_or(self.last()),
        }
    }

    pub(crate) fn is_edited(&self) -> bool {
        self.bars.is_some()
    }

    /// The bar that shows an operation.
    pub(crate) fn bar(&self, op: usize) -> usize {
        self.bars.as_ref().map_or(op, |bars| bars[op])
    }

    /// The moments after some edits, and the new order of the events. Bars that only touch count as overlapping.
    pub(crate) fn edited(mut self, observed: &Observed, edits: &[Edit]) -> (Self, Vec<usize>) {
        for edit in edits {
            let Some(op) = observed.ops().get(edit.bar) else { continue };
            let mut place = |event: usize, moment: f64, leeway: f64| {
                if self.of_events[event] != moment {
                    self.of_events[event] = moment + leeway;
                }
            };
            place(op.invoked, edit.start, -100.0 * INSTANT);
            op.end.iter().for_each(|(end, _)| place(*end, edit.end.max(edit.start), 100.0 * INSTANT));
        }
        let mut events = Vec::from_iter(0..observed.len());
        events.sort_by(|one, other| self.of_events[*one].total_cmp(&self.of_events[*other]));
        let ops: Vec<(usize, bool)> = observed.events().collect();
        let bars = events.iter().map(|event| ops[*event]).filter(|(_, is_end)| !is_end).map(|(op, _)| op).collect();
        let of_events = events.iter().map(|event| self.of_events[*event]).collect();
        (Self { of_events, bars: Some(bars), ..self }, events)
    }
}

/// The name of an operation's client, as it stands inside a sentence.
pub(crate) fn client_name(history: &HistoryFile, op: &ObservedOp) -> String {
    let event = history.event(op.invoked);
    let name = match if event.client == Datum::Nil { &event.process } else { &event.client } {
        Datum::Text(name) if name.chars().all(char::is_lowercase) => capitalise(&brief(name)),
        Datum::Text(name) => brief(name),
        other => format!("client {}", brief_value(other)),
    };
    match history.file(op.invoked).filter(|_| event.client == Datum::Nil) {
        Some(file) => format!("{name} of {}", brief(file)),
        None => name,
    }
}

/// Numbers things in the order in which they first occur.
struct Numbering<K> {
    numbers: BTreeMap<K, u32>,
    names: Vec<String>,
}

impl<K: Ord> Numbering<K> {
    fn new() -> Self {
        Self { numbers: BTreeMap::new(), names: Vec::new() }
    }

    fn number(&mut self, thing: K, name: impl FnOnce(&K) -> String) -> u32 {
        *self.numbers.entry(thing).or_insert_with_key(|thing| {
            self.names.push(name(thing));
            self.names.len() as u32 - 1
        })
    }
}

impl Timeline {
    pub(crate) fn new(history: &HistoryFile, moments: &Moments) -> Self {
        let (mut clients, mut keys, mut values) = (Numbering::new(), Numbering::new(), Numbering::new());
        let bar = |op: &ObservedOp| {
            let (action, value) = action(op, &mut values);
            Bar {
                client: clients.number(op.session, |_| client_name(history, op)),
                key: keys.number(op.key.clone(), |key| key.as_deref().map(brief).unwrap_or_default()),
                action,
                value,
                outcome: match op.response() {
                    Some(OpResponse::Mismatch) => Outcome::Mismatch,
                    Some(_) => Outcome::Ok,
                    None if op.has_failed() => Outcome::Failed,
                    None => Outcome::Unknown,
                },
                start: moments.of_event(op.invoked),
                end: moments.of_event(op.end.as_ref().map_or(op.invoked, |(end, _)| *end)),
            }
        };
        let bars: Vec<Bar> = history.observed.ops().iter().map(bar).collect();
        Self {
            name: history.name(),
            axis: moments.axis,
            clients: clients.names,
            keys: keys.names,
            values: values.names,
            span: (bars.first().map_or(0.0, |bar| bar.start), moments.last()),
            bars,
            faults: faults::find(history, moments),
        }
    }

    /// A bar, with its times after the edits.
    pub fn bar(&self, index: usize, edits: &[Edit]) -> Bar {
        let bar = self.bars[index];
        edits.iter().rfind(|edit| edit.bar == index).map_or(bar, |edit| Bar { start: edit.start, end: edit.end, ..bar })
    }

    /// Its numbers of operations, clients and keys.
    pub fn size(&self) -> String {
        let counts = [(self.bars.len(), "operation"), (self.clients.len(), "client"), (self.keys.len(), "key")];
        counts.map(|(count, noun)| format!("{} {noun}{}", grouped(count), if count == 1 { "" } else { "s" })).join(", ")
    }
}

/// A number with commas between its thousands.
pub fn grouped(number: usize) -> String {
    if number < 1_000 { number.to_string() } else { format!("{},{:03}", grouped(number / 1_000), number % 1_000) }
}

/// What an operation does, and the number of its value.
fn action(op: &ObservedOp, values: &mut Numbering<Datum>) -> (Action, Option<u32>) {
    if let OpRequest::Transact(asked) = &op.ask {
        let done = if let Some(OpResponse::Transacted(done)) = op.response() { done } else { asked };
        let text = Vec::from_iter(done.iter().map(access)).join(", ");
        return (Action::Transaction, Some(values.number(text.as_str().into(), |_| brief(&text))));
    }
    let mut number = |value: &Datum| values.number(value.clone(), brief_value);
    let returned = if let Some(OpResponse::Value(value)) = op.response() { Some(value) } else { None };
    match &op.ask {
        OpRequest::Read | OpRequest::Transact(_) => (Action::Read, returned.map(number)),
        OpRequest::Write(value) => (Action::Write, Some(number(value))),
        OpRequest::CompareAndSet { expect, value } => (Action::CompareAndSet(number(expect)), Some(number(value))),
        OpRequest::Append(value) => (Action::Append, Some(number(value))),
        OpRequest::Add(amount) => (Action::Add, Some(number(&Datum::Int(*amount)))),
        OpRequest::Include(value) => (Action::Add, Some(number(value))),
        OpRequest::Exclude(value) => (Action::Remove, Some(number(value))),
        OpRequest::Delete => (Action::Delete, Some(number(&Datum::Nil))),
        OpRequest::Acquire => (Action::Acquire, returned.map(number)),
        OpRequest::Release => (Action::Release, None),
        OpRequest::KeepAlive => (Action::KeepAlive, None),
        OpRequest::Save(token) => (Action::Save, Some(number(&Datum::Int(*token)))),
    }
}

pub(crate) fn access(access: &Access) -> String {
    match access {
        Access::Read(name, None) => format!("R({name})"),
        Access::Read(name, Some(value)) => format!("R({name}){}", brief_value(value)),
        Access::Write(name, value) => format!("W({name}){}", brief_value(value)),
    }
}
