//! Linearizability: every operation appears to take effect at one moment between its invocation and its response (Herlihy and
//! Wing, "Linearizability: A Correctness Condition for Concurrent Objects", TOPLAS 1990). Each key is checked separately,
//! which is enough because linearizability is local (section 3.3 there).

mod live;

pub use live::LiveLinearizability;

use super::observed::Observed;
use super::search::{SearchInput, SearchResult, search};
use super::setup::{KeyOps, Setup, ops_by_key, search_op};
use super::verdict::{Undecided, Verdict, Violation};

/// Checks a history for linearizability.
///
/// Operations without a response may take effect at any time after their invocation, or never; failed ones never do;
/// reads with unknown results are skipped. A satisfied verdict carries a linearization: the remaining operations that
/// took effect, as indexes in [`Observed::ops`], in an order that respects real time and explains every response.
///
/// A violation names the first completion after which the history so far is not linearizable, the earliest over all
/// keys. If a key needs more steps than [`Setup::budget`] and no other key has a violation, the verdict is undecided.
#[must_use]
pub fn linearizable(observed: &Observed, setup: &Setup) -> Verdict<Vec<usize>> {
    let mut orders = Vec::new();
    let mut first: Option<Violation> = None;
    let mut is_out_of_budget = false;
    for object in ops_by_key(observed) {
        match check_object(observed, &object, setup) {
            SearchResult::Order(order) => orders.push(order),
            SearchResult::OutOfBudget => is_out_of_budget = true,
            SearchResult::NoOrder { reached, .. } => {
                let event = first_violating_event(observed, &object, setup, reached as usize);
                if first.as_ref().is_none_or(|violation| event < violation.event) {
                    let operation = op_ending_at(observed, &object, event);
                    first = Some(Violation { operation, event, against: Vec::new() });
                }
            }
        }
    }
    match first {
        Some(violation) => Verdict::Violated(violation),
        None if is_out_of_budget => Verdict::Undecided(Undecided::Budget(setup.budget)),
        None => Verdict::Satisfied(merge_orders(observed, orders)),
    }
}

/// Searches for a linearization of all operations on one key.
fn check_object(observed: &Observed, object: &KeyOps<'_>, setup: &Setup) -> SearchResult {
    search_prefix(observed, object, setup, observed.len())
}

/// Searches for a linearization of one key's operations within the first `events` events of the history.
fn search_prefix(observed: &Observed, object: &KeyOps<'_>, setup: &Setup, events: usize) -> SearchResult {
    let ops = object.ops.iter().filter_map(|&id| {
        let op = search_op(&observed.ops()[id], setup.model, events)?;
        Some(super::search::SearchOp { id, ..op })
    });
    let initial = vec![setup.initial(object.key)];
    search(&SearchInput { ops: ops.collect(), lanes: 1, initial }, setup.budget)
}

/// The first end of an operation after which the history so far is not linearizable.
///
/// Every prefix that ends before `reached` is linearizable: the search got that far although it also had to explain later
/// answers. A violation is permanent, so an exponential search and then a binary one find the first.
fn first_violating_event(observed: &Observed, object: &KeyOps<'_>, setup: &Setup, reached: usize) -> usize {
    let mut ends: Vec<usize> =
        object.ops.iter().filter_map(|&op| observed.ops()[op].end.as_ref().map(|(at, _)| *at)).collect();
    netsplit_sim::base::sort(&mut ends);
    // If the steps run out, count the prefix as correct: the end that is found is then certainly wrong, though perhaps not
    // the first.
    let is_wrong = |end: usize| matches!(search_prefix(observed, object, setup, end + 1), SearchResult::NoOrder { .. });
    let start = ends.partition_point(|&end| end < reached);
    let (mut low, mut stride) = (start, 1);
    let mut high = ends.len() - 1;
    while low < high {
        let middle = (low + stride - 1).min(high);
        if middle == high {
            break;
        }
        if is_wrong(ends[middle]) {
            high = middle;
            break;
        }
        low = middle + 1;
        stride *= 2;
    }
    while low < high {
        let middle = low + (high - low) / 2;
        if is_wrong(ends[middle]) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    ends[high]
}

/// The index of the key's operation that ends at this event. Panics if there is none.
fn op_ending_at(observed: &Observed, object: &KeyOps<'_>, event: usize) -> usize {
    let ends_here = |&&op: &&usize| observed.ops()[op].end.as_ref().is_some_and(|(at, _)| *at == event);
    *object.ops.iter().find(ends_here).expect("the event is the end of one of the operations")
}

/// Merges the orders of all keys into one.
///
/// Each operation gets as its moment the latest invocation among itself and its predecessors in the key's order. That is
/// before the end of every later operation, so sorting by moments preserves each key's order and real time.
fn merge_orders(observed: &Observed, orders: Vec<Vec<usize>>) -> Vec<usize> {
    if orders.len() == 1 {
        return orders.into_iter().flatten().collect();
    }
    let mut all: Vec<(usize, usize, usize)> = Vec::new();
    for (key, order) in orders.iter().enumerate() {
        let mut moment = 0;
        for &op in order {
            moment = moment.max(observed.ops()[op].invoked);
            all.push((moment, key, op));
        }
    }
    // Operations of a key with equal moments stay in their order, because the sort is stable.
    netsplit_sim::base::sort_by_key(&mut all, |&(moment, key, _)| (moment, key));
    all.into_iter().map(|(_, _, op)| op).collect()
}
