//! Conversions for the notes of a merge, which speak of contents whatever the data type; and the union of lists.

use netsplit_sim::data::{MergeNote, Slot};
use netsplit_sim::protocol::{Element, Value};

use super::version::{Content, Written};

pub(super) fn contents_of(notes: Vec<MergeNote<Written>>) -> Vec<MergeNote<Content>> {
    notes.into_iter().map(|note| note.map(|written| written.content)).collect()
}

/// The notes of a merge of texts, which count letters and do not name them.
pub(super) fn letters_of(notes: Vec<MergeNote<char>>) -> Vec<MergeNote<Content>> {
    let shown = |letter: char| Content::Value(Value::Text(letter.to_string().into()));
    notes.into_iter().map(|note| note.map(shown)).collect()
}

/// The note of a merge in a last-writer-wins set: an addition is shown as the element, a removal as such. None where both sides
/// have the element, or lack it.
pub(super) fn stamped_element(note: MergeNote<Slot<Element, ()>>) -> Option<MergeNote<Content>> {
    match &note {
        MergeNote::Took { value } => {
            let element = Content::Value(value_of(value.key.clone()));
            return value.value.is_some().then_some(MergeNote::Added { element });
        }
        MergeNote::Newer { kept, dropped, .. } if kept.value.value == dropped.value.value => return None,
        _ => {}
    }
    Some(note.map(|slot| match slot.value {
        Some(()) => Content::Value(value_of(slot.key)),
        None => Content::Value(Value::Text(format!("{}, removed", plain(&slot.key)).into())),
    }))
}

fn plain(element: &Element) -> String {
    element.to_string().trim_matches('"').to_owned()
}

pub(super) fn value_of(element: Element) -> Value {
    match element {
        Element::Int(number) => Value::Int(number),
        Element::Text(text) => Value::Text(text),
        Element::Bytes(bytes) => Value::Bytes(bytes),
    }
}

/// The union of lists, sorted. A value that is not a list counts as one element.
#[must_use]
pub fn united(values: &[Value]) -> Value {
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
