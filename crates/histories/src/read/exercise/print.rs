//! Writes a simulated run's violation of linearizability as an exercise, so that it fits in a link.

use std::collections::BTreeMap;

use netsplit_check::{Datum, Observed, ObservedOp, OpRequest, OpResponse, Setup};

use super::parse::NOTHING;

/// The operations on the key of `violating`, up to its end, as an exercise. Nothing later can undo a violation, and no other
/// key matters. `clients` has the name of each operation's client. Returns `None` for locks and transactions, which the notation lacks.
pub fn write(observed: &Observed, setup: &Setup, violating: usize, clients: &[String]) -> Option<String> {
    let last = observed.ops().get(violating)?;
    let (key, (until, _)) = (last.key.as_ref()?, last.end.as_ref()?);
    let prefix = observed.prefix(until + 1);
    let times = distinct_times(&prefix);
    let name = value_text(&Datum::Text(key.clone()));
    let mut lines: BTreeMap<u64, String> = BTreeMap::new();
    for (op, client) in prefix.ops().iter().zip(clients).filter(|(op, _)| op.key == last.key && !op.has_failed()) {
        let end = op.returned().map_or("?".to_owned(), |end| seconds(times[end]));
        let line = lines.entry(op.session).or_insert_with(|| client.replace([':', '=', '(', '#'], " ") + ":");
        *line += &format!(" {} @{}-{end}", operation(op, &name)?, seconds(times[op.invoked]));
    }
    let initial = setup.data.get(key).or(setup.initial.as_ref()).map(|value| format!("{name} = {}", value_text(value)));
    Some(Vec::from_iter(initial.into_iter().chain(lines.into_values())).join("\n"))
}

/// The time of each event in microseconds. Equal times would mean that operations overlap, so they are moved apart.
fn distinct_times(observed: &Observed) -> Vec<u64> {
    let mut earliest = 0;
    let time = |event: usize| {
        let time = observed.time(event).map_or(earliest, |time| time.0.max(earliest));
        earliest = time + 1;
        time
    };
    (0..observed.len()).map(time).collect()
}

fn seconds(microseconds: u64) -> String {
    let text = format!("{}.{:06}", microseconds / 1_000_000, microseconds % 1_000_000);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

fn operation(op: &ObservedOp, key: &str) -> Option<String> {
    Some(match (&op.ask, op.response()) {
        (OpRequest::Read, Some(OpResponse::Value(value))) => format!("R({key}){}", value_text(value)),
        (OpRequest::Read, None) => format!("R({key})"),
        (OpRequest::Write(value), _) => format!("W({key}){}", value_text(value)),
        (OpRequest::CompareAndSet { expect, value }, response) => {
            let mark = if response == Some(&OpResponse::Mismatch) { "!" } else { "" };
            format!("CAS({key}){}>{}{mark}", value_text(expect), value_text(value))
        }
        (OpRequest::Append(value), _) => format!("APPEND({key}){}", value_text(value)),
        (OpRequest::Add(amount), _) => format!("ADD({key}){amount}"),
        (OpRequest::Delete, _) => format!("DEL({key})"),
        (OpRequest::Include(value), _) => format!("INCLUDE({key}){}", value_text(value)),
        (OpRequest::Exclude(value), _) => format!("EXCLUDE({key}){}", value_text(value)),
        _ => return None,
    })
}

/// A value as a plain word if it would be read back as the same, and otherwise as JSON.
fn value_text(value: &Datum) -> String {
    let is_word = |text: &str| {
        let is_special = NOTHING.contains(&&*text.to_lowercase()) || matches!(text, "true" | "false");
        text.starts_with(char::is_alphabetic) && text.chars().all(char::is_alphanumeric) && !is_special
    };
    match value {
        Datum::Nil => "nil".to_owned(),
        Datum::Text(text) if is_word(text) => text.to_string(),
        _ => json(value),
    }
}

/// A value as JSON. The playground uses this, and shouldn't have to load a library for it.
fn json(value: &Datum) -> String {
    let quoted = |text: &str| {
        let escape = |letter: char| match letter {
            '"' | '\\' => format!("\\{letter}"),
            '\0'..' ' => format!("\\u{:04x}", u32::from(letter)),
            _ => letter.to_string(),
        };
        format!("\"{}\"", text.chars().map(escape).collect::<String>())
    };
    match value {
        Datum::Nil => "null".to_owned(),
        Datum::Text(text) => quoted(text),
        Datum::List(list) => format!("[{}]", Vec::from_iter(list.iter().map(json)).join(",")),
        Datum::Map(entries) => {
            let entries = entries.iter().map(|(name, value)| format!("{}:{}", quoted(name), json(value)));
            format!("{{{}}}", Vec::from_iter(entries).join(","))
        }
        Datum::Bool(_) | Datum::Int(_) | Datum::Real(_) => value.to_string(),
    }
}
