//! The parts of question files that all format versions share.

use netsplit_format::keys::{Form, TableDef};
use netsplit_format::kinds::{List, Text};

use crate::Card;

/// The length limits for the id of an operation, follow-up, decision, alternative or estimate.
pub(crate) const ID: Text = Text { min: 1, max: 30 };
/// A list of ids of design alternatives or decisions.
pub(crate) const IDS: List<Text> = List { of: ID, min: 0, max: 12 };

/// The length limits for a title or label in an interview question's file.
pub(crate) const NAME: Text = Text { min: 1, max: 80 };
/// The length limits for a sentence in an interview question's file.
pub(crate) const SENTENCE: Text = Text { min: 1, max: 400 };

/// A `[[card]]` table: a flashcard's id, front and back.
pub(crate) const CARD: TableDef<Card> = TableDef {
    name: "card",
    heading: "[[card]]",
    doc: "A flashcard, which can also be exported to Anki.",
    form: |form| {
        let id = form.required(
            "id",
            Text { min: 1, max: 30 },
            "Its name within the file. Anki uses it to recognise the card on a later import.",
        );
        let front = form.required("front", SENTENCE, "The question.");
        let back = form.required("back", SENTENCE, "The answer.");
        Some(Card { id: id?, front: front?, back: back? })
    },
};

/// Reports the first flashcard whose id an earlier one already has.
pub(crate) fn reject_duplicate_cards(form: &mut Form<'_, '_>, all: &[Card]) {
    let is_again = |at: &usize| all[..*at].iter().any(|other| other.id == all[*at].id);
    if let Some(at) = (0..all.len()).find(is_again) {
        form.problem_of_entry("card", at, Some("id"), format!("another card already has the id `{}`", all[at].id));
    }
}
