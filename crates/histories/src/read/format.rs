//! Detects the format of a history by its first event, and finds where an event begins in a line.

use super::{LineError, ParsedRecord, exercise, records::RecordParser, text};
use crate::options::HistoryFormat;

impl HistoryFormat {
    /// Detects the format of a text.
    ///
    /// If the text starts like JSON or EDN, that decides. Otherwise prose, log prefixes or line numbers come before or
    /// between the events, and the first line that contains an event decides.
    pub fn detect(text: &str) -> Self {
        let begins = text.trim_start_matches(|ch| is_blank(ch) || ch == '[');
        let first = begins.chars().next();
        match first {
            None | Some(']') => return Self::Json,
            Some('{') => return Self::detect_from_object(begins),
            Some(';' | '(') => return Self::Edn,
            Some('#') if is_tagged(begins) => return Self::Edn,
            Some(_) if exercise::is_one(text) => return Self::Exercise,
            Some(_) => {}
        }
        let mut other = None;
        let mut at = 0;
        for line in text.split_inclusive('\n') {
            if text::event_in(line).is_some() {
                return Self::Text;
            }
            let object = if line.trim_start().starts_with('{') { Some(0) } else { Self::find_object_start(line) };
            if let Some(begin) = object {
                let format = Self::detect_from_object(text[at + begin..].trim_start());
                // A log can also contain objects that are not events.
                if looks_like_event(&line[begin..]) {
                    return format;
                }
                other = other.or(Some(format));
            }
            at += line.len();
        }
        other.unwrap_or(Self::Text)
    }

    /// The offset of the first JSON object or, failing that, EDN map in a line.
    fn find_object_start(line: &str) -> Option<usize> {
        [Self::Json, Self::Edn].iter().find_map(|format| format.object_start(line))
    }

    /// Detects the format of a text that starts with an object: JSON's keys are strings.
    fn detect_from_object(text: &str) -> Self {
        match text.trim_start_matches(|ch| is_blank(ch) || ch == '{').chars().next() {
            _ if text.starts_with('#') => Self::Edn,
            None | Some('"' | '\u{201c}' | '}') => Self::Json,
            Some(_) => Self::Edn,
        }
    }

    /// The offset of the first object in a line that starts with something else.
    pub(super) fn object_start(self, line: &str) -> Option<usize> {
        let is_begin = |at: &usize| {
            let mut rest = line[*at..].trim_start_matches(['{', ' ', '\t']).chars();
            match self {
                Self::Json => rest.next() == Some('"'),
                Self::Edn => rest.next() == Some(':') && rest.next().is_some_and(char::is_alphabetic),
                Self::Text | Self::Exercise => false,
            }
        };
        let at = line.match_indices('{').map(|(at, _)| at).find(is_begin)?;
        // A record's tag is a part of it.
        let tag = line[..at].rfind('#').filter(|tag| self == Self::Edn && is_tagged(&line[*tag..=at]));
        Some(tag.unwrap_or(at))
    }

    /// The format's name on the command line.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Json => "json",
            Self::Edn => "edn",
            Self::Text => "text",
            Self::Exercise => "exercise",
        }
    }

    /// Parses a text in this format into records, each with its line number.
    pub(super) fn events<'t>(
        self,
        text: &'t str,
    ) -> Box<dyn Iterator<Item = Result<(usize, ParsedRecord), LineError>> + 't> {
        match self {
            Self::Json => Box::new(RecordParser::json(text)),
            Self::Edn => Box::new(RecordParser::edn(text)),
            Self::Text => Box::new(text::Lines::new(text)),
            Self::Exercise => Box::new(exercise::records(text).into_iter()),
        }
    }
}

/// Whether a text begins with a record of EDN, such as `#jepsen.history.PreparedOp{`, or with `#_`.
pub(super) fn is_tagged(text: &str) -> bool {
    let Some(tag) = text.strip_prefix('#') else { return false };
    let rest = tag.trim_start_matches(|ch: char| ch.is_alphanumeric() || matches!(ch, '.' | '-' | '_' | '/'));
    tag.starts_with('_') || (rest.len() < tag.len() && rest.trim_start().starts_with(['{', '[', '(', '#']))
}

/// Whether a line contains the field names of an event or a whole operation, even a malformed one.
pub(super) fn looks_like_event(line: &str) -> bool {
    let line = line.to_ascii_lowercase();
    let has = |name: &str| line.match_indices(name).any(|(at, _)| line[..at].ends_with(['"', ':']));
    line.contains("process") && has("type") || has("outcome") && has("start")
}

/// Whether a character may appear between events: whitespace, a comma, a byte order mark or a record separator.
pub(super) fn is_blank(ch: char) -> bool {
    ch.is_whitespace() || matches!(ch, ',' | '\u{feff}' | '\u{1e}')
}
