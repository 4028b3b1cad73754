//! The files that describe well-known databases.

use super::narrow;
use crate::lesson::KnownSystem;
use crate::lesson::format::Problems;

pub use netsplit_format::known::{FILES, tables};

/// Parses the description of a well-known database, such as Redis. `file` is its name in messages; `stem`, if it is
/// known, is what its id must be.
///
/// # Errors
///
/// All problems of the file, sorted by position; a syntax error is reported alone.
pub fn parse(source: &[u8], file: &str, stem: Option<&str>) -> Result<KnownSystem, Problems> {
    narrow(&netsplit_format::known::parse(source, file, stem)?, file)
}
