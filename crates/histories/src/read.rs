//! Reads the events of a history from a file: decodes it, detects its format, and reports every error with its line.

mod decode;
mod edn;
pub(crate) mod exercise;
mod format;
mod json;
mod non_event;
mod operation;
mod records;
mod text;

use std::sync::Arc;

use netsplit_check::{Datum, EventLine};
use netsplit_recording::Recording;

use super::clock;
use crate::options::{HistoryFormat, Options, TimeUnit};
use crate::remark::Remark;

/// The events of a file, in the order of their lines.
pub struct EventFile {
    pub name: String,
    pub(super) format: HistoryFormat,
    /// Each event with its one-based line number.
    pub(super) events: Vec<(usize, EventLine)>,
    /// How many lines and objects were skipped because they are not events.
    pub(super) skipped_count: usize,
    /// Whether some line holds a whole operation, so that only the timestamps can order the events.
    pub(super) has_whole_operations: bool,
    /// The initial values that an exercise declares.
    pub(super) initial_values: Vec<(Arc<str>, Datum)>,
    /// Whether it is an exercise without times, in which only each client's own order is known.
    pub(super) is_untimed: bool,
    /// When the partition of a recording began and healed, in seconds.
    pub(super) recorded_partition: Option<(f64, f64)>,
    /// What is doubtful about a recording.
    pub warnings: Vec<String>,
}

/// What one record of a file holds.
enum Record {
    Event(Box<EventLine>),
    /// An invocation and its completion.
    Operation(Box<[EventLine; 2]>),
    /// A key with its initial value.
    Initial(Arc<str>, Datum),
    /// Says that the times of the operations are made up, because the exercise has none.
    Untimed,
}

impl From<EventLine> for Record {
    fn from(event: EventLine) -> Self {
        Self::Event(Box::new(event))
    }
}

/// A parsed record, or `None` for something that isn't meant to be one and is skipped.
type ParsedRecord = Option<Record>;

/// An error in a file, with its line.
#[derive(Debug)]
pub(super) struct LineError {
    pub(super) line: usize,
    pub(super) what: Remark,
}

impl LineError {
    pub(super) fn at(line: usize, what: &str) -> Self {
        Self { line, what: what.into() }
    }

    /// An error located at the end of `text`.
    fn after(text: &str, what: &str) -> Self {
        Self::at(text.matches('\n').count() + 1, what)
    }

    /// The error as it is printed, with the file's name.
    pub(super) fn in_file(self, name: &str) -> Remark {
        let line = self.line;
        Remark::default().either(format!("{name}:{line}: "), format!("Line {line} of {name}: ")).then(self.what)
    }
}

impl EventFile {
    /// Reads the bytes of a file. If the options give no format, it is detected from the first event.
    ///
    /// # Errors
    /// When the bytes aren't a history. The error names the file and the line.
    pub fn parse(name: String, bytes: Vec<u8>, options: &Options) -> Result<Self, Remark> {
        let text = decode::decode_text(bytes).map_err(|bad| bad.in_file(&name))?;
        // A recording that is cut off would otherwise pass as a shorter history.
        let recording = Recording::is_one(&text).then(|| Recording::parse(&text));
        let recording = recording.transpose().map_err(|error| format!("{name}: {error}"))?;
        let mut source = Self {
            name,
            format: options.format.unwrap_or_else(|| HistoryFormat::detect(&text)),
            events: Vec::new(),
            skipped_count: 0,
            has_whole_operations: false,
            initial_values: Vec::new(),
            is_untimed: false,
            recorded_partition: recording.as_ref().map(|it| (it.partition, it.heal)),
            warnings: Vec::new(),
        };
        let operations = source.parse_events(&text).map_err(|bad| bad.in_file(&source.name))?;
        if let Some(recording) = recording {
            // Its other lines have been validated, so there is nothing to warn about.
            source.skipped_count = 0;
            source.warnings = recording.warnings;
        }
        let unit = if source.format == HistoryFormat::Exercise { Some(TimeUnit::S) } else { options.time_unit };
        clock::normalize_times(&mut source.events, unit);
        source.has_whole_operations = !operations.is_empty();
        operations.into_iter().try_for_each(|at| source.check_span(at)).map_err(|bad| bad.in_file(&source.name))?;
        Ok(source)
    }

    /// Checks the times of the whole operation whose invocation has this index in `events`.
    fn check_span(&self, at: usize) -> Result<(), LineError> {
        let ((line, invocation), (_, completion)) = (&self.events[at], &self.events[at + 1]);
        match (&invocation.time, &completion.time) {
            (Datum::Int(start), Datum::Int(end)) if start <= end => Ok(()),
            (Datum::Int(_), Datum::Int(_)) => Err(LineError::at(*line, "this operation ends before it starts")),
            _ => Err(LineError::at(*line, "`start` and `end` must each be a number, or a date with a time")),
        }
    }

    /// Parses `text` into this file's events, counting skipped records. Returns the indexes of the invocations that
    /// come from whole operations. Fails if the text has records but no event.
    fn parse_events(&mut self, text: &str) -> Result<Vec<usize>, LineError> {
        let (mut first, mut operations) = (None, Vec::new());
        for found in self.format.events(text) {
            match found? {
                (line, Some(Record::Event(event))) => self.events.push((line, *event)),
                (line, Some(Record::Operation(events))) => {
                    operations.push(self.events.len());
                    self.events.extend(events.map(|event| (line, event)));
                }
                (_, Some(Record::Initial(key, value))) => self.initial_values.push((key, value)),
                (_, Some(Record::Untimed)) => self.is_untimed = true,
                (line, None) => {
                    self.skipped_count += 1;
                    first.get_or_insert(line);
                }
            }
        }
        match first {
            Some(line) if self.events.is_empty() => {
                let is_table = text.lines().nth(line - 1).is_some_and(is_csv_row);
                Err(LineError::at(line, if is_table { CSV_ERROR } else { NO_EVENTS_ERROR }))
            }
            _ => Ok(operations),
        }
    }
}

/// Whether a line looks like a row or the header of an event table, separated by commas or semicolons.
fn is_csv_row(line: &str) -> bool {
    let cells: Vec<String> =
        line.split([',', ';']).map(|cell| cell.trim().trim_matches(['"', ':']).to_ascii_lowercase()).collect();
    let has = |word: &str| cells.iter().any(|cell| cell == word);
    has("process") && has("type") || cells.len() > 2 && ["invoke", "ok", "fail", "info"].into_iter().any(has)
}

/// The error message for a history file that looks like CSV, which is not supported.
const CSV_ERROR: &str = "this is a table with commas or semicolons between its cells: save it with tabs between them, in the order process, \
                     type, f and value";

/// The error message for a history file in which nothing is an event.
const NO_EVENTS_ERROR: &str = "nothing in this file is an event, from this line on: an event is a JSON object or an EDN map with `process`, \
                        `type` (invoke, ok, fail or info), `f` and `value`, or a line such as `0 :invoke :write 1`";
