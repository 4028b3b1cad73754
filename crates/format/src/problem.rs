//! The problems of a file, and how they are shown: position, source line, caret, nearest name. Knows nothing of what the file
//! means.

use std::fmt;
use std::ops::Range;

use netsplit_sim::base::is_bidi_control;

/// An error found in a parsed file, with its byte range, message and optional hint.
#[derive(Clone, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub struct Problem {
    pub(crate) span: Range<usize>,
    pub(crate) message: String,
    pub(crate) help: Option<String>,
}

/// An error in a parsed file, ready to be shown: with its line, column and source excerpt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnostic {
    /// The line, from 1.
    pub line: usize,
    /// The column, from 1, in characters.
    pub column: usize,
    pub message: String,
    /// A hint, such as the nearest name.
    pub help: Option<String>,
    excerpt: Excerpt,
}

/// All problems of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problems {
    /// The file, as it is named in messages.
    pub file: String,
    /// The problems, sorted by position.
    pub all: Vec<Diagnostic>,
}

/// The most errors that are printed for a file. Further ones are only counted, so as not to flood the terminal.
const SHOWN_MAX: usize = 50;
/// The most characters of a source line that an error message shows.
const EXCERPT_CHARS: usize = 100;

impl Problems {
    /// One problem that has no position in its file.
    #[doc(hidden)]
    #[must_use]
    pub fn of_whole_file(file: &str, message: &str) -> Self {
        Self::new(file, "", vec![Problem { span: 0..0, message: message.to_owned(), help: None }])
    }

    /// Sorts and deduplicates a file's problems, and finds each one's line and column in `source`.
    pub(crate) fn new(file: &str, source: &str, mut problems: Vec<Problem>) -> Self {
        netsplit_sim::base::sort_by_key(&mut problems, |problem| (problem.span.start, problem.span.end));
        problems.dedup();
        let starts = line_starts(source);
        let mut line = SourceLine::new(source, &starts, 0);
        let locate = |problem: Problem| {
            let start = source.floor_char_boundary(problem.span.start);
            let index = starts.partition_point(|&line| line <= start) - 1;
            if index != line.index {
                line = SourceLine::new(source, &starts, index);
            }
            let (column, end) = (line.column(start), line.column(source.floor_char_boundary(problem.span.end)));
            let excerpt = Excerpt::new(&line.chars, column, end.saturating_sub(column));
            Diagnostic { line: index + 1, column: column + 1, message: problem.message, help: problem.help, excerpt }
        };
        Self { file: file.to_owned(), all: problems.into_iter().map(locate).collect() }
    }
}

impl std::error::Error for Problems {}

impl fmt::Display for Problems {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (at, problem) in self.all.iter().take(SHOWN_MAX).enumerate() {
            let blank = if at > 0 { "\n" } else { "" };
            writeln!(f, "{blank}{}:{}:{}: {}", self.file, problem.line, problem.column, problem.message)?;
            problem.excerpt.show(problem.line, f)?;
            if let Some(help) = &problem.help {
                let gutter = problem.line.to_string().len();
                writeln!(f, "{:gutter$} = {help}", "")?;
            }
        }
        match self.all.len().saturating_sub(SHOWN_MAX) {
            0 => Ok(()),
            more => writeln!(f, "\n{}: and {more} more", self.file),
        }
    }
}

/// The byte offset at which each line begins.
fn line_starts(source: &str) -> Vec<usize> {
    std::iter::once(0).chain(source.match_indices('\n').map(|(at, _)| at + 1)).collect()
}

/// A line of the source, decoded once however many problems it has.
struct SourceLine {
    /// Its number, from 0.
    index: usize,
    /// Its characters, each with its byte offset in the source.
    chars: Vec<(usize, char)>,
}

impl SourceLine {
    /// Decodes line `index` (from 0) of `source`. `starts` holds the byte offset at which each line begins.
    fn new(source: &str, starts: &[usize], index: usize) -> Self {
        let text = source[starts[index]..].lines().next().unwrap_or("");
        Self { index, chars: text.char_indices().map(|(at, letter)| (starts[index] + at, letter)).collect() }
    }

    /// How many of its characters come before a byte offset in the source.
    fn column(&self, offset: usize) -> usize {
        self.chars.partition_point(|(at, _)| *at < offset)
    }
}

/// The part of a source line that is shown, and the marked range in it, in characters.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Excerpt {
    text: String,
    caret_column: usize,
    caret_count: usize,
}

impl Excerpt {
    /// An excerpt of `line` with `marked` characters underlined from `column` on. A long line is cut around them.
    fn new(line: &[(usize, char)], column: usize, marked: usize) -> Self {
        let length = line.len();
        // Cut a long line so that the caret is visible, with some of the text after it if there is room.
        let least = (column + 1).saturating_sub(EXCERPT_CHARS);
        let skipped = column.saturating_sub(EXCERPT_CHARS / 2).min(length.saturating_sub(EXCERPT_CHARS)).max(least);
        let (before, after) = (skipped > 0, length > skipped + EXCERPT_CHARS);
        let shown: String =
            line.iter().skip(skipped).take(EXCERPT_CHARS).map(|(_, letter)| printable(*letter)).collect();
        let carets = marked.clamp(1, EXCERPT_CHARS - (column - skipped));
        let (head, tail) = (if before { "... " } else { "" }, if after { " ..." } else { "" });
        Self { text: format!("{head}{shown}{tail}"), caret_column: column - skipped + head.len(), caret_count: carets }
    }

    /// Prints the excerpt as a compiler would: after its `line` number, with carets below the marked range.
    fn show(&self, line: usize, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let gutter = line.to_string().len();
        writeln!(f, "{:gutter$} |", "")?;
        writeln!(f, "{line} | {}", self.text.trim_end())?;
        writeln!(f, "{:gutter$} | {:caret$}{}", "", "", "^".repeat(self.caret_count), caret = self.caret_column)
    }
}

/// Replaces tabs, which would shift the caret, and control characters, with which a file could steer the terminal or
/// reverse the line.
fn printable(character: char) -> char {
    match character {
        '\t' => ' ',
        character if character.is_control() || is_bidi_control(character) => '\u{FFFD}',
        character => character,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(source: &str, span: Range<usize>) -> String {
        let problem = Problem { span, message: "wrong".to_owned(), help: Some("right".to_owned()) };
        Problems::new("a.toml", source, vec![problem]).to_string()
    }

    #[test]
    fn a_problem_shows_its_line_and_a_caret_under_it() {
        let expected = "a.toml:2:5: wrong\n  |\n2 | b = 22\n  |     ^^\n  = right\n";
        assert_eq!(shown("a = 1\nb = 22\n", 10..12), expected);
    }

    #[test]
    fn columns_count_characters_and_spans_end_with_their_line() {
        assert!(shown("é = \"x\"\n", 5..8).starts_with("a.toml:1:5: wrong\n  |\n1 | é = \"x\"\n  |     ^^^\n"));
        assert!(shown("a = [\n1]\n", 4..8).contains("1 | a = [\n  |     ^\n"));
    }

    #[test]
    fn any_place_can_be_shown() {
        for source in ["", "\n", "é", "a\r\n\tb\u{7}", &"x".repeat(500)] {
            for start in 0..=source.len() + 2 {
                for end in start..=(start + 3) {
                    assert!(shown(source, start..end).contains("wrong"));
                }
            }
        }
    }
}
