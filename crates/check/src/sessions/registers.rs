//! The register operations of a history by session: the writes of each value, and what each session read and wrote, in order.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::observed::{Datum, Observed, ObservedOp};
use crate::setup::Setup;

/// A key's index in the sorted list of keys.
pub(super) type KeyId = usize;

/// The register operations of a history.
pub(super) struct Registers<'o> {
    pub(super) observed: &'o Observed,
    /// The initial value of each key.
    initial: Vec<Datum>,
    /// The operations that may have written a value.
    writers: BTreeMap<(KeyId, Datum), Vec<usize>>,
    pub(super) sessions: BTreeMap<u64, SessionOps>,
    /// Whether some key has non-register operations. Those keys are skipped.
    pub(super) has_non_registers: bool,
}

/// The operations of one session.
#[derive(Default)]
pub(super) struct SessionOps {
    /// Its reads, in order. Only one of several concurrent ones is kept, since they have no order.
    pub(super) reads: Vec<SessionRead>,
    /// Its acknowledged writes, by key.
    pub(super) acknowledged: BTreeMap<KeyId, AckedWrites>,
}

/// An operation that returned what a register held.
pub(super) struct SessionRead {
    pub(super) op: usize,
    pub(super) key: KeyId,
    /// The value, or the siblings.
    pub(super) values: Vec<Datum>,
    /// The event of its invocation.
    pub(super) call: usize,
    /// The event of its completion.
    pub(super) returned: usize,
}

/// Acknowledged writes sorted by completion, each entry with the latest invocation so far.
#[derive(Default)]
pub(super) struct AckedWrites {
    ends: Vec<(usize, usize, usize)>,
}

impl AckedWrites {
    /// Adds an operation. Call [`AckedWrites::finish`] after the last one.
    fn add(&mut self, op: usize, call: usize, returned: usize) {
        self.ends.push((returned, call, op));
    }

    /// Sorts the writes by completion and computes the running latest invocation, as `latest_before` needs.
    fn finish(&mut self) {
        netsplit_sim::base::sort(&mut self.ends);
        let mut latest = (0, 0);
        for (_, call, op) in &mut self.ends {
            latest = latest.max((*call, *op));
            (*call, *op) = latest;
        }
    }

    /// Of the operations that had ended before an event, the one invoked last: its invocation event and its index.
    pub(super) fn latest_before(&self, event: usize) -> Option<(usize, usize)> {
        let count = self.ends.partition_point(|&(returned, ..)| returned < event);
        count.checked_sub(1).map(|at| (self.ends[at].1, self.ends[at].2))
    }
}

/// A possible source of a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ValueSource {
    /// It is the initial value.
    Initial,
    /// An operation wrote it.
    Write(usize),
}

impl<'o> Registers<'o> {
    /// Indexes a history's reads and writes by session and by value. Skips keys with non-register operations.
    pub(super) fn new(observed: &'o Observed, setup: &Setup) -> Self {
        let mut keys: BTreeMap<Option<&Arc<str>>, bool> = BTreeMap::new();
        for op in observed.ops() {
            *keys.entry(op.key.as_ref()).or_insert(true) &= op.ask.is_register_op();
        }
        let initial = keys.keys().map(|key| setup.initial(*key)).collect();
        let has_others = keys.values().any(|is_register| !is_register);
        let places: BTreeMap<Option<&Arc<str>>, KeyId> = keys
            .iter()
            .enumerate()
            .filter(|(_, (_, is_register))| **is_register)
            .map(|(at, (key, _))| (*key, at))
            .collect();
        let mut registers = Self {
            observed,
            initial,
            writers: BTreeMap::new(),
            sessions: BTreeMap::new(),
            has_non_registers: has_others,
        };
        for (at, op) in observed.ops().iter().enumerate() {
            if let Some(&key) = places.get(&op.key.as_ref()) {
                registers.add_op(at, op, key);
            }
        }
        for session in registers.sessions.values_mut() {
            session.acknowledged.values_mut().for_each(AckedWrites::finish);
        }
        registers
    }

    /// Adds the history's operation number `at` to its session's reads and writes, and to the writers of its value.
    fn add_op(&mut self, at: usize, op: &ObservedOp, key: KeyId) {
        let session = self.sessions.entry(op.session).or_default();
        if let (Some(value), Some(returned)) = (op.value_read(), op.returned()) {
            let is_after = session.reads.last().is_none_or(|last| last.returned < op.invoked);
            if is_after {
                let values = value.alternatives().to_vec();
                session.reads.push(SessionRead { op: at, key, values, call: op.invoked, returned });
            }
        }
        let Some(value) = op.written() else { return };
        self.writers.entry((key, value.clone())).or_default().push(at);
        if let Some(returned) = op.returned() {
            session.acknowledged.entry(key).or_default().add(at, op.invoked, returned);
        }
    }

    /// The operations that may have written a value, in the order of their invocations.
    pub(super) fn writers(&self, key: KeyId, value: &Datum) -> &[usize] {
        self.writers.get(&(key, value.clone())).map_or(&[], Vec::as_slice)
    }

    /// Whether `value` is the key's initial value.
    pub(super) fn is_initial(&self, key: KeyId, value: &Datum) -> bool {
        self.initial[key] == *value
    }

    /// All possible sources of a value that an operation read, except the operation itself. The writes come latest first: if
    /// values repeat, the latest one explains most reads.
    pub(super) fn sources(&self, read: &SessionRead, value: &Datum) -> impl Iterator<Item = ValueSource> {
        let initial = self.is_initial(read.key, value).then_some(ValueSource::Initial);
        let own = read.op;
        let writers = self.writers(read.key, value).iter().rev().filter(move |op| **op != own);
        initial.into_iter().chain(writers.map(|&op| ValueSource::Write(op)))
    }

    /// The only write that can explain a value; `None` if there are several, or if it may be the initial value.
    pub(super) fn only_writer(&self, read: &SessionRead, value: &Datum) -> Option<usize> {
        let mut sources = self.sources(read, value);
        match (sources.next(), sources.next()) {
            (Some(ValueSource::Write(op)), None) => Some(op),
            _ => None,
        }
    }

    /// The operation with this index in the history.
    pub(super) fn op(&self, at: usize) -> &'o ObservedOp {
        &self.observed.ops()[at]
    }
}
