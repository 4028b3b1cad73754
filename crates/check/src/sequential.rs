//! Sequential consistency: one order of all operations explains every response and preserves each session's own order
//! (Lamport, "How to Make a Multiprocessor Computer That Correctly Executes Multiprocess Programs", IEEE ToC 1979).
//! Real time does not matter, so keys cannot be checked separately.

use std::collections::BTreeMap;

use super::linearizable::linearizable;
use super::observed::Observed;
use super::search::{SearchInput, SearchOp, SearchResult, search};
use super::setup::{Setup, ops_by_key, search_op};
use super::verdict::{Undecided, Verdict, Violation};

/// Checks a history for sequential consistency. Operations take effect as for [`linearizable`], which is tried first: a
/// linearizable history is sequentially consistent, and a linearization is quickly found or refuted.
///
/// Within a session, an operation that returned before another was invoked precedes it. One without a response may take
/// effect after later ones.
///
/// A violation names the first operation that the longest partial order could not include. It isn't final: a later
/// write may explain a read, so that the longer history is sequentially consistent.
#[must_use]
pub fn sequential(observed: &Observed, setup: &Setup) -> Verdict<Vec<usize>> {
    match linearizable(observed, setup) {
        Verdict::Satisfied(order) => Verdict::Satisfied(order),
        Verdict::Violated(_) | Verdict::Undecided(_) => sequential_by_search(observed, setup),
    }
}

/// Like [`sequential`], but without trying [`linearizable`] first. Used to compare the two.
#[must_use]
pub fn sequential_by_search(observed: &Observed, setup: &Setup) -> Verdict<Vec<usize>> {
    let mut lanes: BTreeMap<u64, usize> = BTreeMap::new();
    for op in observed.ops() {
        let next = lanes.len();
        lanes.entry(op.session).or_insert(next);
    }
    let mut ops = Vec::new();
    let mut initial = Vec::new();
    for (number, object) in ops_by_key(observed).into_iter().enumerate() {
        initial.push(setup.initial(object.key));
        for id in object.ops {
            let op = &observed.ops()[id];
            let lane = lanes[&op.session];
            ops.extend(search_op(op, setup.model, observed.len()).map(|op| SearchOp {
                id,
                lane,
                object: number,
                ..op
            }));
        }
    }
    match search(&SearchInput { ops, lanes: lanes.len(), initial }, setup.budget) {
        SearchResult::Order(order) => Verdict::Satisfied(order),
        SearchResult::OutOfBudget => Verdict::Undecided(Undecided::Budget(setup.budget)),
        SearchResult::NoOrder { stuck, .. } => {
            let event = observed.ops()[stuck].returned().unwrap_or(observed.len());
            Verdict::Violated(Violation { operation: stuck, event, against: Vec::new() })
        }
    }
}
