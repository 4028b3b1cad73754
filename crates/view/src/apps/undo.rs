//! Undo and redo of one user's edits in a text that others edit concurrently. The browser's own undo does not work here: it
//! keeps one history for all fields of a page, so it would revert typing in other boxes, and it loses the history of a field
//! when remote letters arrive.

use super::splice::Splice;

/// The undo and redo history of one text box.
#[derive(Clone, Debug, Default)]
pub struct Undo {
    /// The text as it was last seen.
    text: String,
    past: Vec<Edit>,
    future: Vec<Edit>,
}

/// The result of an undo or redo: the new text, and the caret position in letters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Undone {
    pub text: String,
    /// The number of letters before it.
    pub caret: u64,
}

/// An edit in the history: at `at` the letters `come` now stand in place of `gone`.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Edit {
    at: u64,
    gone: String,
    come: String,
}

impl Undo {
    /// Records the user's own edit, with the caret where it ended. Continuous typing is undone as one step.
    pub fn typed(&mut self, now: &str, caret: u64) {
        let Some(change) = Splice::typed(&self.text, now, caret) else { return };
        let gone = self.text.chars().skip(change.at as usize).take(change.remove as usize).collect();
        let edit = Edit { at: change.at, gone, come: change.insert };
        self.future.clear();
        match self.past.last_mut().filter(|last| last.goes_on_with(&edit)) {
            Some(last) => last.join(edit),
            None => self.past.push(edit),
        }
        now.clone_into(&mut self.text);
    }

    /// Records a change by others, or a different text altogether. The user's edits that it overlaps can no longer be
    /// undone, nor can older ones.
    pub fn came(&mut self, now: &str) {
        let Some(change) = Splice::between(&self.text, now) else { return };
        for row in [&mut self.past, &mut self.future] {
            move_all(row, change.clone());
        }
        now.clone_into(&mut self.text);
    }

    /// Undoes the user's last edit.
    pub fn back(&mut self) -> Option<Undone> {
        let edit = self.past.pop()?;
        let (undone, inverse) = self.turn(edit);
        self.future.push(inverse);
        Some(undone)
    }

    /// Redoes the edit that was undone last.
    pub fn forth(&mut self) -> Option<Undone> {
        let edit = self.future.pop()?;
        let (undone, inverse) = self.turn(edit);
        self.past.push(inverse);
        Some(undone)
    }

    fn turn(&mut self, Edit { at, gone, come }: Edit) -> (Undone, Edit) {
        let (head, tail) = (self.text.chars().take(at as usize), self.text.chars().skip(at as usize + letters(&come)));
        self.text = head.chain(gone.chars()).chain(tail).collect();
        let caret = at + letters(&gone) as u64;
        (Undone { text: self.text.clone(), caret }, Edit { at, gone: come, come: gone })
    }
}

impl Edit {
    fn end(&self) -> u64 {
        self.at + letters(&self.come) as u64
    }

    /// Whether `next` continues this edit: typed right after it, or deleted right before it.
    fn goes_on_with(&self, next: &Self) -> bool {
        let types_on = self.gone.is_empty() && next.gone.is_empty() && next.at == self.end();
        let strikes_on =
            self.come.is_empty() && next.come.is_empty() && next.at + letters(&next.gone) as u64 == self.at;
        types_on || strikes_on
    }

    fn join(&mut self, next: Self) {
        self.at = self.at.min(next.at);
        self.come += &next.come;
        self.gone.insert_str(0, &next.gone);
    }
}

/// Transforms the history by another user's edit, newest entry first: each position refers to the text as it was before the
/// later entries. Drops the newest entry that the edit overlaps, and all older ones.
fn move_all(row: &mut Vec<Edit>, mut theirs: Splice) {
    let mut known = row.len();
    while let Some(edit) = known.checked_sub(1).and_then(|at| row.get_mut(at)) {
        if theirs.at >= edit.end() {
            theirs.at = theirs.at - letters(&edit.come) as u64 + letters(&edit.gone) as u64;
        } else if theirs.at + theirs.remove <= edit.at {
            edit.at = edit.at - theirs.remove + letters(&theirs.insert) as u64;
        } else {
            break;
        }
        known -= 1;
    }
    row.drain(..known);
}

fn letters(text: &str) -> usize {
    text.chars().count()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Types letter by letter at the end, as a person does.
    fn typed(undo: &mut Undo, letters: &str) {
        for letter in letters.chars() {
            let now = format!("{}{letter}", undo.text);
            undo.typed(&now, now.chars().count() as u64);
        }
    }

    fn text(undone: Option<Undone>) -> Option<String> {
        undone.map(|undone| undone.text)
    }

    #[test]
    fn what_is_typed_without_a_break_is_taken_back_as_one_and_done_again() {
        let mut undo = Undo::default();
        undo.came("list");
        typed(&mut undo, ": tea");
        undo.typed("A list: tea", 2);
        assert_eq!(text(undo.back()), Some("list: tea".to_owned()));
        assert_eq!(undo.back(), Some(Undone { text: "list".to_owned(), caret: 4 }));
        assert_eq!(undo.back(), None, "what was there before is nobody's to take back");
        assert_eq!(text(undo.forth()), Some("list: tea".to_owned()));
        undo.typed("list: te", 8);
        undo.typed("list: t", 7);
        assert_eq!(undo.forth(), None, "something else was done since");
        assert_eq!(text(undo.back()), Some("list: tea".to_owned()), "struck letter by letter");
    }

    #[test]
    fn what_another_has_typed_stays() {
        let mut undo = Undo::default();
        typed(&mut undo, "tea");
        undo.came("tea, milk");
        undo.came("Buy: tea, milk");
        undo.typed("Buy: tea, milk 🐈", 16);
        undo.came("Buy: tea, oat milk 🐈");
        assert_eq!(text(undo.back()), Some("Buy: tea, oat milk".to_owned()));
        assert_eq!(undo.back(), Some(Undone { text: "Buy: , oat milk".to_owned(), caret: 5 }));
        undo.came("Buy: , oat milk!");
        assert_eq!(text(undo.forth()), Some("Buy: tea, oat milk!".to_owned()));
    }

    #[test]
    fn what_another_has_changed_is_not_taken_back() {
        let mut undo = Undo::default();
        typed(&mut undo, "one ");
        undo.typed("one two", 7);
        undo.came("on two");
        undo.typed("on two!", 7);
        assert_eq!(text(undo.back()), Some("on two".to_owned()));
        assert_eq!(undo.back(), None);
    }
}
