//! Finds homework in a text that has been through editors, mail programs and course systems, and compares its readable
//! summary with its code. A difference counts as an edit only where the summary is still perfectly legible.

use super::Homework;
use super::file::{HomeworkFile, HomeworkFileError, KEY, LESSON, NAME, QUOTE, WRITTEN};

/// A parsed homework file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Submission {
    /// The homework in its encoded data.
    pub homework: Homework,
    /// The name in the readable summary, if it differs from the encoded one.
    pub other_name: Option<String>,
    /// Whether the rest of the summary contradicts the encoded data.
    pub is_edited: bool,
}

impl Submission {
    /// Parses a file, tolerating changed line breaks and text that mail programs or editors added around it. The
    /// encoded data alone is enough.
    ///
    /// # Errors
    /// When it has no encoded data that can be decoded.
    pub fn read(text: &str) -> Result<Self, HomeworkFileError> {
        let FoundHomework { file, other_name, summary } =
            FoundHomework::all_in(text).pop().unwrap_or(Err(HomeworkFileError::Foreign))?;
        Ok(Self { homework: file.homework, other_name, is_edited: summary == SummaryCheck::Contradicts })
    }
}

/// How a file's readable summary compares with its code.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SummaryCheck {
    /// It says the same, or there is none.
    Agrees,
    /// It differs in a way that a conversion or an added comment could explain.
    Unclear,
    /// Every line is well formed, and one says something that the code doesn't.
    Contradicts,
}

/// One piece of homework in a submitted text.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FoundHomework {
    /// What its code says.
    pub file: HomeworkFile,
    /// The name in the summary, if it differs from the encoded one.
    pub other_name: Option<String>,
    pub summary: SummaryCheck,
}

impl FoundHomework {
    /// Every piece of homework in a text, in order, or why its code can't be decoded. Empty if there is none.
    #[must_use]
    pub fn all_in(text: &str) -> Vec<Result<Self, HomeworkFileError>> {
        let (mut found, mut doubtful) = (Vec::new(), None);
        let (mut summary_start, mut code_start) = (0, 0);
        for (before, code) in text.split(KEY).zip(text.split(KEY).skip(1)) {
            let key_start = code_start + before.len();
            code_start = key_start + KEY.len();
            let lead = unquoted(before.rsplit('\n').next().unwrap_or_default());
            let read = HomeworkFile::decode(code).map(|file| Self::new(file, &text[summary_start..key_start]));
            // The homework's own address has the parameter `homework=1`.
            let is_address = lead.ends_with(['?', '&', ';']) && read.is_err();
            if lead.is_empty() || read.is_ok() && !lead.starts_with(QUOTE) {
                found.push(read);
                summary_start = code_start;
            } else if !is_address {
                doubtful = Some(read);
            }
        }
        if found.is_empty() { doubtful.into_iter().collect() } else { found }
    }

    /// Compares a decoded file with the text above its code.
    fn new(file: HomeworkFile, above: &str) -> Self {
        let expected = file.summary();
        let is_same = !above.contains(LESSON) || letters(above).ends_with(&letters(&expected));
        let lines: Vec<&str> = above.lines().map(unquoted).filter(|line| !line.is_empty()).collect();
        let start = lines.iter().rposition(|line| is_lesson_line(line));
        let other_name = start.and_then(|start| lines[..start].last()?.strip_prefix(NAME)).map(str::trim);
        let other_name = other_name.filter(|name| !could_be(name, &file.homework.name)).map(str::to_owned);
        let summary = match start {
            _ if is_same => SummaryCheck::Agrees,
            Some(start) if contradicts(&lines[start..], &expected) => SummaryCheck::Contradicts,
            _ => SummaryCheck::Unclear,
        };
        Self { file, other_name, summary }
    }
}

/// A line without the spaces and the marks of a quoted mail around it.
fn unquoted(line: &str) -> &str {
    line.trim_start_matches(|letter: char| letter.is_whitespace() || letter == '>').trim_end()
}

/// What survives any change of encoding, spacing and punctuation.
fn letters(text: &str) -> String {
    text.chars().filter(char::is_ascii_alphanumeric).collect()
}

/// Whether `written` is `name`, apart from spacing and the characters that an editor couldn't represent.
fn could_be(written: &str, name: &str) -> bool {
    let solid = |text: &str| text.replace(|letter: char| letter.is_whitespace() || letter == '>', "");
    solid(written) == solid(name) || !name.is_ascii() && written.contains(['\u{fffd}', '?'])
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether a line has the form `Lesson: ID, seed 7`.
fn is_lesson_line(line: &str) -> bool {
    let parts = line.strip_prefix(LESSON).and_then(|rest| rest.split_once(", seed "));
    parts.is_some_and(|(_, seed)| is_number(seed))
}

/// Whether a line has the form `ID: 7 s`, followed only by the kind of phrases that a summary has.
fn is_step_line(line: &str) -> bool {
    const PHRASES: [&str; 4] = ["answer ", "hints ", "solution shown", "reached by "];
    let Some((step, rest)) = line.split_once(": ") else { return false };
    let is_plain = |text: &str, marks: &str| text.chars().all(|it| it.is_ascii_alphanumeric() || marks.contains(it));
    let mut parts = rest.split("; ");
    is_plain(step, "-_")
        && parts.next().and_then(|time| time.strip_suffix(" s")).is_some_and(is_number)
        && parts.all(|part| is_plain(part, " ,") && PHRASES.iter().any(|phrase| part.starts_with(phrase)))
}

/// Whether a summary, from its lesson's line on, is well formed and has a line that `expected` doesn't. Written
/// answers are left out, since editors correct their spelling.
fn contradicts(lines: &[&str], expected: &str) -> bool {
    let end = lines.iter().position(|line| line.starts_with(WRITTEN)).unwrap_or(lines.len());
    let mut expected: Vec<String> = expected.lines().map(letters).collect();
    expected.sort();
    lines[1..end].iter().all(|line| is_step_line(line))
        && lines[..end].iter().any(|line| expected.binary_search(&letters(line)).is_err())
}
