//! Determines how stale each read of a register was, event by event: how many acknowledged writes were certainly newer than its
//! value. The batch checks replay the whole history through the same code, so both always agree.

use std::sync::Arc;

use netsplit_sim::base::{SharedMap, SharedVec};

use super::range_counter::RangeCounter;
use super::{RegisterLevel, passing_verdict};
use crate::observed::{Completion, Datum, Observed, ObservedOp, OpRequest};
use crate::setup::Setup;
use crate::verdict::{Verdict, Violation};

/// How stale the value of a read was.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadAge {
    /// No write that had been acknowledged before the read was certainly newer.
    Fresh,
    /// Acknowledged writes were newer: they began after the write of this value was acknowledged, and ended before the read
    /// began.
    Behind {
        versions: usize,
        /// The newer write that was acknowledged first, as an index in [`Observed::ops`].
        missed: usize,
        /// The newer write that was acknowledged last, as an index in [`Observed::ops`].
        newest: usize,
    },
    /// The value isn't the initial one, and no write that began before the read ended wrote it.
    Nowhere,
}

/// A completed read, and how stale it was.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReadFreshness {
    /// Index in [`Observed::ops`].
    pub op: usize,
    /// If several writes can explain the value, the newest counts.
    pub age: ReadAge,
    /// Whether no write of another operation overlaps it.
    pub is_alone: bool,
}

/// Checks event by event whether a history's keys are safe and regular registers, and how stale each read is. A clone
/// shares its data, so that every checkpoint can keep one.
#[derive(Clone, Debug)]
pub struct LiveRegisters {
    setup: Arc<Setup>,
    objects: SharedMap<Option<Arc<str>>, RegisterState>,
    /// The pending operations, by number.
    pending: SharedMap<usize, ObservedOp>,
    /// How many operations have been invoked.
    ops: usize,
    /// How many invocations and completions have been processed.
    events: usize,
}

/// The register checker's state for one key: its writes, its completed reads and its first violations.
#[derive(Clone, Debug)]
struct RegisterState {
    initial: Datum,
    /// Whether the key has non-register operations.
    has_other_ops: bool,
    /// The invocation events of all writes that have not failed.
    begun: SharedVec<usize>,
    /// The acknowledged writes, in the order of their acknowledgements.
    acks: SharedVec<Ack>,
    /// The invocation event of each write in `acks`.
    ack_invocations: RangeCounter,
    /// The writes of each value.
    writes: SharedMap<Datum, ValueWrites>,
    /// The reads that were completed while the key was a register, in the order in which they ended.
    reads: SharedVec<CompletedRead>,
    /// The first violation at the safe level, and the first at the regular level, while the key was a register.
    violations: [Option<Violation>; 2],
}

/// An acknowledged write.
#[derive(Clone, Debug)]
struct Ack {
    returned: usize,
    op: usize,
    /// The latest invocation event among this write and those acknowledged before it.
    latest: usize,
}

/// The invocations and acknowledgements of all writes of one value to one key.
#[derive(Clone, Debug, Default)]
struct ValueWrites {
    /// The invocation events of those that have not failed.
    begun: SharedVec<usize>,
    /// The acknowledged ones, as indexes in the key's `acks`.
    acks: SharedVec<usize>,
}

/// A completed read.
#[derive(Clone, Debug)]
struct CompletedRead {
    invoked: usize,
    returned: usize,
    value: Datum,
    /// The value that it also wrote, if it is a compare-and-set.
    written: Option<Datum>,
    freshness: ReadFreshness,
}

/// How many items at the start of a sorted vector satisfy a predicate (`slice::partition_point` for a shared vector).
fn partition_point<T: Clone>(sorted: &SharedVec<T>, is_before: impl Fn(&T) -> bool) -> usize {
    let (mut low, mut high) = (0, sorted.len());
    while low < high {
        let middle = low + (high - low) / 2;
        if is_before(&sorted[middle]) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    low
}

/// Removes a number from a sorted vector without duplicates.
fn remove_sorted(sorted: &mut SharedVec<usize>, number: usize) {
    let at = partition_point(sorted, |&other| other < number);
    if sorted.get(at) == Some(&number) {
        sorted.remove(at);
    }
}

impl LiveRegisters {
    /// A checker that has seen no events.
    #[must_use]
    pub fn new(setup: Setup) -> Self {
        Self { setup: Arc::new(setup), objects: SharedMap::default(), pending: SharedMap::default(), ops: 0, events: 0 }
    }

    /// Adds an invocation. Returns the operation's number, from 0, as in [`Observed::ops`].
    pub fn invoke(&mut self, session: u64, key: Option<Arc<str>>, ask: OpRequest) -> usize {
        let number = self.ops;
        let ask = self.setup.model.canonical_action(&ask, None).request;
        let initial = || self.setup.initial(key.as_ref());
        let object = self.objects.get_or_insert_with(key.clone(), || RegisterState::new(initial()));
        object.begin(&ask, self.events);
        self.pending.insert(number, ObservedOp { session, key, ask, invoked: self.events, end: None });
        self.ops += 1;
        self.events += 1;
        number
    }

    /// Adds the end of an operation. Ignored if the operation has already ended.
    pub fn complete(&mut self, op: usize, end: Completion) {
        let event = self.events;
        self.events += 1;
        let Some(mut ended) = self.pending.remove(&op) else { return };
        let end = match end {
            Completion::Ok(answer) => {
                Completion::Ok(self.setup.model.canonical_action(&ended.ask, Some(&answer)).response.unwrap_or(answer))
            }
            other => other,
        };
        ended.end = Some((event, end));
        if let Some(object) = self.objects.get_mut(&ended.key) {
            object.end(op, &ended, event);
        }
    }

    /// Replays a history from its first event and yields the verdicts on `Safe` and `Regular` after each event.
    pub fn follow<'o>(&'o mut self, observed: &'o Observed) -> impl Iterator<Item = [Verdict; 2]> + 'o {
        observed.events().enumerate().map(move |(event, (op, is_end))| {
            self.replay_event(observed, event, op, is_end);
            [RegisterLevel::Safe, RegisterLevel::Regular].map(|level| self.verdict(level))
        })
    }

    /// Replays a whole history without a verdict after each event, as a verdict looks at every key.
    pub fn replay(&mut self, observed: &Observed) {
        for (event, (op, is_end)) in observed.events().enumerate() {
            self.replay_event(observed, event, op, is_end);
        }
    }

    /// Feeds event number `event` of a history to the checker: the invocation of operation `op` or, if `is_end`, its
    /// end.
    fn replay_event(&mut self, observed: &Observed, event: usize, op: usize, is_end: bool) {
        let seen = &observed.ops()[op];
        match &seen.end {
            _ if !is_end => {
                self.invoke(seen.session, seen.key.clone(), seen.ask.clone());
            }
            Some((at, end)) if *at == event => self.complete(op, end.clone()),
            _ => self.complete(op, Completion::Unknown),
        }
    }

    /// The verdict on the history so far. For `Atomic` it is only the verdict on `Regular`:
    /// [`super::super::LiveLinearizability`] decides `Atomic`.
    #[must_use]
    pub fn verdict(&self, level: RegisterLevel) -> Verdict {
        let at = usize::from(level != RegisterLevel::Safe);
        let broken = self.objects.values().filter_map(|object| object.violations[at].as_ref());
        match broken.min_by_key(|violation| violation.event) {
            Some(violation) => Verdict::Violated(violation.clone()),
            None => passing_verdict(self.has_non_registers()),
        }
    }

    /// Whether some key has non-register operations.
    #[must_use]
    pub fn has_non_registers(&self) -> bool {
        self.objects.values().any(|object| object.has_other_ops)
    }

    /// The key's last completed read; `None` if there is none or the key is no register.
    #[must_use]
    pub fn last_read(&self, key: &Arc<str>) -> Option<ReadFreshness> {
        let object = self.objects.get(&Some(key.clone())).filter(|object| !object.has_other_ops)?;
        object.reads.last().map(|read| read.freshness)
    }

    /// All completed reads of registers: by key, then in the order in which they ended. A key is a register until its first other
    /// operation begins.
    pub fn reads(&self) -> impl Iterator<Item = ReadFreshness> + '_ {
        self.objects.values().flat_map(|object| object.reads.iter().map(|read| read.freshness))
    }
}

impl RegisterState {
    fn new(initial: Datum) -> Self {
        Self {
            initial,
            has_other_ops: false,
            begun: SharedVec::default(),
            acks: SharedVec::default(),
            ack_invocations: RangeCounter::default(),
            writes: SharedMap::default(),
            reads: SharedVec::default(),
            violations: [None, None],
        }
    }

    /// Records the invocation of the request `ask` at this event: a write is now in progress.
    fn begin(&mut self, ask: &OpRequest, event: usize) {
        self.has_other_ops |= !ask.is_register_op();
        if let Some(value) = ask.value_after() {
            self.begun.push(event);
            self.writes.get_or_insert_with(value.clone(), ValueWrites::default).begun.push(event);
        }
    }

    /// Records the end of operation `number` at this event: acknowledges or retracts a write, and checks a read.
    fn end(&mut self, number: usize, op: &ObservedOp, event: usize) {
        if let Some(value) = op.ask.value_after() {
            if op.written().is_none() {
                self.retract_write(value, op.invoked, event);
            } else if op.returned().is_some() {
                let latest = self.acks.last().map_or(0, |last| last.latest).max(op.invoked);
                self.writes.get_or_insert_with(value.clone(), ValueWrites::default).acks.push(self.acks.len());
                self.acks.push(Ack { returned: event, op: number, latest });
                self.ack_invocations.push(op.invoked);
            }
        }
        if let Some(value) = op.value_read().filter(|_| !self.has_other_ops) {
            let freshness = ReadFreshness { op: number, age: ReadAge::Nowhere, is_alone: false };
            let (value, written) = (value.clone(), op.written().cloned());
            let mut read = CompletedRead { invoked: op.invoked, returned: event, value, written, freshness };
            self.check_read(&mut read, event);
            self.reads.push(read);
        }
    }

    /// Removes a failed write and rechecks the reads that ended after its invocation, since it no longer explains their
    /// values.
    fn retract_write(&mut self, value: &Datum, begun: usize, event: usize) {
        remove_sorted(&mut self.begun, begun);
        if let Some(writes) = self.writes.get_mut(value) {
            remove_sorted(&mut writes.begun, begun);
        }
        for at in partition_point(&self.reads, |read| read.returned < begun)..self.reads.len() {
            let mut read = self.reads[at].clone();
            self.check_read(&mut read, event);
            self.reads[at] = read;
        }
    }

    /// Determines how stale a read was. `event` is the current event, to which a violation is dated.
    fn check_read(&mut self, read: &mut CompletedRead, event: usize) {
        let known = partition_point(&self.acks, |ack| ack.returned < read.invoked);
        let begun = partition_point(&self.begun, |&invoked| invoked < read.returned);
        let alternatives = read.value.alternatives().iter().filter(|one| **one != read.value);
        let ages = [&read.value].into_iter().chain(alternatives).map(|one| self.age(one, read, known));
        let age = ages.min_by_key(|age| match age {
            ReadAge::Fresh => 0,
            ReadAge::Behind { versions, .. } => *versions,
            ReadAge::Nowhere => usize::MAX,
        });
        read.freshness.age = age.unwrap_or(ReadAge::Nowhere);
        read.freshness.is_alone = begun == known + usize::from(read.written.is_some());
        self.record_violation(&read.freshness, event);
    }

    /// Records a read that wasn't fresh as a violation of each level that it breaks, unless that level already has one.
    fn record_violation(&mut self, freshness: &ReadFreshness, event: usize) {
        let against = match freshness.age {
            ReadAge::Fresh => return,
            ReadAge::Behind { missed, .. } => vec![missed],
            ReadAge::Nowhere => Vec::new(),
        };
        let violation = Violation { operation: freshness.op, event, against };
        for (level, broken) in self.violations.iter_mut().enumerate() {
            if broken.is_none() && (level == 1 || freshness.is_alone) {
                *broken = Some(violation.clone());
            }
        }
    }

    /// How stale a value was for a read that began after `known` acknowledgements. The newest write that can explain it counts.
    ///
    /// That is any write that overlaps the read, or else the last one acknowledged before it. To count the overlapping writes,
    /// subtract those that ended before the read began from those that began before it ended.
    fn age(&self, value: &Datum, read: &CompletedRead, known: usize) -> ReadAge {
        let (mut begun, mut ended, mut last) = (0, 0, None);
        if let Some(writes) = self.writes.get(value) {
            begun = partition_point(&writes.begun, |&invoked| invoked < read.returned);
            ended = partition_point(&writes.acks, |&at| at < known);
            last = ended.checked_sub(1).map(|at| writes.acks[at]);
        }
        let own = usize::from(read.written.as_ref() == Some(value));
        match last {
            _ if begun > ended + own => ReadAge::Fresh,
            Some(last) => self.age_of(last, known),
            None if self.initial != *value => ReadAge::Nowhere,
            None if known == 0 => ReadAge::Fresh,
            None => {
                let (missed, newest) = (self.acks[0].op, self.acks[known - 1].op);
                ReadAge::Behind { versions: known, missed, newest }
            }
        }
    }

    /// How stale an acknowledged write is: how many of the first `known` acknowledged writes began after it had ended.
    fn age_of(&self, write: usize, known: usize) -> ReadAge {
        let ended = self.acks[write].returned;
        if self.acks[known - 1].latest < ended {
            return ReadAge::Fresh;
        }
        let beside = self.ack_invocations.count_below(write + 1..known, ended);
        let is_newer = |&at: &usize| self.ack_invocations.get(at) > ended;
        let ends = (write + 1..known).find(is_newer).zip((write + 1..known).rfind(is_newer));
        match ends {
            Some((first, last)) => {
                let (missed, newest) = (self.acks[first].op, self.acks[last].op);
                ReadAge::Behind { versions: known - write - 1 - beside, missed, newest }
            }
            None => ReadAge::Fresh,
        }
    }
}
