//! Version vectors: how many of each replica's updates have been seen (Parker et al., "Detection of Mutual
//! Inconsistency in Distributed Systems", IEEE TSE 1983). Owns dots, causal order and the vector; knows nothing of what
//! is updated.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::merge::{Merge, MergeNote};
use super::sorted::Sorted;
use crate::base::NodeId;

/// The id of one update: the replica that made it, and its number among that replica's updates, from 1 (Preguiça et
/// al., "Dotted Version Vectors", 2010).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Dot {
    pub actor: NodeId,
    pub count: u64,
}

impl fmt::Display for Dot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.actor, self.count)
    }
}

/// How two versions are related in causal order (Lamport, "Time, Clocks, and the Ordering of Events in a Distributed
/// System", 1978).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Causality {
    Equal,
    /// The other has seen this one, and more.
    Before,
    /// This one has seen the other, and more.
    After,
    /// Neither has seen the other.
    Concurrent,
}

impl Causality {
    /// Derives the relation from whether each has seen the other.
    #[must_use]
    pub fn from_seen(saw_other: bool, seen_by_other: bool) -> Self {
        match (saw_other, seen_by_other) {
            (true, true) => Self::Equal,
            (true, false) => Self::After,
            (false, true) => Self::Before,
            (false, false) => Self::Concurrent,
        }
    }
}

/// For each replica, how many of its updates have been seen: always the first ones, without gaps.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "Sorted<NodeId, u64>")]
pub struct VersionVector {
    /// No count is zero, so that vectors that have seen the same are equal.
    counts: Sorted<NodeId, u64>,
}

impl VersionVector {
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.counts.is_empty()
    }

    /// How many of a replica's updates have been seen.
    #[must_use]
    pub fn get(&self, actor: NodeId) -> u64 {
        self.counts.get(&actor).copied().unwrap_or(0)
    }

    /// Whether an update has been seen.
    #[must_use]
    pub fn contains(&self, dot: Dot) -> bool {
        dot.count <= self.get(dot.actor)
    }

    /// Whether this vector has seen all that the other has.
    #[must_use]
    pub fn includes(&self, other: &Self) -> bool {
        other.iter().all(|dot| self.contains(dot))
    }

    /// The dot of a replica's next update.
    #[must_use]
    pub fn next(&self, actor: NodeId) -> Dot {
        Dot { actor, count: self.get(actor) + 1 }
    }

    /// Marks an update and all earlier ones of its replica as seen.
    pub fn include(&mut self, dot: Dot) {
        if !self.contains(dot) {
            self.counts.insert(dot.actor, dot.count);
        }
    }

    /// Marks a replica's next update as seen, and returns its dot.
    pub fn increment(&mut self, actor: NodeId) -> Dot {
        let dot = self.next(actor);
        self.include(dot);
        dot
    }

    /// Takes the maximum of each entry: all that either has seen.
    pub fn join(&mut self, other: &Self) {
        other.iter().for_each(|dot| self.include(dot));
    }

    /// The entry-wise maximum of the two vectors: all that either has seen.
    #[must_use]
    pub fn joined(mut self, other: &Self) -> Self {
        self.join(other);
        self
    }

    /// Whether this vector is equal to the other, causally before or after it, or concurrent with it.
    #[must_use]
    pub fn causality(&self, other: &Self) -> Causality {
        Causality::from_seen(self.includes(other), other.includes(self))
    }

    /// The last update seen of each replica, sorted by replica.
    pub fn iter(&self) -> impl Iterator<Item = Dot> + Clone + '_ {
        self.counts.iter().map(|(actor, count)| Dot { actor: *actor, count: *count })
    }
}

impl FromIterator<Dot> for VersionVector {
    fn from_iter<I: IntoIterator<Item = Dot>>(dots: I) -> Self {
        let mut vector = Self::new();
        dots.into_iter().for_each(|dot| vector.include(dot));
        vector
    }
}

impl TryFrom<Sorted<NodeId, u64>> for VersionVector {
    type Error = &'static str;

    fn try_from(counts: Sorted<NodeId, u64>) -> Result<Self, Self::Error> {
        let has_zero = counts.iter().any(|(_, count)| *count == 0);
        if has_zero { Err("a replica of whom nothing was seen has no entry") } else { Ok(Self { counts }) }
    }
}

impl Merge for VersionVector {
    type Value = Dot;

    fn merge(&mut self, other: &Self) -> Vec<MergeNote<Dot>> {
        let unseen = other.iter().filter(|dot| !self.contains(*dot));
        let learnt = |dot: Dot| MergeNote::Learnt { of: dot.actor, from: self.get(dot.actor), to: dot.count };
        let notes = unseen.map(learnt).collect();
        self.join(other);
        notes
    }
}

impl fmt::Display for VersionVector {
    /// As shown on the stage: `n1:3 n2:1`, or `-` if nothing has been seen.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_empty() {
            return f.write_str("-");
        }
        for (i, dot) in self.iter().enumerate() {
            write!(f, "{}{dot}", if i > 0 { " " } else { "" })?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::laws::{Subject, VisibleUpdates};
    use super::*;
    use crate::data::WireSize;

    /// Whether each entry is the number of the replica's updates in the history.
    fn counted(vector: &VersionVector, history: &VisibleUpdates<'_>) -> bool {
        let seen = |actor: NodeId| history.visible().filter(|(_, update)| update.at == actor).count() as u64;
        (1..=3).all(|actor| vector.get(NodeId(actor)) == seen(NodeId(actor)))
    }

    fn update(vector: &mut VersionVector, at: NodeId, _: usize, _: u8) {
        vector.increment(at);
    }

    fn join(vector: &mut VersionVector, other: &VersionVector) {
        vector.merge(other);
    }

    #[test]
    fn it_counts_what_was_seen() {
        Subject { start: VersionVector::new(), update, merge: join, matches_spec: counted }
            .check()
            .expect("the laws hold");
    }

    #[test]
    fn two_replicas_with_one_id_undercount_updates() {
        let shared = |vector: &mut VersionVector, _: NodeId, _, _| {
            vector.increment(NodeId(1));
        };
        let matches_spec = |vector: &VersionVector, history: &VisibleUpdates<'_>| {
            vector.iter().map(|dot| dot.count).sum::<u64>() == history.visible().count() as u64
        };
        let start = VersionVector::new();
        let broken = Subject { start: start.clone(), update: shared, merge: join, matches_spec }.check();
        broken.expect_err("updates of the same name count once");
        Subject { start, update, merge: join, matches_spec }
            .check()
            .expect("with names of their own it is their number");
    }

    #[test]
    fn adding_up_is_no_merge() {
        let sum = |vector: &mut VersionVector, other: &VersionVector| {
            for dot in other.iter() {
                let count = vector.get(dot.actor) + dot.count;
                vector.include(Dot { count, ..dot });
            }
        };
        let broken = Subject { start: VersionVector::new(), update, merge: sum, matches_spec: counted }.check();
        broken.expect_err("what comes twice must count once");
    }

    #[test]
    fn the_order_of_causes_is_partial() {
        let vector = |counts: &[(u8, u64)]| {
            counts.iter().map(|&(actor, count)| Dot { actor: NodeId(actor), count }).collect::<VersionVector>()
        };
        let (a, b) = (vector(&[(1, 2)]), vector(&[(1, 1), (2, 1)]));
        assert_eq!(a.causality(&b), Causality::Concurrent);
        assert_eq!(a.causality(&a), Causality::Equal);
        assert_eq!(a.causality(&vector(&[])), Causality::After);
        let both = a.clone().joined(&b);
        assert_eq!((a.causality(&both), both.to_string()), (Causality::Before, "n1:2 n2:1".to_owned()));
        assert_eq!(vector(&[]).to_string(), "-");
        assert_eq!(both.wire_size(), 5, "a length, and two bytes for each replica");
    }

    #[test]
    fn merge_notes_say_which_entries_grew() {
        let mut vector: VersionVector = [Dot { actor: NodeId(1), count: 3 }].into_iter().collect();
        let other = [Dot { actor: NodeId(1), count: 2 }, Dot { actor: NodeId(2), count: 4 }].into_iter().collect();
        assert_eq!(vector.merge(&other), [MergeNote::Learnt { of: NodeId(2), from: 0, to: 4 }]);
        assert_eq!(vector.merge(&other), []);
    }

    #[test]
    fn a_vector_with_a_zero_is_not_taken() {
        let read = |bytes: &[u8]| postcard::from_bytes::<VersionVector>(bytes);
        assert!(read(&[1, 1, 5]).is_ok());
        assert!(read(&[1, 1, 0]).is_err());
    }
}
