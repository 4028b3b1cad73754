//! Parses one line of an exercise. Books differ, so `W(x)1`, `w(x,1)` and `write(x) = 1` all mean the same.

use std::sync::Arc;

use netsplit_check::Datum;

use crate::shorten::shorten;

/// The names of operations, each with the function that a history calls it.
const FUNCTIONS: [(&[&str], &str); 8] = [
    (&["w", "write", "put", "set"], "write"),
    (&["r", "read", "get"], "read"),
    (&["cas"], "cas"),
    (&["add"], "add"),
    (&["append"], "append"),
    (&["del", "delete"], "delete"),
    (&["include"], "include"),
    (&["exclude"], "exclude"),
];

/// The words for an absent value.
pub(super) const NOTHING: [&str; 5] = ["nil", "null", "none", "nothing", "\u{22a5}"];

/// What may stand before a value. Longer signs come first.
const SIGNS: [&str; 7] = ["->", "=>", "\u{2192}", "=", ":", ">", ","];

/// The latest time. Later ones would lose their fractions.
const TIME_MAX: f64 = 1e6;

pub(super) enum Line<'t> {
    Blank,
    Initial(Vec<(Arc<str>, Datum)>),
    Client(&'t str, Vec<TypedOp>),
}

pub(super) struct TypedOp {
    pub(super) function: &'static str,
    pub(super) key: Arc<str>,
    pub(super) value: Datum,
    /// Whether a compare-and-set found another value.
    pub(super) is_mismatch: bool,
    /// Its start, and its end unless it timed out.
    pub(super) span: Option<(f64, Option<f64>)>,
}

/// Whether a line starts with a client's name and one of its operations, whatever follows.
pub(super) fn begins_client(line: &str) -> bool {
    line.split_once(':').is_some_and(|(_, rest)| Cursor(rest).function().is_ok())
}

pub(super) fn line(text: &str) -> Result<Line<'_>, String> {
    let text = text.trim();
    if text.is_empty() || text.starts_with('#') || text.starts_with("```") {
        return Ok(Line::Blank);
    }
    match text.find([':', '=', '(']).map(|at| text.split_at(at)) {
        Some((name, rest)) if rest.starts_with(':') && !name.is_empty() => {
            Ok(Line::Client(name.trim_end(), Cursor(&rest[1..]).list(Cursor::operation)?))
        }
        Some((_, rest)) if rest.starts_with('=') => Cursor(text).list(Cursor::initial_value).map(Line::Initial),
        _ => {
            Err("a line is a client with its operations, such as `Alice: W(x)1`, or an initial value, such as `x = 0`"
                .into())
        }
    }
}

/// What is left of a line.
#[derive(Clone, Copy)]
struct Cursor<'t>(&'t str);

impl<'t> Cursor<'t> {
    /// Skips spaces, and then one of `signs` if it comes next.
    fn eat(&mut self, signs: &[&str]) -> bool {
        self.0 = self.0.trim_start();
        let rest = signs.iter().find_map(|sign| self.0.strip_prefix(sign));
        rest.inspect(|rest| self.0 = rest).is_some()
    }

    fn take_while(&mut self, belongs: impl Fn(char) -> bool) -> &'t str {
        let text = self.0.trim_start();
        let (taken, rest) = text.split_at(text.find(|letter| !belongs(letter)).unwrap_or(text.len()));
        self.0 = rest;
        taken
    }

    fn list<T>(mut self, item: fn(&mut Self) -> Result<T, String>) -> Result<Vec<T>, String> {
        let mut items = Vec::new();
        loop {
            self.eat(&[",", ";"]);
            if self.0.is_empty() {
                return Ok(items);
            }
            items.push(item(&mut self)?);
        }
    }

    fn expected(self, what: &str) -> String {
        match self.0.split_whitespace().next() {
            Some(word) => format!("expected {what}, but found `{}`", shorten(word)),
            None => format!("expected {what} at the end of the line"),
        }
    }

    fn initial_value(&mut self) -> Result<(Arc<str>, Datum), String> {
        let key = self.key()?;
        if !self.eat(&["="]) {
            return Err(self.expected("`=`"));
        }
        Ok((key, self.value()?.ok_or_else(|| self.expected("an initial value"))?))
    }

    /// Reads the name of an operation, with its opening bracket.
    fn function(&mut self) -> Result<&'static str, String> {
        let before = *self;
        let word = self.take_while(char::is_alphabetic).to_lowercase();
        let known = FUNCTIONS.iter().find(|(names, _)| names.contains(&&*word)).filter(|_| self.eat(&["("]));
        known
            .map(|(_, function)| *function)
            .ok_or_else(|| before.expected("an operation such as `W(x)1`, `R(x)1` or `CAS(x)0>1`"))
    }

    fn key(&mut self) -> Result<Arc<str>, String> {
        if let Some(Datum::Text(quoted)) = self.json()? {
            return Ok(quoted);
        }
        let key = self.take_while(|letter| !letter.is_whitespace() && !"(),=".contains(letter));
        if key.is_empty() { Err(self.expected("a key such as `x`")) } else { Ok(key.into()) }
    }

    fn operation(&mut self) -> Result<TypedOp, String> {
        let (function, key) = (self.function()?, self.key()?);
        let mut values = self.values()?;
        if !self.eat(&[")"]) {
            return Err(self.expected("`)`"));
        }
        values.extend(self.values()?);
        let is_mismatch = function == "cas" && self.eat(&["!"]);
        let span = if self.eat(&["@"]) { Some(self.span()?) } else { None };
        let has_timed_out = span.is_some_and(|(_, end)| end.is_none());
        let value = match (function, &*values) {
            ("cas", [_, _]) => Datum::list(values),
            ("cas", _) => {
                return Err(format!("a compare-and-set needs the old and the new value, as in `CAS({key})0>1`"));
            }
            ("delete", []) => Datum::Nil,
            ("delete", _) => return Err(format!("a delete has no value: write `DEL({key})`")),
            ("read", []) if has_timed_out => Datum::Nil,
            (_, [value]) => value.clone(),
            ("read", _) => {
                return Err(format!("a read needs the one value that it got, as in `R({key})1` or `R({key})nil`"));
            }
            _ => return Err(format!("`{function}` needs one value after `({key})`")),
        };
        Ok(TypedOp { function, key, value, is_mismatch, span })
    }

    /// The values up to a closing bracket, the times or the next operation.
    fn values(&mut self) -> Result<Vec<Datum>, String> {
        let mut values = Vec::new();
        loop {
            let mut ahead = *self;
            let has_sign = ahead.eat(&SIGNS);
            let mut word = ahead;
            word.take_while(char::is_alphabetic);
            if word.0.starts_with('(') || !values.is_empty() && !has_sign {
                return Ok(values);
            }
            let Some(value) = ahead.value()? else { return Ok(values) };
            values.push(value);
            *self = ahead;
        }
    }

    /// A quoted text, a list or a map, if one comes next.
    fn json(&mut self) -> Result<Option<Datum>, String> {
        let text = self.0.trim_start();
        if !text.starts_with(['"', '[', '{']) {
            return Ok(None);
        }
        let mut values = serde_json::Deserializer::from_str(text).into_iter::<Datum>();
        let value = values.next().and_then(Result::ok).ok_or_else(|| self.expected("a whole JSON value"))?;
        self.0 = &text[values.byte_offset()..];
        Ok(Some(value))
    }

    fn value(&mut self) -> Result<Option<Datum>, String> {
        if let Some(value) = self.json()? {
            return Ok(Some(value));
        }
        let is_negative = self.eat(&["-", "\u{2212}"]);
        self.eat(&["+"]);
        let word = self.take_while(|letter| letter.is_alphanumeric() || "._\u{22a5}".contains(letter));
        let signed = if is_negative { format!("-{word}") } else { word.to_owned() };
        Ok(match word {
            "" => None,
            _ if NOTHING.contains(&&*word.to_lowercase()) => Some(Datum::Nil),
            _ => Some(serde_json::from_str(&signed).unwrap_or_else(|_| signed.as_str().into())),
        })
    }

    fn span(&mut self) -> Result<(f64, Option<f64>), String> {
        let start = self.time()?;
        if !self.eat(&["-", "\u{2013}", "\u{2014}"]) {
            return Err(self.expected("a start and an end, as in `@2-4`"));
        }
        Ok((start, if self.eat(&["?"]) { None } else { Some(self.time()?) }))
    }

    fn time(&mut self) -> Result<f64, String> {
        let before = *self;
        let time = self.take_while(|letter| letter.is_ascii_digit() || letter == '.').parse().ok();
        time.filter(|time| *time <= TIME_MAX).ok_or_else(|| before.expected("a time from 0 to 1000000"))
    }
}
