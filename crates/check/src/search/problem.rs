//! The input of a search, prepared once: numbered operations, the states that they need, and the operations that can produce
//! those states.

use std::collections::BTreeMap;

use super::sets::{GrowOnlySet, OptionalAddition};
use super::states::{ComparedValues, StateTable};
use crate::model::{ModelOp, is_prefix};
use crate::observed::{Datum, OpRequest};

/// The input of the search for a valid order: the operations, and the objects' initial values.
#[derive(Clone, Debug)]
pub(crate) struct SearchInput {
    pub(crate) ops: Vec<SearchOp>,
    /// The number of lanes. Within a lane, an operation that ended before another began comes before it; between lanes there is
    /// no order. Linearizability has one lane for all operations, sequential consistency one for each session.
    pub(crate) lanes: usize,
    /// The initial value of each object.
    pub(crate) initial: Vec<Datum>,
}

/// One operation in the input of the search for a valid order.
#[derive(Clone, Debug)]
pub(crate) struct SearchOp {
    /// The caller's number for it.
    pub(crate) id: usize,
    /// The group of operations within which real-time order applies.
    pub(crate) lane: usize,
    /// The index of the object (key) that it operates on.
    pub(crate) object: usize,
    pub(crate) action: ModelOp,
    /// The event of its invocation.
    pub(crate) call: u32,
    /// The event of its end. Without one, the operation is optional.
    pub(crate) returned: Option<u32>,
}

/// An operation preprocessed for the linearization search. The mandatory (completed) ones are sorted first, by lane and
/// then by end.
#[derive(Clone, Debug)]
pub(super) struct PreparedOp {
    /// The caller's number for the operation.
    pub(super) id: usize,
    /// The group of operations within which real-time order applies.
    pub(super) lane: usize,
    pub(super) object: usize,
    /// The interned number of the operation and its response.
    pub(super) action: u32,
    /// The event of its invocation.
    pub(super) call: u32,
    /// The event of its completion; `NEVER` if the operation is optional.
    pub(super) returned: u32,
    pub(super) is_read_only: bool,
    /// Whether it overwrites the state without reading it.
    pub(super) is_blind: bool,
    /// The state that it requires, and that state's index in `sources`; `None` if that is not known.
    pub(super) required: Option<(u32, u32)>,
    /// The equal optional operation that must be used before this one.
    pub(super) after: Option<u32>,
}

/// The completion event of an operation with an unknown outcome: later than every real event.
pub(super) const NEVER: u32 = u32::MAX;

/// The search skips lookahead pruning if the number of operations times that of one object's writes exceeds this.
const LOOKAHEAD_MAX: usize = 4_000_000;

/// A search's input, preprocessed: sorted operations, interned states, and the tables for lookahead pruning.
pub(super) struct Problem {
    pub(super) ops: Vec<PreparedOp>,
    /// The number of mandatory operations.
    pub(super) mandatory: usize,
    /// For each state that is needed, the operations that can produce it or a prefix of it, by invocation.
    pub(super) sources: Vec<Vec<u32>>,
    pub(super) states: StateTable,
    /// For each object, whether it grows by appending.
    pub(super) grows: Vec<bool>,
    /// For each object, whether it has operations that the lookahead does not support.
    is_opaque: Vec<bool>,
    /// For each object, its reads if it is a grow-only set.
    sets: Vec<Option<GrowOnlySet>>,
    /// For each optional operation, what it adds to a grow-only set.
    additions: Vec<Option<OptionalAddition>>,
}

impl Problem {
    pub(super) fn new(task: &SearchInput) -> Self {
        let compared = compared_values(task);
        let grows = compared.iter().map(|object| object.grows).collect();
        let is_opaque = compared.iter().map(|object| object.is_opaque).collect();
        let mut states = StateTable::new(compared);
        let mut sorted: Vec<&SearchOp> = task.ops.iter().collect();
        netsplit_sim::base::sort_by_key(&mut sorted, |op| {
            let last = op.returned.unwrap_or(op.call);
            (op.returned.is_none(), op.lane, last, op.call)
        });
        let ops: Vec<PreparedOp> = sorted.iter().map(|op| prepare_op(op, &mut states)).collect();
        let mandatory = ops.iter().filter(|op| op.returned != NEVER).count();
        let sets = GrowOnlySet::find_all(&sorted, &task.initial);
        let additions = sorted[mandatory..].iter().map(|op| sets[op.object].as_ref()?.optional_addition(op)).collect();
        let mut problem = Self { ops, mandatory, sources: Vec::new(), states, grows, is_opaque, sets, additions };
        problem.chain_equal_ops();
        problem.find_sources(&sorted);
        problem
    }

    /// If operation `at` is an optional addition to a grow-only set, whether this is its moment.
    pub(super) fn is_addition_due(&self, at: u32, is_done: impl Fn(u32) -> bool) -> Option<bool> {
        let addition = self.additions[(at as usize).checked_sub(self.mandatory)?].as_ref()?;
        Some(self.sets[self.ops[at as usize].object].as_ref()?.is_due(addition, is_done))
    }

    /// Breaks symmetry: equal operations with an unknown outcome must be used in invocation order, since the earlier
    /// one is possible whenever the later one is.
    fn chain_equal_ops(&mut self) {
        let mut last: BTreeMap<(usize, usize, u32), u32> = BTreeMap::new();
        for at in self.mandatory..self.ops.len() {
            let op = &mut self.ops[at];
            op.after = last.insert((op.lane, op.object, op.action), at as u32);
        }
    }

    /// Finds, for each operation that needs a certain state, those that can produce it or a prefix of it.
    fn find_sources(&mut self, tasks: &[&SearchOp]) {
        let mut makers: Vec<Vec<u32>> = vec![Vec::new(); self.grows.len()];
        for (at, task) in tasks.iter().enumerate() {
            if task.action.resulting_state().is_some() {
                makers[task.object].push(at as u32);
            }
        }
        for list in &mut makers {
            netsplit_sim::base::sort_by_key(list, |&at| self.ops[at as usize].call);
        }
        let makers_max = makers.iter().map(Vec::len).max().unwrap_or(0);
        if makers_max * self.ops.len() > LOOKAHEAD_MAX {
            return;
        }
        let mut places: BTreeMap<(usize, u32), u32> = BTreeMap::new();
        for (at, task) in tasks.iter().enumerate() {
            let Some(value) = task.action.required_state().filter(|_| !self.is_opaque[task.object]) else { continue };
            let state = self.states.intern_state(task.object, value);
            let makers = &makers[task.object];
            let grows = self.grows[task.object];
            let place = *places.entry((task.object, state)).or_insert_with(|| {
                let provides = |&&maker: &&u32| {
                    let made = tasks[maker as usize].action.resulting_state();
                    made.is_some_and(|made| if grows { is_prefix(made, value) } else { made == value })
                };
                self.sources.push(makers.iter().filter(provides).copied().collect());
                self.sources.len() as u32 - 1
            });
            self.ops[at].required = Some((state, place));
        }
    }
}

/// Collects the values with which operations compare the state of each object.
///
/// Counters, sets, locks and transactions reach a state in other ways: there is no lookahead for them.
fn compared_values(task: &SearchInput) -> Vec<ComparedValues> {
    let mut all = vec![ComparedValues::default(); task.initial.len()];
    for op in &task.ops {
        let object = &mut all[op.object];
        match &op.action.request {
            OpRequest::Append(_) => object.grows = true,
            OpRequest::CompareAndSet { expect, .. } => object.values.push(expect.clone()),
            OpRequest::Read => object.values.extend(op.action.required_state().cloned()),
            OpRequest::Write(_) | OpRequest::Delete => {}
            _ => object.is_opaque = true,
        }
    }
    all
}

/// Converts an operation to the search's compact form, interning its request and response in `states`.
fn prepare_op(task: &SearchOp, states: &mut StateTable) -> PreparedOp {
    PreparedOp {
        id: task.id,
        lane: task.lane,
        object: task.object,
        action: states.intern_action(task.object, task.action.clone()),
        call: task.call,
        returned: task.returned.unwrap_or(NEVER),
        is_read_only: task.action.is_read_only(),
        is_blind: task.action.is_blind(),
        required: None,
        after: None,
    }
}
