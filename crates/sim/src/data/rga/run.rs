//! Runs: characters that one writer typed one after the other, and that are still adjacent. Texts are stored as runs.

use super::LetterId;

/// The most characters in a visible run (adjacent characters with consecutive ids), so that splitting one copies
/// little.
const MAX_RUN_LEN: usize = 128;

/// Characters with consecutive ids, all visible or all deleted.
#[derive(Clone, Debug)]
pub(super) struct LetterRun {
    pub(super) first: LetterId,
    /// Zero only while a run is being split.
    pub(super) length: u32,
    /// `None` if the characters are deleted, since then only their ids are needed.
    pub(super) letters: Option<Vec<char>>,
}

impl LetterRun {
    /// Visible characters with consecutive ids, starting at `first`.
    pub(super) fn new_visible(first: LetterId, letters: Vec<char>) -> Self {
        let length = u32::try_from(letters.len()).expect("a text is shorter than four thousand million letters");
        Self { first, length, letters: Some(letters) }
    }

    /// A tombstone for `length` deleted characters with consecutive ids, starting at `first`.
    pub(super) fn new_deleted(first: LetterId, length: u32) -> Self {
        Self { first, length, letters: None }
    }

    /// How many of its characters are visible.
    pub(super) fn visible(&self) -> u32 {
        if self.letters.is_some() { self.length } else { 0 }
    }

    /// The index of a character in the run.
    pub(super) fn offset_of(&self, id: LetterId) -> Option<u32> {
        let offset = id.count.checked_sub(self.first.count).filter(|_| id.actor == self.first.actor)?;
        u32::try_from(offset).ok().filter(|offset| *offset < self.length)
    }

    /// Splits the run, and returns the second part.
    pub(super) fn split_off(&mut self, at: u32) -> Self {
        let letters = self.letters.as_mut().map(|letters| letters.split_off(at as usize));
        let rest = Self { first: self.first.plus(u64::from(at)), length: self.length - at, letters };
        self.length = at;
        rest
    }

    /// A copy of a part of the run.
    pub(super) fn slice(&self, from: u32, length: u32) -> Self {
        let letters = self.letters.as_ref().map(|letters| letters[from as usize..(from + length) as usize].to_vec());
        Self { first: self.first.plus(u64::from(from)), length, letters }
    }

    /// Whether another run continues this one: its ids follow, and it is visible or deleted as well.
    pub(super) fn is_continued_by(&self, next: &Self) -> bool {
        let is_alike = self.letters.is_some() == next.letters.is_some();
        is_alike && self.first.plus(u64::from(self.length)) == next.first
    }

    /// Appends the run that continues this one.
    pub(super) fn join(&mut self, next: Self) {
        if let (Some(letters), Some(more)) = (&mut self.letters, next.letters) {
            letters.extend(more);
        }
        self.length += next.length;
    }
}

/// Appends a run to a list: joins it with the last run if it continues that, and splits it if it is too long.
pub(super) fn push(runs: &mut Vec<LetterRun>, run: LetterRun) {
    // Copy piece by piece from the front: to split off the rest each time would copy a long paste over and over.
    let Some(letters) = run.letters.as_ref().filter(|letters| letters.len() > MAX_RUN_LEN) else {
        return push_short(runs, run);
    };
    let mut first = run.first;
    for piece in letters.chunks(MAX_RUN_LEN) {
        push_short(runs, LetterRun::new_visible(first, piece.to_vec()));
        first = first.plus(piece.len() as u64);
    }
}

/// Appends a run of characters that needs no splitting, joining it with the last run if it continues that and both fit.
fn push_short(runs: &mut Vec<LetterRun>, run: LetterRun) {
    let fits =
        |last: &&mut LetterRun| last.is_continued_by(&run) && (last.visible() + run.visible()) as usize <= MAX_RUN_LEN;
    match runs.last_mut().filter(fits) {
        Some(last) => last.join(run),
        None if run.length > 0 => runs.push(run),
        None => {}
    }
}
