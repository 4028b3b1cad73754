//! The versions that a replica holds of one key, and how those of two replicas are merged. The data type of a key follows from
//! its conflict rule; the types themselves are in `data`.
//!
//! Replicas always send each other all versions of a key. The clock beside a version counts all earlier writes of its replica as
//! seen, so a version that came alone would remove others that the receiver has never had.

use std::fmt;
use std::sync::Arc;

use netsplit_sim::base::{NodeId, SimDuration, Wall};
use netsplit_sim::data::{
    Dot, LwwMap, LwwRegister, LwwTimestamp, Merge, MergeNote, OptOrSet, PnCounter, ServerVectorSiblings, Siblings,
    Text, TwoPhaseSet, VersionVector,
};
use netsplit_sim::protocol::{Context, Element, Value};
use serde::{Deserialize, Serialize};
use xxhash_rust::xxh64::xxh64;

use super::causal_deps::VersionsWithDeps;
use super::config_and_defaults::Conflicts;
use super::elements::{
    element_to_value, lww_set_to_content_note, text_to_content_notes, to_content_notes, union_of_lists,
};

#[doc(hidden)]
pub use crate::compat::leaderless_node_version::*;

/// The size of the stack buffer for hashing. Most serialized versions fit in it.
const DIGEST_BUFFER_BYTES: usize = 128;

/// The content of a write: a value or a tombstone. If both have the same timestamp, the tombstone wins, since it is the greater
/// one.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum VersionContent {
    Value(Value),
    /// A tombstone.
    Deleted,
}

impl VersionContent {
    #[must_use]
    pub fn value(&self) -> Option<&Value> {
        match self {
            Self::Value(value) => Some(value),
            Self::Deleted => None,
        }
    }
}

impl fmt::Display for VersionContent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Value(value) => value.fmt(f),
            Self::Deleted => f.write_str("the deletion"),
        }
    }
}

/// The content of a write, and when it was written by its coordinator's wall clock. The time only gives a tombstone's
/// age, and resolves no conflicts.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct SiblingValue {
    pub content: VersionContent,
    pub at: Wall,
}

/// All versions that a replica holds of one key. Cloning copies a pointer: memory, disk, messages and observers share the
/// versions until one of them changes.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Versions {
    /// The write with the latest timestamp.
    Lww(Arc<LwwRegister<VersionContent>>),
    /// Concurrent writes, with dotted version vectors.
    Siblings(Arc<Siblings<SiblingValue>>),
    /// Concurrent writes, with plain per-node version vectors, which lose some writes.
    ServerVectors(Arc<ServerVectorSiblings<SiblingValue>>),
    Counter(Arc<PnCounter>),
    Set(Arc<OptOrSet<Element>>),
    Text(Arc<Text>),
    /// Versions of one of the first three kinds, with their causal dependencies on other keys.
    Resting(Arc<VersionsWithDeps>),
    /// A set from which elements are removed for ever.
    TwoPhaseSet(Arc<TwoPhaseSet<Element>>),
    /// A set in which the latest timestamp decides for each element.
    LwwSet(Arc<LwwMap<Element, ()>>),
}

/// The metadata that a coordinator attaches to a write.
#[derive(Clone, Debug)]
pub struct WriteMetadata {
    /// The node that assigns the dot.
    pub actor: NodeId,
    /// The counter of the actor's last dot for this key.
    pub minted: u64,
    pub stamp: LwwTimestamp,
    /// The write's causal context: the versions that the client had seen.
    pub past: VersionVector,
}

impl Versions {
    /// Whether this counter or set contains updates by `actor`, whose next update must continue from there.
    pub(super) fn has_updates_by(&self, actor: NodeId) -> bool {
        match self {
            Self::Counter(counter) => {
                let mut shares = counter.increments().shares().chain(counter.decrements().shares());
                shares.any(|(node, _)| node == actor)
            }
            Self::Set(set) => set.seen().get(actor) > 0,
            _ => false,
        }
    }

    /// The versions of a key that was never written. With `has_server_vectors`, siblings use plain per-node version
    /// vectors instead of dotted ones.
    #[must_use]
    pub fn empty(conflicts: Conflicts, has_server_vectors: bool) -> Self {
        match conflicts {
            Conflicts::LastWriterWins => Self::Lww(Arc::default()),
            Conflicts::Counter => Self::Counter(Arc::default()),
            Conflicts::Set => Self::Set(Arc::default()),
            Conflicts::Text => Self::Text(Arc::default()),
            Conflicts::TwoPhaseSet => Self::TwoPhaseSet(Arc::default()),
            Conflicts::LwwSet => Self::LwwSet(Arc::default()),
            Conflicts::Siblings | Conflicts::Union | Conflicts::Highest if has_server_vectors => {
                Self::ServerVectors(Arc::default())
            }
            Conflicts::Siblings | Conflicts::Union | Conflicts::Highest => Self::Siblings(Arc::default()),
        }
    }

    /// The versions of a key that starts the run with `value`, as if written by `n1` before everything else.
    /// `has_server_vectors` selects plain rather than dotted version vectors.
    #[must_use]
    pub fn preloaded(conflicts: Conflicts, has_server_vectors: bool, value: &Value) -> Self {
        let mut versions = Self::empty(conflicts, has_server_vectors);
        let first = NodeId(1);
        let timestamp = LwwTimestamp { wall: Wall(i64::MIN), writer: first };
        match (&mut versions, value) {
            (Self::Counter(counter), Value::Int(number)) => Arc::make_mut(counter).add(first, *number),
            (Self::Set(set), Value::List(elements)) => {
                let set = Arc::make_mut(set);
                for element in elements {
                    set.add(first, element.clone());
                }
            }
            (Self::TwoPhaseSet(set), Value::List(elements)) => {
                let set = Arc::make_mut(set);
                for element in elements {
                    set.add(element.clone());
                }
            }
            (Self::LwwSet(set), Value::List(elements)) => {
                let set = Arc::make_mut(set);
                for element in elements {
                    set.set(timestamp, element.clone(), ());
                }
            }
            (Self::Text(text), Value::Text(letters)) => drop(Arc::make_mut(text).splice(first, 0, 0, letters)),
            (
                Self::Counter(_)
                | Self::Set(_)
                | Self::Text(_)
                | Self::TwoPhaseSet(_)
                | Self::LwwSet(_)
                | Self::Resting(_),
                _,
            ) => {}
            (Self::Lww(_) | Self::Siblings(_) | Self::ServerVectors(_), value) => {
                let writer = WriteMetadata { actor: first, minted: 0, stamp: timestamp, past: VersionVector::new() };
                versions.put(&writer, VersionContent::Value(value.clone()));
            }
        }
        versions
    }

    /// Applies a write. Returns its dot, if it gets one, and what became of the earlier versions. Counters, sets and texts ignore
    /// whole values.
    pub fn put(
        &mut self,
        writer: &WriteMetadata,
        content: VersionContent,
    ) -> (Option<Dot>, Vec<MergeNote<VersionContent>>) {
        let written = |content| SiblingValue { content, at: writer.stamp.wall };
        match self {
            Self::Lww(register) => (None, Arc::make_mut(register).write(writer.stamp, content).into_iter().collect()),
            Self::Siblings(siblings) => {
                let known = siblings.context().joined(&writer.past).get(writer.actor);
                let dot = Dot { actor: writer.actor, count: known.max(writer.minted) + 1 };
                let notes = Arc::make_mut(siblings).put_with_dot(dot, writer.past.clone(), written(content));
                (Some(dot), to_content_notes(notes))
            }
            Self::ServerVectors(siblings) => {
                let notes = Arc::make_mut(siblings).put(writer.actor, &writer.past, written(content));
                (None, to_content_notes(notes))
            }
            Self::Counter(_)
            | Self::Set(_)
            | Self::Text(_)
            | Self::TwoPhaseSet(_)
            | Self::LwwSet(_)
            | Self::Resting(_) => (None, Vec::new()),
        }
    }

    /// Merges what another replica holds. Versions of another type are ignored.
    pub fn merge(&mut self, other: &Self) -> Vec<MergeNote<VersionContent>> {
        match (self, other) {
            (Self::Lww(ours), Self::Lww(theirs)) => join(ours, theirs),
            (Self::Siblings(ours), Self::Siblings(theirs)) => to_content_notes(join(ours, theirs)),
            (Self::ServerVectors(ours), Self::ServerVectors(theirs)) => to_content_notes(join(ours, theirs)),
            (Self::Counter(ours), Self::Counter(theirs)) => {
                let shown = |number: i64| VersionContent::Value(Value::Int(number));
                join(ours, theirs).into_iter().map(|note| note.map(shown)).collect()
            }
            (Self::Set(ours), Self::Set(theirs)) => {
                let shown = |element| VersionContent::Value(element_to_value(element));
                join(ours, theirs).into_iter().map(|note| note.map(shown)).collect()
            }
            (Self::TwoPhaseSet(ours), Self::TwoPhaseSet(theirs)) => {
                let shown = |element| VersionContent::Value(element_to_value(element));
                join(ours, theirs).into_iter().map(|note| note.map(shown)).collect()
            }
            (Self::LwwSet(ours), Self::LwwSet(theirs)) => {
                join(ours, theirs).into_iter().filter_map(lww_set_to_content_note).collect()
            }
            (Self::Text(ours), Self::Text(theirs)) => text_to_content_notes(Arc::make_mut(ours).merge(theirs)),
            (Self::Resting(ours), Self::Resting(theirs)) => Arc::make_mut(ours).merge(theirs),
            _ => Vec::new(),
        }
    }

    /// The text, if that is what the key holds.
    #[must_use]
    pub fn text(&self) -> Option<&Arc<Text>> {
        match self {
            Self::Text(text) => Some(text),
            Self::Lww(_)
            | Self::Siblings(_)
            | Self::ServerVectors(_)
            | Self::Counter(_)
            | Self::Set(_)
            | Self::Resting(_)
            | Self::TwoPhaseSet(_)
            | Self::LwwSet(_) => None,
        }
    }

    /// How many versions are held; a counter, a set or a text is always one.
    #[must_use]
    pub fn count(&self) -> usize {
        match self {
            Self::Lww(register) => usize::from(register.value().is_some()),
            Self::Siblings(siblings) => siblings.versions().len(),
            Self::ServerVectors(siblings) => siblings.values().count(),
            Self::Counter(_) | Self::Set(_) | Self::Text(_) | Self::TwoPhaseSet(_) | Self::LwwSet(_) => 1,
            Self::Resting(with_deps) => with_deps.versions.count(),
        }
    }

    /// The content of each version.
    #[must_use]
    pub fn contents(&self) -> Vec<VersionContent> {
        match self {
            Self::Lww(register) => register.value().cloned().into_iter().collect(),
            Self::Siblings(siblings) => siblings.values().map(|written| written.content.clone()).collect(),
            Self::ServerVectors(siblings) => siblings.values().map(|written| written.content.clone()).collect(),
            Self::Counter(counter) => vec![VersionContent::Value(Value::Int(counter.value()))],
            Self::Set(set) => vec![VersionContent::Value(Value::List(set.iter().cloned().collect()))],
            Self::Text(text) => vec![VersionContent::Value(Value::Text(text.text().into()))],
            Self::Resting(with_deps) => with_deps.versions.contents(),
            Self::TwoPhaseSet(set) => vec![VersionContent::Value(Value::List(set.iter().cloned().collect()))],
            Self::LwwSet(set) => {
                vec![VersionContent::Value(Value::List(set.iter().map(|(it, ())| it.clone()).collect()))]
            }
        }
    }

    /// The values that a read returns.
    #[must_use]
    pub fn resolved(&self, conflicts: Conflicts) -> Vec<Value> {
        let values: Vec<Value> = match self {
            Self::Lww(register) => register.value().and_then(VersionContent::value).cloned().into_iter().collect(),
            _ => self.contents().iter().filter_map(|content| content.value().cloned()).collect(),
        };
        match conflicts {
            Conflicts::Union if values.len() > 1 => vec![union_of_lists(&values)],
            Conflicts::Highest => values.into_iter().max().into_iter().collect(),
            Conflicts::LastWriterWins
            | Conflicts::Siblings
            | Conflicts::Union
            | Conflicts::Counter
            | Conflicts::Set
            | Conflicts::Text
            | Conflicts::TwoPhaseSet
            | Conflicts::LwwSet => values,
        }
    }

    /// What a reader of all these versions has seen: the context that the client sends with its next write.
    #[must_use]
    pub fn context(&self) -> Context {
        let seen = match self {
            Self::Siblings(siblings) => siblings.context(),
            Self::ServerVectors(siblings) => siblings.context(),
            Self::Resting(with_deps) => return with_deps.versions.context(),
            Self::Lww(_) | Self::Counter(_) | Self::Set(_) | Self::Text(_) | Self::TwoPhaseSet(_) | Self::LwwSet(_) => {
                return Context::default();
            }
        };
        Context(postcard::to_vec(&seen).ok().map(Into::into))
    }

    /// If only tombstones are held, the age of the youngest at wall time `now`.
    #[must_use]
    pub fn tombstone_age(&self, now: Wall) -> Option<SimDuration> {
        let since = match self {
            Self::Lww(register) => {
                let newest = register.newest()?;
                (newest.value == VersionContent::Deleted).then_some(newest.stamp.wall)?
            }
            Self::Siblings(siblings) => latest_tombstone_time(siblings.values())?,
            Self::ServerVectors(siblings) => latest_tombstone_time(siblings.values())?,
            Self::Resting(with_deps) => return with_deps.versions.tombstone_age(now),
            Self::Counter(_) | Self::Set(_) | Self::Text(_) | Self::TwoPhaseSet(_) | Self::LwwSet(_) => return None,
        };
        Some(SimDuration(u64::try_from(now.0.saturating_sub(since.0)).unwrap_or(0)))
    }

    /// A hash that is equal for two replicas if they hold the same.
    ///
    /// # Panics
    /// Never: all versions can be serialized.
    #[must_use]
    pub fn digest(&self) -> u64 {
        match self {
            // Two replicas may have reached the same text through different orders of edits.
            Self::Text(text) => text.digest(),
            whole => {
                // Most are short enough for a buffer on the stack.
                let mut buffer = [0; DIGEST_BUFFER_BYTES];
                match postcard::to_slice(whole, &mut buffer) {
                    Ok(bytes) => xxh64(bytes, 0),
                    Err(_) => xxh64(&postcard::to_vec(whole).expect("versions can be written"), 0),
                }
            }
        }
    }
}

/// Merges one value into another. If the result equals the received value, that is shared instead of stored twice.
fn join<T: Merge + Clone + PartialEq>(ours: &mut Arc<T>, theirs: &Arc<T>) -> Vec<MergeNote<T::Value>> {
    if Arc::ptr_eq(ours, theirs) {
        return Vec::new();
    }
    let mut merged = T::clone(ours);
    let notes = merged.merge(theirs);
    if merged == **theirs {
        *ours = theirs.clone();
    } else if merged != **ours {
        *ours = Arc::new(merged);
    }
    notes
}

/// When the latest of these tombstones was written; none if there is a value among them.
fn latest_tombstone_time<'a>(versions: impl Iterator<Item = &'a SiblingValue>) -> Option<Wall> {
    let mut latest = None;
    for written in versions {
        if written.content != VersionContent::Deleted {
            return None;
        }
        latest = latest.max(Some(written.at));
    }
    latest
}
