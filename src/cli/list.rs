//! `netsplit list`: the scenarios and lessons that come with the program.

use std::io::Write;

use netsplit_session::lesson::editions::is_superseded;
use serde::Serialize;

use crate::{Failure, library, output, under_load};

/// The output of `netsplit list`: the built-in scenarios and lessons.
#[derive(Serialize)]
struct List {
    scenarios: Vec<ListEntry>,
    lessons: Vec<ListEntry>,
    load: Vec<ListEntry>,
}

/// A built-in scenario or lesson in the output of `netsplit list`.
#[derive(Serialize)]
struct ListEntry {
    id: String,
    title: String,
    summary: String,
}

/// `netsplit list`: prints the built-in scenarios and lessons, as text or JSON.
pub(super) fn run(is_json: bool) -> Result<bool, Failure> {
    let scenarios = library::scenarios().into_iter();
    let lessons = library::lessons().into_iter();
    let load = under_load::built_in().into_iter();
    let mut list = List {
        load: load.map(|it| ListEntry { id: it.id, title: it.title, summary: it.summary }).collect(),
        scenarios: scenarios.map(|it| ListEntry { id: it.id, title: it.title, summary: it.summary }).collect(),
        lessons: lessons.map(|it| ListEntry { id: it.id, title: it.title, summary: it.summary }).collect(),
    };
    let mut out = output::stdout();
    if is_json {
        serde_json::to_writer(&mut out, &list).map_err(std::io::Error::from)?;
        writeln!(out)?;
    } else {
        list.scenarios.retain(|it| !is_superseded(&it.id));
        write_section(&mut out, "scenarios, for `netsplit run NAME`", &list.scenarios)?;
        writeln!(out)?;
        write_section(&mut out, "load scenarios, for `netsplit run NAME` and `netsplit sweep NAME`", &list.load)?;
        writeln!(out)?;
        write_section(&mut out, "lessons, for `netsplit lesson check NAME`, in the order to take them", &list.lessons)?;
    }
    out.flush()?;
    Ok(true)
}

/// Writes a heading, then each entry's id and title in aligned columns.
fn write_section(out: &mut impl Write, heading: &str, entries: &[ListEntry]) -> std::io::Result<()> {
    writeln!(out, "{heading}")?;
    let width = entries.iter().map(|entry| entry.id.len()).max().unwrap_or(0);
    entries.iter().try_for_each(|ListEntry { id, title, .. }| writeln!(out, "  {id:width$}  {title}"))
}
