//! Parses events that are JSON objects or EDN maps: one per line, spread over several lines, or in a list. Skips any
//! prose around them.

use super::format::{is_blank, is_tagged, looks_like_event};
use super::{LineError, ParsedRecord, edn, json};
use crate::options::HistoryFormat;

/// An error from parsing one JSON or EDN event of a history file.
pub(super) struct EventParseError {
    /// Its position in bytes, from the start of the event.
    pub(super) at: usize,
    pub(super) kind: ParseErrorKind,
    pub(super) what: String,
}

/// Why an event in a history file could not be parsed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ParseErrorKind {
    /// The event is cut off.
    Truncated,
    /// The syntax is wrong.
    Syntax,
    /// The syntax is right, but it is not an event.
    Data,
    /// The message is complete as it is.
    Explained,
}

/// A function that parses the JSON object or EDN map at the start of a text, and also returns its length in bytes.
type ReadObject = fn(&str) -> Result<(ParsedRecord, usize), EventParseError>;

/// An iterator over the JSON or EDN events in a text.
pub(super) struct RecordParser<'t> {
    text: &'t str,
    /// The current byte offset, and its line number.
    offset: usize,
    line: usize,
    /// The line where a list begins that is not closed yet.
    open_list_line: Option<usize>,
    /// The end of the object around that list, if there is one.
    wrapper_end: Option<usize>,
    /// The line of the last event; 0 before the first.
    last_event_line: usize,
    format: HistoryFormat,
    read: ReadObject,
    /// The length of what may come before an event: whitespace, and comments if the format has them.
    skip: fn(&str) -> Result<usize, EventParseError>,
}

impl<'t> RecordParser<'t> {
    /// A parser for events that are JSON objects.
    pub(super) fn json(text: &'t str) -> Self {
        let skip = |rest: &str| Ok(rest.len() - rest.trim_start_matches(is_blank).len());
        Self {
            text,
            offset: 0,
            line: 1,
            open_list_line: None,
            wrapper_end: None,
            last_event_line: 0,
            format: HistoryFormat::Json,
            read: json::parse_object,
            skip,
        }
    }

    /// A parser for events that are EDN maps.
    pub(super) fn edn(text: &'t str) -> Self {
        Self { format: HistoryFormat::Edn, read: edn::parse_object, skip: edn::whitespace_len, ..Self::json(text) }
    }

    /// Moves forward by this many bytes, and keeps the line number up to date.
    fn advance(&mut self, bytes: usize) {
        let passed = &self.text.as_bytes()[self.offset..self.offset + bytes];
        self.line += passed.iter().filter(|byte| **byte == b'\n').count();
        self.offset += bytes;
    }

    /// Parses the next record, which may or may not be an event.
    fn next_record(&mut self) -> Result<Option<(usize, ParsedRecord)>, LineError> {
        loop {
            let skipped = (self.skip)(&self.text[self.offset..]).map_err(|wrong| self.locate_error(&wrong))?;
            self.advance(skipped);
            let rest = &self.text[self.offset..];
            match (rest.as_bytes().first(), self.open_list_line) {
                (None, None) => return Ok(None),
                (None, Some(line)) => {
                    return Err(LineError::at(line, "the list that begins here is not closed: the file is cut off"));
                }
                (Some(b'[' | b'('), None) if begins_list(rest) => {
                    self.open_list_line = Some(self.line);
                    self.advance(1);
                }
                (Some(b']' | b')'), Some(_)) => {
                    self.open_list_line = None;
                    let end = self.wrapper_end.take().unwrap_or(self.offset + 1);
                    self.advance(end - self.offset);
                }
                (Some(b']' | b')'), None) => {
                    return Err(LineError::at(
                        self.line,
                        "a list ends here that does not begin in this file: if its start was cut off, complete it, or remove \
                         the bracket",
                    ));
                }
                _ if self.begins_object(rest) => return self.parse_object(),
                _ => {
                    let line = rest.lines().next().unwrap_or(rest);
                    let object = self.format.object_start(line);
                    if object.is_none() && looks_like_event(line) {
                        return Err(self.locate_error(&EventParseError {
                            at: 0,
                            kind: ParseErrorKind::Syntax,
                            what: "an event begins with `{`".to_owned(),
                        }));
                    }
                    let passed = self.line;
                    self.advance(object.unwrap_or(line.len()));
                    if object.is_none() && passed != self.last_event_line {
                        return Ok(Some((passed, None)));
                    }
                }
            }
        }
    }

    /// Whether an object starts here, or something that can only be part of one. Anything else is prose.
    fn begins_object(&self, rest: &str) -> bool {
        match rest.as_bytes().first() {
            Some(b'{' | b'}') => true,
            Some(b'[' | b'(') => begins_list(rest),
            Some(b'#') => self.format == HistoryFormat::Edn && is_tagged(rest),
            _ => false,
        }
    }

    /// Parses the object at the current offset, with its line number. If it wraps the list of events, descends into
    /// that.
    fn parse_object(&mut self) -> Result<Option<(usize, ParsedRecord)>, LineError> {
        let (found, length) = (self.read)(&self.text[self.offset..]).map_err(|wrong| self.locate_error(&wrong))?;
        if found.is_none()
            && self.last_event_line == 0
            && self.open_list_line.is_none()
            && let Some(begin) = self.find_event_list(&self.text[self.offset..self.offset + length])
        {
            self.wrapper_end = Some(self.offset + length);
            self.advance(begin);
            return self.next_record();
        }
        let line = self.line;
        self.advance(length);
        if found.is_some() {
            self.last_event_line = self.line;
        }
        Ok(Some((line, found)))
    }

    /// Where a list of events begins in an object that has the whole history in one of its fields.
    fn find_event_list(&self, object: &str) -> Option<usize> {
        let lists = object.match_indices('[').map(|(at, _)| at).filter(|at| begins_list(&object[*at..]));
        let has_event = |at: &usize| {
            let first = object[at + 1..].trim_start_matches(is_blank);
            matches!((self.read)(first), Ok((Some(_), _)))
        };
        lists.take(LISTS_MAX).find(has_event)
    }

    /// An error with its line and column in the file.
    fn locate_error(&self, wrong: &EventParseError) -> LineError {
        let EventParseError { at, kind, what } = wrong;
        let before = &self.text.as_bytes()[..(self.offset + at).min(self.text.len())];
        let line = self.line + before[self.offset..].iter().filter(|byte| **byte == b'\n').count();
        let column = before.iter().rev().take_while(|byte| **byte != b'\n').count();
        let name = if self.format == HistoryFormat::Edn { "EDN" } else { "JSON" };
        match kind {
            ParseErrorKind::Truncated if line == self.line => LineError::at(
                line,
                &format!(
                    "the line is cut off after column {column} ({what}): complete it, or remove it if the file was cut \
                     off here"
                ),
            ),
            ParseErrorKind::Truncated => LineError::at(
                self.line,
                &format!(
                    "the event that begins here is not whole by line {line} ({what}): complete it, or remove it if the \
                     file was cut off here"
                ),
            ),
            ParseErrorKind::Syntax
                if self.text[self.offset..]
                    .lines()
                    .next()
                    .is_some_and(|line| line.contains(['\u{201c}', '\u{201d}'])) =>
            {
                LineError::at(line, "these are typographic quotes: replace them with \"")
            }
            ParseErrorKind::Syntax => {
                LineError::at(line, &format!("column {}: this is not {name} ({what})", column + 1))
            }
            ParseErrorKind::Data => LineError::at(
                self.line,
                &format!(
                    "this isn't an event ({what}): it needs `process`, `type` (invoke, ok, fail or info), `f` \
                     and `value`"
                ),
            ),
            ParseErrorKind::Explained => LineError::at(self.line, what),
        }
    }
}

/// How many lists in a history file's first object are searched for events, in case it wraps the whole history.
const LISTS_MAX: usize = 64;

/// Whether what begins with a bracket is a list of objects, and not a word in brackets.
fn begins_list(text: &str) -> bool {
    let inner = text[1..].trim_start_matches(is_blank);
    inner.is_empty() || inner.starts_with(['{', ']', ')', '[', '(', ';']) || is_tagged(inner)
}

impl Iterator for RecordParser<'_> {
    type Item = Result<(usize, ParsedRecord), LineError>;

    fn next(&mut self) -> Option<Self::Item> {
        self.next_record().transpose()
    }
}
