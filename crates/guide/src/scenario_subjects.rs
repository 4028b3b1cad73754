//! Arranges scenarios by subject for the lists and menus, and leaves out those that only serve a lesson or a test.

mod tables;

use netsplit_load::LoadScenario;
use netsplit_session::lesson::ScenarioEntry;
use netsplit_session::lesson::editions::is_superseded;

use tables::{LOAD_SUBJECTS, Outline, SUBJECTS, UNLISTED};

/// A subject with its scenarios, which are ordinary ones or load scenarios.
#[derive(Debug)]
pub struct Subject<'a, T> {
    pub title: &'static str,
    /// A few words on what its runs show.
    pub about: &'static str,
    pub sections: Vec<Section<'a, T>>,
}

/// A part of a subject.
#[derive(Debug)]
pub struct Section<'a, T> {
    pub title: &'static str,
    /// Each row has a scenario, followed by those to compare it with. No row is empty.
    pub rows: Vec<Vec<&'a T>>,
}

impl<'a, T> Section<'a, T> {
    /// Its scenarios, in order.
    pub fn scenarios(&self) -> impl Iterator<Item = &'a T> {
        self.rows.iter().flatten().copied()
    }
}

impl<'a, T> Subject<'a, T> {
    /// Its scenarios, in order.
    pub fn scenarios(&self) -> impl Iterator<Item = &'a T> {
        self.sections.iter().flat_map(Section::scenarios)
    }

    /// Keeps the scenarios that pass a test, and the rows and sections that still have any.
    pub fn retain(&mut self, keeps: impl Fn(&T) -> bool) {
        for section in &mut self.sections {
            section.rows.iter_mut().for_each(|row| row.retain(|it| keeps(it)));
            section.rows.retain(|row| !row.is_empty());
        }
        self.sections.retain(|section| !section.rows.is_empty());
    }
}

/// Whether a scenario appears in lists and menus. The others still open under their ids, and the search finds them
/// unless they are superseded.
#[must_use]
pub fn is_listed(id: &str) -> bool {
    !is_superseded(id) && !UNLISTED.split(' ').any(|it| it == id)
}

/// The listed scenarios, each under one subject. Those without a place of their own, such as an author's, come last.
#[must_use]
pub fn by_subject(all: &[ScenarioEntry]) -> Vec<Subject<'_, ScenarioEntry>> {
    let listed = all.iter().filter(|it| is_listed(&it.id));
    arrange(&SUBJECTS, "More scenarios", listed.map(|it| (it.id.as_str(), it)).collect())
}

/// The load scenarios, each under one subject.
#[must_use]
pub fn load_by_subject(all: &[LoadScenario]) -> Vec<Subject<'_, LoadScenario>> {
    arrange(&LOAD_SUBJECTS, "More runs under load", all.iter().map(|it| (it.id.as_str(), it)).collect())
}

/// Fills the outlines with the scenarios that exist, and puts the rest under the title `others`.
fn arrange<'a, T>(outlines: &[Outline], others: &'static str, mut left: Vec<(&str, &'a T)>) -> Vec<Subject<'a, T>> {
    let mut take = |id: &str| left.iter().position(|(own, _)| *own == id).map(|at| left.remove(at).1);
    let mut subjects = Vec::new();
    for Outline { title, about, sections } in outlines {
        let sections = sections.iter().map(|(title, rows)| Section {
            title,
            rows: rows.iter().map(|row| row.split(' ').filter_map(&mut take).collect()).collect(),
        });
        subjects.push(Subject { title, about, sections: sections.collect() });
    }
    let rows = left.into_iter().map(|(_, it)| vec![it]).collect();
    subjects.push(Subject { title: others, about: "", sections: vec![Section { title: "Other subjects", rows }] });
    subjects.iter_mut().for_each(|subject| subject.retain(|_| true));
    subjects.retain(|subject| !subject.sections.is_empty());
    subjects
}
