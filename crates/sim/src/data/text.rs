//! One replica of a collaborative text: local edits become changes to send, and remote changes are applied in causal
//! order, each once. Tracks what has been seen, and keeps the log of changes from which a disconnected replica catches
//! up. The order of the characters is decided in `rga.rs`.

use std::hash::{Hash, Hasher};
use std::sync::OnceLock;

use serde::ser::SerializeSeq;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use xxhash_rust::xxh64::xxh64;

use super::causal::{CausalBuffer, CausalOp, Delivery};
use super::merge::{Merge, MergeNote};
use super::rga::{LetterId, LetterRange, Patch, Rga, RgaError};
use super::version_vector::{Dot, VersionVector};
use crate::base::{NodeId, SharedVec};

/// One edit of a text. Characters are Unicode code points, called letters in the code.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Edit {
    /// Characters are inserted, one after the other.
    Insert {
        /// The id of the first character.
        first: LetterId,
        /// The character that the first one is inserted after; `None` at the start.
        after: Option<LetterId>,
        /// The inserted text.
        letters: String,
    },
    /// Characters are deleted.
    Delete(LetterRange),
}

/// The edits that were made at once, with their causal dependencies, as they are sent.
pub type TextChange = CausalOp<Vec<Edit>>;

/// The result of receiving remote text edits: how the visible text changed, and what is pending or was rejected.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Received {
    /// The changes that a text field must make to its content, in this order.
    pub patches: Vec<Patch>,
    pub notes: Vec<MergeNote<char>>,
    /// The missing dependencies, if a change is pending.
    pub missing: Vec<Dot>,
    /// The edits that could not be applied. Only replicas that share an id make such edits.
    pub refused: Vec<RgaError>,
}

/// One replica of a collaborative text (an RGA CRDT), with its log of changes and those that await their dependencies.
#[derive(Clone, Debug, Default)]
pub struct Text {
    letters: Rga,
    delivery: CausalBuffer<Vec<Edit>>,
    /// All changes that were made or delivered here, in that order, which respects causality.
    log: SharedVec<TextChange>,
    /// Computed on demand, since most replicas are never compared with a different one.
    digest: OnceLock<u64>,
}

impl Text {
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// The visible text.
    #[must_use]
    pub fn text(&self) -> String {
        self.letters.text()
    }

    /// The characters and their ids.
    #[must_use]
    pub fn letters(&self) -> &Rga {
        &self.letters
    }

    /// A digest that two replicas share if they have the same characters from the same changes, in whatever order those
    /// arrived.
    ///
    /// # Panics
    /// Never: every text can be serialized.
    #[must_use]
    pub fn digest(&self) -> u64 {
        *self
            .digest
            .get_or_init(|| xxh64(&postcard::to_vec(&(self.seen(), &self.letters)).expect("a text can be written"), 0))
    }

    /// Which changes were made or delivered here.
    #[must_use]
    pub fn seen(&self) -> &VersionVector {
        self.delivery.seen()
    }

    /// The pending changes, whose dependencies have not been delivered.
    #[must_use]
    pub fn waiting(&self) -> &[TextChange] {
        self.delivery.waiting()
    }

    /// The changes that another replica has not seen, in an order in which they can be sent.
    pub fn since<'a>(&'a self, seen: &'a VersionVector) -> impl Iterator<Item = &'a TextChange> {
        self.log.iter().filter(|change| !seen.contains(change.dot))
    }

    /// Replaces `remove` visible characters at index `at`, on behalf of this replica's own editor. Returns the change
    /// to send, or `None` if nothing has changed. A range that goes beyond the end is cut off.
    pub fn splice(&mut self, replica: NodeId, at: u64, remove: u64, insert: &str) -> Option<TextChange> {
        let at = at.min(self.letters.len());
        let mut edits: Vec<Edit> = self.letters.delete_at(at, remove).into_iter().map(Edit::Delete).collect();
        if !insert.is_empty() {
            let (first, after) = self.letters.insert_at(replica, at, insert);
            edits.push(Edit::Insert { first, after, letters: insert.to_owned() });
        }
        if edits.is_empty() {
            return None;
        }
        self.digest = OnceLock::new();
        let change = self.delivery.attach_deps(self.delivery.seen().next(replica), edits);
        self.log.push(change.clone());
        Some(change)
    }

    /// Receives a change from another replica.
    pub fn receive(&mut self, change: TextChange) -> Received {
        let mut received = Received::default();
        match self.delivery.receive(change) {
            Delivery::Again => {}
            Delivery::Waits { missing } => received.missing = missing,
            Delivery::Now(changes) => {
                self.digest = OnceLock::new();
                for change in changes {
                    let done = self.apply(&change);
                    received.patches.extend(done.patches);
                    received.refused.extend(done.refused);
                    add_notes(&mut received.notes, done.notes);
                    self.log.push(change);
                }
            }
        }
        received
    }

    /// Receives several changes. The notes add up what each writer did.
    pub fn receive_all(&mut self, changes: impl IntoIterator<Item = TextChange>) -> Received {
        let mut received = Received::default();
        for change in changes {
            let one = self.receive(change);
            received.patches.extend(one.patches);
            received.missing.extend(one.missing);
            received.refused.extend(one.refused);
            add_notes(&mut received.notes, one.notes);
        }
        received
    }

    /// Applies the edits of a change whose dependencies have been delivered, and reports their effect on the visible
    /// text.
    fn apply(&mut self, change: &TextChange) -> Received {
        let mut done = Received::default();
        for edit in &change.operation {
            let patches = match edit {
                Edit::Insert { first, after, letters } => self.letters.insert(*first, *after, letters),
                Edit::Delete(range) => self.letters.delete(*range),
            };
            match patches {
                Ok(patches) => done.patches.extend(patches),
                Err(error) => done.refused.push(error),
            }
        }
        let letters = done.patches.iter().map(|patch| patch.inserted.chars().count() as u64).sum();
        let removed = done.patches.iter().map(|patch| patch.removed).sum();
        if letters > 0 {
            done.notes.push(MergeNote::Typed { by: change.dot.actor, letters });
        }
        if removed > 0 {
            done.notes.push(MergeNote::Struck { letters: removed });
        }
        done
    }
}

/// Adds merge reports to a list, summing up the characters that each writer typed, and those that were deleted.
fn add_notes(notes: &mut Vec<MergeNote<char>>, more: Vec<MergeNote<char>>) {
    for note in more {
        let sum = notes.iter_mut().find_map(|other| match (other, &note) {
            (MergeNote::Typed { by, letters }, MergeNote::Typed { by: same, letters: more }) if by == same => {
                Some((letters, *more))
            }
            (MergeNote::Struck { letters }, MergeNote::Struck { letters: more }) => Some((letters, *more)),
            _ => None,
        });
        match sum {
            Some((letters, more)) => *letters += more,
            None => notes.push(note),
        }
    }
}

impl Merge for Text {
    type Value = char;

    /// Catches up from the other replica's log.
    fn merge(&mut self, other: &Self) -> Vec<MergeNote<char>> {
        let seen = self.seen().clone();
        self.receive_all(other.since(&seen).cloned()).notes
    }
}

impl PartialEq for Text {
    /// Two replicas are equal if they have the same characters from the same changes, in whatever order those arrived.
    /// The characters are compared by digest, since long texts are compared after every event of a run.
    fn eq(&self, other: &Self) -> bool {
        self.seen() == other.seen() && self.digest() == other.digest()
    }
}

impl Eq for Text {}

impl Hash for Text {
    /// Hashes only the version vector: equal replicas have seen the same changes.
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.seen().hash(state);
    }
}

impl Serialize for Text {
    /// The log of changes determines the text. The pending changes follow it.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut changes = serializer.serialize_seq(Some(self.log.len() + self.waiting().len()))?;
        self.log.iter().chain(self.waiting()).try_for_each(|change| changes.serialize_element(change))?;
        changes.end()
    }
}

impl<'de> Deserialize<'de> for Text {
    /// Replays the changes. An edit that was rejected when it arrived is rejected here as well: a replica whose disk
    /// was wiped uses ids twice.
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut text = Self::new();
        text.receive_all(Vec::<TextChange>::deserialize(deserializer)?);
        Ok(text)
    }
}

#[cfg(test)]
mod tests;
