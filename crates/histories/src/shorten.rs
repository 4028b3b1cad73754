//! Shortens long values and lists, so that a verdict stays readable.

use std::collections::BTreeMap;

use netsplit_check::{Datum, SetMember};

/// How many characters a long text keeps at its start and at its end.
const KEPT: (usize, usize) = (90, 30);

/// The most elements, or runs of numbers, that a list names.
const NAMED_MAX: usize = 10;

/// The text, or its start and its end if it is long. In a list, the cut falls between two elements.
pub(super) fn shorten(text: &str) -> String {
    let offsets: Vec<usize> = text.char_indices().map(|(at, _)| at).collect();
    if offsets.len() <= 2 * KEPT.0 {
        return text.to_owned();
    }
    let (start, end) = (&text[..offsets[KEPT.0]], &text[offsets[offsets.len() - KEPT.1]..]);
    let start = start.rfind(", ").map_or(start, |at| &start[..at + 2]);
    let end = end.find(", ").map_or(end, |at| &end[at..]);
    format!("{start}...{end}")
}

/// Names some keys, and counts the rest.
pub(super) fn name_keys(keys: &[&str]) -> String {
    let named: Vec<String> = keys.iter().take(NAMED_MAX).map(|key| shorten(key)).collect();
    match keys.len() - named.len() {
        0 => named.join(", "),
        more => format!("{}, and {more} more", named.join(", ")),
    }
}

/// Names a count for each key: "3 in x, 1 in y".
pub(super) fn name_counts(counts: &BTreeMap<&str, usize>) -> String {
    let named: Vec<String> =
        counts.iter().take(NAMED_MAX).map(|(key, count)| format!("{count} in {}", shorten(key))).collect();
    match counts.values().skip(NAMED_MAX).sum::<usize>() {
        0 => named.join(", "),
        more => format!("{}, and {more} more", named.join(", ")),
    }
}

/// Names the elements of sets, with runs of whole numbers as ranges: "7, 150 to 153".
pub(super) fn name_members<'m>(members: impl Iterator<Item = &'m SetMember>) -> String {
    let mut members: Vec<&SetMember> = members.collect();
    members.sort();
    let is_next = |(key, one): &&SetMember, (next_key, next): &&SetMember| {
        key == next_key
            && matches!((one, next), (Datum::Int(one), Datum::Int(next)) if one.checked_add(1) == Some(*next))
    };
    let runs: Vec<&[&SetMember]> = members.chunk_by(is_next).collect();
    let name = |run: &&[&SetMember]| {
        let ((key, first), (_, last)) = (run[0], run[run.len() - 1]);
        let values = if run.len() == 1 { shorten(&first.to_string()) } else { format!("{first} to {last}") };
        key.as_ref().map_or(values.clone(), |key| format!("{values} in {key}"))
    };
    let named: Vec<String> = runs.iter().take(NAMED_MAX).map(name).collect();
    match runs.iter().skip(NAMED_MAX).map(|run| run.len()).sum::<usize>() {
        0 => named.join(", "),
        more => format!("{}, and {more} more", named.join(", ")),
    }
}

/// How many characters a text keeps at its start and at its end in a picture or a sentence.
const KEPT_IN_BRIEF: (usize, usize) = (8, 15);

/// The text, or its start and its end if it is too long for a picture. Appends differ at the end, so more of that is kept.
pub(super) fn brief(text: &str) -> String {
    let mut starts = text.char_indices().map(|(at, _)| at);
    match (starts.nth(KEPT_IN_BRIEF.0), starts.nth_back(KEPT_IN_BRIEF.1 - 1)) {
        (Some(start), Some(end)) => format!("{}\u{2026}{}", &text[..start], &text[end..]),
        _ => text.to_owned(),
    }
}

/// A value for a picture or a sentence. A single word needs no quotes.
pub(super) fn brief_value(value: &Datum) -> String {
    let is_word = |text: &str| {
        text.starts_with(char::is_alphabetic)
            && text.chars().all(char::is_alphanumeric)
            && !matches!(text, "nothing" | "true" | "false")
    };
    match value {
        Datum::Text(text) if is_word(text) => brief(text),
        _ => brief(&value.to_string()),
    }
}
