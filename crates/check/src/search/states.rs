//! States and actions as numbers: each distinct one is stored once, and each step is computed once.

use std::collections::BTreeMap;

use super::memo::PairTable;
use crate::model::{ModelOp, is_prefix};
use crate::observed::{Datum, OpRequest};

/// The marker in the transition cache for an operation that is impossible in a state.
const IMPOSSIBLE: u32 = u32::MAX;
/// The state number shared by all texts that no operation can tell apart.
const UNOBSERVED_TEXT: u32 = 0;
/// The state number shared by all lists that no operation can tell apart.
const UNOBSERVED_LIST: u32 = 1;
/// The state number shared by all other values that no operation can tell apart.
const UNOBSERVED: u32 = 2;
/// How many state numbers are reserved for unobserved values.
const UNOBSERVED_COUNT: usize = 3;

/// The states that a search reaches, and the actions that lead from one to another.
///
/// A state that equals none of the values with which operations compare it, and cannot grow into one, can only be overwritten.
/// All such states of a kind share one number. Otherwise, appends that nobody reads would make a new state for each order.
#[derive(Clone, Debug)]
pub(super) struct StateTable {
    values: Vec<Datum>,
    numbers: BTreeMap<Datum, u32>,
    /// Each action, with the object that it applies to.
    actions: Vec<(usize, ModelOp)>,
    action_numbers: BTreeMap<(usize, ModelOp), u32>,
    /// The cache of transitions, by state and action.
    steps: PairTable,
    compared: Vec<ComparedValues>,
}

/// The values that an object's reads returned or its compare-and-sets expect. The search need not tell other states
/// apart.
#[derive(Clone, Debug, Default)]
pub(super) struct ComparedValues {
    /// Sorted.
    pub(super) values: Vec<Datum>,
    /// Whether the state grows by appending.
    pub(super) grows: bool,
    /// Whether operations also examine the state in other ways. Then no two states share a number.
    pub(super) is_opaque: bool,
}

impl ComparedValues {
    /// Whether an operation may tell this state, or one that it grows into, from others.
    fn is_observable(&self, state: &Datum) -> bool {
        // The values that start with a text or list sort directly after it.
        let next = self.values.partition_point(|value| value < state);
        let is_met = |value: &Datum| if self.grows { is_prefix(state, value) } else { value == state };
        self.is_opaque || (self.grows && *state == Datum::Nil) || self.values.get(next).is_some_and(is_met)
    }
}

impl StateTable {
    /// An empty table. `compared` has, for each object, the values that its operations read or expect.
    pub(super) fn new(mut compared: Vec<ComparedValues>) -> Self {
        for object in &mut compared {
            netsplit_sim::base::sort(&mut object.values);
            object.values.dedup();
        }
        Self {
            values: vec![Datum::Nil; UNOBSERVED_COUNT],
            numbers: BTreeMap::new(),
            actions: Vec::new(),
            action_numbers: BTreeMap::new(),
            steps: PairTable::new(),
            compared,
        }
    }

    /// Interns a value of an object and returns its number. Values that no operation can tell apart share one.
    pub(super) fn intern_state(&mut self, object: usize, value: &Datum) -> u32 {
        if !self.compared[object].is_observable(value) {
            return match value {
                Datum::Text(_) => UNOBSERVED_TEXT,
                Datum::List(_) => UNOBSERVED_LIST,
                _ => UNOBSERVED,
            };
        }
        if let Some(&number) = self.numbers.get(value) {
            return number;
        }
        let number = self.values.len() as u32;
        self.values.push(value.clone());
        self.numbers.insert(value.clone(), number);
        number
    }

    /// Interns an operation on an object, with its response, and returns its number.
    pub(super) fn intern_action(&mut self, object: usize, action: ModelOp) -> u32 {
        let next = self.actions.len() as u32;
        let entry = (object, action);
        let number = *self.action_numbers.entry(entry.clone()).or_insert(next);
        if number == next {
            self.actions.push(entry);
        }
        number
    }

    /// The value of a state; `None` if the state shares its number with others.
    pub(super) fn value(&self, state: u32) -> Option<&Datum> {
        self.values.get(state as usize).filter(|_| state as usize >= UNOBSERVED_COUNT)
    }

    /// The state after an action; `None` if the action is impossible there.
    pub(super) fn step(&mut self, state: u32, action: u32) -> Option<u32> {
        let next = self.steps.get(state, action).unwrap_or_else(|| {
            let next = self.compute(state, action).unwrap_or(IMPOSSIBLE);
            self.steps.insert(state, action, next);
            next
        });
        (next != IMPOSSIBLE).then_some(next)
    }

    /// Computes the interned state after an action, bypassing the cache; `None` if the action is impossible there.
    fn compute(&mut self, state: u32, action: u32) -> Option<u32> {
        let (object, action) = &self.actions[action as usize];
        let object = *object;
        let next = match self.value(state) {
            Some(value) => action.step(value)?,
            None => return self.step_unobserved(state, object, &action.clone()),
        };
        Some(self.intern_state(object, &next))
    }

    /// Applies an action to a placeholder state, which stands for values that no operation reads or expects; `None` if
    /// it is impossible there.
    fn step_unobserved(&mut self, state: u32, object: usize, action: &ModelOp) -> Option<u32> {
        match &action.request {
            OpRequest::Write(value) => Some(self.intern_state(object, value)),
            OpRequest::Delete => Some(self.intern_state(object, &Datum::Nil)),
            OpRequest::Append(Datum::Text(_)) if state == UNOBSERVED_TEXT => Some(state),
            OpRequest::Append(_) if state == UNOBSERVED_LIST => Some(state),
            OpRequest::CompareAndSet { .. } if action.is_read_only() => Some(state),
            _ => None,
        }
    }
}
