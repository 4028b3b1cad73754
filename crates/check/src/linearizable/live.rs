//! Incremental linearizability: after every event, the verdict that a complete check of the history so far would give.
//!
//! Keeps one linearization for each key. Most ends fit into it: an operation that was answered is appended, and one that
//! changed nothing is inserted wherever real time allows. If one does not fit, the key is searched again: either there is
//! another linearization, or the history has become wrong at this very end.

use std::sync::Arc;

use netsplit_sim::base::{SharedMap, SharedVec};

use crate::observed::{Answer, Ask, Datum, End, Observed, ObservedOp};
use crate::search::{Found, Task, TaskOp, search};
use crate::setup::{Setup, task_op};
use crate::verdict::{Undecided, Verdict, Violation};

/// The incremental checker. A clone shares its data, so that every checkpoint can keep one.
#[derive(Clone, Debug)]
pub struct LiveLinearizability {
    setup: Arc<Setup>,
    objects: SharedMap<Option<Arc<str>>, Object>,
    /// The key of each pending operation, and its index in that key's `ops`.
    open: SharedMap<usize, (Option<Arc<str>>, usize)>,
    ops: usize,
    events: usize,
    broken: Option<Violation>,
    /// Whether the search of some key has run out of steps.
    is_lost: bool,
}

/// The operations on one key.
#[derive(Clone, Debug)]
struct Object {
    initial: Datum,
    ops: SharedVec<ObservedOp>,
    /// A linearization of the history so far.
    order: SharedVec<Placed>,
    /// Whether a search has run out of steps. The key is not checked any more.
    is_lost: bool,
}

/// An operation in the linearization.
#[derive(Clone, Debug)]
struct Placed {
    op: usize,
    /// The state after it.
    state: Datum,
}

impl LiveLinearizability {
    /// The usual step budget for the search at one end.
    pub const BUDGET: u64 = 200_000;

    /// A checker that has seen no events. [`Setup::budget`] applies to each search; most ends need none.
    #[must_use]
    pub fn new(setup: Setup) -> Self {
        let (objects, open) = (SharedMap::default(), SharedMap::default());
        Self { setup: Arc::new(setup), objects, open, ops: 0, events: 0, broken: None, is_lost: false }
    }

    /// Adds an invocation. Returns the operation's number, from 0, as in [`Observed::ops`].
    pub fn invoke(&mut self, session: u64, key: Option<Arc<str>>, ask: Ask) -> usize {
        let number = self.ops;
        let initial = || self.setup.initial(key.as_ref());
        let object = self.objects.get_or_insert_with(key.clone(), || Object::new(initial()));
        self.open.insert(number, (key.clone(), object.ops.len()));
        object.ops.push(ObservedOp { session, key, ask, invoked: self.events, end: None });
        self.ops += 1;
        self.events += 1;
        number
    }

    /// Adds the end of an operation. Ignored if the operation has already ended.
    pub fn complete(&mut self, op: usize, end: End) {
        let event = self.events;
        self.events += 1;
        let Some((key, place)) = self.open.remove(&op) else { return };
        let Some(object) = self.objects.get_mut(&key) else { return };
        object.ops[place].end = Some((event, end));
        if self.broken.is_some() || object.is_lost || object.fits(place, &self.setup) {
            return;
        }
        match object.search(&self.setup, event + 1) {
            Found::Order(order) => object.arrange(&order, &self.setup),
            Found::Nothing { .. } => self.broken = Some(Violation { operation: op, event, against: Vec::new() }),
            Found::Spent => {
                object.is_lost = true;
                self.is_lost = true;
            }
        }
    }

    /// The verdict on the history so far. A violation is final; an undecided verdict can only become a violation.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        match &self.broken {
            Some(violation) => Verdict::Violated(violation.clone()),
            None if self.is_lost => Verdict::Undecided(Undecided::Budget(self.setup.budget)),
            None => Verdict::Satisfied(()),
        }
    }

    /// Replays a history from its first event and yields the verdict after each event. For a checker that has seen no events.
    pub fn follow<'o>(&'o mut self, observed: &'o Observed) -> impl Iterator<Item = Verdict> + 'o {
        observed.events().enumerate().map(move |(event, (op, is_end))| {
            let seen = &observed.ops()[op];
            match &seen.end {
                _ if !is_end => {
                    self.invoke(seen.session, seen.key.clone(), seen.ask.clone());
                }
                Some((at, end)) if *at == event => self.complete(op, end.clone()),
                _ => self.complete(op, End::Unknown),
            }
            self.verdict()
        })
    }
}

impl Object {
    fn new(initial: Datum) -> Self {
        Self { initial, ops: SharedVec::default(), order: SharedVec::default(), is_lost: false }
    }

    /// Whether the linearization also explains the operation's end, if necessary after inserting the operation.
    fn fits(&mut self, place: usize, setup: &Setup) -> bool {
        let op = &self.ops[place];
        match (&op.end, self.has_placed(place)) {
            (Some((_, End::Unknown)) | None, _) | (Some((_, End::Failed)), false) => true,
            (Some((_, End::Failed)), true) => false,
            // The linearization assumes that the operation took effect, and it did. What the operation read is not covered.
            (Some((_, End::Ok(answer))), true) => *answer == Answer::Done && !matches!(op.ask, Ask::Transact(_)),
            (Some((_, End::Ok(_))), false) => self.put(place, setup),
        }
    }

    /// Whether the operation is in the linearization. It cannot stand before operations that had ended when it began.
    fn has_placed(&self, place: usize) -> bool {
        let op = &self.ops[place];
        let mut later = self.order.iter_back().take_while(|placed| !self.ops[placed.op].precedes(op));
        later.any(|placed| placed.op == place)
    }

    /// Inserts an operation that was answered, if that is possible without a search.
    fn put(&mut self, place: usize, setup: &Setup) -> bool {
        let op = &self.ops[place];
        let action = setup.model.canonical_action(&op.ask, op.answer());
        if action.is_idle() {
            return true;
        }
        let last = self.order.last().map_or(&self.initial, |placed| &placed.state);
        if let Some(state) = action.step(last) {
            self.order.push(Placed { op: place, state });
            return true;
        }
        if !action.is_read_only() {
            return false;
        }
        // Search backwards, as far as the operations that had ended before this one began.
        for at in (0..self.order.len()).rev() {
            if self.ops[self.order[at].op].precedes(op) {
                return false;
            }
            let before = at.checked_sub(1).map_or(&self.initial, |at| &self.order[at].state);
            if let Some(state) = action.step(before) {
                self.order.insert(at, Placed { op: place, state });
                return true;
            }
        }
        false
    }

    fn search(&self, setup: &Setup, events: usize) -> Found {
        let ops = self.ops.iter().enumerate().filter_map(|(id, op)| {
            let op = task_op(op, setup.model, events)?;
            Some(TaskOp { id, ..op })
        });
        search(&Task { ops: ops.collect(), lanes: 1, initial: vec![self.initial.clone()] }, setup.budget)
    }

    fn arrange(&mut self, order: &[usize], setup: &Setup) {
        let mut state = self.initial.clone();
        self.order = SharedVec::default();
        for &place in order {
            let op = &self.ops[place];
            let action = setup.model.canonical_action(&op.ask, op.answer());
            state = action.step(&state).expect("an order that was found can be followed");
            self.order.push(Placed { op: place, state: state.clone() });
        }
    }
}
