//! The grow-only counter (G-Counter): each replica counts its own increments, and the value is their sum (Shapiro et
//! al., "A Comprehensive Study of Convergent and Commutative Replicated Data Types", 2011, specification 6).

use serde::{Deserialize, Serialize};

use super::merge::{Merge, MergeNote};
use super::sorted::Sorted;
use crate::base::NodeId;

/// A grow-only counter CRDT: each replica counts its own increments, and the value is their sum.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct GCounter {
    /// The total of each replica's increments. No entry is zero.
    shares: Sorted<NodeId, u64>,
}

impl GCounter {
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds to the replica's own total.
    pub fn increment(&mut self, replica: NodeId, by: u64) {
        if by > 0 {
            let share = self.shares.entry(replica);
            *share = share.saturating_add(by);
        }
    }

    /// The sum of all increments that are known here.
    #[must_use]
    pub fn value(&self) -> u64 {
        self.shares.iter().fold(0, |sum: u64, (_, share)| sum.saturating_add(*share))
    }

    /// Each replica's total, sorted by replica.
    pub fn shares(&self) -> impl Iterator<Item = (NodeId, u64)> + '_ {
        self.shares.iter().map(|(replica, share)| (*replica, *share))
    }

    /// Takes the maximum of each replica's total. Returns what grew: the replica, its old and its new total.
    pub(super) fn grow(&mut self, other: &Self) -> Vec<(NodeId, u64, u64)> {
        let mut grown = Vec::new();
        for (replica, to) in other.shares() {
            let from = self.shares.get(&replica).copied().unwrap_or(0);
            if to > from {
                self.shares.insert(replica, to);
                grown.push((replica, from, to));
            }
        }
        grown
    }
}

impl Merge for GCounter {
    type Value = u64;

    fn merge(&mut self, other: &Self) -> Vec<MergeNote<u64>> {
        let note = |(by, from, to)| MergeNote::Increments { by, from, to };
        self.grow(other).into_iter().map(note).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::super::laws::{Subject, VisibleUpdates};
    use super::*;
    use crate::data::WireSize;

    fn count(counter: &mut GCounter, at: NodeId, _: usize, what: u8) {
        counter.increment(at, u64::from(what));
    }

    fn merge(counter: &mut GCounter, other: &GCounter) {
        counter.merge(other);
    }

    /// The specification: the value is the sum of all increments that have been seen.
    fn sum(counter: &GCounter, history: &VisibleUpdates<'_>) -> bool {
        counter.value() == history.visible().map(|(_, update)| u64::from(update.what)).sum::<u64>()
    }

    #[test]
    fn it_is_the_sum_of_all_increments() {
        Subject { start: GCounter::new(), update: count, merge, matches_spec: sum }.check().expect("the laws hold");
    }

    #[test]
    fn two_replicas_with_one_id_lose_increments() {
        let shared =
            |counter: &mut GCounter, _: NodeId, number: usize, what: u8| count(counter, NodeId(1), number, what);
        let broken = Subject { start: GCounter::new(), update: shared, merge, matches_spec: sum }.check();
        broken.expect_err("the greater share is taken, not the sum");
    }

    #[test]
    fn adding_up_shares_counts_twice() {
        let add = |counter: &mut GCounter, other: &GCounter| {
            other.shares().for_each(|(replica, share)| counter.increment(replica, share));
        };
        let broken = Subject { start: GCounter::new(), update: count, merge: add, matches_spec: sum }.check();
        broken.expect_err("what comes twice counts twice");
    }

    #[test]
    fn merge_notes_say_whose_total_grew() {
        let (mut a, mut b) = (GCounter::new(), GCounter::new());
        a.increment(NodeId(1), 2);
        b.merge(&a);
        b.increment(NodeId(2), 300);
        b.increment(NodeId(2), 0);
        assert_eq!(a.merge(&b), [MergeNote::Increments { by: NodeId(2), from: 0, to: 300 }]);
        assert_eq!((a.value(), a.merge(&b), a.wire_size()), (302, vec![], 6));
    }
}
