//! `netsplit list`: the scenarios and lessons that come with the program.

use std::io::Write;

use netsplit_guide::scenario_subjects::{by_subject, is_listed, load_by_subject};
use netsplit_load::LoadScenario;
use netsplit_session::lesson::ScenarioEntry;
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

impl ListEntry {
    fn of(it: &ScenarioEntry) -> Self {
        Self { id: it.id.clone(), title: it.title.clone(), summary: it.summary.clone() }
    }

    fn under_load(it: &LoadScenario) -> Self {
        Self { id: it.id.clone(), title: it.title.clone(), summary: it.summary.clone() }
    }
}

/// `netsplit list`: prints the built-in scenarios and lessons, as text or JSON. The text has the unlisted scenarios only
/// if it `shows_all`.
pub(super) fn run(shows_all: bool, is_json: bool) -> Result<bool, Failure> {
    let (scenarios, load) = (library::scenarios(), under_load::built_in());
    let lessons = library::lessons().into_iter();
    let lessons = lessons.map(|it| ListEntry { id: it.id, title: it.title, summary: it.summary }).collect();
    let mut out = output::stdout();
    if is_json {
        let scenarios = scenarios.iter().map(ListEntry::of).collect();
        let list = List { scenarios, lessons, load: load.iter().map(ListEntry::under_load).collect() };
        serde_json::to_writer(&mut out, &list).map_err(std::io::Error::from)?;
        writeln!(out)?;
    } else {
        write_scenarios(&mut out, &scenarios, shows_all)?;
        writeln!(out, "\nload scenarios, for `netsplit run NAME` and `netsplit sweep NAME`")?;
        for subject in load_by_subject(&load) {
            let entries: Vec<_> = subject.scenarios().map(ListEntry::under_load).collect();
            write_section(&mut out, subject.title, &entries)?;
        }
        write_section(&mut out, "lessons, for `netsplit lesson check NAME`, in the order to take them", &lessons)?;
    }
    out.flush()?;
    Ok(true)
}

/// Writes the listed scenarios by subject, and then the unlisted ones or their number.
fn write_scenarios(out: &mut impl Write, all: &[ScenarioEntry], shows_all: bool) -> std::io::Result<()> {
    writeln!(out, "scenarios, for `netsplit run NAME`")?;
    for subject in by_subject(all) {
        write_section(out, subject.title, &subject.scenarios().map(ListEntry::of).collect::<Vec<_>>())?;
    }
    let unlisted = all.iter().filter(|it| !is_listed(&it.id) && !is_superseded(&it.id));
    if shows_all {
        write_section(out, "For lessons and tests", &unlisted.map(ListEntry::of).collect::<Vec<_>>())
    } else {
        writeln!(out, "\n`netsplit list --all` adds {} that only serve a lesson or a test.", unlisted.count())
    }
}

/// Writes an empty line and a heading, then each entry's id and title in aligned columns.
fn write_section(out: &mut impl Write, heading: &str, entries: &[ListEntry]) -> std::io::Result<()> {
    writeln!(out, "\n{heading}")?;
    let width = entries.iter().map(|entry| entry.id.len()).max().unwrap_or(0);
    entries.iter().try_for_each(|ListEntry { id, title, .. }| writeln!(out, "  {id:width$}  {title}"))
}
