//! The files that authors write: scenarios, lessons and systems.

use crate::frozen::Frozen;
use crate::lesson::Scenario;

pub use netsplit_format::{Diagnostic, Problems, SOURCE_MAX, duration, nearest, schema, tables};

pub mod known;
pub mod lesson;

/// Parses a scenario. `file` is its name in messages; `stem`, if it is known, is what its id must be.
///
/// # Errors
/// All problems of the file, sorted by position; a syntax error is reported alone.
pub fn parse(source: &[u8], file: &str, stem: Option<&str>) -> Result<Scenario, Problems> {
    narrow(&netsplit_format::parse(source, file, stem)?, file)
}

/// The released form of what a file describes, or the problem that the file uses a later feature.
fn narrow<T: Frozen>(parsed: &T::Engine, file: &str) -> Result<T, Problems> {
    T::down(parsed).ok_or_else(|| Problems::of_whole_file(file, crate::frozen::TOO_NEW))
}
