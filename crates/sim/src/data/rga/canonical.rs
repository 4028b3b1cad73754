//! The canonical form of a text: the longest possible runs, however the text is stored. Texts are compared and
//! serialized in this form.

use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::run::LetterRun;
use super::{LetterId, LetterRange, Rga};
use crate::base::NodeId;
use crate::data::MergeNote;

/// The serialized form of a run: adjacent characters with consecutive ids, all visible or all deleted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct SerializedRun {
    first: LetterId,
    letters: Letters,
}

/// The content of a serialized run of characters: its text if it is visible, or its length if it is deleted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum Letters {
    Shown(String),
    Deleted(u32),
}

/// The text as the longest possible runs of characters with consecutive ids, however it is stored.
fn canonical_runs(text: &Rga) -> Vec<SerializedRun> {
    let mut pieces: Vec<SerializedRun> = Vec::new();
    let mut last: Option<&LetterRun> = None;
    for run in text.letters.runs() {
        let continues = last.is_some_and(|last| last.is_continued_by(run));
        let shown = run.letters.iter().flatten();
        match pieces.last_mut().filter(|_| continues).map(|piece| &mut piece.letters) {
            Some(Letters::Shown(text)) => text.extend(shown),
            Some(Letters::Deleted(length)) => *length += run.length,
            None => {
                let letters = match &run.letters {
                    Some(_) => Letters::Shown(shown.collect()),
                    None => Letters::Deleted(run.length),
                };
                pieces.push(SerializedRun { first: run.first, letters });
            }
        }
        last = Some(run);
    }
    pieces
}

impl PartialEq for Rga {
    fn eq(&self, other: &Self) -> bool {
        canonical_runs(self) == canonical_runs(other)
    }
}

impl Eq for Rga {}

impl Serialize for Rga {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        canonical_runs(self).serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Rga {
    /// Accepts characters in any order, as long as none occurs twice.
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut text = Self::new();
        for SerializedRun { first, letters } in Vec::<SerializedRun>::deserialize(deserializer)? {
            let run = match letters {
                Letters::Shown(letters) => LetterRun::new_visible(first, letters.chars().collect()),
                Letters::Deleted(length) => LetterRun::new_deleted(first, length),
            };
            let last = first
                .count
                .checked_add(u64::from(run.length))
                .ok_or_else(|| D::Error::custom("a name is too great"))?;
            let is_new =
                text.letters.find(first).is_none() && text.letters.unknown_from(first) >= u64::from(run.length);
            if run.length == 0 || !is_new {
                return Err(D::Error::custom("a letter is there twice, or not at all"));
            }
            text.clock = text.clock.max(last - 1);
            text.letters.append(run);
        }
        Ok(text)
    }
}

/// The predecessor of the character with this id: of the characters before it, the nearest with a smaller id. Keeps in
/// `before` only what can still be the nearest one for a later character, with ascending ids.
pub(super) fn nearest_smaller(before: &mut Vec<LetterRange>, id: LetterId) -> Option<LetterId> {
    while before.last().is_some_and(|last| last.first > id) {
        before.pop();
    }
    let last = before.last_mut()?;
    // How many ids of the run are smaller.
    let smaller = id.count - last.first.count + u64::from(last.first.actor < id.actor);
    last.length = last.length.min(smaller);
    Some(last.first.plus(last.length - 1))
}

/// Adds to the notes how many characters a writer typed, summed up per writer.
pub(super) fn add_typed(notes: &mut Vec<MergeNote<char>>, actor: NodeId, typed: u64) {
    for note in notes.iter_mut() {
        if let MergeNote::Typed { by, letters } = note
            && *by == actor
        {
            *letters += typed;
            return;
        }
    }
    notes.push(MergeNote::Typed { by: actor, letters: typed });
}
