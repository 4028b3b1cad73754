//! Exercises in the notation of textbooks: a line for each client, such as `Alice: W(x)1 @1-9 R(x)2 @10-12`, and lines
//! such as `x = 0` for initial values.

mod parse;
mod print;

use netsplit_check::{Datum, EventLine, EventType};

use self::parse::{Line, TypedOp};
pub use self::print::write;
use super::{LineError, ParsedRecord, Record};

/// How many lines are looked at to recognise an exercise.
const DETECTED_WITHIN: usize = 50;

/// Whether a text starts like an exercise: after any comments and initial values comes a client with an operation.
pub(super) fn is_one(text: &str) -> bool {
    let mut lines = text.lines().take(DETECTED_WITHIN);
    lines
        .find(|line| !matches!(parse::line(line), Ok(Line::Blank | Line::Initial(_))))
        .is_some_and(parse::begins_client)
}

/// The records of an exercise, each with its line. An error is the last item.
pub(super) fn records(text: &str) -> Vec<Result<(usize, ParsedRecord), LineError>> {
    match read(text) {
        Ok(records) => records.into_iter().map(|(line, record)| Ok((line, Some(record)))).collect(),
        Err(error) => vec![Err(error)],
    }
}

fn read(text: &str) -> Result<Vec<(usize, Record)>, LineError> {
    let mut records = Vec::new();
    let mut ops: Vec<(usize, &str, TypedOp)> = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        match parse::line(line).map_err(|what| LineError::at(number, &what))? {
            Line::Blank => {}
            Line::Initial(values) => {
                records.extend(values.into_iter().map(|(key, value)| (number, Record::Initial(key, value))));
            }
            Line::Client(name, typed) => ops.extend(typed.into_iter().map(|op| (number, name, op))),
        }
    }
    let zeros = Vec::from_iter(
        ops.iter().filter(|(.., op)| starts_at_zero(op, &ops)).map(|(line, _, op)| (*line, op.key.clone())),
    );
    // These come after the declared values, which therefore win.
    records.extend(zeros.into_iter().map(|(line, key)| (line, Record::Initial(key, Datum::Int(0)))));
    let is_timed = ops.iter().any(|(.., op)| op.span.is_some());
    if !is_timed {
        records.push((1, Record::Untimed));
    }
    let mut clients: Vec<(&str, f64)> = Vec::new();
    for (line, name, op) in ops {
        let known = clients.iter().position(|(other, _)| *other == name).unwrap_or_else(|| {
            clients.push((name, f64::NEG_INFINITY));
            clients.len() - 1
        });
        let free_from = &mut clients[known].1;
        let (start, end) = match op.span {
            Some(span) => span,
            None if is_timed => return Err(LineError::at(line, UNTIMED_ERROR)),
            None => (free_from.max(0.0) + 1.0, Some(free_from.max(0.0) + 5.0)),
        };
        *free_from = end.unwrap_or(start);
        records.push((line, Record::Operation(Box::new(events(name, op, start, end)))));
    }
    Ok(records)
}

/// Whether an operation reads a 0 that nothing else explains. Textbooks let memory start at 0 without saying so.
fn starts_at_zero(read: &TypedOp, all: &[(usize, &str, TypedOp)]) -> bool {
    let zero = Datum::Int(0);
    let is_neutral = |op: &TypedOp| match (op.function, &op.value) {
        ("read", value) => *value != Datum::Nil,
        ("write", value) => *value != zero,
        ("cas", Datum::List(values)) => values.last() != Some(&zero),
        _ => false,
    };
    read.function == "read" && read.value == zero && all.iter().all(|(.., op)| op.key != read.key || is_neutral(op))
}

const UNTIMED_ERROR: &str =
    "an operation here has no times, and others do: give each one its times, as in `@2-4`, or none";

/// The invocation and the completion of an operation. Without an `end`, it timed out.
fn events(client: &str, op: TypedOp, start: f64, end: Option<f64>) -> [EventLine; 2] {
    let invocation = EventLine {
        process: client.into(),
        kind: EventType::Invoke,
        f: Some(op.function.to_owned()),
        key: Datum::Text(op.key),
        value: op.value,
        client: Datum::Nil,
        absent: false,
        swapped: None,
        error: Datum::Nil,
        time: Datum::Real(start.to_bits()),
        index: Datum::Nil,
    };
    let completion = EventLine {
        kind: if end.is_some() { EventType::Ok } else { EventType::Info },
        absent: invocation.value == Datum::Nil,
        swapped: op.is_mismatch.then_some(false),
        time: Datum::Real(end.unwrap_or(start).to_bits()),
        ..invocation.clone()
    };
    [invocation, completion]
}
