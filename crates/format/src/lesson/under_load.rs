//! Lessons whose front matter has `[scenarios.NAME]` tables, or a `run` that is such a scenario: their runs are under load.

mod step;

use netsplit_load::lesson::{LOAD_LESSON_FORMAT, LoadLesson, Step};
use netsplit_load::{LoadScenario, link};
use netsplit_session::lesson::StepKeyword;
use toml::de::DeTable;

use super::follow_on::{RunKnowledge, lacks_misspelt_entry, with_verdict};
use super::front::{FrontMatter, about};
use super::outline::outline;
use super::recording::has_run;
use super::{check_steps, read_front_matter, read_steps};
use crate::keys::{FieldKind, TableDef, TomlItem};
use crate::kinds::MapOf;
use crate::load::INLINE_SCENARIO;
use crate::problem::{Diagnostic, Problems};
use crate::reader::FileReader;
use crate::schema_model::{SchemaBuilder, SchemaType};

/// A lesson under load, with what its file says besides.
#[derive(Clone, Debug)]
pub struct LoadLessonFile {
    pub lesson: LoadLesson,
    pub course: Option<String>,
    pub position: Option<u16>,
    /// The recommended kinds of step that the lesson lacks.
    pub warnings: Vec<Diagnostic>,
}

/// What is between the `+++` lines. Each part is read even if the other has mistakes.
struct Header {
    front: Option<FrontMatter>,
    scenarios: Vec<(String, LoadScenario)>,
    are_scenarios_right: bool,
}

const FRONT_MATTER: TableDef<Header> = TableDef {
    name: "front matter under load",
    heading: "the front matter",
    doc: "The TOML between the two `+++` lines at the top of a lesson.",
    form: |form| {
        let is_recorded = has_run(form);
        form.reader().into_iter().for_each(|reader| reader.names.is_recorded = is_recorded);
        let front = about(form);
        if is_recorded {
            let run = form.required("run", RunUnderLoad, "A recorded run under load, which the steps replay.")?;
            return Some(Header { front, scenarios: vec![("run".to_owned(), run)], are_scenarios_right: true });
        }
        let scenarios = MapOf { key: "a scenario", of: INLINE_SCENARIO, max: 8, key_max: 40 };
        let (scenarios, are_valid) =
            with_verdict(form, |form| form.required("scenarios", scenarios, "Its load scenarios, by name."));
        if scenarios.as_ref().is_some_and(Vec::is_empty) {
            form.problem("scenarios", "a lesson needs at least one scenario");
            return None;
        }
        if front.as_ref().is_some_and(|front| !front.seeds.is_empty()) {
            form.problem("seeds", "a lesson under load has no `seeds`: all its homework runs with each scenario's own");
        }
        let are_scenarios_right = are_valid && !lacks_misspelt_entry(form, "scenarios");
        Some(Header { front, scenarios: scenarios?, are_scenarios_right })
    },
};

/// Parses a run under load, as a share link or its fragment holds it.
struct RunUnderLoad;

impl FieldKind for RunUnderLoad {
    type Value = LoadScenario;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<LoadScenario> {
        let text = reader.text(item, "expected a share link, such as \"load1.Ag…\"")?;
        let decoded = link::decode(&format!("#{text}")).unwrap_or(Err(link::LinkError::Damaged));
        decoded.map(|(scenario, _)| scenario).map_err(|error| reader.problem(item.span(), error.to_string())).ok()
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        let doc = "A share link of a run under load, or the part of it from `load1.` on.";
        schema.define_value("recorded run under load", doc, SchemaType::Pattern("load1\\."))
    }
}

/// Whether a file is meant as a lesson under load, even if it has errors.
#[must_use]
pub fn is_load_lesson(source: &[u8]) -> bool {
    let Ok(source) = crate::decode_source(source, "", "lesson") else { return false };
    let front = outline(source).front.map(|at| DeTable::parse_recoverable(&source[at]).0);
    // `[scenarios]` with keys of its own is a misspelt `[scenario]`.
    let scenarios = front.as_ref().and_then(|front| front.get_ref().get("scenarios")?.get_ref().as_table());
    let run = front.as_ref().and_then(|front| front.get_ref().get("run")?.get_ref().as_str());
    scenarios.is_some_and(|all| all.values().all(|scenario| scenario.get_ref().is_table()))
        || run.is_some_and(|run| link::decode(&format!("#{run}")).is_some())
}

/// Parses a lesson under load. `lessons` are the ids that it may name as prerequisites.
///
/// # Errors
/// All problems of the file, sorted by position; a syntax error is reported alone.
pub fn parse(source: &[u8], file: &str, stem: Option<&str>, lessons: &[String]) -> Result<LoadLessonFile, Problems> {
    let source = crate::decode_source(source, file, "lesson")?;
    let (mut outline, mut reader) = (outline(source), FileReader::new(stem));
    reader.names.lessons = lessons.to_vec();
    reader.problems.append(&mut outline.problems);
    let Some(front_at) = outline.front else { return Err(Problems::new(file, source, reader.problems)) };
    let alone = |problem| Problems::new(file, source, vec![problem]);
    let (header, minutes_at) =
        read_front_matter(source, front_at.clone(), &FRONT_MATTER, &mut reader).map_err(alone)?;
    // Without the scenarios, any message about a step might be wrong.
    let Some(Header { front, scenarios, are_scenarios_right }) = header else {
        return Err(Problems::new(file, source, reader.problems));
    };
    let run = RunKnowledge { is_under_load: true, is_certain: are_scenarios_right };
    reader.names.load_scenarios = scenarios.iter().map(|(name, it)| (name.clone(), it.until)).collect();
    let named = |step, id, say| Step { id, say, ..step };
    let steps = read_steps(source, outline.steps, front_at, &mut reader, run, step::table, named).map_err(alone)?;
    let texts: Vec<_> =
        steps.iter().flatten().map(|(heading, step)| (heading.clone(), step.without_scenes())).collect();
    let warnings = check_steps(&texts, front.as_ref().map(|front| front.minutes).zip(minutes_at), &mut reader);
    let Some((front, steps)) = front.zip(steps).filter(|_| reader.problems.is_empty()) else {
        return Err(Problems::new(file, source, reader.problems));
    };
    let (course, position) = (front.course.clone(), front.position);
    let lesson = assemble(front, scenarios, steps.into_iter().map(|(_, step)| step).collect());
    let lesson = LoadLesson { is_recorded: reader.names.is_recorded, ..lesson };
    Ok(LoadLessonFile { lesson, course, position, warnings: Problems::new(file, source, warnings).all })
}

/// Builds the lesson from its parsed parts. The scenarios lose their names and take the lesson's title.
fn assemble(front: FrontMatter, scenarios: Vec<(String, LoadScenario)>, steps: Vec<Step>) -> LoadLesson {
    let FrontMatter { id, title, summary, section, minutes, level, objectives, misconceptions, prereqs, .. } = front;
    let FrontMatter { glossary, sources, topics, takeaways, challenge, .. } = front;
    let scenarios = scenarios.into_iter().map(|(_, it)| LoadScenario { title: title.clone(), ..it }).collect();
    LoadLesson {
        format: LOAD_LESSON_FORMAT,
        id,
        title,
        summary,
        section,
        minutes,
        level,
        objectives,
        misconceptions,
        prereqs,
        glossary,
        sources,
        topics,
        scenarios,
        steps,
        is_recorded: false,
        takeaways,
        challenge,
    }
}

/// Adds the tables that only lessons under load have.
pub(crate) fn describe(schema: &mut SchemaBuilder) {
    INLINE_SCENARIO.describe(schema);
    for table in StepKeyword::ALL.into_iter().filter_map(|(_, word, _)| step::table(word)) {
        table.describe(schema);
    }
}
