//! Reads a record that holds a whole operation, with its start, end and outcome, as an invocation and a completion.

use netsplit_check::{Datum, EventLine};

use super::Record;
use super::records::{EventParseError, ParseErrorKind};

/// The names that tools give to an operation's start and end times.
pub(super) const START_END_FIELDS: [[&str; 2]; 5] =
    [["call", "return"], ["start", "end"], ["begin", "end"], ["start_time", "end_time"], ["invoked", "returned"]];

pub(super) const CLIENT_FIELDS: [&str; 4] = ["client", "client_id", "clientid", "process"];
pub(super) const OPERATION_FIELDS: [&str; 3] = ["op", "f", "operation"];

/// The fields that mean the same in such a record as in an event.
const SHARED_FIELDS: [&str; 5] = ["key", "value", "absent", "swapped", "error"];

const SHAPE: &str =
    "write it as {\"client\":1,\"op\":\"read\",\"key\":\"x\",\"value\":3,\"start\":0.5,\"end\":0.6,\"outcome\":\"ok\"}";

/// Whether a field has this name, in any case and with or without the colon of a keyword.
pub(super) fn is_named(field: &str, name: &str) -> bool {
    field.trim().trim_start_matches(':').eq_ignore_ascii_case(name)
}

/// Converts the fields of a whole operation.
pub(super) fn parse<N: AsRef<str>>(fields: &[(N, Datum)]) -> Result<Record, EventParseError> {
    let events = events(fields).map_err(|what| EventParseError {
        at: 0,
        kind: ParseErrorKind::Explained,
        what: format!("this is one record for a whole operation, but {what}; {SHAPE}"),
    })?;
    Ok(Record::Operation(Box::new(events)))
}

/// Converts the fields of a record that holds a whole operation into its invocation and completion events.
fn events<N: AsRef<str>>(fields: &[(N, Datum)]) -> Result<[EventLine; 2], String> {
    let field = |name: &str| fields.iter().find(|(field, _)| is_named(field.as_ref(), name)).map(|(_, value)| value);
    let given = |names: &[&str]| names.iter().filter_map(|name| field(name)).find(|value| **value != Datum::Nil);
    let Some(operation) = given(&OPERATION_FIELDS) else {
        let nested =
            " (Porcupine's visualiser and etcd's robustness tests nest it in `Input`, each in a way of its own)";
        return Err(format!("it has no `op`{}", if field("input").is_some() { nested } else { "" }));
    };
    let client = given(&CLIENT_FIELDS).ok_or("it has no `client`")?;
    let outcome = outcome(given(&["outcome", "status"]).ok_or("it has no `outcome`")?)?;
    let start = given(&START_END_FIELDS.map(|[start, _]| start)).ok_or("it has no `start`")?;
    let end = given(&START_END_FIELDS.map(|[_, end]| end)).or((outcome == "info").then_some(start));
    let end = end.ok_or("it has no `end`, which only an unknown outcome may lack")?;
    let event = |kind: &str, time: &Datum| {
        let own =
            [("process", client.clone()), ("f", operation.clone()), ("type", kind.into()), ("time", time.clone())];
        let shared = SHARED_FIELDS.into_iter().filter_map(|name| Some((name, field(name)?.clone())));
        EventLine::from_fields(own.into_iter().chain(shared)).map_err(|what| what.to_string())
    };
    let (invocation, mut completion) = (event("invoke", start)?, event(outcome, end)?);
    // Unlike in Jepsen's events, null isn't a placeholder here: it is what the read returned.
    completion.absent |= field("value") == Some(&Datum::Nil) && field("absent").is_none();
    Ok([invocation, completion])
}

/// The type of the completion for an outcome.
fn outcome(value: &Datum) -> Result<&'static str, String> {
    let kinds = [
        ("ok", "ok"),
        ("fail", "fail"),
        ("failed", "fail"),
        ("unknown", "info"),
        ("info", "info"),
        ("timeout", "info"),
    ];
    let found = kinds.into_iter().find(|(word, _)| matches!(value, Datum::Text(text) if is_named(text, word)));
    found.map(|(_, kind)| kind).ok_or_else(|| format!("its `outcome` is {value}, which must be ok, fail or unknown"))
}
