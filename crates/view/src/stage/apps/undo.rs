//! Undo and redo of one user's edits in a text that others edit concurrently. The browser's own undo does not work here: it
//! keeps one history for all fields of a page, so it would revert typing in other boxes, and it loses the history of a field
//! when remote letters arrive.

use super::splice::Splice;

/// The undo and redo history of one text box.
#[derive(Clone, Debug, Default)]
pub struct UndoHistory {
    /// The text as it was last seen.
    text: String,
    undo_stack: Vec<UndoEntry>,
    redo_stack: Vec<UndoEntry>,
}

/// The result of an undo or redo: the new text and caret position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UndoResult {
    pub text: String,
    /// The caret position, in characters.
    pub caret: u64,
}

/// An edit in the history: at position `at`, `inserted` replaced `removed`.
#[derive(Clone, Debug, PartialEq, Eq)]
struct UndoEntry {
    at: u64,
    removed: String,
    inserted: String,
}

impl UndoHistory {
    /// Records the user's own edit, given the text as it is `now` and the caret after the edit. Continuous typing is
    /// undone as one step.
    pub fn record_local_edit(&mut self, now: &str, caret: u64) {
        let Some(change) = Splice::from_typing(&self.text, now, caret) else { return };
        let gone = self.text.chars().skip(change.at as usize).take(change.remove as usize).collect();
        let edit = UndoEntry { at: change.at, removed: gone, inserted: change.insert };
        self.redo_stack.clear();
        match self.undo_stack.last_mut().filter(|last| last.is_continued_by(&edit)) {
            Some(last) => last.merge(edit),
            None => self.undo_stack.push(edit),
        }
        now.clone_into(&mut self.text);
    }

    /// Records that the text is `now` different because of others' edits, or was replaced altogether. The user's edits
    /// that the change overlaps can no longer be undone, nor can older ones.
    pub fn record_remote_edit(&mut self, now: &str) {
        let Some(change) = Splice::between(&self.text, now) else { return };
        for stack in [&mut self.undo_stack, &mut self.redo_stack] {
            rebase_history(stack, change.clone());
        }
        now.clone_into(&mut self.text);
    }

    /// Undoes the user's last edit.
    pub fn undo(&mut self) -> Option<UndoResult> {
        let edit = self.undo_stack.pop()?;
        let (undone, inverse) = self.revert(edit);
        self.redo_stack.push(inverse);
        Some(undone)
    }

    /// Redoes the edit that was undone last.
    pub fn redo(&mut self) -> Option<UndoResult> {
        let edit = self.redo_stack.pop()?;
        let (undone, inverse) = self.revert(edit);
        self.undo_stack.push(inverse);
        Some(undone)
    }

    /// Reverts an edit. Returns the resulting text and the inverse edit.
    fn revert(&mut self, UndoEntry { at, removed: gone, inserted: come }: UndoEntry) -> (UndoResult, UndoEntry) {
        let (head, tail) =
            (self.text.chars().take(at as usize), self.text.chars().skip(at as usize + char_count(&come)));
        self.text = head.chain(gone.chars()).chain(tail).collect();
        let caret = at + char_count(&gone) as u64;
        (UndoResult { text: self.text.clone(), caret }, UndoEntry { at, removed: come, inserted: gone })
    }
}

impl UndoEntry {
    /// The position just after the inserted text.
    fn end(&self) -> u64 {
        self.at + char_count(&self.inserted) as u64
    }

    /// Whether `next` continues this edit: typed right after it, or deleted right before it.
    fn is_continued_by(&self, next: &Self) -> bool {
        let types_on = self.removed.is_empty() && next.removed.is_empty() && next.at == self.end();
        let strikes_on = self.inserted.is_empty()
            && next.inserted.is_empty()
            && next.at + char_count(&next.removed) as u64 == self.at;
        types_on || strikes_on
    }

    /// Merges an edit that continues this one into it.
    fn merge(&mut self, next: Self) {
        self.at = self.at.min(next.at);
        self.inserted += &next.inserted;
        self.removed.insert_str(0, &next.removed);
    }
}

/// Transforms the history by another user's edit, newest entry first: each position refers to the text as it was before the
/// later entries. Drops the newest entry that the edit overlaps, and all older ones.
fn rebase_history(stack: &mut Vec<UndoEntry>, mut remote: Splice) {
    let mut known = stack.len();
    while let Some(edit) = known.checked_sub(1).and_then(|at| stack.get_mut(at)) {
        if remote.at >= edit.end() {
            remote.at = remote.at - char_count(&edit.inserted) as u64 + char_count(&edit.removed) as u64;
        } else if remote.at + remote.remove <= edit.at {
            edit.at = edit.at - remote.remove + char_count(&remote.insert) as u64;
        } else {
            break;
        }
        known -= 1;
    }
    stack.drain(..known);
}

fn char_count(text: &str) -> usize {
    text.chars().count()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Types one character at a time at the end of the text.
    fn typed(undo: &mut UndoHistory, letters: &str) {
        for letter in letters.chars() {
            let now = format!("{}{letter}", undo.text);
            undo.record_local_edit(&now, now.chars().count() as u64);
        }
    }

    fn text(undone: Option<UndoResult>) -> Option<String> {
        undone.map(|undone| undone.text)
    }

    #[test]
    fn continuous_typing_is_one_undo_step() {
        let mut undo = UndoHistory::default();
        undo.record_remote_edit("list");
        typed(&mut undo, ": tea");
        undo.record_local_edit("A list: tea", 2);
        assert_eq!(text(undo.undo()), Some("list: tea".to_owned()));
        assert_eq!(undo.undo(), Some(UndoResult { text: "list".to_owned(), caret: 4 }));
        assert_eq!(undo.undo(), None, "what was there before is nobody's to take back");
        assert_eq!(text(undo.redo()), Some("list: tea".to_owned()));
        undo.record_local_edit("list: te", 8);
        undo.record_local_edit("list: t", 7);
        assert_eq!(undo.redo(), None, "something else was done since");
        assert_eq!(text(undo.undo()), Some("list: tea".to_owned()), "struck letter by letter");
    }

    #[test]
    fn undo_keeps_remote_edits() {
        let mut undo = UndoHistory::default();
        typed(&mut undo, "tea");
        undo.record_remote_edit("tea, milk");
        undo.record_remote_edit("Buy: tea, milk");
        undo.record_local_edit("Buy: tea, milk 🐈", 16);
        undo.record_remote_edit("Buy: tea, oat milk 🐈");
        assert_eq!(text(undo.undo()), Some("Buy: tea, oat milk".to_owned()));
        assert_eq!(undo.undo(), Some(UndoResult { text: "Buy: , oat milk".to_owned(), caret: 5 }));
        undo.record_remote_edit("Buy: , oat milk!");
        assert_eq!(text(undo.redo()), Some("Buy: tea, oat milk!".to_owned()));
    }

    #[test]
    fn edit_changed_remotely_cannot_be_undone() {
        let mut undo = UndoHistory::default();
        typed(&mut undo, "one ");
        undo.record_local_edit("one two", 7);
        undo.record_remote_edit("on two");
        undo.record_local_edit("on two!", 7);
        assert_eq!(text(undo.undo()), Some("on two".to_owned()));
        assert_eq!(undo.undo(), None);
    }
}
