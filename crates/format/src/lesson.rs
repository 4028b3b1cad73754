//! The authors' format for lessons: parses Markdown with embedded TOML into a [`Lesson`]. As strict as the format for scenarios:
//! reports all problems at once, with their positions. Does not check whether the lesson's claims hold; a proof does that.

mod cost;
mod evidence;
mod follow_on;
mod front;
mod outline;
mod recording;
mod rules;
mod script;
mod step;
#[doc(hidden)]
pub mod text;
#[doc(hidden)]
pub mod under_load;

use std::ops::Range;

use netsplit_session::lesson::text::{Block, before_and_after, words};
use netsplit_session::lesson::{LESSON_FORMAT, Lesson, LessonStep, Recording, Scenario, StepKeyword};
use netsplit_sim::base::NodeId;
use netsplit_sim::sim::Command;
use toml::de::DeTable;

use self::follow_on::RunKnowledge;
use self::front::{FRONT_MATTER, FrontMatter, Header, ScenarioSpec};
use self::outline::{RawStep, outline};
use self::text::check_words;
use super::document::is_id;
use super::keys::{FieldKind, TableDef};
use super::nearest::help;
use super::problem::{Diagnostic, Problem, Problems};
use super::reader::FileReader;
use super::schema_model::SchemaBuilder;
use super::{extension_tables, syntax_problem};

/// The most steps in a lesson.
const STEPS_MAX: usize = 40;
/// The same in a lesson that replays a run, where each of a walkthrough's 30 stops may have a prediction.
const RECORDED_STEPS_MAX: usize = 64;

/// The scenarios and lessons that a lesson may refer to.
#[derive(Clone, Copy)]
pub struct Library<'l> {
    /// The ids of the scenarios.
    pub scenarios: &'l [String],
    /// The ids of the lessons.
    pub lessons: &'l [String],
    /// Loads a scenario, or says why it cannot be read.
    pub load: &'l dyn Fn(&str) -> Result<Scenario, String>,
}

/// A lesson, with what its file says besides.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct LessonFile {
    pub lesson: Lesson,
    /// The title of the author's own course.
    pub course: Option<String>,
    /// The lesson's place in that course.
    pub position: Option<u16>,
    /// The recommended kinds of step that the lesson lacks.
    pub warnings: Vec<Diagnostic>,
}

/// Parses a lesson by the rules for the built-in ones, which must have a `predict`, a `goal` and a `vary` step. `file`
/// is its name in messages; `stem`, if it is known, is what its id must be.
///
/// # Errors
/// All problems of the file, sorted by position; a syntax error is reported alone.
pub fn parse(source: &[u8], file: &str, stem: Option<&str>, library: &Library<'_>) -> Result<Lesson, Problems> {
    read(source, file, stem, library, true).map(|file| file.lesson)
}

/// Parses an author's own lesson: like [`parse`], but a missing kind of step is only a warning.
///
/// # Errors
/// As for [`parse`].
pub fn parse_own(source: &[u8], file: &str, stem: Option<&str>, library: &Library<'_>) -> Result<LessonFile, Problems> {
    read(source, file, stem, library, false)
}

/// Parses a lesson. If `is_strict`, warnings are errors.
fn read(
    source: &[u8],
    file: &str,
    stem: Option<&str>,
    library: &Library<'_>,
    is_strict: bool,
) -> Result<LessonFile, Problems> {
    let source = super::decode_source(source, file, "lesson")?;
    let mut outline = outline(source);
    let mut reader = FileReader::new(stem);
    reader.names.lessons = library.lessons.to_vec();
    reader.problems.append(&mut outline.problems);
    let Some(front_at) = outline.front else { return Err(Problems::new(file, source, reader.problems)) };
    let alone = |problem| Problems::new(file, source, vec![problem]);
    let (header, minutes_at) =
        read_front_matter(source, front_at.clone(), &FRONT_MATTER, &mut reader).map_err(alone)?;
    // Without a `scenario`, it may be meant as a lesson under load, whose steps have other keys.
    let Some(Header { front, scenario, is_scenario_right }) = header else {
        return Err(Problems::new(file, source, reader.problems));
    };
    let is_named = matches!(scenario, Some(ScenarioSpec::Named(..)));
    let resolved = scenario.and_then(|spec| resolve_scenario(spec, front.as_ref(), library, &mut reader));
    let (scenario, recording) = resolved.map_or((None, None), |(scenario, recording)| (Some(scenario), recording));
    let run = RunKnowledge { is_under_load: false, is_certain: is_scenario_right && scenario.is_some() };
    if scenario.as_ref().is_some_and(|scenario| scenario.stores.is_some()) {
        reader.problem(front_at.clone(), "this scenario has several stores, but a lesson supports only one");
    }
    if recording.is_none() {
        register_names(scenario.as_ref(), &mut reader);
    }
    reader.names.has_borrowed_clients = is_named;
    let (table, named) = (|word| Some(step::table(word)), |step, id, say| LessonStep { id, say, ..step });
    let steps = read_steps(source, outline.steps, front_at, &mut reader, run, table, named).map_err(alone)?;
    let steps = steps.unwrap_or_default();
    let minutes = front.as_ref().map(|front| front.minutes).zip(minutes_at);
    let mut warnings = check_steps(&steps, minutes, &mut reader);
    if is_strict {
        reader.problems.append(&mut warnings);
    }
    let steps = steps.into_iter().map(|(_, step)| step).collect();
    match (front, scenario) {
        (Some(front), Some(scenario)) if reader.problems.is_empty() => Ok(LessonFile {
            course: front.course.clone(),
            position: front.position,
            warnings: Problems::new(file, source, warnings).all,
            lesson: Lesson { recording, ..lesson(front, scenario, steps) },
        }),
        _ => Err(Problems::new(file, source, reader.problems)),
    }
}

/// Steps, each with the position of its heading.
type LocatedSteps<S> = Vec<(Range<usize>, S)>;

/// Reads all steps with the `table` of their kind, and gives each its id and text. `Ok(None)` if one of them can't be built.
fn read_steps<S>(
    source: &str,
    parts: Vec<RawStep>,
    front_at: Range<usize>,
    reader: &mut FileReader,
    mut run: RunKnowledge,
    table: fn(StepKeyword) -> Option<TableDef<S>>,
    named: fn(S, String, Vec<Block>) -> S,
) -> Result<Option<LocatedSteps<S>>, Problem> {
    let (count, mut steps) = (parts.len(), Vec::new());
    let limit = if reader.names.is_recorded { RECORDED_STEPS_MAX } else { STEPS_MAX };
    if count > limit {
        reader.problem(parts[limit].heading.clone(), format!("too many steps: the limit is {limit}"));
    }
    for part in parts.into_iter().take(limit) {
        let (heading, id, say) = (part.heading.clone(), part.id.clone(), part.text.clone());
        steps.extend(read_step(source, part, reader, &mut run, table)?.map(|step| (heading, named(step, id, say))));
    }
    if count == 0 {
        reader.problem(front_at, "this lesson has no steps: start one with `## step-id {kind}`");
    }
    Ok((steps.len() == count).then_some(steps))
}

/// Checks the rules for a lesson as a whole, and returns the warnings.
fn check_steps(
    steps: &[(Range<usize>, LessonStep)],
    minutes: Option<(u8, Range<usize>)>,
    reader: &mut FileReader,
) -> Vec<Problem> {
    rules::check(steps, minutes, reader);
    if reader.names.is_recorded { Vec::new() } else { rules::missing_kinds(steps) }
}

/// The line of each step's heading, by the step's id: where to report that its proof fails.
#[must_use]
pub fn heading_lines(source: &str) -> Vec<(String, usize)> {
    let line = |at: usize| source[..at].matches('\n').count() + 1;
    outline(source).steps.into_iter().map(|part| (part.id, line(part.heading.start))).collect()
}

/// The id in the front matter of a lesson, if that can be parsed.
#[must_use]
pub fn id_in(source: &[u8]) -> Option<String> {
    let source = str::from_utf8(source).ok()?;
    let front = DeTable::parse(&source[outline(source).front?]).ok()?;
    front.get_ref().get("id")?.get_ref().as_str().map(str::to_owned)
}

/// The tables of `docs/lesson-reference.md`: what the format for lessons adds to that for scenarios.
#[must_use]
pub fn tables() -> String {
    let mut schema = SchemaBuilder::default();
    FRONT_MATTER.describe(&mut schema);
    for (_, word, _) in StepKeyword::ALL {
        step::table(word).describe(&mut schema);
    }
    extension_tables(
        schema,
        &[("scenario of a lesson", "scenario"), ("raft change", "raft"), ("network change", "network")],
    )
}

/// Parses the byte range `piece` of a lesson file as TOML, and passes it to `read`. A syntax error ends the parsing of
/// the whole file.
fn with_toml<T>(source: &str, piece: &Range<usize>, read: impl FnOnce(&DeTable<'_>) -> T) -> Result<T, Problem> {
    // Pad with spaces, so that all positions are those in the file.
    let padded = " ".repeat(piece.start) + &source[piece.clone()];
    let document = DeTable::parse(&padded).map_err(|error| syntax_problem(&error, &padded))?;
    Ok(read(document.get_ref()))
}

/// Reads the front matter at `piece` as `table`. Also returns the position of its `minutes` key, if any.
fn read_front_matter<T>(
    source: &str,
    piece: Range<usize>,
    table: &TableDef<T>,
    reader: &mut FileReader,
) -> Result<(Option<T>, Option<Range<usize>>), Problem> {
    with_toml(source, &piece.clone(), |front| {
        (table.read_table(front, piece, reader), front.get("minutes").map(toml::Spanned::span))
    })
}

/// The lesson's scenario: the one in its front matter, the one loaded by id, or that of its recording, which it then
/// returns too. Reports an unknown or unreadable one.
fn resolve_scenario(
    spec: ScenarioSpec,
    front: Option<&FrontMatter>,
    library: &Library<'_>,
    reader: &mut FileReader,
) -> Option<(Scenario, Option<Box<Recording>>)> {
    let scenario = match spec {
        ScenarioSpec::Recorded(run) => {
            return recording::resolve(*run, library, reader).map(|it| (it.scenario.clone(), Some(it)));
        }
        ScenarioSpec::Inline(scenario) => {
            let names = front.map(|front| (front.id.clone(), front.title.clone(), front.summary.clone()));
            let (id, title, summary) = names.unwrap_or_default();
            Some(Scenario { id, title, summary, ..*scenario })
        }
        ScenarioSpec::Named(id, span) if !library.scenarios.contains(&id) => {
            let message = format!("there is no scenario `{}`", FileReader::shorten(&id));
            let help = help(&id, library.scenarios.iter().map(String::as_str)).unwrap_or_default();
            reader.problem_with_help(span, message, help);
            None
        }
        ScenarioSpec::Named(id, span) => {
            let read = (library.load)(&id);
            read.map_err(|why| reader.problem(span, format!("the scenario `{id}` cannot be read: {why}"))).ok()
        }
    };
    Some((scenario?, None))
}

/// Tells the parser which nodes, clients and settings of the scenario a lesson's steps may refer to. Without a
/// scenario, they may name any node.
fn register_names(scenario: Option<&Scenario>, reader: &mut FileReader) {
    if let Some(scenario) = scenario {
        let adds = scenario.world.schedule.iter().filter(|(_, command)| matches!(command, Command::AddNode)).count();
        let nodes = usize::from(scenario.world.nodes) + adds;
        reader.names.nodes = u8::try_from(nodes).unwrap_or(NodeId::MAX).min(NodeId::MAX);
        reader.names.clients = scenario.world.clients.iter().map(|client| client.name.clone()).collect();
        reader.names.system = Some(scenario.system.clone());
        reader.names.network = Some(scenario.world.network.clone());
        reader.names.until = scenario.until;
    }
    reader.names.nodes_at_start = reader.names.nodes;
}

/// Validates a lesson step's id, kind and text, and parses its `toml` block. `Ok(None)` if no step can be built; `Err`
/// on a TOML syntax error.
fn read_step<S>(
    source: &str,
    part: RawStep,
    reader: &mut FileReader,
    run: &mut RunKnowledge,
    table: fn(StepKeyword) -> Option<TableDef<S>>,
) -> Result<Option<S>, Problem> {
    let RawStep { heading, id, kind, text: say, text_span: said_at, block } = part;
    let Some(kind) = kind else {
        run.is_certain = false;
        return Ok(None);
    };
    if !is_id(&id) {
        let message =
            "a step id may contain only lower-case letters, digits and single hyphens, as in `cut-the-leader`";
        reader.problem(heading.clone(), message);
        // Later steps may refer to it by the id that it was meant to have.
        run.is_certain = false;
    } else if reader.names.steps.contains(&id) {
        reader.problem(heading.clone(), format!("another step has the id `{id}`"));
    }
    let word = StepKeyword::ALL.iter().find(|(word, _, _)| *word == kind).map(|(_, word, _)| *word);
    if word.is_none() {
        let message = format!("unknown step kind `{}`", FileReader::shorten(&kind));
        let help = help(&kind, StepKeyword::ALL.iter().map(|(word, _, _)| *word)).unwrap_or_default();
        reader.problem_with_help(heading.clone(), message, help);
    }
    if block.is_none() {
        reader.problem(heading.clone(), format!("the step `{id}` needs a `toml` block with its `title` and `alt`"));
    }
    let (before, after) = before_and_after(&say);
    // The title of a recorded step may say it all.
    if !(reader.names.is_recorded && before.is_empty()) {
        check_words(words(before), rules::SAY_MAX, said_at.clone(), reader);
    }
    if say.contains(&Block::Break) {
        check_words(words(after), rules::SAY_MAX, said_at.clone(), reader);
        if word.is_some_and(|word| !word.advances_run()) {
            reader.problem(
                said_at,
                "only `{run}` and `{goal}` steps can have text after `---`, which is shown when the step ends",
            );
        }
    }
    if word.is_some_and(|word| table(word).is_none()) {
        reader.problem(heading, format!("a lesson under load can't have `{{{kind}}}` steps"));
    }
    let step = if let Some((table, block)) = word.and_then(table).zip(block) {
        read_step_block(source, block, &table, reader, run)?
    } else {
        run.is_certain = false;
        None
    };
    reader.names.steps.push(id);
    Ok(step)
}

/// Reads the `toml` block of a step at `piece` as `table`, and reports only the problems that are certain.
fn read_step_block<S>(
    source: &str,
    piece: Range<usize>,
    table: &TableDef<S>,
    reader: &mut FileReader,
    run: &mut RunKnowledge,
) -> Result<Option<S>, Problem> {
    with_toml(source, &piece.clone(), |block| {
        let before = reader.problems.len();
        let step = table.read_table(block, piece, reader);
        let mut problems = reader.problems.split_off(before);
        run.drop_follow_ons(block, &mut problems);
        reader.problems.append(&mut problems);
        step
    })
}

/// Assembles a lesson from its parsed front matter, scenario and steps.
fn lesson(front: FrontMatter, scenario: Scenario, steps: Vec<LessonStep>) -> Lesson {
    let FrontMatter { id, title, summary, section, minutes, level, objectives, misconceptions, prereqs, .. } = front;
    let FrontMatter { glossary, sources, topics, seeds, takeaways, challenge, .. } = front;
    Lesson {
        format: LESSON_FORMAT,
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
        scenario,
        steps,
        topics,
        seeds,
        recording: None,
        takeaways,
        challenge,
    }
}
