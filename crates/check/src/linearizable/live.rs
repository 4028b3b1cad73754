//! Incremental linearizability: after every event, the verdict that a complete check of the history so far would give.
//!
//! Keeps one linearization per key. Most completions fit into it: the completed operation is appended, or, if it is
//! read-only, inserted wherever real time allows. If one doesn't fit, the key is searched again: either there is
//! another linearization, or this completion is the violation.

use std::sync::Arc;

use netsplit_sim::base::{SharedMap, SharedVec};

use crate::observed::{Completion, Datum, Observed, ObservedOp, OpRequest, OpResponse};
use crate::search::{SearchInput, SearchOp, SearchResult, search};
use crate::setup::{Setup, search_op};
use crate::verdict::{Undecided, Verdict, Violation};

/// Checks a history for linearizability event by event. A clone shares its data, so that every checkpoint can keep one.
#[derive(Clone, Debug)]
pub struct LiveLinearizability {
    setup: Arc<Setup>,
    objects: SharedMap<Option<Arc<str>>, KeyLinearization>,
    /// The key of each pending operation, and its index in that key's `ops`.
    pending: SharedMap<usize, (Option<Arc<str>>, usize)>,
    /// How many operations have been invoked.
    ops: usize,
    /// How many invocations and completions have been processed.
    events: usize,
    violation: Option<Violation>,
    /// Whether the search of some key has run out of steps.
    is_out_of_budget: bool,
}

/// The operations on one key, with a linearization of them so far.
#[derive(Clone, Debug)]
struct KeyLinearization {
    initial: Datum,
    ops: SharedVec<ObservedOp>,
    /// A linearization of the history so far.
    order: SharedVec<LinearizedOp>,
    /// Whether a search has run out of steps. The key is not checked any more.
    is_out_of_budget: bool,
}

/// An operation in the linearization.
#[derive(Clone, Debug)]
struct LinearizedOp {
    /// Index in the key's `ops`.
    op: usize,
    /// The state after it.
    state: Datum,
}

impl LiveLinearizability {
    /// The default step budget for the search after one completion.
    pub const BUDGET: u64 = 200_000;

    /// A checker that has seen no events. [`Setup::budget`] applies to each search; most completions need none.
    #[must_use]
    pub fn new(setup: Setup) -> Self {
        let (objects, open) = (SharedMap::default(), SharedMap::default());
        Self {
            setup: Arc::new(setup),
            objects,
            pending: open,
            ops: 0,
            events: 0,
            violation: None,
            is_out_of_budget: false,
        }
    }

    /// Adds an invocation. Returns the operation's number, from 0, as in [`Observed::ops`].
    pub fn invoke(&mut self, session: u64, key: Option<Arc<str>>, ask: OpRequest) -> usize {
        let number = self.ops;
        let initial = || self.setup.initial(key.as_ref());
        let object = self.objects.get_or_insert_with(key.clone(), || KeyLinearization::new(initial()));
        self.pending.insert(number, (key.clone(), object.ops.len()));
        object.ops.push(ObservedOp { session, key, ask, invoked: self.events, end: None });
        self.ops += 1;
        self.events += 1;
        number
    }

    /// Adds the end of an operation. Ignored if the operation has already ended.
    pub fn complete(&mut self, op: usize, end: Completion) {
        let event = self.events;
        self.events += 1;
        let Some((key, index)) = self.pending.remove(&op) else { return };
        let Some(object) = self.objects.get_mut(&key) else { return };
        object.ops[index].end = Some((event, end));
        if self.violation.is_some() || object.is_out_of_budget || object.try_extend(index, &self.setup) {
            return;
        }
        match object.search(&self.setup, event + 1) {
            SearchResult::Order(order) => object.set_order(&order, &self.setup),
            SearchResult::NoOrder { .. } => {
                self.violation = Some(Violation { operation: op, event, against: Vec::new() })
            }
            SearchResult::OutOfBudget => {
                object.is_out_of_budget = true;
                self.is_out_of_budget = true;
            }
        }
    }

    /// The verdict on the history so far. A violation is final; an undecided verdict can only become a violation.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        match &self.violation {
            Some(violation) => Verdict::Violated(violation.clone()),
            None if self.is_out_of_budget => Verdict::Undecided(Undecided::Budget(self.setup.budget)),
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
                _ => self.complete(op, Completion::Unknown),
            }
            self.verdict()
        })
    }
}

impl KeyLinearization {
    fn new(initial: Datum) -> Self {
        Self { initial, ops: SharedVec::default(), order: SharedVec::default(), is_out_of_budget: false }
    }

    /// Whether the current linearization also explains the operation's completion, inserting the operation if
    /// necessary.
    fn try_extend(&mut self, index: usize, setup: &Setup) -> bool {
        let op = &self.ops[index];
        match (&op.end, self.is_linearized(index)) {
            (Some((_, Completion::Unknown)) | None, _) | (Some((_, Completion::Failed)), false) => true,
            (Some((_, Completion::Failed)), true) => false,
            // The linearization assumes that the operation took effect, and it did. What the operation read is not covered.
            (Some((_, Completion::Ok(answer))), true) => {
                *answer == OpResponse::Done && !matches!(op.ask, OpRequest::Transact(_))
            }
            (Some((_, Completion::Ok(_))), false) => self.try_insert(index, setup),
        }
    }

    /// Whether the operation is in the linearization. It can't come before operations that had ended when it began, so
    /// the scan stops there.
    fn is_linearized(&self, index: usize) -> bool {
        let op = &self.ops[index];
        let mut later = self.order.iter_back().take_while(|placed| !self.ops[placed.op].precedes(op));
        later.any(|placed| placed.op == index)
    }

    /// Inserts the key's successful operation number `index` into the linearization. False if that needs a full search.
    fn try_insert(&mut self, index: usize, setup: &Setup) -> bool {
        let op = &self.ops[index];
        let action = setup.model.canonical_action(&op.ask, op.response());
        if action.is_uninformative() {
            return true;
        }
        let last = self.order.last().map_or(&self.initial, |placed| &placed.state);
        if let Some(state) = action.step(last) {
            self.order.push(LinearizedOp { op: index, state });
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
                self.order.insert(at, LinearizedOp { op: index, state });
                return true;
            }
        }
        false
    }

    /// Searches from scratch for a linearization of the key's operations within the first `events` events.
    fn search(&self, setup: &Setup, events: usize) -> SearchResult {
        let ops = self.ops.iter().enumerate().filter_map(|(id, op)| {
            let op = search_op(op, setup.model, events)?;
            Some(SearchOp { id, ..op })
        });
        search(&SearchInput { ops: ops.collect(), lanes: 1, initial: vec![self.initial.clone()] }, setup.budget)
    }

    /// Replaces the linearization with one that a search found.
    fn set_order(&mut self, order: &[usize], setup: &Setup) {
        let mut state = self.initial.clone();
        self.order = SharedVec::default();
        for &index in order {
            let op = &self.ops[index];
            let action = setup.model.canonical_action(&op.ask, op.response());
            state = action.step(&state).expect("an order that was found can be followed");
            self.order.push(LinearizedOp { op: index, state: state.clone() });
        }
    }
}
