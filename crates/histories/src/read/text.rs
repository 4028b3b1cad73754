//! Parses Jepsen's human-readable format, as in `history.txt`: process, type, operation, value and error, one event per
//! line. In a log, each line is prefixed by a time and a logger name, and in text copied from a pager by a line number.

use netsplit_check::{Datum, EventLine};

use super::{LineError, ParsedRecord, edn};

/// The event types of a Jepsen history: an operation's invocation and its three kinds of completion.
const EVENT_TYPES: [&str; 4] = ["invoke", "ok", "fail", "info"];

/// The events of a text, line by line.
pub(super) struct Lines<'t> {
    lines: std::iter::Enumerate<std::str::Lines<'t>>,
}

impl<'t> Lines<'t> {
    pub(super) fn new(text: &'t str) -> Self {
        Self { lines: text.lines().enumerate() }
    }
}

impl Iterator for Lines<'_> {
    type Item = Result<(usize, ParsedRecord), LineError>;

    fn next(&mut self) -> Option<Self::Item> {
        let (at, line) = self.lines.find(|(_, line)| !line.trim().is_empty())?;
        let found = match event_in(line) {
            Some(event) => parse(event).map(|event| Some(event.into())),
            None => Ok(None),
        };
        Some(found.map(|found| (at + 1, found)).map_err(|what| LineError::at(at + 1, &what)))
    }
}

/// The words of a line, each with its position.
fn words(line: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut at = 0;
    std::iter::from_fn(move || {
        let rest = &line[at..];
        let begin = at + rest.len() - rest.trim_start().len();
        let word = &line[begin..];
        let word = &word[..word.find(char::is_whitespace).unwrap_or(word.len())];
        at = begin + word.len();
        (!word.is_empty()).then_some((begin, word))
    })
}

/// The event in a line, starting at its process, or `None` if there is none.
///
/// An event is recognized by its type, preceded by a process. Logs have prose before and between events, so a name only
/// counts as a process if nothing but a line number precedes it.
pub(super) fn event_in(line: &str) -> Option<&str> {
    let mut words = words(line).peekable();
    let (mut at, mut process) = words.next()?;
    let mut is_early = true;
    while let Some((begin, kind)) = words.next() {
        // An object starts here, and it may contain anything.
        if process.starts_with(['{', '"']) || process.contains("{:") {
            return None;
        }
        let is_keyword = kind.starts_with(':');
        let is_type = |word: &str| EVENT_TYPES.iter().any(|known| known.eq_ignore_ascii_case(word));
        let found = match process_start(process) {
            // A line number, followed by the process.
            Some(_) if is_nemesis(kind) => None,
            // Another keyword in the place of the type is a mistake, which is reported when the event is parsed.
            Some(begins) if is_keyword => {
                let goes_on = words.peek().is_some_and(|(_, next)| next.starts_with(':'));
                (is_type(&kind[1..]) || goes_on).then_some(begins)
            }
            Some(begins) => (is_early && is_type(kind)).then_some(begins),
            None if is_early && is_name(process) => {
                (EVENT_TYPES.contains(&kind) || is_keyword && is_type(&kind[1..])).then_some(0)
            }
            None => None,
        };
        if let Some(begins) = found {
            return Some(&line[at + begins..]);
        }
        is_early = is_early && is_number(process.trim_end_matches(['.', ':', ')', '|']));
        (at, process) = (begin, kind);
    }
    None
}

/// Whether the word names Jepsen's nemesis, the process that injects faults.
fn is_nemesis(word: &str) -> bool {
    word.trim_start_matches(':').eq_ignore_ascii_case("nemesis")
}

/// Whether the word is one or more ASCII digits.
fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|ch| ch.is_ascii_digit())
}

/// Whether a word could name a process: only letters, digits, `-`, `_` and `.`, after any leading colons.
fn is_name(word: &str) -> bool {
    word.trim_start_matches(':').chars().all(|ch| ch.is_alphanumeric() || matches!(ch, '-' | '_' | '.'))
}

/// The offset of the process, a number or `nemesis`, in a word that ends with one. Tools such as grep prefix it with
/// the file name and line number, separated by colons.
fn process_start(word: &str) -> Option<usize> {
    if is_nemesis(word) {
        return Some(0);
    }
    let begin = word.rfind([':', '|', '>']).map_or(0, |at| at + 1);
    is_number(&word[begin..]).then_some(begin)
}

/// Parses an event in Jepsen's text format, such as `0 :invoke :write 1`.
fn parse(event: &str) -> Result<EventLine, String> {
    let (process, rest) = split_first_word(event);
    let (kind, rest) = split_first_word(rest);
    let (f, rest) = split_first_word(rest);
    let number = process.parse::<i64>().map_or_else(|_| process.into(), Datum::from);
    let mut fields = vec![("process", number), ("type", kind.into())];
    if is_nemesis(process) {
        // Its value can be anything, and only serves to name the fault.
        fields.extend([("f", f.into()), ("value", rest.trim().into())]);
    } else {
        let (value, error) =
            edn::parse_value(rest).map_err(|what| format!("the value of `{f}` is not EDN ({what})"))?;
        fields.extend([("f", f.into()), ("value", value), ("error", reason(error))]);
    }
    EventLine::from_fields(fields).map_err(|what| {
        format!(
            "this isn't an event ({what}): a line is one JSON object, one EDN map, or process, type, operation \
             and value as in `0 :invoke :write 1`"
        )
    })
}

/// The first word of a text, and the rest.
fn split_first_word(text: &str) -> (&str, &str) {
    let text = text.trim_start();
    text.split_at(text.find(char::is_whitespace).unwrap_or(text.len()))
}

/// Parses the error column that follows an event's value, without a leading colon; `Nil` if it is empty.
fn reason(text: &str) -> Datum {
    match text.trim() {
        "" => Datum::Nil,
        text => text.trim_start_matches(':').into(),
    }
}
