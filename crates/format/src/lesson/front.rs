//! The front matter: a lesson's subject, audience, duration and scenario.

use std::ops::Range;

use netsplit_session::lesson::text::TextSpan;
use netsplit_session::lesson::{Citation, GlossaryEntry, Level, Scenario, Section, Topic};

use super::follow_on::{lacks_misspelt_entry, with_verdict};
use super::recording::{RunSpec, has_run, run_spec};
use super::text::Paragraph;
use crate::document::{check_id, is_id, scenario_body};
use crate::keys::{FieldKind, Form, TableDef, TomlItem};
use crate::kinds::{Integer, Keywords, List, MapOf, Text};
use crate::locate::problems_of;
use crate::nearest::help;
use crate::reader::FileReader;
use crate::schema_model::{SchemaBuilder, SchemaType};

/// What is between a lesson's `+++` lines. Each part is read even if the other has mistakes.
pub(super) struct Header {
    pub(super) front: Option<FrontMatter>,
    pub(super) scenario: Option<ScenarioSpec>,
    pub(super) is_scenario_right: bool,
}

/// What a lesson says about itself: its id, title, audience, objectives and sources.
pub(super) struct FrontMatter {
    pub(super) id: String,
    pub(super) title: String,
    pub(super) summary: String,
    pub(super) section: Section,
    pub(super) course: Option<String>,
    pub(super) position: Option<u16>,
    pub(super) minutes: u8,
    pub(super) level: Level,
    pub(super) objectives: Vec<Vec<TextSpan>>,
    pub(super) misconceptions: Vec<Vec<TextSpan>>,
    pub(super) prereqs: Vec<String>,
    pub(super) glossary: Vec<GlossaryEntry>,
    pub(super) sources: Vec<Citation>,
    pub(super) topics: Vec<Topic>,
    pub(super) seeds: Vec<u32>,
    pub(super) takeaways: Vec<Vec<TextSpan>>,
    pub(super) challenge: Option<String>,
}

/// The scenario of a lesson: a reference by id, an inline definition, or that of a recorded run.
pub(super) enum ScenarioSpec {
    Named(String, Range<usize>),
    Inline(Box<Scenario>),
    Recorded(Box<RunSpec>),
}

/// The TOML table between the two `+++` lines at the top of a lesson file.
pub(super) const FRONT_MATTER: TableDef<Header> = TableDef {
    name: "front matter",
    heading: "the front matter",
    doc: "The TOML between the two `+++` lines at the top of a lesson.",
    form: |form| {
        let is_recorded = has_run(form);
        form.reader().into_iter().for_each(|reader| reader.names.is_recorded = is_recorded);
        let front = about(form);
        let (scenario, is_scenario_right) = with_verdict(form, scenario_or_run);
        (is_recorded || form.table()?.get("scenario").is_some()).then_some(Header {
            front,
            scenario,
            is_scenario_right,
        })
    },
};

/// Reads the lesson's `scenario`, or the `run` that takes its place.
fn scenario_or_run(form: &mut Form<'_, '_>) -> Option<ScenarioSpec> {
    let doc = "Its scenario: the id of one in `assets/scenarios`, or an inline scenario.";
    let scenario = required_unless_recorded(form, "scenario", ScenarioSpecKind, doc);
    let doc = "In place of `scenario`: a recorded run, which the steps replay. `objectives`, `misconceptions` and \
               `sources` are then optional.";
    let run = run_spec(form, doc).map(|run| ScenarioSpec::Recorded(Box::new(run)));
    for key in ["scenario", "seeds"] {
        if has_run(form) && form.table().is_some_and(|table| table.get(key).is_some()) {
            form.problem(key, format!("a recorded `run` has its own scenario and seed, so remove `{key}`"));
        }
    }
    run.or(scenario)
}

/// Reads a key that only a lesson with a recorded run may leave out.
fn required_unless_recorded<K: FieldKind>(
    form: &mut Form<'_, '_>,
    name: &'static str,
    kind: K,
    doc: &'static str,
) -> Option<K::Value> {
    match form.reader().is_some_and(|reader| reader.names.is_recorded) {
        true => form.optional(name, kind, doc),
        false => form.required(name, kind, doc),
    }
}

/// Reads the keys of a lesson's front matter, except its scenario.
pub(super) fn about(form: &mut Form<'_, '_>) -> Option<FrontMatter> {
    let doc = "Its name in links: lower-case words with hyphens. In `assets/lessons` it must match the file name.";
    let id = form.required("id", Text { min: 1, max: 60 }, doc);
    if let Some(id) = &id {
        check_id(form, id, "md");
    }
    let title = form.required("title", Text { min: 1, max: 80 }, "Its display name.");
    let summary = form.required("summary", Text { min: 1, max: 400 }, "What it is about, in a sentence or two.");
    let (course, position) = course_and_position(form);
    let doc = "Its subject, which orders lessons of the same level that have no `position`.";
    let section = form.optional("section", SECTIONS, doc).unwrap_or(Section::I);
    let doc = "How long it takes: at least the time to read it at 200 words a minute, and to do its steps.";
    let minutes = form.required("minutes", Integer { min: 1, max: 60 }, doc);
    let level = form.required("level", LEVELS, "The intended audience.");
    let doc = "The lecture topics it suits, which teachers use to find it.";
    let topics = form.optional("topics", List { of: TOPICS, min: 1, max: 3 }, doc).unwrap_or_default();
    let doc = "Further seeds, for [homework](teaching.md#homework). `check` proves the lesson with each, and `netsplit lesson seeds` finds them.";
    let seeds = List { of: Integer { min: 0, max: u32::MAX }, min: 1, max: SEEDS_MAX };
    let seeds = form.optional("seeds", seeds, doc).unwrap_or_default();
    let lines = |max| List { of: Paragraph { words: 30 }, min: 1, max };
    let objectives = required_unless_recorded(form, "objectives", lines(5), "What the learner can do afterwards.");
    let doc = "Common misconceptions that the lesson corrects.";
    let misconceptions = required_unless_recorded(form, "misconceptions", lines(5), doc);
    let (takeaways, challenge) = ending(form);
    let prereqs = List { of: LessonId, min: 0, max: 5 };
    let prereqs = form.optional("prereqs", prereqs, "Prerequisite lessons, by id.").unwrap_or_default();
    if id.as_ref().is_some_and(|id| prereqs.contains(id)) {
        form.problem("prereqs", "a lesson can't be its own prerequisite");
    }
    let glossary = MapOf { key: "a word", of: Paragraph { words: 40 }, max: 12, key_max: 40 };
    let glossary = form.optional("glossary", glossary, "The terms it introduces, with their definitions.");
    let sources = List { of: SOURCE, min: 1, max: 10 };
    let sources =
        required_unless_recorded(form, "sources", sources, "The papers and manuals it's based on.").unwrap_or_default();
    if !lacks_misspelt_entry(form, "sources")
        && let Some(reader) = form.reader()
    {
        reader.names.sources = sources.iter().map(|(id, _)| id.clone()).collect();
    }
    let glossary = glossary.unwrap_or_default().into_iter();
    Some(FrontMatter {
        id: id?,
        title: title?,
        summary: summary?,
        section,
        course,
        position,
        minutes: minutes?,
        level: level?,
        objectives: objectives.unwrap_or_default(),
        misconceptions: misconceptions.unwrap_or_default(),
        prereqs,
        glossary: glossary.map(|(word, meaning)| GlossaryEntry { word, meaning }).collect(),
        sources: sources.into_iter().map(|(_, source)| source).collect(),
        topics,
        seeds,
        takeaways,
        challenge,
    })
}

/// Reads the keys of the summary that follows the last step.
fn ending(form: &mut Form<'_, '_>) -> (Vec<Vec<TextSpan>>, Option<String>) {
    let doc = "True statements to remember, for the summary at the end. Without them, it lists the `objectives`.";
    let takeaways = form.optional("takeaways", List { of: Paragraph { words: 25 }, min: 1, max: 3 }, doc);
    let doc = "The id of the [challenge](challenges.md) that the summary offers.";
    let challenge = form.optional("challenge", Text { min: 1, max: 60 }, doc);
    if challenge.as_ref().is_some_and(|id| !is_id(id)) {
        form.problem("challenge", "this is not a valid challenge id");
    }
    (takeaways.unwrap_or_default(), challenge)
}

/// Reads the keys that place a lesson in the author's own course.
fn course_and_position(form: &mut Form<'_, '_>) -> (Option<String>, Option<u16>) {
    let doc = "The title of your course, or of a part of it. It heads a section at the top of the list of lessons.";
    let course = form.optional("course", Text { min: 1, max: 80 }, doc);
    let doc = "Its place in the `course`: lower numbers come first, and lessons without one last.";
    let position = form.optional("position", Integer { min: 1, max: 9_999 }, doc);
    if position.is_some() && form.table().is_some_and(|table| table.get("course").is_none()) {
        form.report_missing("`position` is a place in a course, so the lesson needs a `course` too");
    }
    (course, position)
}

/// The keywords for the sections of the lesson catalogue.
const SECTIONS: Keywords<Section> = Keywords { what: "a section", words: &Section::ALL };
/// The most extra random seeds that a lesson may list for homework.
const SEEDS_MAX: usize = 200;
/// The keywords for the lecture topics by which teachers find a lesson.
const TOPICS: Keywords<Topic> = Keywords { what: "a topic", words: &Topic::ALL };
/// The keywords for the level of a lesson's audience.
const LEVELS: Keywords<Level> = Keywords { what: "a level", words: &Level::ALL };

/// One entry of a lesson's `sources`: a citation's id, title and URL.
const SOURCE: TableDef<(String, Citation)> = TableDef {
    name: "source",
    heading: "a source",
    doc: "Something to read.",
    form: |form| {
        let id = form.required("id", Text { min: 1, max: 30 }, "Its name within the lesson.");
        let title = form.required("title", Text { min: 1, max: 200 }, "Author, title and year.");
        let url = form.optional(
            "url",
            Text { min: 1, max: 300 },
            "Its URL, starting with `https://`. A step that cites `?page=recording&system=ID` shows that recording.",
        );
        if url.as_ref().is_some_and(|url| !url.starts_with("https://") && !url.starts_with("?page=recording&")) {
            form.problem("url", "the URL must start with `https://`");
        }
        Some((id?, Citation { title: title?, url }))
    },
};

/// The id of a lesson that exists.
#[derive(Clone, Copy)]
struct LessonId;

impl FieldKind for LessonId {
    type Value = String;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<String> {
        let id = reader.text(item, "expected a lesson id")?;
        if !reader.names.lessons.iter().any(|lesson| lesson == id) {
            let help = help(id, reader.names.lessons.iter().map(String::as_str)).unwrap_or_default();
            reader.problem_with_help(item.span(), format!("there is no lesson `{}`", FileReader::shorten(id)), help);
        }
        Some(id.to_owned())
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        schema.define_value("lesson id", "The id of a lesson.", SchemaType::Text { min: 1, max: 60 })
    }
}

/// Parses a lesson's `scenario` key: the id of one, such as `"minority-cut"`, or a table with a whole one.
struct ScenarioSpecKind;

/// The `[scenario]` table: a scenario written directly in a lesson's front matter.
const INLINE: TableDef<Scenario> = TableDef {
    name: "scenario of a lesson",
    heading: "[scenario]",
    doc: "An inline scenario: the keys of a scenario file except `id`, `title` and `summary`.",
    form: scenario_body,
};

impl FieldKind for ScenarioSpecKind {
    type Value = ScenarioSpec;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<ScenarioSpec> {
        if let Some(table) = item.get_ref().as_table() {
            let before = reader.problems.len();
            let scenario = INLINE.read(item, reader)?;
            if reader.problems.len() == before {
                reader.problems.extend(problems_of(&scenario, table, &item.span()));
            }
            return Some(ScenarioSpec::Inline(Box::new(scenario)));
        }
        let id = reader.text(item, "expected a scenario id or an inline scenario")?;
        if !is_id(id) {
            reader.problem(item.span(), "this is not a valid scenario id");
            return None;
        }
        Some(ScenarioSpec::Named(id.to_owned(), item.span()))
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        SchemaType::Either(vec![SchemaType::Text { min: 1, max: 60 }, INLINE.describe(schema)])
    }
}
