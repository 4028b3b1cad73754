//! The observed-remove set (OR-Set) without tombstones: it remembers which additions have been seen, so an addition
//! that was seen and is absent must have been removed (Bieniusa, Zawirski, Preguiça, Shapiro, Baquero, Balegas, Duarte,
//! "An Optimized Conflict-free Replicated Set", INRIA RR-8083, 2012). It always has the same elements as
//! [`OrSet`](super::OrSet).

use serde::{Deserialize, Serialize};

use super::merge::{Merge, MergeNote};
use super::sorted::Sorted;
use super::version_vector::{Dot, VersionVector};
use crate::base::NodeId;

/// The live additions of one element, at most one per replica: a later one has seen the earlier.
type Additions = Sorted<NodeId, u64>;

/// A set in which an addition wins over a removal that had not seen it, and that stores nothing for removed elements.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(bound(deserialize = "T: Ord + Deserialize<'de>"))]
pub struct OptOrSet<T> {
    /// Which additions have been seen, of all elements.
    seen: VersionVector,
    elements: Sorted<T, Additions>,
}

impl<T> Default for OptOrSet<T> {
    fn default() -> Self {
        Self { seen: VersionVector::new(), elements: Sorted::default() }
    }
}

/// The ids (dots) of an element's live additions; none if the element is absent.
fn dots(additions: Option<&Additions>) -> impl Iterator<Item = Dot> + Clone {
    additions
        .into_iter()
        .flat_map(|additions| additions.iter().map(|(actor, count)| Dot { actor: *actor, count: *count }))
}

impl<T: Clone + Ord> OptOrSet<T> {
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds an element on behalf of a replica. Returns the addition's unique id (dot).
    pub fn add(&mut self, replica: NodeId, element: T) -> Dot {
        let dot = self.seen.increment(replica);
        self.elements.entry(element).insert(replica, dot.count);
        dot
    }

    /// Removes the additions of an element that have been seen here. Returns whether there were any.
    pub fn remove(&mut self, element: &T) -> bool {
        self.elements.remove(element).is_some()
    }

    #[must_use]
    pub fn contains(&self, element: &T) -> bool {
        self.elements.contains(element)
    }

    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.elements.iter().map(|(element, _)| element)
    }

    /// The live additions of an element.
    pub fn dots(&self, element: &T) -> impl Iterator<Item = Dot> + Clone {
        dots(self.elements.get(element))
    }

    /// The version vector of all additions that this set has seen, including removed ones.
    #[must_use]
    pub fn seen(&self) -> &VersionVector {
        &self.seen
    }

    /// The additions of an element that are live after a merge: those that both sides have, and those that one side has
    /// and the other has not seen. Of each replica, only the last.
    fn live_after_merge(&self, other: &Self, element: &T) -> Additions {
        let (ours, theirs) = (self.dots(element), other.dots(element));
        let kept_here =
            ours.clone().filter(|dot| !other.seen.contains(*dot) || theirs.clone().any(|their| their == *dot));
        let kept_there = theirs.clone().filter(|dot| !self.seen.contains(*dot));
        let mut live = Additions::default();
        for dot in kept_here.chain(kept_there) {
            let last = live.entry(dot.actor);
            *last = dot.count.max(*last);
        }
        live
    }

    /// Whether the other set has removed an addition of an element that this set has, and no longer has the element at
    /// all.
    fn is_removed_in(&self, other: &Self, element: &T) -> bool {
        !other.contains(element) && self.dots(element).any(|dot| other.seen.contains(dot))
    }
}

impl<T: Clone + Ord> Merge for OptOrSet<T> {
    type Value = T;

    fn merge(&mut self, other: &Self) -> Vec<MergeNote<T>> {
        let mut notes = Vec::new();
        let mut merged = Sorted::default();
        let theirs = other.iter().filter(|element| !self.contains(element));
        for element in self.iter().chain(theirs) {
            let live = self.live_after_merge(other, element);
            let is_disputed = self.is_removed_in(other, element) || other.is_removed_in(self, element);
            let note = match (self.contains(element), live.is_empty()) {
                (_, false) if is_disputed => Some(MergeNote::AddWins { element: element.clone() }),
                (false, false) => Some(MergeNote::Added { element: element.clone() }),
                (true, true) => Some(MergeNote::Removed { element: element.clone() }),
                (true, false) | (false, true) => None,
            };
            notes.extend(note);
            if !live.is_empty() {
                merged.insert(element.clone(), live);
            }
        }
        self.elements = merged;
        self.seen.join(&other.seen);
        notes
    }
}

#[cfg(test)]
mod tests {
    use super::super::laws::{Subject, VisibleUpdates};
    use super::super::or_set::tests::{is_addition, should_contain};
    use super::*;
    use crate::data::{OrSet, WireSize};

    type Set = OptOrSet<u8>;

    fn change(set: &mut Set, at: NodeId, _: usize, what: u8) {
        if is_addition(what) {
            set.add(at, what % 3);
        } else {
            set.remove(&(what % 3));
        }
    }

    fn merge(set: &mut Set, other: &Set) {
        set.merge(other);
    }

    fn matches_spec(set: &Set, history: &VisibleUpdates<'_>) -> bool {
        (0..3).all(|element| set.contains(&element) == should_contain(history, element))
    }

    #[test]
    fn a_removal_covers_what_it_has_seen() {
        Subject { start: Set::new(), update: change, merge, matches_spec }.check().expect("the laws hold");
    }

    #[test]
    fn two_replicas_with_one_id_lose_additions() {
        let shared = |set: &mut Set, _: NodeId, number: usize, what: u8| change(set, NodeId(1), number, what);
        let broken = Subject { start: Set::new(), update: shared, merge, matches_spec }.check();
        broken.expect_err("what the other has under that name seems to have been removed here");
    }

    #[test]
    fn without_the_clock_removals_are_undone() {
        let union = |set: &mut Set, other: &Set| {
            other.elements.iter().for_each(|(element, additions)| {
                let ours = set.elements.entry(*element);
                dots(Some(additions)).for_each(|dot| *ours.entry(dot.actor) = dot.count.max(*ours.entry(dot.actor)));
            });
            set.seen.join(&other.seen);
        };
        let broken = Subject { start: Set::new(), update: change, merge: union, matches_spec }.check();
        broken.expect_err("what was removed comes back");
    }

    #[test]
    fn it_always_has_the_elements_of_the_set_with_tombstones() {
        type Both = (Set, OrSet<u8>);
        let update = |(set, naive): &mut Both, at: NodeId, number: usize, what: u8| {
            change(set, at, number, what);
            if is_addition(what) {
                naive.add(at, what % 3);
            } else {
                naive.remove(&(what % 3));
            }
        };
        let merge = |(set, naive): &mut Both, (other, other_naive): &Both| {
            set.merge(other);
            naive.merge(other_naive);
        };
        let matches_spec = |(set, naive): &Both, _: &VisibleUpdates<'_>| set.iter().eq(naive.iter());
        Subject { start: Both::default(), update, merge, matches_spec }.check().expect("they agree");
    }

    #[test]
    fn a_cart_keeps_the_removal_that_saw_the_book() {
        let (phone, laptop) = (NodeId(1), NodeId(2));
        let mut here = OptOrSet::new();
        here.add(phone, "book");
        here.add(phone, "cup");
        let mut there = here.clone();
        here.add(phone, "lamp");
        there.remove(&"book");
        let added_there = there.clone();
        assert_eq!(
            there.merge(&here),
            [MergeNote::Removed { element: "book" }, MergeNote::Added { element: "lamp" }][1..]
        );
        assert_eq!(here.merge(&added_there), [MergeNote::Removed { element: "book" }]);
        assert_eq!((here.iter().copied().collect::<Vec<_>>(), &here), (vec!["cup", "lamp"], &there));
        assert_eq!(here.wire_size(), 3 + 1 + 4 + 3 + 5 + 3, "nothing of the book is left");
        let mut away = here.clone();
        here.remove(&"cup");
        away.add(laptop, "cup");
        assert_eq!(here.merge(&away), [MergeNote::AddWins { element: "cup" }]);
    }

    #[test]
    fn one_id_on_two_replicas_drops_both_additions() {
        let (mut a, mut b) = (OptOrSet::new(), OptOrSet::new());
        a.add(NodeId(1), 1);
        b.add(NodeId(1), 2);
        a.merge(&b);
        assert_eq!(a.iter().count(), 0);
    }
}
