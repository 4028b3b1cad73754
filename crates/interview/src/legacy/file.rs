//! The files of questions in format 2, and telling them from those in format 1.

mod designs;
pub(super) mod shared;
mod task;

use netsplit_format::document::check_id;
use netsplit_format::keys::{FieldKind, Form, TableDef};
use netsplit_format::kinds::{Flag, Integer, LenientList, List, Text};
use netsplit_format::lesson::text::Prose;
use netsplit_format::schema_model::SchemaBuilder;
use netsplit_format::{Problems, extension_tables, parse_table};

use crate::file::shared::{CARD, ID, IDS, NAME, reject_duplicate_cards};
use crate::file::{POINT, figures};
use crate::legacy::file::shared::{PartialScenario, read_metric_bounds};
use crate::{INTERVIEW_FORMAT, Interview, Passage, QuestionV1, format};
use task::{FOLLOW_UP, OPERATION};

/// A parsed question, in the format version in which it was written.
#[derive(Clone, Debug, PartialEq)]
pub enum ParsedQuestion {
    /// A question in format 1.
    First(QuestionV1),
    /// A question in format 2.
    Second(Interview),
}

impl ParsedQuestion {
    /// The question in format 2, converted if it was written in format 1.
    #[must_use]
    pub fn to_interview(&self) -> Interview {
        match self {
            Self::First(question) => Interview::from(question),
            Self::Second(interview) => interview.clone(),
        }
    }
}

/// Parses a question of format 1 or 2. `file` is its name in messages; `stem`, if it is known, is what its id must be.
///
/// # Errors
/// All problems of the file, sorted by position; a syntax error is reported alone.
pub fn parse(source: &[u8], file: &str, stem: Option<&str>) -> Result<ParsedQuestion, Problems> {
    let text = str::from_utf8(source).unwrap_or_default();
    // If an author uses format 2 keys but forgets the version, report the missing version rather than unknown keys.
    let keys = ["format", "point", "estimate", "exercise"];
    if toml::de::DeTable::parse(text).is_ok_and(|table| keys.iter().any(|key| table.get_ref().contains_key(*key))) {
        parse_table(source, file, "question", stem, &QUESTION, |_, _| Vec::new()).map(ParsedQuestion::Second)
    } else {
        format::parse(source, file, stem).map(ParsedQuestion::First)
    }
}

/// The reference tables of format 2 in `docs/interview-reference.md`: the keys that this format adds to those of
/// scenarios.
#[must_use]
pub fn tables() -> String {
    let mut guide = SchemaBuilder::default();
    QUESTION.describe(&mut guide);
    extension_tables(guide, &[("scenario of a question", "scenario")])
}

/// The top-level table of a format 2 question file.
const QUESTION: TableDef<Interview> =
    TableDef { name: "question", heading: "the question", doc: "The top level of the file.", form: question };

/// Reads a format 2 question file, and builds a scenario for every design that a candidate can choose.
fn question(form: &mut Form<'_, '_>) -> Option<Interview> {
    let version = Integer { min: INTERVIEW_FORMAT, max: INTERVIEW_FORMAT };
    let _ = form.required("format", version, "The version of the format. A file without this key has format 1.");
    let doc = "Its name in links: lower-case words with hyphens. In `assets/interviews`, this is also the file name.";
    let id = form.required("id", Text { min: 1, max: 60 }, doc);
    if let Some(id) = &id {
        check_id(form, id, "toml");
    }
    let title = form.required("title", NAME, "Its display name.");
    let doc = "Whether it is only a table of runs to compare, with nothing to answer.";
    let is_exercise = form.with_default("exercise", Flag, doc, false);
    let prompt = form.required("prompt", Prose { words: 120 }, "What the interviewer says.");
    let (clarify, estimates) = figures::requirements(form);
    let _ = form.optional("scenario", PartialScenario, "The scenario keys that all operations share.");
    let operations =
        form.required("operation", LenientList(List { of: OPERATION, min: 1, max: 4 }), "What the system does.");
    let follow_ups = form.optional(
        "follow_up",
        LenientList(List { of: FOLLOW_UP, min: 1, max: 8 }),
        "What the interviewer asks next.",
    );
    let points = form.optional("point", List { of: POINT, min: 1, max: 14 }, "The rubric.").unwrap_or_default();
    let answer =
        form.required("answer", List { of: PASSAGE, min: 1, max: 20 }, "The model answer, passage by passage.");
    let cards = form.optional("card", List { of: CARD, min: 1, max: 12 }, "Flashcards.").unwrap_or_default();
    reject_duplicate_cards(form, &cards);
    if !is_exercise && form.table().is_some_and(|table| !table.contains_key("point")) {
        form.report_missing("a question needs a rubric: write a `[[point]]`, or `exercise = true`");
    }
    let (operations, follow_ups) = (operations?, follow_ups.unwrap_or_default());
    let (operations, follow_ups) =
        (operations.into_iter().collect::<Option<_>>()?, follow_ups.into_iter().collect::<Option<_>>()?);
    let (decisions, tasks, scenarios) = designs::compile(form, operations, follow_ups)?;
    let (id, title, prompt) = (id?, title?, prompt?);
    let mut it = Interview {
        id,
        title,
        is_exercise,
        prompt,
        clarify,
        estimates,
        decisions,
        tasks,
        points,
        answer: Vec::new(),
        cards,
        scenarios,
    };
    for (at, (mut passage, named)) in answer?.into_iter().enumerate() {
        match named.map(|(task, with)| resolve_run(&it, &task, &with)).transpose() {
            Ok(run) => passage.run = run,
            Err(problem) => form.problem_of_entry("answer", at, Some("run"), problem),
        }
        it.answer.push(passage);
    }
    Some(it)
}

/// Finds the one run of the operation or follow-up `task` whose design has all the alternative ids in `with`.
fn resolve_run(question: &Interview, task: &str, with: &[String]) -> Result<crate::RunId, String> {
    if !question.tasks.iter().any(|it| it.id == task) {
        return Err(format!("no operation or follow-up is called `{task}`"));
    }
    let own = || question.runs().filter(|id| question.tasks[id.task].id == task);
    let has_all = |id: &crate::RunId| with.iter().all(|name| question.design(*id).any(|it| it.id == *name));
    match own().filter(has_all).collect::<Vec<_>>()[..] {
        [id] => Ok(id),
        _ => {
            let example = own().next().map(|id| question.design(id).map(|it| it.id.clone()).collect::<Vec<_>>());
            Err(format!(
                "`with` must name one alternative for each decision of `{task}`, such as {:?}",
                example.unwrap_or_default()
            ))
        }
    }
}

/// A passage of the model answer, with the task id and the alternative ids that identify the run that demonstrates it.
type UnresolvedPassage = (Passage, Option<(String, Vec<String>)>);

/// An `[[answer]]` table: a passage of the model answer, optionally with the run and counts that back it.
const PASSAGE: TableDef<UnresolvedPassage> = TableDef {
    name: "passage of the answer",
    heading: "[[answer]]",
    doc: "A part of the model answer, with the run that shows what it claims.",
    form: |form| {
        let heading = form.optional("heading", NAME, "A heading above it.");
        let say = form.required("say", Prose { words: 160 }, "The text of the passage.");
        let task = form.optional("run", ID, "The operation or follow-up whose run shows it.");
        let with = form.optional("with", IDS, "The design of that run: an alternative of each decision.");
        let counts = read_metric_bounds(form);
        let has_run = form.table().is_some_and(|table| table.contains_key("run"));
        if has_run == counts.is_empty() {
            form.report_missing("a claim needs both a `run` and a count that it shows, such as `twice = 0`");
        }
        Some((Passage { heading, say: say?, run: None, counts }, task.map(|task| (task, with.unwrap_or_default()))))
    },
};
