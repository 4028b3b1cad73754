//! Parses Clojure's EDN, as far as histories use it. A keyword becomes its name, a set becomes a sorted list, and tags are
//! ignored.

use std::collections::BTreeMap;
use std::sync::Arc;

use netsplit_check::{Datum, EventLine};
use serde::de::{Deserialize, IntoDeserializer};

use super::format::is_blank;
use super::non_event::NonEvent;
use super::records::{EventParseError, ParseErrorKind};
use super::{ParsedRecord, operation};

/// The maximum nesting depth of EDN values. Deeper ones are rejected, as in JSON.
const DEPTH_MAX: u8 = 32;

/// Parses the EDN map at the start of a text as a history event. Also returns its length in bytes.
pub(super) fn parse_object(text: &str) -> Result<(ParsedRecord, usize), EventParseError> {
    let mut reader = EdnParser::new(text);
    reader.skip_tags()?;
    if reader.peek() != Some(b'{') {
        return Err(reader.error("each event is a map"));
    }
    reader.offset += 1;
    let mut fields = Vec::with_capacity(8);
    while !reader.eat_closing(b'}')? {
        let name = reader.parse_key()?;
        reader.skip_whitespace()?;
        fields.push((name, reader.parse_form()?));
    }
    let named = fields.iter().map(|(name, value)| (&**name, value.clone()));
    let what = match EventLine::from_fields(named) {
        Ok(event) => return Ok((Some(event.into()), reader.offset)),
        Err(what) => what.to_string(),
    };
    let names: Vec<&str> = fields.iter().map(|(name, _)| &**name).collect();
    let kind = fields.iter().find_map(|(name, value)| match value {
        Datum::Text(kind) if &**name == "type" => Some(&**kind),
        _ => None,
    });
    match NonEvent::classify(&names, kind) {
        NonEvent::Marker => Ok((None, reader.offset)),
        NonEvent::WholeOperation => Ok((Some(operation::parse(&fields)?), reader.offset)),
        NonEvent::Malformed => Err(EventParseError { at: 0, kind: ParseErrorKind::Data, what }),
    }
}

/// The length of the whitespace, comments and discarded forms at the start of a text.
pub(super) fn whitespace_len(text: &str) -> Result<usize, EventParseError> {
    let mut reader = EdnParser::new(text);
    reader.skip_whitespace()?;
    Ok(reader.offset)
}

/// Parses the value at the start of a text. Also returns the rest.
pub(super) fn parse_value(text: &str) -> Result<(Datum, &str), String> {
    let mut reader = EdnParser::new(text);
    let mut read = || {
        reader.skip_whitespace()?;
        if reader.peek().is_none() { Ok(Datum::Nil) } else { reader.parse_form() }
    };
    let value = read().map_err(|wrong: EventParseError| wrong.what)?;
    Ok((value, &text[reader.offset..]))
}

/// A recursive-descent parser for the subset of Clojure's EDN that Jepsen histories use.
struct EdnParser<'t> {
    text: &'t str,
    offset: usize,
    /// How many forms are open around the current position.
    depth: u8,
}

impl<'t> EdnParser<'t> {
    fn new(text: &'t str) -> Self {
        Self { text, offset: 0, depth: 0 }
    }

    /// The next byte, without consuming it.
    fn peek(&self) -> Option<u8> {
        self.text.as_bytes().get(self.offset).copied()
    }

    /// The text that hasn't been parsed yet.
    fn rest(&self) -> &'t str {
        &self.text[self.offset..]
    }

    /// A parse error at the current offset: truncation at the end of the text, otherwise a syntax error.
    fn error(&self, what: impl Into<String>) -> EventParseError {
        let kind = if self.offset >= self.text.len() { ParseErrorKind::Truncated } else { ParseErrorKind::Syntax };
        EventParseError { at: self.offset, kind, what: what.into() }
    }

    /// Skips whitespace, comments, and the forms that `#_` discards: one for each of them.
    fn skip_whitespace(&mut self) -> Result<(), EventParseError> {
        let mut left_out = 0_usize;
        loop {
            // Most often, there is a single space.
            while matches!(self.peek(), Some(b' ' | b',' | b'\n')) {
                self.offset += 1;
            }
            let rest = self.rest();
            if rest.starts_with(';') {
                self.offset += rest.find('\n').unwrap_or(rest.len());
            } else if rest.starts_with("#_") {
                self.offset += 2;
                left_out += 1;
            } else if rest.starts_with(is_blank) {
                self.offset += rest.len() - rest.trim_start_matches(is_blank).len();
            } else if left_out > 0 {
                self.parse_form()?;
                left_out -= 1;
            } else {
                return Ok(());
            }
        }
    }

    /// Skips the bracket that closes a list, a set or a map, if it comes next. Returns whether it did.
    fn eat_closing(&mut self, closing: u8) -> Result<bool, EventParseError> {
        self.skip_whitespace()?;
        match self.peek() {
            Some(ch) if ch == closing => {
                self.offset += 1;
                Ok(true)
            }
            None => Err(self.error(format!("`{}` is missing", closing as char))),
            Some(b')' | b']' | b'}') => Err(self.error(format!("`{}` is missing before this", closing as char))),
            Some(_) => Ok(false),
        }
    }

    /// Takes everything up to the next space or bracket.
    fn token(&mut self) -> &'t str {
        let rest = self.rest();
        let is_end = |ch: char| is_blank(ch) || matches!(ch, '(' | ')' | '[' | ']' | '{' | '}' | '"' | ';');
        let token = &rest[..rest.find(is_end).unwrap_or(rest.len())];
        self.offset += token.len();
        token
    }

    /// Skips the tag of a record, such as `#jepsen.history.PreparedOp`.
    fn skip_tags(&mut self) -> Result<(), EventParseError> {
        while self.peek() == Some(b'#') && !self.rest().starts_with("#{") {
            self.token();
            self.skip_whitespace()?;
        }
        Ok(())
    }

    /// Parses the key of a map entry.
    fn parse_key(&mut self) -> Result<Arc<str>, EventParseError> {
        match self.parse_form()? {
            Datum::Text(name) => Ok(name),
            other => Ok(other.to_string().into()),
        }
    }

    /// Parses one EDN value of any type, enforcing the nesting limit.
    fn parse_form(&mut self) -> Result<Datum, EventParseError> {
        if self.depth > DEPTH_MAX {
            return Err(self.error(format!("a value is nested more than {DEPTH_MAX} deep")));
        }
        self.depth += 1;
        let form = self.parse_form_inner()?;
        self.depth -= 1;
        Ok(form)
    }

    /// Parses one EDN value by dispatching on its first character, without checking the nesting limit.
    fn parse_form_inner(&mut self) -> Result<Datum, EventParseError> {
        match self.peek() {
            None => Err(self.error("a value is missing")),
            Some(b'"') => self.parse_string(),
            Some(b'[') => self.parse_elements(b']').map(Datum::list),
            Some(b'(') => self.parse_elements(b')').map(Datum::list),
            Some(b'{') => self.parse_map(),
            Some(b'#') => self.parse_tagged(),
            Some(b'\\') => Ok(self.parse_char()),
            Some(b'^') => {
                self.offset += 1;
                self.skip_whitespace()?;
                self.parse_form()?;
                self.skip_whitespace()?;
                self.parse_form()
            }
            Some(b')' | b']' | b'}' | b';') => Err(self.error("a value is missing before this")),
            Some(_) => self.parse_atom(),
        }
    }

    /// Parses the values between the opening bracket at the current offset and the `closing` one.
    fn parse_elements(&mut self, closing: u8) -> Result<Vec<Datum>, EventParseError> {
        self.offset += 1;
        let mut members = Vec::new();
        while !self.eat_closing(closing)? {
            members.push(self.parse_form()?);
        }
        Ok(members)
    }

    /// Parses a map's entries up to its closing brace. Keys become strings, and the last of any duplicates wins.
    fn parse_map(&mut self) -> Result<Datum, EventParseError> {
        let members = self.parse_elements(b'}')?;
        if members.len() % 2 == 1 {
            return Err(self.error("the last key of the preceding map has no value"));
        }
        let name = |name: &Datum| match name {
            Datum::Text(name) => name.clone(),
            other => other.to_string().into(),
        };
        let entries: BTreeMap<Arc<str>, Datum> =
            members.as_chunks().0.iter().map(|[key, value]| (name(key), value.clone())).collect();
        Ok(Datum::Map(entries.into_iter().collect()))
    }

    /// Parses a form that begins with `#`: a set, a regular expression, a symbolic value such as `##NaN`, or a tagged value.
    fn parse_tagged(&mut self) -> Result<Datum, EventParseError> {
        self.offset += 1;
        match self.peek() {
            Some(b'{') => {
                let mut members = self.parse_elements(b'}')?;
                members.sort_unstable();
                Ok(Datum::list(members))
            }
            Some(b'"') => self.parse_string(),
            Some(b'#') => Ok(self.token().into()),
            _ => {
                self.token();
                self.skip_whitespace()?;
                self.parse_form()
            }
        }
    }

    /// Parses a character, such as `\a` or `\newline`.
    fn parse_char(&mut self) -> Datum {
        let begin = self.offset + 1;
        self.offset = begin + self.text[begin..].chars().next().map_or(0, char::len_utf8);
        self.token();
        self.text[begin..self.offset].into()
    }

    /// Parses a string literal, starting at its opening quote, and resolves its escapes.
    fn parse_string(&mut self) -> Result<Datum, EventParseError> {
        self.offset += 1;
        let mut text = String::new();
        loop {
            let rest = self.rest();
            let Some(end) = rest.find(['"', '\\']) else {
                self.offset = self.text.len();
                return Err(self.error("a text does not end"));
            };
            self.offset += end + 1;
            if rest.as_bytes()[end] == b'"' {
                // Most strings contain no escapes.
                return Ok(if text.is_empty() { rest[..end].into() } else { Datum::from(&*(text + &rest[..end])) });
            }
            text.push_str(&rest[..end]);
            text.push(self.parse_escape()?);
        }
    }

    /// Parses what follows the backslash of an escape.
    fn parse_escape(&mut self) -> Result<char, EventParseError> {
        let ch = self.peek();
        let plain = match ch {
            Some(b'n') => '\n',
            Some(b't') => '\t',
            Some(b'r') => '\r',
            Some(b'b') => '\u{8}',
            Some(b'f') => '\u{c}',
            Some(ch @ (b'"' | b'\\' | b'/')) => ch as char,
            Some(b'u') => {
                let digits = self.rest().get(1..5).and_then(|digits| u32::from_str_radix(digits, 16).ok());
                let ch = digits.and_then(char::from_u32);
                self.offset += 5;
                return ch.ok_or_else(|| self.error("`\\u` needs four hex digits"));
            }
            _ => return Err(self.error("invalid escape sequence in a string")),
        };
        self.offset += 1;
        Ok(plain)
    }

    /// Parses a keyword, a number, `nil`, a boolean or a symbol.
    fn parse_atom(&mut self) -> Result<Datum, EventParseError> {
        let begin = self.offset;
        let token = self.token();
        if let Some(name) = token.strip_prefix(':') {
            return Ok(name.trim_start_matches(':').into());
        }
        match token {
            "nil" => return Ok(Datum::Nil),
            "true" => return Ok(Datum::Bool(true)),
            "false" => return Ok(Datum::Bool(false)),
            _ => {}
        }
        // Big integers end in N, exact decimals in M.
        let digits = token.strip_suffix(['N', 'M']).unwrap_or(token);
        let is_number = digits.trim_start_matches(['+', '-']).starts_with(|ch: char| ch.is_ascii_digit());
        if !is_number {
            return Ok(token.into());
        }
        if let Ok(number) = digits.parse::<i128>() {
            return Ok(Datum::Int(number));
        }
        match digits.parse::<f64>() {
            Ok(number) => Datum::deserialize(number.into_deserializer()).map_err(|error: serde::de::value::Error| {
                EventParseError { at: begin, kind: ParseErrorKind::Syntax, what: error.to_string() }
            }),
            // A ratio such as 1/2 is only compared, so its text is enough.
            Err(_) => Ok(token.into()),
        }
    }
}
