//! Determines how stale each read of a register was, event by event: how many acknowledged writes were certainly newer than its
//! value. The batch checks replay the whole history through the same code, so both always agree.

use std::sync::Arc;

use netsplit_sim::base::{SharedMap, SharedVec};

use super::lows::Lows;
use super::{RegisterLevel, green};
use crate::observed::{Ask, Datum, End, Observed, ObservedOp};
use crate::setup::Setup;
use crate::verdict::{Verdict, Violation};

/// How stale the value of a read was.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Age {
    /// No write that had been acknowledged before the read was certainly newer.
    Fresh,
    /// Acknowledged writes were newer: they began after the write of this value was acknowledged, and ended before the read
    /// began.
    Behind {
        versions: usize,
        /// The one of them that was acknowledged first.
        missed: usize,
        /// The one of them that was acknowledged last.
        newest: usize,
    },
    /// No write explains it that began before the read ended, and it was not the initial value.
    Nowhere,
}

/// A completed read, and how stale it was.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sight {
    /// Index in [`Observed::ops`].
    pub op: usize,
    /// If several writes can explain the value, the newest counts.
    pub age: Age,
    /// Whether no write of another operation overlaps it.
    pub is_alone: bool,
}

/// Checks the registers of a history event by event. A clone shares its data, so that every checkpoint can keep one.
#[derive(Clone, Debug)]
pub struct LiveRegisters {
    setup: Arc<Setup>,
    objects: SharedMap<Option<Arc<str>>, Object>,
    /// The pending operations, by number.
    open: SharedMap<usize, ObservedOp>,
    ops: usize,
    events: usize,
}

/// The operations on one key.
#[derive(Clone, Debug)]
struct Object {
    initial: Datum,
    /// Whether the key has non-register operations.
    is_other: bool,
    /// The invocation events of all writes that have not failed.
    begun: SharedVec<usize>,
    /// The acknowledged writes, in the order of their acknowledgements.
    acks: SharedVec<Ack>,
    /// The invocation event of each of them.
    ack_begun: Lows,
    /// The writes of each value.
    writes: SharedMap<Datum, Writes>,
    /// The reads that were completed while the key was a register, in the order in which they ended.
    reads: SharedVec<Read>,
    /// The first violation at the safe level, and the first at the regular level, while the key was a register.
    broken: [Option<Violation>; 2],
}

/// An acknowledged write.
#[derive(Clone, Debug)]
struct Ack {
    returned: usize,
    op: usize,
    /// The latest invocation event among this write and those acknowledged before it.
    latest: usize,
}

/// The writes of one value.
#[derive(Clone, Debug, Default)]
struct Writes {
    /// The invocation events of those that have not failed.
    begun: SharedVec<usize>,
    /// The acknowledged ones, as indexes in the key's `acks`.
    acks: SharedVec<usize>,
}

/// A completed read.
#[derive(Clone, Debug)]
struct Read {
    invoked: usize,
    returned: usize,
    value: Datum,
    /// The value that it also wrote, if it is a compare-and-set.
    written: Option<Datum>,
    sight: Sight,
}

/// How many items at the start of a sorted row satisfy a predicate (`slice::partition_point` for a shared vector).
fn count<T: Clone>(row: &SharedVec<T>, is_before: impl Fn(&T) -> bool) -> usize {
    let (mut low, mut high) = (0, row.len());
    while low < high {
        let middle = low + (high - low) / 2;
        if is_before(&row[middle]) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    low
}

/// Removes a number from a sorted row without duplicates.
fn take_out(row: &mut SharedVec<usize>, number: usize) {
    let at = count(row, |&other| other < number);
    if row.get(at) == Some(&number) {
        row.remove(at);
    }
}

impl LiveRegisters {
    /// A checker that has seen no events.
    #[must_use]
    pub fn new(setup: Setup) -> Self {
        Self { setup: Arc::new(setup), objects: SharedMap::default(), open: SharedMap::default(), ops: 0, events: 0 }
    }

    /// Adds an invocation. Returns the operation's number, from 0, as in [`Observed::ops`].
    pub fn invoke(&mut self, session: u64, key: Option<Arc<str>>, ask: Ask) -> usize {
        let number = self.ops;
        let ask = self.setup.model.canonical_action(&ask, None).ask;
        let initial = || self.setup.initial(key.as_ref());
        let object = self.objects.get_or_insert_with(key.clone(), || Object::new(initial()));
        object.begin(&ask, self.events);
        self.open.insert(number, ObservedOp { session, key, ask, invoked: self.events, end: None });
        self.ops += 1;
        self.events += 1;
        number
    }

    /// Adds the end of an operation. Ignored if the operation has already ended.
    pub fn complete(&mut self, op: usize, end: End) {
        let event = self.events;
        self.events += 1;
        let Some(mut ended) = self.open.remove(&op) else { return };
        let end = match end {
            End::Ok(answer) => {
                End::Ok(self.setup.model.canonical_action(&ended.ask, Some(&answer)).answer.unwrap_or(answer))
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
            self.step(observed, event, op, is_end);
            [RegisterLevel::Safe, RegisterLevel::Regular].map(|level| self.verdict(level))
        })
    }

    /// Replays a whole history without a verdict after each event, as a verdict looks at every key.
    pub fn read(&mut self, observed: &Observed) {
        for (event, (op, is_end)) in observed.events().enumerate() {
            self.step(observed, event, op, is_end);
        }
    }

    fn step(&mut self, observed: &Observed, event: usize, op: usize, is_end: bool) {
        let seen = &observed.ops()[op];
        match &seen.end {
            _ if !is_end => {
                self.invoke(seen.session, seen.key.clone(), seen.ask.clone());
            }
            Some((at, end)) if *at == event => self.complete(op, end.clone()),
            _ => self.complete(op, End::Unknown),
        }
    }

    /// The verdict on the history so far. For `Atomic` it is only the verdict on `Regular`:
    /// [`super::super::LiveLinearizability`] decides `Atomic`.
    #[must_use]
    pub fn verdict(&self, level: RegisterLevel) -> Verdict {
        let at = usize::from(level != RegisterLevel::Safe);
        let broken = self.objects.values().filter_map(|object| object.broken[at].as_ref());
        match broken.min_by_key(|violation| violation.event) {
            Some(violation) => Verdict::Violated(violation.clone()),
            None => green(self.has_others()),
        }
    }

    /// Whether some key has non-register operations.
    #[must_use]
    pub fn has_others(&self) -> bool {
        self.objects.values().any(|object| object.is_other)
    }

    /// The key's last completed read; `None` if there is none or the key is no register.
    #[must_use]
    pub fn last_sight(&self, key: &Arc<str>) -> Option<Sight> {
        let object = self.objects.get(&Some(key.clone())).filter(|object| !object.is_other)?;
        object.reads.last().map(|read| read.sight)
    }

    /// All completed reads of registers: by key, then in the order in which they ended. A key is a register until its first other
    /// operation begins.
    pub fn sights(&self) -> impl Iterator<Item = Sight> + '_ {
        self.objects.values().flat_map(|object| object.reads.iter().map(|read| read.sight))
    }
}

impl Object {
    fn new(initial: Datum) -> Self {
        Self {
            initial,
            is_other: false,
            begun: SharedVec::default(),
            acks: SharedVec::default(),
            ack_begun: Lows::default(),
            writes: SharedMap::default(),
            reads: SharedVec::default(),
            broken: [None, None],
        }
    }

    fn begin(&mut self, ask: &Ask, event: usize) {
        self.is_other |= !ask.is_of_register();
        if let Some(value) = ask.leaves() {
            self.begun.push(event);
            self.writes.get_or_insert_with(value.clone(), Writes::default).begun.push(event);
        }
    }

    fn end(&mut self, number: usize, op: &ObservedOp, event: usize) {
        if let Some(value) = op.ask.leaves() {
            if op.written().is_none() {
                self.forget(value, op.invoked, event);
            } else if op.returned().is_some() {
                let latest = self.acks.last().map_or(0, |last| last.latest).max(op.invoked);
                self.writes.get_or_insert_with(value.clone(), Writes::default).acks.push(self.acks.len());
                self.acks.push(Ack { returned: event, op: number, latest });
                self.ack_begun.push(op.invoked);
            }
        }
        if let Some(value) = op.saw().filter(|_| !self.is_other) {
            let sight = Sight { op: number, age: Age::Nowhere, is_alone: false };
            let (value, written) = (value.clone(), op.written().cloned());
            let mut read = Read { invoked: op.invoked, returned: event, value, written, sight };
            self.judge(&mut read, event);
            self.reads.push(read);
        }
    }

    /// Removes a failed write, and judges the reads again that ended after its invocation: it no longer explains their values.
    fn forget(&mut self, value: &Datum, begun: usize, event: usize) {
        take_out(&mut self.begun, begun);
        if let Some(writes) = self.writes.get_mut(value) {
            take_out(&mut writes.begun, begun);
        }
        for at in count(&self.reads, |read| read.returned < begun)..self.reads.len() {
            let mut read = self.reads[at].clone();
            self.judge(&mut read, event);
            self.reads[at] = read;
        }
    }

    /// Determines how stale a read was. `event` is the current event, to which a violation is dated.
    fn judge(&mut self, read: &mut Read, event: usize) {
        let known = count(&self.acks, |ack| ack.returned < read.invoked);
        let begun = count(&self.begun, |&invoked| invoked < read.returned);
        let alternatives = read.value.alternatives().iter().filter(|one| **one != read.value);
        let ages = [&read.value].into_iter().chain(alternatives).map(|one| self.age(one, read, known));
        let age = ages.min_by_key(|age| match age {
            Age::Fresh => 0,
            Age::Behind { versions, .. } => *versions,
            Age::Nowhere => usize::MAX,
        });
        read.sight.age = age.unwrap_or(Age::Nowhere);
        read.sight.is_alone = begun == known + usize::from(read.written.is_some());
        self.note(&read.sight, event);
    }

    fn note(&mut self, sight: &Sight, event: usize) {
        let against = match sight.age {
            Age::Fresh => return,
            Age::Behind { missed, .. } => vec![missed],
            Age::Nowhere => Vec::new(),
        };
        let violation = Violation { operation: sight.op, event, against };
        for (level, broken) in self.broken.iter_mut().enumerate() {
            if broken.is_none() && (level == 1 || sight.is_alone) {
                *broken = Some(violation.clone());
            }
        }
    }

    /// How stale a value was for a read that began after `known` acknowledgements. The newest write that can explain it counts.
    ///
    /// That is any write that overlaps the read, or else the last one acknowledged before it. To count the overlapping writes,
    /// subtract those that ended before the read began from those that began before it ended.
    fn age(&self, value: &Datum, read: &Read, known: usize) -> Age {
        let (mut begun, mut ended, mut last) = (0, 0, None);
        if let Some(writes) = self.writes.get(value) {
            begun = count(&writes.begun, |&invoked| invoked < read.returned);
            ended = count(&writes.acks, |&at| at < known);
            last = ended.checked_sub(1).map(|at| writes.acks[at]);
        }
        let own = usize::from(read.written.as_ref() == Some(value));
        match last {
            _ if begun > ended + own => Age::Fresh,
            Some(last) => self.age_of(last, known),
            None if self.initial != *value => Age::Nowhere,
            None if known == 0 => Age::Fresh,
            None => {
                let (missed, newest) = (self.acks[0].op, self.acks[known - 1].op);
                Age::Behind { versions: known, missed, newest }
            }
        }
    }

    /// How stale an acknowledged write is: how many of the first `known` acknowledged writes began after it had ended.
    fn age_of(&self, write: usize, known: usize) -> Age {
        let ended = self.acks[write].returned;
        if self.acks[known - 1].latest < ended {
            return Age::Fresh;
        }
        let beside = self.ack_begun.count_below(write + 1..known, ended);
        let is_newer = |&at: &usize| self.ack_begun.get(at) > ended;
        let ends = (write + 1..known).find(is_newer).zip((write + 1..known).rfind(is_newer));
        match ends {
            Some((first, last)) => {
                let (missed, newest) = (self.acks[first].op, self.acks[last].op);
                Age::Behind { versions: known - write - 1 - beside, missed, newest }
            }
            None => Age::Fresh,
        }
    }
}
