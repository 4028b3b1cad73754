//! Parses events that are JSON objects.

use std::collections::BTreeMap;

use netsplit_check::{Datum, EventLine};
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::Deserializer;
use serde_json::error::Category;

use super::non_event::NonEvent;
use super::records::{EventParseError, ParseErrorKind};
use super::{ParsedRecord, Record, operation};

/// Parses the JSON object at the start of a text as a history event. Also returns its length in bytes.
pub(super) fn parse_object(text: &str) -> Result<(ParsedRecord, usize), EventParseError> {
    let mut values = Deserializer::from_str(text).into_iter::<EventLine>();
    match values.next() {
        Some(Ok(event)) => Ok((Some(event.into()), values.byte_offset())),
        Some(Err(error)) if error.is_data() => {
            parse_non_event(text).unwrap_or_else(|| Err(to_parse_error(&error, text)))
        }
        Some(Err(error)) => Err(to_parse_error(&error, text)),
        None => Err(EventParseError { at: 0, kind: ParseErrorKind::Truncated, what: "nothing is there".to_owned() }),
    }
}

/// The fields of interest in a non-event object: its type, and the message field in which loggers wrap their payload.
#[derive(Deserialize)]
struct LogRecord {
    #[serde(rename = "type")]
    kind: Option<String>,
    #[serde(alias = "msg", alias = "message")]
    log: Option<String>,
}

/// Handles a JSON object that is not a history event: reads it as a whole operation, skips it, or extracts an event
/// that a logger wrapped in it.
/// Returns `None` if it looks like a malformed event.
fn parse_non_event(text: &str) -> Option<Result<(ParsedRecord, usize), EventParseError>> {
    let mut values = Deserializer::from_str(text).into_iter::<BTreeMap<String, IgnoredAny>>();
    let fields = values.next()?.ok()?;
    let names: Vec<&str> = fields.keys().map(String::as_str).collect();
    let line = Deserializer::from_str(text).into_iter::<LogRecord>().next().and_then(Result::ok);
    match NonEvent::classify(&names, line.as_ref().and_then(|line| line.kind.as_deref())) {
        NonEvent::Marker => {
            let logged = line.and_then(|line| line.log).and_then(|log| serde_json::from_str::<EventLine>(&log).ok());
            Some(Ok((logged.map(Record::from), values.byte_offset())))
        }
        NonEvent::WholeOperation => {
            Some(match serde_json::from_str::<BTreeMap<String, Datum>>(&text[..values.byte_offset()]) {
                Ok(fields) => {
                    operation::parse(&Vec::from_iter(fields)).map(|record| (Some(record), values.byte_offset()))
                }
                Err(error) => Err(to_parse_error(&error, text)),
            })
        }
        NonEvent::Malformed => None,
    }
}

/// Converts a `serde_json` error to a parse error with a byte offset in `text`, detecting truncated lines.
fn to_parse_error(error: &serde_json::Error, text: &str) -> EventParseError {
    let said = error.to_string();
    let what = said.rsplit_once(" at line ").map_or(&*said, |(what, _)| what).to_owned();
    let line: usize = text.split_inclusive('\n').take(error.line().saturating_sub(1)).map(str::len).sum();
    // The column includes the character that is wrong.
    let at = line + error.column().saturating_sub(1);
    let kind = match error.classify() {
        Category::Eof => return EventParseError { at: text.trim_end().len(), kind: ParseErrorKind::Truncated, what },
        // If a line is cut off, the parser notices it only in the next one.
        Category::Syntax if at > 0 && is_at_record_boundary(text, at) => ParseErrorKind::Truncated,
        Category::Syntax => ParseErrorKind::Syntax,
        Category::Data | Category::Io => ParseErrorKind::Data,
    };
    EventParseError { at, kind, what }
}

/// Whether a line ends at byte offset `at`, or a new line begins another JSON object there.
fn is_at_record_boundary(text: &str, at: usize) -> bool {
    let (before, rest) = text.as_bytes().split_at(at.min(text.len()));
    rest.starts_with(b"\n")
        || rest.starts_with(b"\r\n")
        || before.ends_with(b"\n") && rest.first().is_none_or(|letter| *letter == b'{')
}
