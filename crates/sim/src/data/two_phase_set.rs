//! The two-phase set (2P-Set), in which an element can be removed once and for all: a grow-only set of additions and
//! one of removals (Shapiro et al., "A Comprehensive Study of Convergent and Commutative Replicated Data Types", 2011,
//! specification 12).

use serde::{Deserialize, Serialize};

use super::merge::{Merge, MergeNote};
use super::sorted::Sorted;

/// A set in which a removal is permanent.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(bound(deserialize = "T: Ord + Deserialize<'de>"))]
pub struct TwoPhaseSet<T> {
    /// Every element that was ever added, with whether it has been removed.
    elements: Sorted<T, bool>,
}

impl<T> Default for TwoPhaseSet<T> {
    fn default() -> Self {
        Self { elements: Sorted::default() }
    }
}

impl<T: Clone + Ord> TwoPhaseSet<T> {
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Returns whether the element is then in the set: one that has been removed stays out.
    pub fn add(&mut self, element: T) -> bool {
        !*self.elements.entry(element)
    }

    /// Removes an element permanently. Returns whether it was in the set.
    pub fn remove(&mut self, element: &T) -> bool {
        let is_there = self.contains(element);
        if is_there {
            self.elements.insert(element.clone(), true);
        }
        is_there
    }

    #[must_use]
    pub fn contains(&self, element: &T) -> bool {
        self.elements.get(element) == Some(&false)
    }

    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.elements.iter().filter(|(_, is_removed)| !**is_removed).map(|(element, _)| element)
    }

    /// The removed elements, which are kept forever.
    pub fn tombstones(&self) -> impl Iterator<Item = &T> {
        self.elements.iter().filter(|(_, is_removed)| **is_removed).map(|(element, _)| element)
    }
}

impl<T: Clone + Ord> Merge for TwoPhaseSet<T> {
    type Value = T;

    fn merge(&mut self, other: &Self) -> Vec<MergeNote<T>> {
        let mut notes = Vec::new();
        for (element, is_removed) in other.elements.iter() {
            let note = match (self.elements.get(element).copied(), is_removed) {
                (None, false) => MergeNote::Added { element: element.clone() },
                (Some(false), true) => MergeNote::Removed { element: element.clone() },
                (Some(true), false) => {
                    notes.push(MergeNote::StaysRemoved { element: element.clone() });
                    continue;
                }
                (None, true) => {
                    self.elements.insert(element.clone(), true);
                    continue;
                }
                (Some(false), false) | (Some(true), true) => continue,
            };
            self.elements.insert(element.clone(), *is_removed);
            notes.push(note);
        }
        notes
    }
}

#[cfg(test)]
mod tests {
    use super::super::laws::{Subject, VisibleUpdates};
    use super::*;
    use crate::base::NodeId;
    use crate::data::WireSize;

    type Set = TwoPhaseSet<u8>;

    /// Numbers below 8 add one of four elements, the others remove one.
    fn change(set: &mut Set, _: NodeId, _: usize, what: u8) {
        if what < 8 {
            set.add(what % 4);
        } else {
            set.remove(&(what % 4));
        }
    }

    fn merge(set: &mut Set, other: &Set) {
        set.merge(other);
    }

    /// The specification: an element is in the set if it was added, and no removal had seen an addition of it.
    fn matches_spec(set: &Set, history: &VisibleUpdates<'_>) -> bool {
        (0..4).all(|element| {
            let of = || history.visible().filter(move |(_, update)| update.what % 4 == element);
            let is_removed = of().any(|(by, removal)| {
                removal.what >= 8 && of().any(|(seen, addition)| addition.what < 8 && history.saw(by, seen))
            });
            set.contains(&element) == (of().any(|(_, update)| update.what < 8) && !is_removed)
        })
    }

    #[test]
    fn what_was_removed_stays_so() {
        Subject { start: Set::new(), update: change, merge, matches_spec }.check().expect("the laws hold");
    }

    #[test]
    fn without_the_second_phase_it_comes_back() {
        let lenient = |set: &mut Set, at: NodeId, number: usize, what: u8| {
            if what < 8 {
                set.elements.insert(what % 4, false);
            } else {
                change(set, at, number, what);
            }
        };
        let broken = Subject { start: Set::new(), update: lenient, merge, matches_spec }.check();
        broken.expect_err("an element that was removed is there again");
    }

    #[test]
    fn an_element_does_not_come_back() {
        let mut here = TwoPhaseSet::new();
        assert!(here.add("x"));
        let mut there = here.clone();
        assert!(here.remove(&"x") && !here.remove(&"x") && !here.remove(&"y"));
        assert!(!here.add("x"), "a removal is for ever");
        assert_eq!(here.merge(&there), [MergeNote::StaysRemoved { element: "x" }]);
        assert_eq!(there.merge(&here), [MergeNote::Removed { element: "x" }]);
        assert_eq!((there.iter().count(), there.tombstones().count(), there.wire_size()), (0, 1, 4));
    }
}
