//! Text edits as splices: the difference between two versions of a text, and how it transforms carets and concurrent
//! edits. Positions count characters (Unicode code points), whereas a browser's text fields count UTF-16 code units.

/// A text edit that replaces a range of characters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Splice {
    /// The start position, in characters.
    pub at: u64,
    /// The number of characters removed.
    pub remove: u64,
    /// The text inserted in their place.
    pub insert: String,
}

impl Splice {
    /// The edit made by a user who typed and left the caret at `caret`. The text after the caret is unchanged, which
    /// disambiguates repeated characters. `None` if the texts are equal.
    #[must_use]
    pub fn from_typing(old: &str, new: &str, caret: u64) -> Option<Self> {
        let tail = new.chars().count().saturating_sub(usize::try_from(caret).unwrap_or(usize::MAX));
        Self::with_max_suffix(old, new, tail)
    }

    /// The smallest splice that turns `old` into `new`, as early in the text as possible. `None` if the texts are equal.
    #[must_use]
    pub fn between(old: &str, new: &str) -> Option<Self> {
        Self::with_max_suffix(old, new, usize::MAX)
    }

    /// The smallest splice that turns `old` into `new` and treats at most `tail` trailing characters as unchanged.
    /// `None` if the texts are equal.
    fn with_max_suffix(old: &str, new: &str, tail: usize) -> Option<Self> {
        if old == new {
            return None;
        }
        let (before, after): (Vec<char>, Vec<char>) = (old.chars().collect(), new.chars().collect());
        let same = |pair: &(&char, &char)| pair.0 == pair.1;
        let tail = before.iter().rev().zip(after.iter().rev()).take(tail).take_while(same).count();
        let (before, after) = (&before[..before.len() - tail], &after[..after.len() - tail]);
        let head = before.iter().zip(after).take_while(same).count();
        Some(Self { at: head as u64, remove: (before.len() - head) as u64, insert: after[head..].iter().collect() })
    }

    /// Splits the edit into consecutive splices that each insert at most `letters` characters.
    pub fn chunks(self, letters: usize) -> impl Iterator<Item = Self> {
        let all: Vec<char> = self.insert.chars().collect();
        let count = all.len().div_ceil(letters).max(1);
        (0..count).map(move |piece| {
            let typed = all.iter().skip(piece * letters).take(letters).collect();
            let remove = if piece == 0 { self.remove } else { 0 };
            Self { at: self.at + (piece * letters) as u64, remove, insert: typed }
        })
    }

    /// Rebases the splice onto a text that `other` has changed in the meantime.
    #[must_use]
    pub fn rebase(self, other: &Self) -> Self {
        let (start, end) = (other.transform_position(self.at), other.transform_position(self.at + self.remove));
        Self { at: start, remove: end - start, ..self }
    }

    /// Transforms a position by this splice. Text inserted exactly at the position goes after it.
    #[must_use]
    pub fn transform_position(&self, place: u64) -> u64 {
        if place <= self.at {
            place
        } else if place >= self.at + self.remove {
            place - self.remove + self.insert.chars().count() as u64
        } else {
            self.at
        }
    }
}

/// Converts an offset in UTF-16 code units to an offset in characters.
#[must_use]
pub fn utf16_to_char_offset(text: &str, units: u32) -> u64 {
    let mut seen = 0;
    let before = |letter: &char| {
        seen += letter.len_utf16() as u32;
        seen <= units
    };
    text.chars().take_while(before).count() as u64
}

/// Converts an offset in characters to an offset in UTF-16 code units.
#[must_use]
pub fn char_to_utf16_offset(text: &str, letters: u64) -> u32 {
    let letters = usize::try_from(letters).unwrap_or(usize::MAX);
    text.chars().take(letters).map(|letter| letter.len_utf16() as u32).sum()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn applied(text: &str, splice: &Splice) -> String {
        let letters: Vec<char> = text.chars().collect();
        let (at, end) = (splice.at as usize, (splice.at + splice.remove) as usize);
        letters[..at].iter().copied().chain(splice.insert.chars()).chain(letters[end..].iter().copied()).collect()
    }

    fn typed(old: &str, new: &str, caret: u64) -> (u64, u64, String) {
        let splice = Splice::from_typing(old, new, caret).expect("something has changed");
        (splice.at, splice.remove, splice.insert)
    }

    #[test]
    fn caret_disambiguates_repeated_characters() {
        assert_eq!(typed("aa", "aaa", 1), (0, 0, "a".to_owned()));
        assert_eq!(typed("aa", "aaa", 2), (1, 0, "a".to_owned()));
        assert_eq!(typed("aaa", "aa", 0), (0, 1, String::new()), "the delete key takes what is behind the caret");
        assert_eq!(typed("aaa", "aa", 2), (2, 1, String::new()));
        assert_eq!(typed("the cat", "the dog", 7), (4, 3, "dog".to_owned()));
    }

    #[test]
    fn positions_count_characters() {
        assert_eq!(typed("a🐈b", "a🐈🐈b", 3), (2, 0, "🐈".to_owned()));
        assert_eq!([0, 1, 2, 3, 4].map(|units| utf16_to_char_offset("a🐈b", units)), [0, 1, 1, 2, 3]);
        assert_eq!([0, 1, 2, 3].map(|letters| char_to_utf16_offset("a🐈b", letters)), [0, 1, 3, 4]);
    }

    #[test]
    fn caret_stays_with_its_character() {
        let elsewhere = Splice::between("the cat", "oh, the cat").expect("they differ");
        assert_eq!([0, 4, 7].map(|place| elsewhere.transform_position(place)), [0, 8, 11]);
        let gone = Splice::between("the cat sat", "the sat").expect("they differ");
        assert_eq!(gone.transform_position(6), 3, "where it stood nothing is left");
    }

    #[test]
    fn rebased_edit_keeps_its_position() {
        let mine = Splice::from_typing("the cat", "the big cat", 8).expect("they differ");
        let theirs = Splice::between("the cat", "oh, the cat").expect("they differ");
        assert_eq!(applied("oh, the cat", &mine.rebase(&theirs)), "oh, the big cat");
    }

    #[test]
    fn chunked_paste_gives_the_same_text() {
        let whole = Splice::between("one three", "one two and a half three").expect("they differ");
        let pieces: Vec<Splice> = whole.clone().chunks(4).collect();
        assert_eq!(pieces.iter().map(|piece| piece.insert.as_str()).collect::<Vec<_>>().concat(), whole.insert);
        assert!(pieces.iter().all(|piece| piece.insert.chars().count() <= 4));
        let text = pieces.iter().fold("one three".to_owned(), |text, piece| applied(&text, piece));
        assert_eq!(text, "one two and a half three");
        let gone = Splice::between("one two", "one").expect("they differ");
        assert_eq!(gone.clone().chunks(4).collect::<Vec<_>>(), [gone], "what only takes away is one piece");
    }

    #[test]
    fn splice_turns_old_text_into_new() {
        let words = || prop::collection::vec(prop::sample::select(vec!['a', 'b', 'é', '🐈']), 0..12);
        let cases = (words(), words(), 0_usize..13);
        let test = |(old, new, caret): (Vec<char>, Vec<char>, usize)| {
            let (old, new): (String, String) = (old.into_iter().collect(), new.into_iter().collect());
            let caret = caret.min(new.chars().count()) as u64;
            for splice in [Splice::from_typing(&old, &new, caret), Splice::between(&old, &new)] {
                match splice {
                    None => prop_assert_eq!(&old, &new),
                    Some(splice) => prop_assert_eq!(applied(&old, &splice), new.clone()),
                }
            }
            Ok(())
        };
        proptest::test_runner::TestRunner::deterministic()
            .run(&cases, test)
            .expect("a splice makes the new text of the old");
    }
}
