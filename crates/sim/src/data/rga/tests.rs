//! The text against its reference implementation, and the properties of every list that several replicas edit (Attiya,
//! Burckhardt, Gotsman, Morrison, Yang, Zawirski, "Specification and Complexity of Collaborative Text Editing", PODC
//! 2016: the strong list specification).

use std::collections::BTreeSet;

use super::naive::NaiveRga;
use super::*;
use crate::data::WireSize;
use crate::data::laws::{Subject, VisibleUpdates};

/// A replica that keeps the text in both implementations.
#[derive(Clone, Debug, Default, PartialEq)]
struct RgaAndReference {
    text: Rga,
    naive: NaiveRga,
}

/// How often a word is repeated to exceed the length of a run.
const LONG: usize = 30;

/// One update: types a word or deletes characters somewhere.
fn edit(both: &mut RgaAndReference, at: NodeId, number: usize, what: u8) {
    let length = both.text.len();
    let place = if length == 0 { 0 } else { (number as u64 * 7 + u64::from(what)) % (length + 1) };
    if what >= 8 {
        for range in both.text.delete_at(place, u64::from(what) - 7) {
            both.naive.delete(range.first, range.length);
        }
        return;
    }
    // Words of characters of one, two, three and four bytes, one of them longer than a run.
    let word = ["a", "éb", "語cd", "🦀efgh"][usize::from(what % 4)].repeat(if what == 7 { LONG } else { 1 });
    if what.is_multiple_of(2) {
        let (first, after) = both.text.insert_at(at, place, &word);
        both.naive.insert(first, after, &word);
        return;
    }
    // With concurrent edits, a word may also be inserted after a deleted character.
    let shown = place.checked_sub(1).and_then(|before| both.text.id_at(before));
    let after = if what == 5 { both.text.ids().map(|(id, _)| id).nth(number) } else { shown };
    let first = both.text.next_id(at);
    both.text.insert(first, after, &word).expect("the letter before is here");
    both.naive.insert(first, after, &word);
}

fn merge(both: &mut RgaAndReference, other: &RgaAndReference) {
    both.text.merge(&other.text);
    for (id, letter) in &other.naive.letters {
        let own = both.naive.letters.entry(*id).or_insert_with(|| letter.clone());
        own.is_deleted |= letter.is_deleted;
    }
}

/// Checks that both texts have the same characters in the same order, and that indices and ids map to each other.
fn agree(both: &RgaAndReference, _: &VisibleUpdates<'_>) -> bool {
    let order: Vec<LetterId> = both.text.ids().map(|(id, _)| id).collect();
    let shown: Vec<LetterId> = both.text.ids().filter(|(_, is_shown)| *is_shown).map(|(id, _)| id).collect();
    let is_placed = |(at, id): (usize, &LetterId)| {
        both.text.id_at(at as u64) == Some(*id) && both.text.index_of(*id) == Some(at as u64)
    };
    order == both.naive.order()
        && both.text.text() == both.naive.text()
        && both.text.len() == shown.len() as u64
        && shown.iter().enumerate().step_by(7).all(is_placed)
}

#[test]
fn it_is_the_walk_through_the_tree() {
    Subject { start: RgaAndReference::default(), update: edit, merge, matches_spec: agree }
        .check()
        .expect("replicas converge on a valid order of letters");
}

/// Merging whole texts relies on this.
#[test]
fn order_and_ids_determine_each_predecessor() {
    let matches_spec = |both: &RgaAndReference, _: &VisibleUpdates<'_>| {
        let mut smaller = Vec::new();
        both.text.letters.runs().all(|run| {
            let after = canonical::nearest_smaller(&mut smaller, run.first);
            smaller.push(LetterRange { first: run.first, length: u64::from(run.length) });
            after == both.naive.letters[&run.first].after
        })
    };
    Subject { start: RgaAndReference::default(), update: edit, merge, matches_spec }
        .check()
        .expect("the nearest smaller name before it");
}

#[test]
fn no_letter_is_lost_or_doubled() {
    let matches_spec = |both: &RgaAndReference, _: &VisibleUpdates<'_>| {
        let ids: Vec<LetterId> = both.text.ids().map(|(id, _)| id).collect();
        let unique: BTreeSet<LetterId> = ids.iter().copied().collect();
        let (all, deleted) = both.text.counts();
        let is_deleted = |id: &LetterId| both.naive.letters[id].is_deleted;
        unique.len() == ids.len()
            && all == both.naive.letters.len() as u64
            && deleted == unique.iter().filter(|id| is_deleted(id)).count() as u64
    };
    let start = RgaAndReference::default();
    Subject { start: start.clone(), update: edit, merge, matches_spec }
        .check()
        .expect("the order of letters is preserved");
    let shared = |both: &mut RgaAndReference, _: NodeId, number: usize, what: u8| edit(both, NodeId(1), number, what);
    let letters = |both: &RgaAndReference, history: &VisibleUpdates<'_>| {
        let typed = |what: u8| [1, 2, 3, 5][usize::from(what % 4)] * if what == 7 { LONG as u64 } else { 1 };
        let sum: u64 =
            history.visible().filter(|(_, update)| update.what < 8).map(|(_, update)| typed(update.what)).sum();
        both.text.counts().0 == sum
    };
    Subject { start: start.clone(), update: edit, merge, matches_spec: letters }
        .check()
        .expect("all that was typed is there");
    let broken = Subject { start, update: shared, merge, matches_spec: letters }.check();
    broken.expect_err("two writers with one name lose letters");
}

/// A text without the ordering rule: of characters with the same predecessor, the last to arrive comes first.
#[derive(Clone, Debug, Default, PartialEq)]
struct UnorderedText {
    row: Vec<(LetterId, Option<LetterId>)>,
    clock: u64,
}

impl UnorderedText {
    fn insert(&mut self, id: LetterId, after: Option<LetterId>) {
        if self.row.iter().all(|(other, _)| *other != id) {
            let at = after.map_or(0, |after| 1 + self.row.iter().position(|(id, _)| *id == after).expect("it is here"));
            self.row.insert(at, (id, after));
            self.clock = self.clock.max(id.count);
        }
    }
}

/// One property, with the ordering rule and without it: all replicas have the same order.
#[test]
fn without_an_order_on_ids_replicas_diverge() {
    let update = |text: &mut UnorderedText, at: NodeId, number: usize, _: u8| {
        let after = (number * 5).checked_rem(text.row.len()).map(|at| text.row[at].0);
        text.insert(LetterId { count: text.clock + 1, actor: at }, after);
    };
    let merge = |text: &mut UnorderedText, other: &UnorderedText| {
        other.row.iter().for_each(|(id, after)| text.insert(*id, *after));
    };
    let matches_spec = |_: &UnorderedText, _: &VisibleUpdates<'_>| true;
    let broken = Subject { start: UnorderedText::default(), update, merge, matches_spec }.check();
    broken.expect_err("each replica has its own order");
    let update = |text: &mut Rga, at: NodeId, number: usize, _: u8| {
        let ids: Vec<LetterId> = text.ids().map(|(id, _)| id).collect();
        let after = (number * 5).checked_rem(ids.len()).map(|at| ids[at]);
        text.insert(text.next_id(at), after, "x").expect("the letter is here");
    };
    let merge = |text: &mut Rga, other: &Rga| drop(text.merge(other));
    Subject { start: Rga::new(), update, merge, matches_spec: |_: &Rga, _: &VisibleUpdates<'_>| true }
        .check()
        .expect("one order");
}

fn id(count: u64, actor: u8) -> LetterId {
    LetterId { count, actor: NodeId(actor) }
}

#[test]
fn a_letter_after_a_deleted_one_stays() {
    let mut here = Rga::new();
    here.insert(id(1, 1), None, "xyz").expect("it begins");
    let mut there = here.clone();
    here.delete(LetterRange { first: id(2, 1), length: 1 }).expect("y is here");
    there.insert(id(4, 2), Some(id(2, 1)), "Q").expect("y is here");
    assert_eq!(here.merge(&there), [MergeNote::Typed { by: NodeId(2), letters: 1 }]);
    assert_eq!(there.merge(&here), [MergeNote::Struck { letters: 1 }]);
    assert_eq!((here.text(), there.text()), ("xQz".to_owned(), "xQz".to_owned()));
    assert_eq!((here.index_of(id(2, 1)), here.id_at(1)), (Some(1), Some(id(4, 2))), "a caret after x stays there");
}

#[test]
fn words_interleave_when_they_are_typed_backwards_and_only_then() {
    let typed = |words: [&str; 2], backwards: bool| {
        let mut both = [Rga::new(), Rga::new()];
        for ((text, word), actor) in both.iter_mut().zip(words).zip([1, 2]) {
            let mut last = None;
            for letter in word.chars() {
                let id = text.next_id(NodeId(actor));
                text.insert(id, last.filter(|_| !backwards), &letter.to_string()).expect("it is here");
                last = Some(id);
            }
        }
        let [mut a, b] = both;
        a.merge(&b);
        a.text()
    };
    assert_eq!(typed(["hello", "WORLD"], false), "WORLDhello");
    assert_eq!(typed(["olleh", "DLROW"], true), "WhOeRlLlDo");
}

#[test]
fn premature_edits_and_invalid_ids_are_rejected() {
    let mut text = Rga::new();
    text.insert(id(3, 1), None, "ab").expect("it begins");
    assert_eq!(text.insert(id(9, 2), Some(id(8, 1)), "c"), Err(RgaError::Missing(id(8, 1))));
    assert_eq!(text.insert(id(4, 0), Some(id(4, 1)), "c"), Err(RgaError::Misnamed(id(4, 0))));
    assert_eq!(text.delete(LetterRange { first: id(4, 1), length: 2 }), Err(RgaError::Missing(id(5, 1))));
    assert_eq!(text.text(), "a", "what was there of it is deleted");
}

#[test]
fn a_patch_says_what_a_text_field_has_to_do() {
    let mut text = Rga::new();
    let patch = |at, removed, inserted: &str| Patch { at, removed, inserted: inserted.to_owned() };
    assert_eq!(text.insert(id(1, 1), None, "abcd"), Ok(vec![patch(0, 0, "abcd")]));
    assert_eq!(text.delete(LetterRange { first: id(2, 1), length: 2 }), Ok(vec![patch(1, 2, "")]));
    assert_eq!(text.delete(LetterRange { first: id(1, 1), length: 3 }), Ok(vec![patch(0, 1, "")]), "two were gone");
    assert_eq!(text.insert(id(5, 2), Some(id(2, 1)), "é"), Ok(vec![patch(0, 0, "é")]));
    assert_eq!(text.insert(id(3, 1), Some(id(2, 1)), "cde"), Ok(vec![patch(2, 0, "e")]), "c and d are known");
    assert_eq!(text.text(), "éde");
}

#[test]
fn it_travels_in_the_longest_runs() {
    let mut text = Rga::new();
    text.insert(id(1, 1), None, &"ab".repeat(500)).expect("it begins");
    // A length; an id of two bytes, a kind, a length of two bytes and a thousand characters.
    assert_eq!(text.wire_size(), 1 + 2 + 1 + 2 + 1_000);
    text.delete(LetterRange { first: id(101, 1), length: 900 }).expect("they are here");
    assert_eq!(text.wire_size(), 1 + (2 + 1 + 1 + 100) + (2 + 1 + 2), "what is deleted costs its name");
    let bytes = postcard::to_vec(&text).expect("it can be written");
    assert_eq!((bytes.len() as u64, postcard::from_bytes::<Rga>(&bytes)), (text.wire_size(), Ok(text.clone())));
    assert_eq!(postcard::from_bytes::<Rga>(&bytes).map(|text| text.next_id(NodeId(1))), Ok(id(1_001, 1)));
    let twice: Vec<u8> = [&[2], &bytes[1..105], &bytes[1..105]].concat();
    assert!(postcard::from_bytes::<Rga>(&twice).is_err(), "no letter is there twice");
}
