//! What a checker needs besides the history: the kind of object, initial values, and limits.

use std::collections::BTreeMap;
use std::sync::Arc;

use netsplit_sim::base::SimDuration;

use super::model::Model;
use super::observed::{Datum, Observed, ObservedOp};
use super::search::SearchOp;

/// A history checker's configuration: the kind of object, initial values, the search budget and the settling time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setup {
    /// The kind of every object.
    pub model: Model,
    /// The initial value of keys that are not in `data`; `None` for the model's own.
    pub initial: Option<Datum>,
    /// The initial values of some keys.
    pub data: BTreeMap<Arc<str>, Datum>,
    /// The step budget of a search: for each key, or for the whole history if its keys cannot be checked separately.
    pub budget: u64,
    /// How long after the last write all replicas should have converged.
    pub settle: SimDuration,
}

impl Setup {
    /// The default limit on search steps: enough for histories from real use. A search that needs more still ends
    /// within seconds.
    pub const BUDGET: u64 = 5_000_000;

    /// The default settling time: long enough for messages that are sent once a second to be sent and delivered.
    pub const SETTLE: SimDuration = SimDuration::from_secs(2);

    /// A setup for one kind of object, with the kind's own initial value.
    #[must_use]
    pub fn new(model: Model) -> Self {
        Self { model, initial: None, data: BTreeMap::new(), budget: Self::BUDGET, settle: Self::SETTLE }
    }

    /// Sets the initial value of all keys that are not in `data`.
    #[must_use]
    pub fn with_initial(mut self, initial: Datum) -> Self {
        self.initial = Some(initial);
        self
    }

    /// The initial value of a key, in the model's canonical form.
    pub(super) fn initial(&self, key: Option<&Arc<str>>) -> Datum {
        let own = key.and_then(|key| self.data.get(key)).or(self.initial.as_ref());
        self.model.canonical(own.unwrap_or(&self.model.initial()))
    }
}

/// The operations on one key.
#[derive(Clone, Debug)]
pub(super) struct KeyOps<'o> {
    pub(super) key: Option<&'o Arc<str>>,
    /// Indexes in the history, in the order of invocations.
    pub(super) ops: Vec<usize>,
}

/// Groups a history's operations by key, sorted by key.
pub(super) fn ops_by_key(observed: &Observed) -> Vec<KeyOps<'_>> {
    let mut all: BTreeMap<Option<&Arc<str>>, KeyOps<'_>> = BTreeMap::new();
    for (at, op) in observed.ops().iter().enumerate() {
        let key = op.key.as_ref();
        let object = all.entry(key).or_insert_with(|| KeyOps { key, ops: Vec::new() });
        object.ops.push(at);
    }
    all.into_values().collect()
}

/// Prepares an operation for a search over the first `events` events; `None` if the search can ignore it.
pub(super) fn search_op(op: &ObservedOp, model: Model, events: usize) -> Option<SearchOp> {
    let end = op.end.as_ref().filter(|(at, _)| *at < events);
    if op.invoked >= events || (end.is_some() && op.has_failed()) {
        return None;
    }
    let answer = end.and(op.response());
    let action = model.canonical_action(&op.ask, answer);
    if action.is_uninformative() {
        return None;
    }
    let returned = answer.and(op.returned()).map(|at| at as u32);
    Some(SearchOp { id: 0, lane: 0, object: 0, action, call: op.invoked as u32, returned })
}
