//! The [`Merge`] trait, and the notes that a merge returns on what it did. Their wording is in `view::describe`.

use serde::{Deserialize, Serialize};

use super::lww::Stamped;
use crate::base::NodeId;

/// A state that can be merged with another: the join of a semilattice (Shapiro, Preguiça, Baquero, Zawirski,
/// "Conflict-free Replicated Data Types", 2011, section 2.2). Merging is commutative, associative and idempotent, and
/// loses no update that either side has seen.
pub trait Merge {
    /// The type of the values that a merge reports on: a register's value, a set's element.
    type Value;

    /// Merges the other state into this one. In the notes, "ours" is what was here, and "theirs" is what came in. There
    /// are none if nothing changed and nothing that came in was rejected.
    fn merge(&mut self, other: &Self) -> Vec<MergeNote<Self::Value>>;
}

/// One thing that a merge did, and why. Notes are recorded in the trace, so their encoding must not change.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MergeNote<V> {
    /// There was no value here, so the incoming one was taken.
    Took {
        /// The incoming value.
        value: V,
    },
    /// The value here was overwritten: the writer of an incoming value had seen it.
    Replaced {
        /// The overwritten value.
        old: V,
        /// The values whose writers had seen it. Empty if those have been overwritten too.
        by: Vec<V>,
    },
    /// The incoming value was discarded: the writer of a value here had seen it.
    Outdated {
        /// The discarded value.
        old: V,
        /// The values whose writers had seen it. Empty if those have been overwritten too.
        by: Vec<V>,
    },
    /// The values are concurrent, and all are kept as siblings.
    KeptBoth {
        /// What was here.
        ours: Vec<V>,
        /// What came in.
        theirs: Vec<V>,
    },
    /// The later timestamp won, whether or not its writer had seen the other value.
    Newer {
        /// The value that is here now.
        kept: Stamped<V>,
        /// The value that was dropped.
        dropped: Stamped<V>,
        /// Whether the kept value is the incoming one.
        has_come: bool,
    },
    /// Two writes have the same timestamp, since a clock stands still or two writers share an id. The greater value won.
    SameStamp {
        /// The value that is here now.
        kept: Stamped<V>,
        /// The value that was dropped.
        dropped: V,
    },
    /// A replica's total of increments grew.
    Increments {
        by: NodeId,
        /// The total that was known here before.
        from: u64,
        /// The total that is known now.
        to: u64,
    },
    /// A replica's total of decrements grew.
    Decrements {
        by: NodeId,
        /// The total that was known here before.
        from: u64,
        /// The total that is known now.
        to: u64,
    },
    /// An element was added.
    Added { element: V },
    /// An element was removed: the removal had seen every addition of it that was known here.
    Removed { element: V },
    /// An element was removed on one side, but stays: the other side has an addition that the removal had not seen.
    AddWins { element: V },
    /// An incoming element was ignored: in this set a removal is permanent.
    StaysRemoved { element: V },
    /// The version vector's entry for replica `of` grew.
    Learnt {
        of: NodeId,
        /// How many of its updates had been seen before.
        from: u64,
        /// How many have been seen now.
        to: u64,
    },
    /// Characters were inserted.
    Typed {
        /// The replica that typed them.
        by: NodeId,
        letters: u64,
    },
    /// Characters that were visible here were deleted.
    Struck { letters: u64 },
}

impl<V> MergeNote<V> {
    /// Converts the values, for example to text, or to an enum over the values of several types.
    pub fn map<U>(self, mut f: impl FnMut(V) -> U) -> MergeNote<U> {
        fn all<V, U>(values: Vec<V>, f: impl FnMut(V) -> U) -> Vec<U> {
            values.into_iter().map(f).collect()
        }
        match self {
            Self::Took { value } => MergeNote::Took { value: f(value) },
            Self::Replaced { old, by } => MergeNote::Replaced { old: f(old), by: all(by, f) },
            Self::Outdated { old, by } => MergeNote::Outdated { old: f(old), by: all(by, f) },
            Self::KeptBoth { ours, theirs } => MergeNote::KeptBoth { ours: all(ours, &mut f), theirs: all(theirs, f) },
            Self::Newer { kept, dropped, has_come } => {
                MergeNote::Newer { kept: kept.map(&mut f), dropped: dropped.map(f), has_come }
            }
            Self::SameStamp { kept, dropped } => MergeNote::SameStamp { kept: kept.map(&mut f), dropped: f(dropped) },
            Self::Increments { by, from, to } => MergeNote::Increments { by, from, to },
            Self::Decrements { by, from, to } => MergeNote::Decrements { by, from, to },
            Self::Added { element } => MergeNote::Added { element: f(element) },
            Self::Removed { element } => MergeNote::Removed { element: f(element) },
            Self::AddWins { element } => MergeNote::AddWins { element: f(element) },
            Self::StaysRemoved { element } => MergeNote::StaysRemoved { element: f(element) },
            Self::Learnt { of, from, to } => MergeNote::Learnt { of, from, to },
            Self::Typed { by, letters } => MergeNote::Typed { by, letters },
            Self::Struck { letters } => MergeNote::Struck { letters },
        }
    }
}

/// A value that is sent in messages, where its encoded size counts.
pub trait WireSize: Serialize {
    /// The size in bytes in postcard's encoding.
    ///
    /// # Panics
    /// Never for the types of this layer: all of them can be serialized.
    #[must_use]
    fn wire_size(&self) -> u64 {
        postcard::serialized_size(self).expect("all that travels can be written") as u64
    }
}

impl<T: Serialize> WireSize for T {}
