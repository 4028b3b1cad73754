//! The kinds of output, and how to recognise an earlier output of each. When in doubt, a file counts as someone else's.

use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, Read};
use std::path::Path;

use netsplit_load::Setting;
use netsplit_recording::Recording;
use netsplit_session::lesson::packed;
use serde::de::IgnoredAny;

use super::stamp;
use crate::site;

/// Larger files aren't read into memory, and so aren't recognised. Only traces and histories grow beyond this.
const IN_MEMORY_BYTES_MAX: u64 = 400 << 20;
/// Far longer than any line of a trace or a history.
const LINE_BYTES_MAX: u64 = 16 << 20;

/// What a command writes. The numbers go into the stamps of files, so new kinds belong at the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Trace,
    History,
    /// A failure that `find` or `swarm` has found.
    Scenario,
    Sweep,
    Grades,
    Recording,
    Lesson,
    /// The page as one file, or any file of its folder that isn't compiled data.
    Page,
    /// Data for the page: a `.json` file, or its packed copy.
    Compiled,
    /// The picture of a verdict on a history.
    Report,
}

impl Kind {
    pub(super) fn noun(self) -> &'static str {
        match self {
            Self::Trace => "trace",
            Self::History => "history",
            Self::Scenario => "scenario",
            Self::Sweep => "sweep",
            Self::Grades => "table of grades",
            Self::Recording => "recording",
            Self::Lesson => "lesson",
            Self::Page => "page",
            Self::Compiled => "compiled file",
            Self::Report => "report",
        }
    }

    /// Whether people edit such files in ways that only a stamp reveals.
    pub(super) fn needs_stamp(self) -> bool {
        matches!(self, Self::Scenario | Self::Sweep | Self::Grades | Self::Page | Self::Report)
    }

    /// Whether the file `old` is an earlier output of this kind, which the file `new` may replace.
    pub(super) fn is_earlier_output(self, old: &Path, new: &Path) -> io::Result<bool> {
        match self {
            Self::Trace => has_numbered_lines(old, r#"{"rules_switched_off":"#, ["id", "cause", "time_us"]),
            Self::History => has_numbered_lines(old, r#"{"f":"rules-switched-off","#, ["index", "time", "client"]),
            Self::Scenario | Self::Lesson | Self::Report => self.compare(old, new, |_, _| false),
            Self::Sweep => self.compare(old, new, is_sweep),
            Self::Grades => self.compare(old, new, has_only_rows_of),
            Self::Recording => self.compare(old, new, |old, _| Recording::parse(old).is_ok()),
            Self::Page => self.compare(old, new, site::is_earlier_version),
            Self::Compiled => is_compiled(old),
        }
    }

    /// Whether `old` has an intact stamp or the contents of `new`. Failing that, `is_recognised` judges the two texts,
    /// since copies have no stamps, and neither have the files of earlier releases.
    fn compare(self, old: &Path, new: &Path, is_recognised: fn(&str, &str) -> bool) -> io::Result<bool> {
        let (metadata, old, new) = (fs::metadata(old)?, read(old)?, read(new)?);
        let texts = str::from_utf8(&old).ok().zip(str::from_utf8(&new).ok());
        Ok(old == new
            || stamp::is_intact(&metadata, self, &old)
            || texts.is_some_and(|(old, new)| is_recognised(old, new)))
    }
}

/// Reads a file, unless it is too large.
pub(super) fn read(path: &Path) -> io::Result<Vec<u8>> {
    if fs::metadata(path)?.len() > IN_MEMORY_BYTES_MAX {
        return Err(io::ErrorKind::FileTooLarge.into());
    }
    fs::read(path)
}

/// Whether each line is a JSON object that begins with the first two keys and has the third, and the first key counts
/// the lines from 0. The file may start with one line that begins with `preamble`.
fn has_numbered_lines(path: &Path, preamble: &str, [counter, second, later]: [&str; 3]) -> io::Result<bool> {
    let (mut reader, mut line, mut number) = (BufReader::new(File::open(path)?), String::new(), 0_u64);
    let later = format!(",\"{later}\":");
    let mut is_first = true;
    while reader.by_ref().take(LINE_BYTES_MAX).read_line(&mut line)? > 0 {
        let is_record = line.starts_with(&format!("{{\"{counter}\":{number},\"{second}\":")) && line.contains(&later);
        let is_preamble = is_first && line.starts_with(preamble);
        if !(line.ends_with("}\n") && (is_record || is_preamble)) {
            return Ok(false);
        }
        number += u64::from(is_record);
        is_first = false;
        line.clear();
    }
    Ok(true)
}

/// Whether the new table repeats each row of the old one, exactly and in order, so that nothing is lost.
fn has_only_rows_of(old: &str, new: &str) -> bool {
    let mut new_rows = new.split_inclusive('\n');
    old.split_inclusive('\n').all(|row| new_rows.any(|it| it == row))
}

/// Whether a table has only the columns and rows of a sweep. Its settings may differ from those of the `new` one.
fn is_sweep(old: &str, new: &str) -> bool {
    let new_columns: Vec<&str> = new.lines().next().unwrap_or_default().split(',').collect();
    let is_known = |column: &str| {
        let mut keys = ["", "_ms", "_percent"].into_iter().filter_map(|unit| column.strip_suffix(unit));
        new_columns.contains(&column) || keys.any(|key| Setting::named(key).is_some())
    };
    let is_hash = |cell: &str| cell.len() == 16 && cell.bytes().all(|it| it.is_ascii_hexdigit());
    let mut rows = old.split_terminator('\n').map(|row| row.split(',').collect::<Vec<_>>());
    let header = rows.next().unwrap_or_default();
    // A spreadsheet would have saved `TRUE` or `FALSE`.
    let is_valid = |(column, cell): (&&str, &&str)| match *column {
        "sweep" | "hash" => is_hash(cell),
        "unstable" => matches!(*cell, "true" | "false"),
        _ => !cell.starts_with(['=', '"']),
    };
    header.starts_with(&["sweep", "run", "runs"])
        && header.iter().all(|column| is_known(column))
        && rows.all(|row| row.len() == header.len() && header.iter().zip(&row).all(is_valid))
}

/// Whether a file is packed data, or one line of JSON with a packed copy beside it.
fn is_compiled(path: &Path) -> io::Result<bool> {
    let twin = path.with_extension("bin");
    if !twin.is_file() || !packed::is_packed(&read(&twin)?) {
        return Ok(false);
    }
    let is_one_line_of_json =
        |bytes: &[u8]| !bytes.trim_ascii_end().contains(&b'\n') && serde_json::from_slice::<IgnoredAny>(bytes).is_ok();
    Ok(twin == path || is_one_line_of_json(&read(path)?))
}
