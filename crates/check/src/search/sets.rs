//! Decides when an addition with an unknown outcome takes effect on a grow-only set. Without this, the search would try every
//! subset of such additions, and a set test during a partition has dozens of them.
//!
//! An element stays in the set for good, so it can't be added while a read that lacks it remains. Once no such read remains,
//! adding it changes nothing that a later read sees: if an order exists, one exists that adds it at once.

use super::problem::SearchOp;
use crate::observed::{Datum, OpRequest};

/// The completed reads of a set that has only additions and reads, each with its index among the search's operations.
pub(super) struct GrowOnlySet {
    reads: Vec<(u32, Datum)>,
}

/// An addition with an unknown outcome to a [`GrowOnlySet`].
#[derive(Clone, Debug)]
pub(super) struct OptionalAddition {
    element: Datum,
    /// How many of the set's reads there are up to and including the last one that lacks the element.
    reads_to_check: usize,
}

impl GrowOnlySet {
    /// For each object, its reads if it is a grow-only set.
    pub(super) fn find_all(ops: &[&SearchOp], initial: &[Datum]) -> Vec<Option<Self>> {
        let mut sets: Vec<Option<Self>> =
            initial.iter().map(|value| is_sorted_set(value).then_some(Self { reads: Vec::new() })).collect();
        for (at, op) in ops.iter().enumerate() {
            match (&op.action.request, &mut sets[op.object]) {
                (OpRequest::Read, Some(set)) => {
                    let value = op.action.required_state().filter(|_| op.returned.is_some());
                    set.reads.extend(value.map(|value| (at as u32, value.clone())));
                }
                (OpRequest::Include(_), _) => {}
                (_, set) => *set = None,
            }
        }
        sets
    }

    /// Describes an operation on this set, if it is an addition with an unknown outcome.
    pub(super) fn optional_addition(&self, op: &SearchOp) -> Option<OptionalAddition> {
        let (OpRequest::Include(element), None) = (&op.action.request, op.returned) else { return None };
        let last = self.reads.iter().rposition(|(_, value)| !contains(value, element));
        Some(OptionalAddition { element: element.clone(), reads_to_check: last.map_or(0, |last| last + 1) })
    }

    /// Whether a read remains, and all that remain contain the element. Otherwise the addition is useless or impossible.
    pub(super) fn is_due(&self, addition: &OptionalAddition, is_done: impl Fn(u32) -> bool) -> bool {
        // The latest reads are the likeliest to remain.
        let mut earlier = self.reads[..addition.reads_to_check].iter().rev();
        earlier.all(|(read, value)| is_done(*read) || contains(value, &addition.element))
            && self.reads.iter().rev().any(|(read, _)| !is_done(*read))
    }
}

/// Whether a value is empty, or sorted and without duplicates. Every state after an addition is, so adding an element that
/// is already there then changes nothing.
fn is_sorted_set(value: &Datum) -> bool {
    match value {
        Datum::Nil => true,
        Datum::List(elements) => elements.is_sorted_by(|one, next| one < next),
        _ => false,
    }
}

/// Whether a set has an element. The answer for an unsorted list doesn't matter, because no state equals it.
fn contains(set: &Datum, element: &Datum) -> bool {
    matches!(set, Datum::List(elements) if elements.binary_search(element).is_ok())
}
