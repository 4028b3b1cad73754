//! The checkers' input: operations with session, key, and the events at which they began and ended. Comes from the
//! simulator's trace or from a file. Knows no node, no message and no file.

mod access;
mod datum;
mod lines;

pub use datum::Datum;
pub use lines::{BadEvent, BadLine, EventLine, EventType, HistoryDialect, LineReader};

use std::fmt;
use std::sync::Arc;

use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::{LockOp, Operation, Update};
use netsplit_sim::sim::Outcome;

use super::history::History;

/// A client's request as checkers see it: an operation on a universal object that holds one [`Datum`].
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OpRequest {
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

/// The response to an operation that succeeded.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OpResponse {
    /// The operation succeeded and returns no value.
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

/// How an operation ended for its client: Jepsen's `ok`, `fail` or `info`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Completion {
    /// It took effect between its invocation and this completion.
    Ok(OpResponse),
    /// It had no effect and never will.
    Failed,
    /// It may have taken effect, or may still do so.
    Unknown,
}

/// One operation of a history, with its invocation and its completion.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ObservedOp {
    /// The client in a run of the simulator; in other histories the process, or the client if it is named.
    pub session: u64,
    /// The object; `None` if the history has only one.
    pub key: Option<Arc<str>>,
    /// What the client requested.
    pub ask: OpRequest,
    /// The index of its invocation event.
    pub invoked: usize,
    /// The index of its end event, with the outcome; `None` while the operation is pending.
    pub end: Option<(usize, Completion)>,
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
        self.end.as_ref().and_then(|(at, end)| matches!(end, Completion::Ok(_)).then_some(*at))
    }

    /// The response, if the operation succeeded.
    #[must_use]
    pub fn response(&self) -> Option<&OpResponse> {
        match &self.end {
            Some((_, Completion::Ok(answer))) => Some(answer),
            Some((_, Completion::Failed | Completion::Unknown)) | None => None,
        }
    }

    /// Whether it certainly had no effect.
    #[must_use]
    pub fn has_failed(&self) -> bool {
        matches!(self.end, Some((_, Completion::Failed)))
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
    pub fn from_history(history: &History) -> Self {
        let mut observed = Self::new();
        let mut places = vec![0; history.operations().len()];
        for (at, is_end) in history.steps() {
            let recorded = &history.operations()[at];
            if is_end {
                observed.now = recorded.end.as_ref().map(|(time, _)| *time);
                let outcome = recorded.end.as_ref().map(|(_, outcome)| outcome);
                observed.complete(places[at], completion_of(&recorded.operation.update, outcome));
            } else {
                observed.now = Some(recorded.invoked_at);
                let Operation { key, update } = &recorded.operation;
                places[at] =
                    observed.invoke(u64::from(recorded.client.0), Some(key.name().clone()), request_of(update));
            }
        }
        observed
    }

    /// Sets the time of the events that are added from now on.
    pub fn set_time(&mut self, now: Option<SimTime>) {
        self.now = now;
    }

    /// The time of an event, if the history gives it.
    #[must_use]
    pub fn time(&self, event: usize) -> Option<SimTime> {
        self.times.get(event).copied().flatten()
    }

    /// Appends an invocation. Returns the operation's index in [`Observed::ops`].
    pub fn invoke(&mut self, session: u64, key: Option<Arc<str>>, ask: OpRequest) -> usize {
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
    pub fn complete(&mut self, op: usize, end: Completion) {
        let event = self.events.len();
        self.ops[op].end.get_or_insert((event, end));
        self.events.push(op);
        self.times.push(self.now);
    }

    /// Sets an operation's key after its invocation.
    fn set_key(&mut self, op: usize, key: Arc<str>) {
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

    /// The history of the `chosen` operations alone, without times. They keep their order, and are numbered from 0.
    #[doc(hidden)]
    #[must_use]
    pub fn only(&self, chosen: impl Fn(usize) -> bool) -> Self {
        let (mut kept, mut places) = (Self::new(), vec![0; self.ops.len()]);
        for (at, is_end) in self.events().filter(|(at, _)| chosen(*at)) {
            let op = &self.ops[at];
            match &op.end {
                Some((_, end)) if is_end => kept.complete(places[at], end.clone()),
                _ => places[at] = kept.invoke(op.session, op.key.clone(), op.ask.clone()),
            }
        }
        kept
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

/// Converts a simulated client's operation to the checkers' form.
#[must_use]
pub fn request_of(update: &Update) -> OpRequest {
    let optional = |value: &Option<_>| value.as_ref().map_or(Datum::Nil, Datum::from);
    match update {
        Update::Read | Update::ReadAt(_) => OpRequest::Read,
        Update::Write(value) => OpRequest::Write(value.into()),
        Update::CompareAndSet { expect, value } => {
            OpRequest::CompareAndSet { expect: optional(expect), value: value.into() }
        }
        Update::Append(element) => OpRequest::Append(element.into()),
        Update::Add(amount) => OpRequest::Add((*amount).into()),
        Update::Delete => OpRequest::Delete,
        Update::Include(element) => OpRequest::Include(element.into()),
        Update::Exclude(element) => OpRequest::Exclude(element.into()),
        Update::Lock(LockOp::Acquire) => OpRequest::Acquire,
        Update::Lock(LockOp::KeepAlive(_)) => OpRequest::KeepAlive,
        Update::Lock(LockOp::Release(_) | LockOp::Withdraw(_)) => OpRequest::Release,
        Update::Lock(LockOp::Save(token)) => OpRequest::Save((*token).into()),
    }
}

/// Converts a simulated operation's outcome to the checkers' form. A missing outcome counts as unknown.
#[must_use]
pub fn completion_of(update: &Update, outcome: Option<&Outcome>) -> Completion {
    match outcome {
        Some(Outcome::Ok { values, .. }) if update.is_read() => {
            Completion::Ok(OpResponse::Value(Datum::siblings(values)))
        }
        Some(Outcome::Ok { swapped: false, .. }) if matches!(update, Update::CompareAndSet { .. }) => {
            Completion::Ok(OpResponse::Mismatch)
        }
        Some(Outcome::Ok { swapped: false, .. }) if update.lock().is_some() => Completion::Failed,
        Some(Outcome::Ok { values, .. }) if update.lock() == Some(LockOp::Acquire) => {
            Completion::Ok(OpResponse::Value(Datum::siblings(values)))
        }
        Some(Outcome::Ok { .. }) => Completion::Ok(OpResponse::Done),
        Some(Outcome::Failed(_)) => Completion::Failed,
        Some(Outcome::Unknown) | None => Completion::Unknown,
    }
}

impl fmt::Display for OpRequest {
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

/// The operation and its response in short: `read on x: returned 3`, `cas 1 -> 2 on x: found another value`.
impl fmt::Display for ObservedOp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.ask.fmt(f)?;
        if let Some(key) = &self.key {
            write!(f, " on {key}")?;
        }
        match &self.end {
            None => f.write_str(": open"),
            Some((_, Completion::Failed)) => f.write_str(": failed"),
            Some((_, Completion::Unknown)) => f.write_str(": unknown"),
            Some((_, Completion::Ok(OpResponse::Done))) => f.write_str(": ok"),
            Some((_, Completion::Ok(OpResponse::Value(value)))) => write!(f, ": returned {value}"),
            Some((_, Completion::Ok(OpResponse::Unsaid))) => f.write_str(": ok, value not recorded"),
            Some((_, Completion::Ok(OpResponse::Mismatch))) => f.write_str(": found another value"),
            Some((_, Completion::Ok(OpResponse::Transacted(accesses)))) => {
                for (at, access) in accesses.iter().enumerate() {
                    f.write_str(if at > 0 { ", " } else { ": " })?;
                    match access {
                        Access::Read(name, Some(value)) => write!(f, "read {name} = {value}")?,
                        Access::Read(name, None) => write!(f, "read {name} (value not recorded)")?,
                        Access::Write(name, value) => write!(f, "wrote {name} = {value}")?,
                    }
                }
                Ok(())
            }
        }
    }
}
