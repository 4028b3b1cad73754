//! Keeps one mistake in a lesson from causing errors where there is none.
//!
//! A step refers to the nodes, clients, protocol and time that the scenario and the earlier steps have set up. Once one
//! of the keys that set them up is wrong, nothing certain can be said about such references, so only the mistakes that
//! stand on their own are reported.

use std::ops::Range;

use toml::de::{DeTable, DeValue};

use crate::keys::{Form, TomlItem};
use crate::nearest::nearest;
use crate::problem::Problem;

/// The keys of a step that set up its run, in an ordinary lesson.
const SET_UP_RUN: &[&str] = &["run", "change", "nodes", "system", "known", "data", "start_over", "add_node"];
/// The same in a lesson under load.
const SET_UP_LOAD: &[&str] = &["scenario", "start", "until"];
/// The keys whose values don't refer to the run.
const SELF_CONTAINED: &[&str] = &[
    "title", "alt", "notes", "further", "sources", "allow", "hints", "question", "model", "text", "why", "right",
    "label", "say", "panels", "readings", "cue", "for", "limit",
];

/// What is known about the run that a lesson's steps refer to.
pub(super) struct RunKnowledge {
    pub(super) is_under_load: bool,
    /// Whether the scenario and all such keys so far were right.
    pub(super) is_certain: bool,
}

/// Where in a `toml` block a problem is.
struct Place<'t> {
    /// The key that is marked, or the nearest one around the marked value.
    key: &'t str,
    /// The table that has this key.
    table: &'t DeTable<'t>,
    /// The key around that table; empty at the top level.
    parent: &'t str,
    /// Whether the key itself is marked, which means that it doesn't belong there.
    is_stray: bool,
}

impl RunKnowledge {
    /// Removes those of the `problems` of a step's block that may only follow from another mistake.
    pub(super) fn drop_follow_ons(&mut self, block: &DeTable<'_>, problems: &mut Vec<Problem>) {
        let places: Vec<Option<Place<'_>>> = problems.iter().map(|it| find_in_table(block, "", it)).collect();
        // These keys can depend on each other too, so only the first mistake among them is certain.
        let suspects = places.iter().flatten().filter(|place| self.is_certain && self.sets_up_run(place));
        let cause = suspects.min_by_key(|place| !place.is_stray);
        self.is_certain &= cause.is_none();
        let is_kept = |place: &Option<Place<'_>>| match place {
            // The problem is with the whole step. Under load, that may be the time that it inherits.
            None => self.is_certain || !self.is_under_load,
            Some(place) if place.is_stray || cause.is_some_and(|cause| std::ptr::eq(cause, place)) => true,
            Some(place) => {
                (self.is_certain || SELF_CONTAINED.contains(&place.key))
                    && !places.iter().flatten().any(|other| other.is_missing_from(place))
            }
        };
        let mut kept = places.iter().map(is_kept);
        problems.retain(|_| kept.next().unwrap_or(true));
    }

    /// The keys of a step that set up the run.
    fn set_up_keys(&self) -> &'static [&'static str] {
        if self.is_under_load { SET_UP_LOAD } else { SET_UP_RUN }
    }

    /// Whether a mistake at this place may have changed how the run is set up.
    fn sets_up_run(&self, place: &Place<'_>) -> bool {
        if !place.is_stray {
            return self.set_up_keys().contains(&place.key);
        }
        place.parent == "system"
            || nearest(place.key, self.set_up_keys().iter().copied()).is_some()
            || place.table.get(place.key).is_some_and(|unread| self.has_set_up_key(unread))
    }

    /// Whether a key that sets up the run is anywhere within a value.
    fn has_set_up_key(&self, item: &TomlItem<'_>) -> bool {
        match item.get_ref() {
            DeValue::Table(table) => table
                .iter()
                .any(|(key, item)| self.set_up_keys().contains(&key.get_ref().as_ref()) || self.has_set_up_key(item)),
            DeValue::Array(items) => items.iter().any(|item| self.has_set_up_key(item)),
            _ => false,
        }
    }
}

impl Place<'_> {
    /// Whether this is a misspelt header, whose contents the value at `other` therefore lacks.
    fn is_missing_from(&self, other: &Self) -> bool {
        self.is_stray && std::ptr::eq(self.table, other.table) && is_misspelt_header(self.table, self.key, other.key)
    }
}

/// Whether `key` has a list or a table that was probably meant to be part of the key `meant`.
fn is_misspelt_header(table: &DeTable<'_>, key: &str, meant: &str) -> bool {
    let is_nested = table.get(key).is_some_and(|it| it.get_ref().is_array() || it.get_ref().is_table());
    is_nested && key != meant && nearest(key, [meant]).is_some()
}

/// Whether the value of the key `name` lacks an entry because that entry's header is misspelt.
pub(super) fn lacks_misspelt_entry(form: &Form<'_, '_>, name: &str) -> bool {
    form.table().is_some_and(|table| table.keys().any(|key| is_misspelt_header(table, key.get_ref(), name)))
}

/// The innermost place in a table that has the problem. The span of a table with a header is only that header, so every
/// value is searched.
fn find_in_table<'t>(table: &'t DeTable<'t>, parent: &'t str, problem: &Problem) -> Option<Place<'t>> {
    table.iter().find_map(|(spanned, item)| {
        let key: &str = spanned.get_ref();
        let here = |is_stray| Place { key, table, parent, is_stray };
        // A table that only the headers of its parts imply has the span of its key, but only an unknown key has a hint.
        if spanned.span() == problem.span && problem.help.is_some() {
            return Some(here(true));
        }
        // The span of such a table lies within the header of one of its parts.
        if item.get_ref().is_table() && item.span() == problem.span {
            return Some(here(false));
        }
        find_in_value(item, key, problem).or_else(|| holds(item, &problem.span).then(|| here(false)))
    })
}

/// The innermost place in the tables within the value of `key` that has the problem.
fn find_in_value<'t>(item: &'t TomlItem<'t>, key: &'t str, problem: &Problem) -> Option<Place<'t>> {
    match item.get_ref() {
        DeValue::Table(table) => find_in_table(table, key, problem),
        DeValue::Array(items) => items.iter().find_map(|item| find_in_value(item, key, problem)),
        _ => None,
    }
}

/// Whether `span` lies within a value, or within one of its elements.
fn holds(item: &TomlItem<'_>, span: &Range<usize>) -> bool {
    let mut elements = item.get_ref().as_array().into_iter().flat_map(|all| all.iter());
    item.span().start <= span.start && span.end <= item.span().end || elements.any(|it| holds(it, span))
}

/// Reads part of a form, and also returns whether that reported no problem. A rule about several keys can only be
/// checked if each of them is right.
pub(super) fn with_verdict<T>(form: &mut Form<'_, '_>, read: impl FnOnce(&mut Form<'_, '_>) -> T) -> (T, bool) {
    let count = |form: &mut Form<'_, '_>| form.reader().map(|reader| reader.problems.len());
    let before = count(form);
    let value = read(form);
    (value, count(form) == before)
}
