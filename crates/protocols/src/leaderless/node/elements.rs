//! Converts each data type's merge notes into notes about `VersionContent`, and computes the union of lists.

use netsplit_sim::data::{MergeNote, Slot};
use netsplit_sim::protocol::{Element, Value};

use super::version::{SiblingValue, VersionContent};

/// Strips the write times from the reports of what a merge of siblings did, leaving each version's value or tombstone.
pub(super) fn to_content_notes(notes: Vec<MergeNote<SiblingValue>>) -> Vec<MergeNote<VersionContent>> {
    notes.into_iter().map(|note| note.map(|written| written.content)).collect()
}

/// Converts the reports of what a merge of two texts did, which count characters rather than list them, to the form all
/// data types share.
pub(super) fn text_to_content_notes(notes: Vec<MergeNote<char>>) -> Vec<MergeNote<VersionContent>> {
    let shown = |letter: char| VersionContent::Value(Value::Text(letter.to_string().into()));
    notes.into_iter().map(|note| note.map(shown)).collect()
}

/// Converts a report of what a merge did to a last-writer-wins set, showing an addition as the element and a removal as
/// "element, removed". `None` if both sides agree on whether the element is present.
pub(super) fn lww_set_to_content_note(note: MergeNote<Slot<Element, ()>>) -> Option<MergeNote<VersionContent>> {
    match &note {
        MergeNote::Took { value } => {
            let element = VersionContent::Value(element_to_value(value.key.clone()));
            return value.value.is_some().then_some(MergeNote::Added { element });
        }
        MergeNote::Newer { kept, dropped, .. } if kept.value.value == dropped.value.value => return None,
        _ => {}
    }
    Some(note.map(|slot| match slot.value {
        Some(()) => VersionContent::Value(element_to_value(slot.key)),
        None => VersionContent::Value(Value::Text(format!("{}, removed", unquoted(&slot.key)).into())),
    }))
}

/// A set element as display text, without the quotation marks around a string.
fn unquoted(element: &Element) -> String {
    element.to_string().trim_matches('"').to_owned()
}

pub(super) fn element_to_value(element: Element) -> Value {
    match element {
        Element::Int(number) => Value::Int(number),
        Element::Text(text) => Value::Text(text),
        Element::Bytes(bytes) => Value::Bytes(bytes),
    }
}

/// The union of lists, sorted. A value that is not a list counts as one element.
#[must_use]
pub fn union_of_lists(values: &[Value]) -> Value {
    let mut all: Vec<Element> = Vec::new();
    for value in values {
        match value {
            Value::List(list) => all.extend(list.iter().cloned()),
            Value::Int(number) => all.push(Element::Int(*number)),
            Value::Text(text) => all.push(Element::Text(text.clone())),
            Value::Bytes(bytes) => all.push(Element::Bytes(bytes.clone())),
        }
    }
    netsplit_sim::base::sort(&mut all);
    all.dedup();
    Value::List(all)
}
