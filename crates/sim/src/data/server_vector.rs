//! Siblings with a plain version vector each and one entry per node ("server-side" version vectors), as in Dynamo
//! (DeCandia et al., SOSP 2007, section 4.4). This has the flaw that dotted version vectors fix: it is correct only if
//! each client reads what the node holds before it writes. Of two concurrent writes through one node, the later one's
//! vector includes the earlier one, which is silently lost.

use serde::{Deserialize, Serialize};

use super::merge::{Merge, MergeNote};
use super::version_vector::{Causality, VersionVector};
use crate::base::NodeId;

/// One version of a key: a value with its version vector.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
struct Version<V> {
    clock: VersionVector,
    value: V,
}

/// The versions of one key, none of whose vectors includes another's.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ServerVectorSiblings<V> {
    /// Sorted by clock, then by value.
    versions: Vec<Version<V>>,
}

impl<V> Default for ServerVectorSiblings<V> {
    fn default() -> Self {
        Self { versions: Vec::new() }
    }
}

impl<V: Clone + Ord> ServerVectorSiblings<V> {
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// The concurrent values, each with its version vector.
    pub fn versions(&self) -> impl Iterator<Item = (&VersionVector, &V)> {
        self.versions.iter().map(|version| (&version.clock, &version.value))
    }

    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.versions.iter().map(|version| &version.value)
    }

    /// The causal context of a client that has read all versions.
    #[must_use]
    pub fn context(&self) -> VersionVector {
        self.versions.iter().fold(VersionVector::new(), |context, version| context.joined(&version.clock))
    }

    /// Accepts a client's write with its causal context. The write's clock is the context plus this node's next counter
    /// value. That value covers every earlier write through this node, even those that the client has never read.
    pub fn put(&mut self, node: NodeId, context: &VersionVector, value: V) -> Vec<MergeNote<V>> {
        let dot = self.context().joined(context).next(node);
        let mut clock = context.clone();
        clock.include(dot);
        self.merge(&Self { versions: vec![Version { clock, value }] })
    }

    /// The values of the versions here whose vectors are strictly later than that of `version`; `None` if there are
    /// none.
    fn overwritten_by(&self, version: &Version<V>) -> Option<Vec<V>> {
        let sees = |other: &&Version<V>| other.clock.causality(&version.clock) == Causality::After;
        let by: Vec<V> = self.versions.iter().filter(sees).map(|other| other.value.clone()).collect();
        (!by.is_empty()).then_some(by)
    }
}

impl<V: Clone + Ord> Merge for ServerVectorSiblings<V> {
    type Value = V;

    /// Keeps the versions that no other version's clock includes.
    fn merge(&mut self, other: &Self) -> Vec<MergeNote<V>> {
        let was_empty = self.versions.is_empty();
        let mut notes = Vec::new();
        let (mut ours, mut theirs, mut kept) = (Vec::new(), Vec::new(), Vec::new());
        for version in &self.versions {
            if let Some(by) = other.overwritten_by(version) {
                notes.push(MergeNote::Replaced { old: version.value.clone(), by });
                continue;
            }
            if !other.versions.contains(version) {
                ours.push(version.value.clone());
            }
            kept.push(version.clone());
        }
        for version in other.versions.iter().filter(|version| !self.versions.contains(version)) {
            if let Some(by) = self.overwritten_by(version) {
                notes.push(MergeNote::Outdated { old: version.value.clone(), by });
                continue;
            }
            theirs.push(version.value.clone());
            kept.push(version.clone());
        }
        crate::base::sort(&mut kept);
        self.versions = kept;
        if was_empty {
            notes.extend(theirs.into_iter().map(|value| MergeNote::Took { value }));
        } else if !ours.is_empty() && !theirs.is_empty() {
            notes.push(MergeNote::KeptBoth { ours, theirs });
        }
        notes
    }
}

#[cfg(test)]
mod tests {
    use super::super::dotted::tests::{context, unread};
    use super::super::laws::{Subject, VisibleUpdates};
    use super::*;

    type Key = ServerVectorSiblings<u8>;

    fn merge(key: &mut Key, other: &Key) {
        key.merge(other);
    }

    fn matches_spec(key: &Key, history: &VisibleUpdates<'_>) -> bool {
        let mut values: Vec<u8> = key.values().copied().collect();
        crate::base::sort(&mut values);
        values == unread(history)
    }

    #[test]
    fn it_is_right_while_every_writer_has_read_first() {
        let informed = |key: &mut Key, at: NodeId, number: usize, _: u8| {
            key.put(at, &key.context(), number as u8);
        };
        let matches_spec = |key: &Key, history: &VisibleUpdates<'_>| {
            let is_read = |number| history.visible().any(|(by, _)| history.saw(by, number));
            let unread =
                history.visible().map(|(number, _)| number as u8).filter(|&number| !is_read(usize::from(number)));
            let mut values: Vec<u8> = key.values().copied().collect();
            crate::base::sort(&mut values);
            unread.eq(values)
        };
        Subject { start: Key::new(), update: informed, merge, matches_spec }.check().expect("the laws hold");
    }

    #[test]
    fn a_write_that_has_not_been_read_is_lost() {
        let update = |key: &mut Key, at: NodeId, number: usize, what: u8| {
            let context = context(what, key.context());
            key.put(at, &context, number as u8);
        };
        let broken = Subject { start: Key::new(), update, merge, matches_spec }.check().expect_err("writes are lost");
        assert!(broken.contains("history"), "it converges, but to the wrong values: {broken}");
    }

    #[test]
    fn of_two_blind_writes_at_one_server_one_is_lost() {
        let mut key = ServerVectorSiblings::new();
        key.put(NodeId(1), &VersionVector::new(), "v1");
        let read_by_peter = key.context();
        let notes = key.put(NodeId(1), &VersionVector::new(), "v2");
        assert_eq!(notes, [MergeNote::Replaced { old: "v1", by: vec!["v2"] }], "v2 had never seen v1");
        key.put(NodeId(1), &read_by_peter, "v3");
        assert_eq!(key.values().collect::<Vec<_>>(), [&"v3"], "v2 is lost");
    }
}
