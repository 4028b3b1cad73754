//! The checkers' input: operations with session, key, and the events at which they began and ended. Comes from the
//! simulator's trace or from a file. Knows no node, no message and no file.

mod access;
mod datum;
mod lines;

pub use datum::Datum;
pub use lines::{BadEvent, BadLine, EventLine, EventType, LineReader, Reading};

use std::fmt;
use std::sync::Arc;

use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::{LockAct, Operation, Update};
use netsplit_sim::sim::Outcome;

use super::history::History;

/// What a client asked for, as checkers see it: an operation on a universal object that holds one [`Datum`].
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Ask {
    /// Returns the state.
    Read,
    /// Replaces the state.
    Write(Datum),
    /// Replaces the state if it is as expected.
    CompareAndSet {
        /// The state that it requires.
        expect: Datum,
        value: Datum,
    },
    /// Appends text to text, or a member to a list.
    Append(Datum),
    /// Adds to a number; `Nil` counts as 0.
    Add(i128),
    /// Sets the state to `Nil`.
    Delete,
    /// Adds a member to a set.
    Include(Datum),
    /// Removes a member from a set.
    Exclude(Datum),
    /// Acquires a free lock.
    Acquire,
    /// Releases a held lock.
    Release,
    /// Reads and writes several registers atomically; the state is a map of them.
    Transact(Arc<[Access]>),
    /// Renews the lease of a lock.
    KeepAlive,
    /// Saves a file under a lock, with this token.
    Save(i128),
}

/// One step of a transaction on several registers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Access {
    /// Reads a register. Without a value, the result is unknown.
    Read(Arc<str>, Option<Datum>),
    /// Replaces the value of a register.
    Write(Arc<str>, Datum),
}

/// The answer that a client got.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Answer {
    Done,
    /// The value that was read.
    Value(Datum),
    /// A read succeeded, but the history does not give its value.
    Unsaid,
    /// The compare-and-set found another value and changed nothing.
    Mismatch,
    /// What a transaction did, with the values that it read.
    Transacted(Arc<[Access]>),
}

/// The outcome of an operation for its client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum End {
    /// It took effect between its invocation and this end.
    Ok(Answer),
    /// It had no effect and never will.
    Failed,
    /// It may have taken effect, or may still do so.
    Unknown,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ObservedOp {
    /// The client in a run of the simulator; in other histories the process, or the client if it is named.
    pub session: u64,
    /// The object; `None` if the history has only one.
    pub key: Option<Arc<str>>,
    pub ask: Ask,
    /// The index of its invocation event.
    pub invoked: usize,
    /// The index of its end event, with the outcome; `None` while the operation is pending.
    pub end: Option<(usize, End)>,
}

/// A history: operations, and the order of their invocations and ends.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Observed {
    ops: Vec<ObservedOp>,
    /// The operation of each event. The first event of an operation is its invocation.
    events: Vec<usize>,
    /// The time of each event, if the history gives it.
    times: Vec<Option<SimTime>>,
    /// The time of the events that are added next.
    now: Option<SimTime>,
}

impl ObservedOp {
    /// The event by which it had certainly taken effect; `None` if it need not have taken effect at all.
    #[must_use]
    pub fn returned(&self) -> Option<usize> {
        self.end.as_ref().and_then(|(at, end)| matches!(end, End::Ok(_)).then_some(*at))
    }

    /// The answer that the client got.
    #[must_use]
    pub fn answer(&self) -> Option<&Answer> {
        match &self.end {
            Some((_, End::Ok(answer))) => Some(answer),
            Some((_, End::Failed | End::Unknown)) | None => None,
        }
    }

    /// Whether it certainly had no effect.
    #[must_use]
    pub fn has_failed(&self) -> bool {
        matches!(self.end, Some((_, End::Failed)))
    }

    /// Whether it returned before the other operation was invoked.
    #[must_use]
    pub fn precedes(&self, other: &Self) -> bool {
        self.returned().is_some_and(|returned| returned < other.invoked)
    }
}

impl Observed {
    /// A history without events.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// The history of a run's clients. Each client is a session. A read that returned siblings gives [`Datum::siblings`].
    #[must_use]
    pub fn of(history: &History) -> Self {
        let mut observed = Self::new();
        let mut places = vec![0; history.operations().len()];
        for (at, is_end) in history.steps() {
            let recorded = &history.operations()[at];
            if is_end {
                observed.now = recorded.end.as_ref().map(|(time, _)| *time);
                let outcome = recorded.end.as_ref().map(|(_, outcome)| outcome);
                observed.complete(places[at], end_of(&recorded.operation.update, outcome));
            } else {
                observed.now = Some(recorded.invoked_at);
                let Operation { key, update } = &recorded.operation;
                places[at] = observed.invoke(u64::from(recorded.client.0), Some(key.name().clone()), asked(update));
            }
        }
        observed
    }

    /// Sets the time of the events that are added from now on.
    pub fn pass(&mut self, now: Option<SimTime>) {
        self.now = now;
    }

    /// The time of an event, if the history gives it.
    #[must_use]
    pub fn time(&self, event: usize) -> Option<SimTime> {
        self.times.get(event).copied().flatten()
    }

    /// Appends an invocation. Returns the operation's index in [`Observed::ops`].
    pub fn invoke(&mut self, session: u64, key: Option<Arc<str>>, ask: Ask) -> usize {
        let at = self.ops.len();
        self.ops.push(ObservedOp { session, key, ask, invoked: self.events.len(), end: None });
        self.events.push(at);
        self.times.push(self.now);
        at
    }

    /// Appends the end of an operation. A second end of the same operation is an event, but does not change the outcome.
    ///
    /// # Panics
    /// When there is no such operation.
    pub fn complete(&mut self, op: usize, end: End) {
        let event = self.events.len();
        self.ops[op].end.get_or_insert((event, end));
        self.events.push(op);
        self.times.push(self.now);
    }

    /// Sets an operation's key after its invocation.
    fn name_key(&mut self, op: usize, key: Arc<str>) {
        self.ops[op].key = Some(key);
    }

    /// The operations in the order of their invocations.
    #[must_use]
    pub fn ops(&self) -> &[ObservedOp] {
        &self.ops
    }

    /// The number of events.
    #[must_use]
    pub fn len(&self) -> usize {
        self.events.len()
    }

    /// Whether there are no events.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.events.is_empty()
    }

    /// The operation of each event, and whether the event is its end.
    pub fn events(&self) -> impl Iterator<Item = (usize, bool)> + '_ {
        self.events.iter().enumerate().map(|(event, &op)| (op, self.ops[op].invoked != event))
    }

    /// The history after its first `events` events: operations that end later are pending.
    #[must_use]
    pub fn prefix(&self, events: usize) -> Self {
        let kept = self.ops.iter().filter(|op| op.invoked < events).cloned();
        let cut = |mut op: ObservedOp| {
            op.end = op.end.filter(|(at, _)| *at < events);
            op
        };
        Self {
            ops: kept.map(cut).collect(),
            events: self.events.iter().take(events).copied().collect(),
            times: self.times.iter().take(events).copied().collect(),
            now: self.now,
        }
    }
}

/// Converts a client's request in the simulator.
#[must_use]
pub fn asked(update: &Update) -> Ask {
    let optional = |value: &Option<_>| value.as_ref().map_or(Datum::Nil, Datum::from);
    match update {
        Update::Read | Update::ReadAt(_) => Ask::Read,
        Update::Write(value) => Ask::Write(value.into()),
        Update::CompareAndSet { expect, value } => Ask::CompareAndSet { expect: optional(expect), value: value.into() },
        Update::Append(element) => Ask::Append(element.into()),
        Update::Add(amount) => Ask::Add((*amount).into()),
        Update::Delete => Ask::Delete,
        Update::Include(element) => Ask::Include(element.into()),
        Update::Exclude(element) => Ask::Exclude(element.into()),
        Update::Lock(LockAct::Acquire) => Ask::Acquire,
        Update::Lock(LockAct::KeepAlive(_)) => Ask::KeepAlive,
        Update::Lock(LockAct::Release(_) | LockAct::Withdraw(_)) => Ask::Release,
        Update::Lock(LockAct::Save(token)) => Ask::Save((*token).into()),
    }
}

/// Converts an outcome in the simulator. Without one, the outcome is unknown.
#[must_use]
pub fn end_of(update: &Update, outcome: Option<&Outcome>) -> End {
    match outcome {
        Some(Outcome::Ok { values, .. }) if update.is_read() => End::Ok(Answer::Value(Datum::siblings(values))),
        Some(Outcome::Ok { swapped: false, .. }) if matches!(update, Update::CompareAndSet { .. }) => {
            End::Ok(Answer::Mismatch)
        }
        Some(Outcome::Ok { swapped: false, .. }) if update.lock().is_some() => End::Failed,
        Some(Outcome::Ok { values, .. }) if update.lock() == Some(LockAct::Acquire) => {
            End::Ok(Answer::Value(Datum::siblings(values)))
        }
        Some(Outcome::Ok { .. }) => End::Ok(Answer::Done),
        Some(Outcome::Failed(_)) => End::Failed,
        Some(Outcome::Unknown) | None => End::Unknown,
    }
}

impl fmt::Display for Ask {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Read => f.write_str("read"),
            Self::Write(value) => write!(f, "write {value}"),
            Self::CompareAndSet { expect, value } => write!(f, "cas {expect} -> {value}"),
            Self::Append(value) => write!(f, "append {value}"),
            Self::Add(amount) => write!(f, "add {amount:+}"),
            Self::Delete => f.write_str("delete"),
            Self::Include(value) => write!(f, "include {value}"),
            Self::Exclude(value) => write!(f, "exclude {value}"),
            Self::Acquire => f.write_str("acquire"),
            Self::Release => f.write_str("release"),
            Self::KeepAlive => f.write_str("keep alive"),
            Self::Save(token) => write!(f, "save with token {token}"),
            Self::Transact(accesses) => write!(f, "txn of {}", accesses.len()),
        }
    }
}

/// The operation and its answer in short: `read on x: returned 3`, `cas 1 -> 2 on x: found another value`.
impl fmt::Display for ObservedOp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.ask.fmt(f)?;
        if let Some(key) = &self.key {
            write!(f, " on {key}")?;
        }
        match &self.end {
            None => f.write_str(": open"),
            Some((_, End::Failed)) => f.write_str(": failed"),
            Some((_, End::Unknown)) => f.write_str(": unknown"),
            Some((_, End::Ok(Answer::Done))) => f.write_str(": ok"),
            Some((_, End::Ok(Answer::Value(value)))) => write!(f, ": returned {value}"),
            Some((_, End::Ok(Answer::Unsaid))) => f.write_str(": ok, value not said"),
            Some((_, End::Ok(Answer::Mismatch))) => f.write_str(": found another value"),
            Some((_, End::Ok(Answer::Transacted(accesses)))) => {
                for (at, access) in accesses.iter().enumerate() {
                    let (name, word, value) = match access {
                        Access::Read(name, value) => (name, "read", value.as_ref()),
                        Access::Write(name, value) => (name, "wrote", Some(value)),
                    };
                    let value = value.map_or("unsaid".to_owned(), Datum::to_string);
                    write!(f, "{} {word} {name} = {value}", if at > 0 { "," } else { ":" })?;
                }
                Ok(())
            }
        }
    }
}
