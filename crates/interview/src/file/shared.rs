//! The parts of question files that all formats have.

use netsplit_format::comparison::ComparisonKind;
use netsplit_format::document::world;
use netsplit_format::keys::{Form, Item, Kind, Table};
use netsplit_format::kinds::Text;
use netsplit_format::reader::Reader;
use netsplit_format::sketch::{Guide, Sketch};
use netsplit_session::lesson::{Comparison, Scenario};
use toml::de::DeTable;

use crate::{Card, Count};

pub(crate) const NAME: Text = Text { min: 1, max: 80 };
pub(crate) const SENTENCE: Text = Text { min: 1, max: 400 };

pub(crate) const COUNTED: Table<Vec<(Count, String)>> = Table {
    name: "words for counts",
    heading: "`words`",
    doc: "A word for each count that the page shows, such as `twice = \"sold twice\"`.",
    form: |form| {
        let docs = [
            "People who were told that they have it.",
            "How many of them got what was no longer there.",
            "People who were told no.",
            "People without a clear answer.",
            "People who waited too long, whatever they were told.",
            "Answers that had been replaced.",
            "Changes that were confirmed, and are gone.",
            "Things that are taken in the end, though nobody was told that they have them.",
        ];
        let word = |(count, doc): (Count, &'static str)| Some((count, form.optional(count.word(), NAME, doc)?));
        Some(Count::ALL.into_iter().zip(docs).filter_map(word).collect())
    },
};

pub(crate) fn bounds(form: &mut Form<'_, '_>) -> Vec<(Count, Comparison)> {
    let bound = |count: Count| Some((count, form.optional(count.word(), ComparisonKind, "How many there are.")?));
    Count::ALL.into_iter().filter_map(bound).collect()
}

pub(crate) const CARD: Table<Card> = Table {
    name: "card",
    heading: "[[card]]",
    doc: "A card to learn by heart, also for Anki.",
    form: |form| {
        let id =
            form.required("id", Text { min: 1, max: 30 }, "Its name within the file. Anki knows it again by that.");
        let front = form.required("front", SENTENCE, "The question.");
        let back = form.required("back", SENTENCE, "The answer.");
        Some(Card { id: id?, front: front?, back: back? })
    },
};

const INLINE: Table<Scenario> = Table {
    name: "scenario of a question",
    heading: "[operation.scenario]",
    doc: "The keys of a scenario file but `id`, `title` and `summary`.",
    form: world,
};

pub(crate) fn scenario(table: &DeTable<'_>, at: std::ops::Range<usize>, reader: &mut Reader) -> Option<Scenario> {
    reader.names = Reader::new(None).names;
    let scenario = INLINE.read_table(table, at.clone(), reader)?;
    for problem in scenario.problems() {
        reader.problem(at.clone(), problem.to_string());
    }
    Some(scenario)
}

/// Some keys of a scenario, which make sense only together with others.
pub(crate) struct TableKeys;

impl Kind for TableKeys {
    type Value = ();

    fn read(&self, item: &Item<'_>, reader: &mut Reader) -> Option<()> {
        if !item.get_ref().is_table() {
            reader.expect(item, "this is a table with keys of a scenario");
        }
        Some(())
    }

    fn sketch(&self, guide: &mut Guide) -> Sketch {
        INLINE.sketch(guide)
    }
}

pub(crate) fn refuse_same_cards(form: &mut Form<'_, '_>, all: &[Card]) {
    let is_again = |at: &usize| all[..*at].iter().any(|other| other.id == all[*at].id);
    if let Some(at) = (0..all.len()).find(is_again) {
        form.problem_of_entry("card", at, Some("id"), format!("another card has the id `{}` too", all[at].id));
    }
}
