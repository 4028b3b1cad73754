//! The files of lessons: Markdown, with blocks of TOML.

use super::narrow;
use crate::frozen::Frozen;
use crate::lesson::compiled::drop_later_parts;
use crate::lesson::format::{Diagnostic, Problems};
use crate::lesson::{Lesson, Scenario};

pub use netsplit_format::lesson::{heading_lines, id_in, tables};

/// The scenarios and lessons that a lesson may refer to.
#[derive(Clone, Copy)]
pub struct Library<'l> {
    /// The ids of the scenarios.
    pub scenarios: &'l [String],
    /// The ids of the lessons.
    pub lessons: &'l [String],
    /// Loads a scenario, or says why it cannot be read.
    pub load: &'l dyn Fn(&str) -> Result<Scenario, String>,
}

impl Library<'_> {
    fn with_engine<T>(&self, parse: impl FnOnce(&netsplit_format::lesson::Library<'_>) -> T) -> T {
        let load = |id: &str| (self.load)(id).map(|scenario| scenario.up());
        parse(&netsplit_format::lesson::Library { scenarios: self.scenarios, lessons: self.lessons, load: &load })
    }
}

/// A lesson, with what its file says besides.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct LessonFile {
    pub lesson: Lesson,
    /// The title of the author's own course.
    pub course: Option<String>,
    /// The lesson's place in that course.
    pub position: Option<u16>,
    /// The recommended kinds of step that the lesson lacks.
    pub warnings: Vec<Diagnostic>,
}

/// Parses a lesson by the rules for the built-in ones, which must have a `predict`, a `goal` and a `vary` step. `file`
/// is its name in messages; `stem`, if it is known, is what its id must be.
///
/// # Errors
/// All problems of the file, sorted by position; a syntax error is reported alone.
pub fn parse(source: &[u8], file: &str, stem: Option<&str>, library: &Library<'_>) -> Result<Lesson, Problems> {
    narrow_lesson(library.with_engine(|library| netsplit_format::lesson::parse(source, file, stem, library))?, file)
}

/// Parses an author's own lesson: like `parse`, but a missing kind of step is only a warning.
///
/// # Errors
/// As for `parse`.
pub fn parse_own(source: &[u8], file: &str, stem: Option<&str>, library: &Library<'_>) -> Result<LessonFile, Problems> {
    let read = library.with_engine(|library| netsplit_format::lesson::parse_own(source, file, stem, library))?;
    let lesson = narrow_lesson(read.lesson, file)?;
    Ok(LessonFile { lesson, course: read.course, position: read.position, warnings: read.warnings })
}

fn narrow_lesson(mut lesson: netsplit_session::lesson::Lesson, file: &str) -> Result<Lesson, Problems> {
    drop_later_parts(&mut lesson);
    narrow(&lesson, file)
}
