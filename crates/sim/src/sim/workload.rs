//! The operations that a client invokes by itself: which ones, on which keys, and when. The index of each draw is the
//! operation's own number.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::base::{ClientId, Distribution, Purpose, SimDuration, SimTime, Stream, StreamId, range};
use crate::protocol::{Element, Key, Operation, Update, Value};
use crate::sim::Outcome;

/// The operations that a client invokes by itself: a random mix at some pace, or a fixed script.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Workload {
    /// When it starts.
    pub start: SimTime,
    /// When it ends; `None` if never.
    pub stop: Option<SimTime>,
    /// How many operations it invokes; `None` if there is no limit.
    pub operations: Option<u32>,
    /// When the next operation is invoked.
    pub pace: Pace,
    /// Which kinds of operation, by weight.
    pub mix: Mix,
    /// How many keys it uses, all equally likely: `k0`, `k1`, ... A single key is called `x`.
    pub keys: u32,
    /// What is written.
    pub values: ValueKind,
    /// A script: operations that the client runs once, in order, instead of random ones.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub errand: Vec<UserAction>,
    /// The client pool, if several virtual users each run the script.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub crowd: Option<ClientPool>,
}

/// A pool of virtual users behind one client, who each run its script once. In the script's keys, `#` stands for one of
/// `keys` numbers, assigned round-robin; in its text values, for the user's own number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ClientPool {
    /// The number of virtual users.
    pub people: u32,
    /// The users arrive at even intervals within this time.
    pub within: SimDuration,
    /// How many users are served concurrently while the others queue; `None` if there is no limit.
    pub at_once: Option<u32>,
    /// How many different numbers `#` can stand for in a key.
    pub keys: u32,
}

impl ClientPool {
    /// The maximum number of virtual users in a pool.
    pub const USERS_MAX: u32 = 10_000;
    /// A pool with a single virtual user.
    const ONE: Self = Self { people: 1, within: SimDuration::ZERO, at_once: None, keys: 1 };

    /// How long after the first user this one (counted from 0) arrives.
    #[must_use]
    pub fn arrival_offset(self, user: u32) -> SimDuration {
        SimDuration((u128::from(self.within.0) * u128::from(user) / u128::from(self.people.max(1))) as u64)
    }
}

/// Which action of a client's script one virtual user is running or undoing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ScriptStep {
    pub(super) user: u32,
    /// The index of the action in the script.
    pub(super) action: u8,
    /// Whether that action is being compensated (undone).
    pub(super) is_undo: bool,
}

/// How many virtual users of a client pool have arrived, been admitted and finished.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct PoolProgress {
    pub(super) arrived: u32,
    pub(super) admitted: u32,
    pub(super) finished: u32,
}

/// One operation of a client's scripted workload. It only runs if the previous one succeeded.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct UserAction {
    /// The delay after the previous operation.
    pub after: SimDuration,
    /// What the previous operation must have read; otherwise the script ends.
    pub when: Option<Value>,
    pub operation: Operation,
    /// The compensating operation, which runs if the script later aborts on a rejection or a failed condition. An
    /// unknown outcome compensates nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub undo: Option<Operation>,
}

impl UserAction {
    /// Whether this action runs after an operation with the given outcome.
    #[must_use]
    pub fn runs_after(&self, before: &Outcome) -> bool {
        let has_read = |values: &[Value]| self.when.as_ref().is_none_or(|value| *values == [value.clone()]);
        matches!(before, Outcome::Ok { values, swapped: true } if has_read(values))
    }
}

impl Workload {
    /// The pool of virtual users that run the workload's script, if any. A single user whose script has compensating
    /// operations counts as a pool of one.
    #[must_use]
    pub fn as_pool(&self) -> Option<ClientPool> {
        let undoes = || self.errand.iter().any(|action| action.undo.is_some()).then_some(ClientPool::ONE);
        self.crowd.filter(|_| !self.errand.is_empty()).or_else(undoes)
    }

    /// The operation that a virtual user invokes at a step of the script, with each `#` placeholder replaced by a
    /// number.
    pub(super) fn operation_of(&self, step: ScriptStep) -> Option<Operation> {
        let action = self.errand.get(usize::from(step.action))?;
        let Operation { key, update } = if step.is_undo { action.undo.as_ref()? } else { &action.operation };
        let Some(pool) = self.crowd else { return Some(Operation { key: key.clone(), update: update.clone() }) };
        let numbered = |text: &str, number: u32| Arc::<str>::from(text.replace('#', &(number + 1).to_string()));
        let value = |value: &Value| match value {
            Value::Text(text) => Value::Text(numbered(text, step.user)),
            other => other.clone(),
        };
        let element = |element: &Element| match element {
            Element::Text(text) => Element::Text(numbered(text, step.user)),
            other => other.clone(),
        };
        let update = match update {
            Update::Write(new) => Update::Write(value(new)),
            Update::CompareAndSet { expect, value: new } => {
                Update::CompareAndSet { expect: expect.as_ref().map(value), value: value(new) }
            }
            Update::Append(it) => Update::Append(element(it)),
            Update::Include(it) => Update::Include(element(it)),
            Update::Exclude(it) => Update::Exclude(element(it)),
            other => other.clone(),
        };
        Some(Operation { key: numbered(key.name(), step.user % pool.keys.max(1)).into(), update })
    }

    /// A virtual user's next script step after `step` ended with `outcome`: the next action, or the undoing of an
    /// earlier one. `None` if the user is finished.
    pub(super) fn step_after(&self, step: ScriptStep, outcome: &Outcome) -> Option<ScriptStep> {
        let has_succeeded = matches!(outcome, Outcome::Ok { swapped: true, .. });
        let undo_below = |action: u8| {
            let last = self.errand.iter().take(action.into()).rposition(|action| action.undo.is_some())?;
            Some(ScriptStep { action: last as u8, is_undo: true, ..step })
        };
        if *outcome == Outcome::Unknown || step.is_undo && !has_succeeded {
            return None;
        }
        if step.is_undo || !has_succeeded {
            return undo_below(step.action);
        }
        let next = step.action.checked_add(1)?;
        if self.errand.get(usize::from(next))?.runs_after(outcome) {
            Some(ScriptStep { action: next, ..step })
        } else {
            undo_below(next)
        }
    }
}

impl Default for Workload {
    fn default() -> Self {
        Self {
            start: SimTime::ZERO,
            stop: None,
            operations: None,
            pace: Pace::Closed { think: Distribution::Constant(SimDuration::from_millis(100)) },
            mix: Mix::default(),
            keys: 1,
            values: ValueKind::Int,
            errand: Vec::new(),
            crowd: None,
        }
    }
}

/// When a client invokes its next operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Pace {
    /// Closed loop: the time from the end of the last operation.
    Closed { think: Distribution },
    /// Open loop: the time from the invocation of the last operation, whatever its outcome.
    Open { interval: Distribution },
}

/// The relative weight of each kind of operation in a client's random workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Mix {
    pub read: u32,
    /// Writes of a new value.
    pub write: u32,
    /// Compare-and-sets that expect the value that this client last saw.
    pub cas: u32,
    /// Appends of a new element.
    pub append: u32,
    /// Additions of 1.
    pub add: u32,
}

impl Default for Mix {
    fn default() -> Self {
        Self { read: 1, write: 1, cas: 0, append: 0, add: 0 }
    }
}

impl Mix {
    /// The sum of the weights of all kinds of operation.
    #[must_use]
    pub fn total(&self) -> u64 {
        [self.read, self.write, self.cas, self.append, self.add].into_iter().map(u64::from).sum()
    }
}

/// The type of the values that a random workload writes. Each value is written only once in a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ValueKind {
    #[default]
    Int,
    /// Raw bytes of this length, but at least eight. The first eight hold a number.
    Bytes(u32),
}

/// Generates the keys, operations and pauses of one client's workload from seeded random streams.
#[derive(Clone, Debug)]
pub(super) struct WorkloadGenerator {
    pub(super) workload: Workload,
    client: ClientId,
    clients: u8,
    /// The first of its keys, created in advance so that all uses of a name share its memory.
    keys: Arc<[Key]>,
    operation: Stream,
    key: Stream,
    arrival: Stream,
}

/// How many of a workload's keys are created in advance, so that operations share the memory of their names.
const PREALLOCATED_KEYS: u32 = 1_000;

impl WorkloadGenerator {
    /// A generator for `client`. `clients` is the number of clients in the run, used to keep written values unique.
    pub(super) fn new(seed: u32, client: ClientId, clients: u8, workload: Workload) -> Self {
        let stream = |purpose| Stream::new(seed, purpose, StreamId(256 + u32::from(client.0), 0));
        let (operation, key) = (stream(Purpose::Operation), stream(Purpose::Key));
        let names = (0..workload.keys.min(PREALLOCATED_KEYS)).map(|number| key_name(number.into())).collect();
        Self { workload, client, clients, keys: names, operation, key, arrival: stream(Purpose::Arrival) }
    }

    /// Whether the workload has an n-th operation (from 0) at this time. `last` is how the one before it ended.
    pub(super) fn has_next(&self, n: u32, now: SimTime, last: Option<&Outcome>) -> bool {
        if !self.workload.errand.is_empty() {
            let Some(action) = self.workload.errand.get(n as usize) else { return false };
            return n == 0 || last.is_some_and(|last| action.runs_after(last));
        }
        self.workload.operations.is_none_or(|limit| n < limit) && self.workload.stop.is_none_or(|stop| now < stop)
    }

    /// How long to wait before the n-th operation.
    pub(super) fn pause_before(&mut self, n: u32) -> SimDuration {
        if let Some(action) = self.workload.errand.get(n as usize) {
            return action.after;
        }
        let (Pace::Closed { think: pause } | Pace::Open { interval: pause }) = self.workload.pace;
        pause.constant().unwrap_or_else(|| pause.sample(self.arrival.at(u64::from(n))))
    }

    /// The key of the n-th operation.
    pub(super) fn key(&mut self, n: u32) -> Key {
        if let Some(action) = self.workload.errand.get(n as usize) {
            return action.operation.key.clone();
        }
        match self.workload.keys {
            0 | 1 => "x".into(),
            keys => {
                let number = range(self.key.at(u64::from(n)), 0, u64::from(keys) - 1);
                self.keys.get(number as usize).cloned().unwrap_or_else(|| key_name(number))
            }
        }
    }

    /// The n-th operation, given the value that this client last saw for the key.
    pub(super) fn operation(&mut self, n: u32, key: Key, last_seen: Option<Value>) -> Operation {
        if let Some(action) = self.workload.errand.get(n as usize) {
            return action.operation.clone();
        }
        let Mix { read, write, cas, append, add: _ } = self.workload.mix;
        let total = self.workload.mix.total();
        let mut at = if total == 0 { 0 } else { range(self.operation.at(u64::from(n)), 0, total - 1) };
        let mut falls_within = |weight: u32| {
            let hit = at < u64::from(weight);
            at = at.saturating_sub(u64::from(weight));
            hit
        };
        let update = if falls_within(read) {
            Update::Read
        } else if falls_within(write) {
            Update::Write(self.value(n))
        } else if falls_within(cas) {
            Update::CompareAndSet { expect: last_seen, value: self.value(n) }
        } else if falls_within(append) {
            Update::Append(self.element(n))
        } else {
            Update::Add(1)
        };
        Operation { key, update }
    }

    /// The unique value that the n-th operation writes.
    fn value(&self, n: u32) -> Value {
        match self.element(n) {
            Element::Int(number) => Value::Int(number),
            Element::Text(text) => Value::Text(text),
            Element::Bytes(bytes) => Value::Bytes(bytes),
        }
    }

    /// The unique element that the n-th operation appends.
    fn element(&self, n: u32) -> Element {
        let number = i64::from(n) * i64::from(self.clients) + i64::from(self.client.0) + 1;
        match self.workload.values {
            ValueKind::Int => Element::Int(number),
            ValueKind::Bytes(len) => {
                // Filled in place: bytes that are collected elsewhere would have to be copied here.
                let mut bytes: Arc<[u8]> = std::iter::repeat_n(0, (len as usize).max(8)).collect();
                Arc::make_mut(&mut bytes)[..8].copy_from_slice(&number.to_le_bytes());
                Element::Bytes(bytes)
            }
        }
    }
}

/// The workload key with this number: `k0`, `k1`, ...
fn key_name(number: u64) -> Key {
    format!("k{number}").as_str().into()
}
