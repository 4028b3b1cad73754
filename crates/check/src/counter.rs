//! Jepsen's counter checker: every read must lie between the sum of the additions that had certainly taken effect before it
//! and the sum of all that may have taken effect by its end. Weaker than linearizability, and needs no search.

use std::sync::Arc;

use netsplit_sim::base::{SharedMap, SharedVec};

use super::observed::{Completion, Datum, Observed, ObservedOp, OpRequest};
use super::setup::Setup;
use super::verdict::{Undecided, Verdict, Violation};

/// A read of a counter, with the bounds for its value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CounterRead {
    /// Index in [`Observed::ops`].
    pub op: usize,
    /// The least value that it may return.
    pub lower: i128,
    /// The value that it returned; of several siblings the greatest. `None` if it is not a number.
    pub value: Option<i128>,
    /// The greatest value that it may return.
    pub upper: i128,
}

impl CounterRead {
    /// Whether the value lies within the bounds.
    #[must_use]
    pub fn is_within(&self) -> bool {
        self.value.is_some_and(|value| self.lower <= value && value <= self.upper)
    }
}

/// Checks the counters of a history event by event; [`counter_bounds`] replays a complete one. A clone shares its data.
#[derive(Clone, Debug)]
pub struct LiveCounters {
    setup: Arc<Setup>,
    counters: SharedMap<Option<Arc<str>>, Counter>,
    pending: SharedMap<usize, PendingCounterOp>,
    /// How many operations have been invoked.
    ops: usize,
    /// How many invocations and completions have been processed.
    events: usize,
}

/// A counter operation that has been invoked but hasn't completed.
#[derive(Clone, Debug)]
struct PendingCounterOp {
    op: ObservedOp,
    /// The additions that had been acknowledged at its invocation.
    acknowledged: Sums,
}

/// The sum of positive and the sum of negative additions.
#[derive(Clone, Copy, Debug, Default)]
struct Sums {
    positive: i128,
    negative: i128,
}

impl Sums {
    fn add(&mut self, amount: i128) {
        self.positive = self.positive.saturating_add(amount.max(0));
        self.negative = self.negative.saturating_add(amount.min(0));
    }

    /// Takes back an earlier addition of `amount`.
    fn retract(&mut self, amount: i128) {
        self.positive = self.positive.saturating_sub(amount.max(0));
        self.negative = self.negative.saturating_sub(amount.min(0));
    }
}

/// The checker's state for one key.
#[derive(Clone, Debug, Default)]
struct Counter {
    /// The initial value; `None` if it is not a number.
    initial: Option<i128>,
    /// Whether the key has non-counter operations.
    has_other_ops: bool,
    /// Acknowledged additions.
    acknowledged: Sums,
    /// Additions that were invoked and have not failed.
    possible: Sums,
    reads: SharedVec<CounterRead>,
    /// The event at which each read ended.
    ends: SharedVec<usize>,
    violation: Option<Violation>,
}

/// A counter's value as an integer. An absent key counts as 0; `None` for anything else that isn't an integer.
fn as_number(value: &Datum) -> Option<i128> {
    match value {
        Datum::Nil => Some(0),
        Datum::Int(number) => Some(*number),
        _ => None,
    }
}

/// Checks that every counter read in a complete history lies between the additions that must and those that may have
/// taken effect. A violation names the first read out of its bounds. Keys that are not counters are skipped; if there
/// are any and nothing else is wrong, the verdict is undecided.
#[must_use]
pub fn counter_bounds(observed: &Observed, setup: &Setup) -> LiveCounters {
    let mut live = LiveCounters::new(setup.clone());
    // Do not ask for a verdict after each event: it looks at every key.
    for (event, (op, is_end)) in observed.events().enumerate() {
        live.replay_event(observed, event, op, is_end);
    }
    live
}

impl LiveCounters {
    /// A checker that has seen no events.
    #[must_use]
    pub fn new(setup: Setup) -> Self {
        Self {
            setup: Arc::new(setup),
            counters: SharedMap::default(),
            pending: SharedMap::default(),
            ops: 0,
            events: 0,
        }
    }

    /// Adds an invocation. Returns the operation's number, from 0, as in [`Observed::ops`].
    pub fn invoke(&mut self, session: u64, key: Option<Arc<str>>, ask: OpRequest) -> usize {
        let number_of = self.ops;
        let initial = || as_number(&self.setup.initial(key.as_ref()));
        let start = || Counter { initial: initial(), ..Counter::default() };
        let counter = self.counters.get_or_insert_with(key.clone(), start);
        match &ask {
            OpRequest::Read => {}
            OpRequest::Add(amount) => counter.possible.add(*amount),
            _ => counter.has_other_ops = true,
        }
        let acknowledged = counter.acknowledged;
        let op = ObservedOp { session, key, ask, invoked: self.events, end: None };
        self.pending.insert(number_of, PendingCounterOp { op, acknowledged });
        self.ops += 1;
        self.events += 1;
        number_of
    }

    /// Adds the end of an operation. Ignored if the operation has already ended.
    pub fn complete(&mut self, op: usize, end: Completion) {
        let event = self.events;
        self.events += 1;
        let Some(mut open) = self.pending.remove(&op) else { return };
        open.op.end = Some((event, end));
        let Some(counter) = self.counters.get_mut(&open.op.key) else { return };
        match &open.op.ask {
            OpRequest::Add(amount) if open.op.has_failed() => counter.retract(*amount, open.op.invoked, event),
            OpRequest::Add(amount) if open.op.returned().is_some() => counter.acknowledged.add(*amount),
            _ => counter.record_read(op, &open, event),
        }
    }

    /// Replays a history from its first event and yields the verdict after each event.
    pub fn follow<'o>(&'o mut self, observed: &'o Observed) -> impl Iterator<Item = Verdict> + 'o {
        observed.events().enumerate().map(move |(event, (op, is_end))| {
            self.replay_event(observed, event, op, is_end);
            self.verdict()
        })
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

    /// The verdict on the history so far. A violation is final, unless the key later turns out not to be a counter.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        let counters = self.counters.values().filter(|counter| counter.is_counter());
        match counters.filter_map(|counter| counter.violation.as_ref()).min_by_key(|violation| violation.event) {
            Some(violation) => Verdict::Violated(violation.clone()),
            None if self.counters.values().all(Counter::is_counter) => Verdict::Satisfied(()),
            None => Verdict::Undecided(Undecided::NotACounter),
        }
    }

    /// All completed reads of counters: by key, then in the order in which they ended.
    pub fn reads(&self) -> impl Iterator<Item = &CounterRead> {
        self.counters.values().filter(|counter| counter.is_counter()).flat_map(|counter| counter.reads.iter())
    }
}

impl Counter {
    /// Whether the key is used as a counter: it starts as a number or absent, and is only read and added to.
    fn is_counter(&self) -> bool {
        !self.has_other_ops && self.initial.is_some()
    }

    /// Computes the bounds for read `op`, which ended at `event`, checks its value against them, and stores it.
    fn record_read(&mut self, op: usize, open: &PendingCounterOp, event: usize) {
        let (Some(value), Some(initial)) = (open.op.value_read(), self.initial) else { return };
        let lower = initial.saturating_add(open.acknowledged.positive).saturating_add(self.possible.negative);
        let upper = initial.saturating_add(self.possible.positive).saturating_add(open.acknowledged.negative);
        let value = value.alternatives().iter().filter_map(as_number).max();
        let read = CounterRead { op, lower, value, upper };
        self.check_bounds(&read, event);
        self.reads.push(read);
        self.ends.push(event);
    }

    /// Records a violation at `event` if the read's value is out of its bounds, unless the key already has one.
    fn check_bounds(&mut self, read: &CounterRead, event: usize) {
        if !read.is_within() && self.violation.is_none() {
            self.violation = Some(Violation { operation: read.op, event, against: Vec::new() });
        }
    }

    /// Removes an addition that was invoked at event `begun` and failed at `event`, also from the bounds of the reads
    /// that ended while it was pending.
    fn retract(&mut self, amount: i128, begun: usize, event: usize) {
        self.possible.retract(amount);
        for at in
            (0..self.reads.len()).rev().take_while(|&at| self.ends[at] > begun).collect::<Vec<_>>().into_iter().rev()
        {
            let mut read = self.reads[at].clone();
            read.upper = read.upper.saturating_sub(amount.max(0));
            read.lower = read.lower.saturating_sub(amount.min(0));
            self.check_bounds(&read, event);
            self.reads[at] = read;
        }
    }
}
