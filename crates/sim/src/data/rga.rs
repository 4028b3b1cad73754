//! A text that several replicas edit concurrently: the replicated growable array, RGA (Roh, Jeon, Kim, Lee, "Replicated
//! Abstract Data Types: Building Blocks for Collaborative Applications", JPDC 2011). Each character has an id and
//! follows its predecessor, the character that it was typed after. Of several characters with the same predecessor, the
//! greatest id comes first. Deleted characters keep their place. Characters, called letters in the code, are Unicode
//! code points. Owns the ordering rule and the positions; what has been seen, and in which order edits arrive, belongs
//! to `text.rs`.
//!
//! A character's id is greater than all ids that its writer had seen. Its predecessor is therefore the nearest
//! character before it with a smaller id, so a text need not store it: the order and the ids determine it.

mod canonical;
mod run;
mod sequence;

use serde::{Deserialize, Serialize};

use super::merge::{Merge, MergeNote};
use crate::base::NodeId;
use run::LetterRun;
use sequence::{Cursor, Sequence};

/// The id of a character: a Lamport timestamp, with the writer's id to break ties. Characters with the same predecessor
/// are sorted by it, the greatest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct LetterId {
    /// Greater than that of every character that the writer had seen.
    pub count: u64,
    pub actor: NodeId,
}

impl LetterId {
    /// The id of the character that the same writer typed `letters` characters later, in one sequence.
    #[must_use]
    pub fn plus(self, letters: u64) -> Self {
        Self { count: self.count + letters, ..self }
    }
}

/// Characters with consecutive ids.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct LetterRange {
    pub first: LetterId,
    pub length: u64,
}

/// A change of the visible text: what a text field must do, and how its caret moves. Positions are counted in
/// characters.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Patch {
    pub at: u64,
    /// How many characters are deleted there.
    pub removed: u64,
    /// What is inserted there.
    pub inserted: String,
}

/// An edit that cannot be applied: it arrived before its dependencies, or its ids are invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, thiserror::Error)]
pub enum RgaError {
    /// It refers to a character that is not here yet: delivery was not causal.
    #[error("letter {} of {} is not here", .0.count, .0.actor)]
    Missing(LetterId),
    /// A character's id is not greater than that of its predecessor.
    #[error("letter {} of {} stands after a greater one", .0.count, .0.actor)]
    Misnamed(LetterId),
}

/// A replicated growable array (RGA): a text CRDT in which each character has an id, and deleted ones stay as
/// tombstones.
#[derive(Clone, Debug, Default)]
pub struct Rga {
    letters: Sequence,
    /// The greatest count of any id.
    clock: u64,
}

impl Rga {
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// How many characters are visible.
    #[must_use]
    pub fn len(&self) -> u64 {
        self.letters.visible()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The visible text.
    #[must_use]
    pub fn text(&self) -> String {
        let mut text = String::with_capacity(self.len() as usize);
        self.letters.runs().filter_map(|run| run.letters.as_ref()).for_each(|letters| text.extend(letters));
        text
    }

    /// The first `letters` visible characters.
    #[must_use]
    pub fn prefix(&self, letters: usize) -> String {
        self.letters.runs().filter_map(|run| run.letters.as_ref()).flatten().take(letters).collect()
    }

    /// How many characters were ever typed, and how many of them have been deleted.
    #[must_use]
    pub fn counts(&self) -> (u64, u64) {
        let all = self.letters.runs().map(|run| u64::from(run.length)).sum();
        (all, all - self.len())
    }

    /// Every character that was ever typed, in order, with whether it is visible.
    pub fn ids(&self) -> impl Iterator<Item = (LetterId, bool)> + '_ {
        self.letters
            .runs()
            .flat_map(|run| (0..run.length).map(|at| (run.first.plus(u64::from(at)), run.letters.is_some())))
    }

    /// The id of the next character that this writer types.
    #[must_use]
    pub fn next_id(&self, actor: NodeId) -> LetterId {
        LetterId { count: self.clock + 1, actor }
    }

    /// The id of the visible character at an index: a stable reference while others edit.
    #[must_use]
    pub fn id_at(&self, at: u64) -> Option<LetterId> {
        self.letters.visible_at(at).map(|position| self.letters.id(position))
    }

    /// The index of a visible character. For a deleted one, the index of the next visible character.
    #[must_use]
    pub fn index_of(&self, id: LetterId) -> Option<u64> {
        self.letters.find(id).map(|position| self.letters.visible_before(position))
    }

    /// Inserts text before the visible character at an index, or at the end, on behalf of this replica's own editor.
    /// Returns the id of the first character, and its predecessor. No ordering rule is needed: new ids are greater than
    /// all others, so the text directly follows its predecessor.
    pub fn insert_at(&mut self, actor: NodeId, at: u64, text: &str) -> (LetterId, Option<LetterId>) {
        let first = self.next_id(actor);
        let position = at.min(self.len()).checked_sub(1).and_then(|before| self.letters.visible_at(before));
        let after = position.map(|position| self.letters.id(position));
        let letters: Vec<char> = text.chars().collect();
        if !letters.is_empty() {
            self.clock += letters.len() as u64;
            self.letters.insert_after(position, LetterRun::new_visible(first, letters));
        }
        (first, after)
    }

    /// Deletes `length` visible characters from an index on, on behalf of this replica's own editor. Returns their ids.
    pub fn delete_at(&mut self, at: u64, length: u64) -> Vec<LetterRange> {
        let mut ranges: Vec<LetterRange> = Vec::new();
        let mut left = length;
        while left > 0
            && let Some(position) = self.letters.visible_at(at)
        {
            let run = self.letters.run(position);
            let length = u64::from(run.length - position.offset).min(left);
            let first = run.first.plus(u64::from(position.offset));
            match ranges.last_mut().filter(|last| last.first.plus(last.length) == first) {
                Some(last) => last.length += length,
                None => ranges.push(LetterRange { first, length }),
            }
            self.letters.delete(position, length as u32);
            left -= length;
        }
        ranges
    }

    /// Inserts text that was typed elsewhere, in one piece, after the character `after` or at the start. Characters
    /// that are here already are skipped. Returns the change of the visible text, which is empty if all were here.
    ///
    /// # Errors
    /// When the predecessor is not here, or the ids are too small.
    pub fn insert(&mut self, first: LetterId, after: Option<LetterId>, text: &str) -> Result<Vec<Patch>, RgaError> {
        if after.is_some_and(|after| after >= first) {
            return Err(RgaError::Misnamed(first));
        }
        let letters: Vec<char> = text.chars().collect();
        let mut patches = Vec::new();
        let (mut done, mut after) = (0, after);
        while done < letters.len() {
            let id = first.plus(done as u64);
            let known = self.known_from(id);
            if known > 0 {
                done += usize::try_from(known).unwrap_or(usize::MAX);
                after = Some(first.plus((done as u64).min(letters.len() as u64) - 1));
                continue;
            }
            let new = usize::try_from(self.letters.unknown_from(id)).unwrap_or(usize::MAX).min(letters.len() - done);
            let shown = letters[done..done + new].to_vec();
            let at = self.integrate(after, LetterRun::new_visible(id, shown.clone()))?;
            patches.push(Patch { at, removed: 0, inserted: shown.into_iter().collect() });
            done += new;
            after = Some(first.plus(done as u64 - 1));
        }
        Ok(patches)
    }

    /// Deletes characters that were deleted elsewhere. Those that are deleted already are skipped.
    ///
    /// # Errors
    /// When a character is not here. Those before it are deleted even so.
    pub fn delete(&mut self, range: LetterRange) -> Result<Vec<Patch>, RgaError> {
        let mut patches = Vec::new();
        let mut done = 0;
        while done < range.length {
            let id = range.first.plus(done);
            let position = self.letters.find(id).ok_or(RgaError::Missing(id))?;
            let run = self.letters.run(position);
            let length = u64::from(run.length - position.offset).min(range.length - done);
            if run.letters.is_some() {
                let at = self.letters.visible_before(position);
                self.letters.delete(position, length as u32);
                patches.push(Patch { at, removed: length, inserted: String::new() });
            }
            done += length;
        }
        Ok(patches)
    }

    /// How many characters with consecutive ids, starting at `id`, are here already, counting within one stored run of
    /// them.
    fn known_from(&self, id: LetterId) -> u64 {
        self.letters.find(id).map_or(0, |position| u64::from(self.letters.run(position).length - position.offset))
    }

    /// The ordering rule: a run goes after its predecessor, and after all characters that follow with greater ids.
    /// Those are the greater ones with the same predecessor, and everything that was typed after them. Returns the
    /// index at which the run is visible.
    fn integrate(&mut self, after: Option<LetterId>, run: LetterRun) -> Result<u64, RgaError> {
        let mut position: Option<Cursor> = match after {
            None => None,
            Some(id) => Some(self.letters.find(id).ok_or(RgaError::Missing(id))?),
        };
        while let Some(next) = self.letters.letter_after(position).filter(|next| self.letters.id(*next) > run.first) {
            // The rest of a run has even greater ids.
            position = Some(self.letters.end_of_run(next));
        }
        self.clock = self.clock.max(run.first.count + u64::from(run.length) - 1);
        let at = position.map_or(0, |position| self.letters.visible_through(position));
        self.letters.insert_after(position, run);
        Ok(at)
    }
}

impl Merge for Rga {
    type Value = char;

    /// Inserts the other's characters in their order, each after its predecessor, and takes over the deletions.
    fn merge(&mut self, other: &Self) -> Vec<MergeNote<char>> {
        let mut notes = Vec::new();
        let mut deleted = 0;
        // Earlier runs, with ascending ids: the nearest smaller id is in one of them.
        let mut smaller: Vec<LetterRange> = Vec::new();
        for run in other.letters.runs() {
            let mut after = canonical::nearest_smaller(&mut smaller, run.first);
            smaller.push(LetterRange { first: run.first, length: u64::from(run.length) });
            let (mut done, mut typed) = (0, 0);
            while done < run.length {
                let id = run.first.plus(u64::from(done));
                let known = self.known_from(id);
                let whole = if known > 0 { known } else { self.letters.unknown_from(id) };
                let length = u32::try_from(whole).unwrap_or(u32::MAX).min(run.length - done);
                let range = LetterRange { first: id, length: u64::from(length) };
                if known == 0 {
                    let piece = run.slice(done, length);
                    typed += piece.letters.as_ref().map_or(0, |letters| letters.len() as u64);
                    self.integrate(after, piece)
                        .expect("what it was typed after stands before it there, and came first");
                } else if run.letters.is_none() {
                    let patches = self.delete(range).expect("its letters are here");
                    deleted += patches.iter().map(|patch| patch.removed).sum::<u64>();
                }
                done += length;
                after = Some(run.first.plus(u64::from(done) - 1));
            }
            if typed > 0 {
                canonical::add_typed(&mut notes, run.first.actor, typed);
            }
        }
        notes.extend((deleted > 0).then_some(MergeNote::Struck { letters: deleted }));
        notes
    }
}

#[cfg(test)]
mod naive;
#[cfg(test)]
mod tests;
