//! The `toml` block of a step: the keys that all kinds share, and those of each kind.

use netsplit_session::lesson::text::Block;
use netsplit_session::lesson::{
    AnswerChoice, Claim, CostClaim, DecidingRecord, LessonStep, MultipleChoice, Panel, Reading, ScriptAction,
    StageHighlight, StepKeyword, StepKind, StepSetup, StepView, Tool, WaitUntil,
};
use netsplit_sim::base::{Endpoint, SimDuration};
use netsplit_sim::sim::DropReason;

use super::cost;
use super::evidence::{EvidenceKind, button, shown_by};
use super::follow_on::with_verdict;
use super::recording::{later_run, stop};
use super::script::{CHANGE, CLAIMS, SCRIPT, VARIANT, end_condition, final_predicate, set_node_count, start};
use super::text::{Paragraph, Prose};
use crate::fact::PREDICATE;
use crate::keys::{FieldKind, Form, TableDef, TomlItem};
use crate::kinds::{
    ClientName, DurationKind, EndpointName, Flag, Integer, Keywords, LinkName, List, NodeName, Text, TrueOnly,
};
use crate::nearest::help;
use crate::reader::FileReader;
use crate::schema_model::{SchemaBuilder, SchemaType};

/// The most tools, panels or displayed metrics (readings) that one lesson step may list.
const CONTROLS_MAX: usize = 3;
/// The longest simulated time that a lesson's goal may take to be reached after its reference solution has run.
const GOAL_MAX: SimDuration = SimDuration::from_secs(60);

/// The definition of the `toml` block for one kind of lesson step.
pub(super) fn table(word: StepKeyword) -> TableDef<LessonStep> {
    let (name, form): (_, fn(&mut Form<'_, '_>) -> Option<LessonStep>) = match word {
        StepKeyword::Predict => ("predict step", predict),
        StepKeyword::Run => ("run step", run),
        StepKeyword::Observe => ("observe step", observe),
        StepKeyword::Explain => ("explain step", explain),
        StepKeyword::Goal => ("goal step", goal),
        StepKeyword::Vary => ("vary step", vary),
        StepKeyword::Twin => ("twin step", comparison_step),
        StepKeyword::Explore => ("explore step", explore),
    };
    TableDef { name, heading: "the step", doc: word.meaning(), form }
}

/// Reads the keys that lesson steps share. The caller fills in the kind.
fn common(form: &mut Form<'_, '_>, word: StepKeyword) -> Option<LessonStep> {
    let title = form.required("title", Text { min: 1, max: 60 }, "Its heading.");
    // The other keys refer to this run's nodes and clients.
    let recording = later_run(form);
    let doc = "Alt text: what the stage shows when the step is done.";
    let alt = form.required("alt", Text { min: 20, max: 600 }, doc);
    let view = form.with_default("view", VIEW, "What the page shows besides the stage.", StepView::default());
    let allow = if word == StepKeyword::Explore { Vec::new() } else { tools(form, &view) };
    let sources = List { of: SourceId, min: 1, max: 5 };
    let sources = form.optional("sources", sources, "Which of the lesson's sources it's based on.").unwrap_or_default();
    let notes = form.optional("notes", Prose { words: 200 }, "Notes for the teacher.");
    let further = further(form, word);
    let setup = StepSetup { recording, ..setup(form) };
    let (shown_by, button) = (shown_by(form, word, EvidenceKind), button(form, word));
    let cost = cost::scene(form, word);
    let (title, alt) = (title?, alt?);
    Some(LessonStep {
        title,
        view,
        allow,
        sources,
        notes,
        alt,
        setup,
        further,
        cost,
        shown_by,
        button,
        ..LessonStep::default()
    })
}

/// Reads the text of *Going further*. A prediction can't have one, because it would appear before the run that decides it.
pub(super) fn further(form: &mut Form<'_, '_>, word: StepKeyword) -> Option<Vec<Block>> {
    if word == StepKeyword::Predict {
        return None;
    }
    let doc = "Optional theory for the learner, folded under *Going further* once the step is done.";
    form.optional("further", Prose { words: 120 }, doc)
}

/// Reads `allow`, the controls that the learner may use in a step, and checks that it has the one that `view` points
/// at.
fn tools(form: &mut Form<'_, '_>, view: &StepView) -> Vec<Tool> {
    let tools = List { of: ToolKind, min: 0, max: CONTROLS_MAX };
    let doc = "The tools the learner may use: at most three.";
    let (allow, is_valid) = with_verdict(form, |form| form.optional("allow", tools, doc));
    let message = "`cue` points at a tool that isn't listed in `allow`";
    match (view.cue, &allow) {
        (Some(cue), Some(allow)) if !allow.contains(&cue) => form.problem("view", message),
        (Some(_), None) if is_valid => form.report_missing(message),
        _ => {}
    }
    allow.unwrap_or_default()
}

/// Reads what happens before a lesson step is shown: an optional restart, changed settings, and a setup script.
fn setup(form: &mut Form<'_, '_>) -> StepSetup {
    let start_over = form.with_default("start_over", Flag, "Whether the lesson's run restarts.", false);
    let change = form.optional("change", CHANGE, "Settings that change from here on.").unwrap_or_default();
    if let Some(reader) = form.reader()
        && (start_over || change.starts_over())
    {
        reader.names.run_first_step = reader.names.steps.len();
        reader.names.nodes = reader.names.nodes_at_start;
    }
    if let Some(reader) = form.reader().filter(|_| start_over || !change.is_nothing()) {
        reader.names.changed_system.clone_from(&change.system);
    }
    set_node_count(form, change.nodes);
    let opening = stop(form, "opens_at", "In a lesson with a `run`: the stop at which the step opens, before `setup`.");
    let script = form.optional("setup", SCRIPT, "Actions that run before the learner sees the step.");
    let replay = opening.map(|stop| ScriptAction::Until(WaitUntil::replayed_to(stop)));
    let acts = replay.into_iter().chain(script.unwrap_or_default()).collect();
    StepSetup { start_over, change, acts, recording: None }
}

/// Reads a lesson step's `[[claim]]` entries: assertions that must hold while it plays.
fn claims(form: &mut Form<'_, '_>) -> Vec<Claim> {
    let doc = "What holds during the step, when it's done as its author intended.";
    form.optional("claim", CLAIMS, doc).unwrap_or_default()
}

/// Whether a step has a key, even one whose value couldn't be read.
fn has(form: &Form<'_, '_>, key: &str) -> bool {
    form.table().is_some_and(|table| table.get(key).is_some())
}

/// Reads a `{predict}` lesson step, in which the learner answers a multiple-choice question on what will happen.
fn predict(form: &mut Form<'_, '_>) -> Option<LessonStep> {
    let step = common(form, StepKeyword::Predict);
    let (question, answers) = question(form, true)??;
    let mut step = step?;
    if step.cost.is_some() && answers.len() != question.choices.len() {
        form.problem("choice", "in a step with `cost`, every choice has `costs`");
    } else if !answers.is_empty() && !has(form, "cost") {
        form.report_missing("a step whose choices have `costs` needs the key `cost`");
    }
    if let Some(cost) = &mut step.cost {
        cost.answers = answers;
    }
    Some(LessonStep { kind: StepKind::Predict(question), ..step })
}

/// Reads a lesson step's multiple-choice question, and what its answers say about costs. `None` if it is optional and absent, `Some(None)` if it is invalid.
#[expect(clippy::option_option, reason = "left out and wrong are two things")]
fn question(form: &mut Form<'_, '_>, is_required: bool) -> Option<Option<(MultipleChoice, Vec<CostClaim>)>> {
    let is_there = is_required || form.table().is_none_or(|table| table.get("question").is_some());
    let choices = List { of: CHOICE, min: 2, max: 4 };
    let (doc, choices_doc) = ("The question.", "The answers, of which one is right.");
    let text = Paragraph { words: 40 };
    let text = if is_required { form.required("question", text, doc) } else { form.optional("question", text, doc) };
    let (choices, are_valid) = with_verdict(form, |form| match is_required {
        true => form.required("choice", choices, choices_doc),
        false => form.optional("choice", choices, choices_doc),
    });
    let (choices, costs): (Option<Vec<_>>, Option<Vec<_>>) = choices.map(|it| it.into_iter().unzip()).unzip();
    if let Some(choices) = choices.as_ref().filter(|_| are_valid) {
        let right = choices.iter().filter(|choice: &&AnswerChoice| choice.is_right).count();
        if right != 1 {
            form.problem("choice", format!("exactly one choice must have `right = true`, but {right} do"));
        }
    }
    if !is_there {
        return None;
    }
    let costs = costs.into_iter().flatten().flatten().collect();
    Some(text.zip(choices).map(|(text, choices)| (MultipleChoice { text, choices }, costs)))
}

/// A `[[choice]]` table: one answer to a multiple-choice question, with its feedback and the condition that makes it
/// right.
const CHOICE: TableDef<(AnswerChoice, Option<CostClaim>)> = TableDef {
    name: "choice",
    heading: "[[choice]]",
    doc: "One answer.",
    form: |form| {
        let text = form.required("text", Paragraph { words: 20 }, "The answer.");
        let why = form.required("why", Paragraph { words: 60 }, "The feedback for learners who choose it.");
        let is_right = form.with_default("right", Flag, "Whether it is the right one.", false);
        let doc =
            "In a prediction with `cost`, instead of `shows`: what holds in the next step if and only if it is right.";
        let costs = form.optional("costs", cost::CLAIM, doc);
        if form.table().is_some_and(|table| table.get("costs").is_some()) {
            return Some((AnswerChoice { text: text?, why: why?, is_right, ..AnswerChoice::default() }, Some(costs?)));
        }
        let doc = "What holds at the end of the deciding run if and only if this answer is right.";
        let shows = form.required("shows", PREDICATE, doc)?;
        let shows = final_predicate(form, "shows", shows.into())?;
        Some((AnswerChoice { text: text?, why: why?, is_right, shows }, None))
    },
};

/// Reads a `{run}` lesson step, which plays the simulation with an optional script until an end condition.
fn run(form: &mut Form<'_, '_>) -> Option<LessonStep> {
    let step = common(form, StepKeyword::Run);
    let script = form.optional("script", SCRIPT, "Actions that run while the learner watches.").unwrap_or_default();
    let to = stop(form, "to", "In a lesson with a `run`, instead of `until`: the stop up to which it is replayed.");
    let until = match () {
        () if has(form, "to") => to.map(WaitUntil::replayed_to),
        // The stage is hidden, so there is nothing to watch.
        () if has(form, "cost") => Some(WaitUntil::elapsed(SimDuration::ZERO)),
        () => end_condition(form),
    };
    if has(form, "to") && has(form, "script") {
        form.problem("script", "a step that replays the run has its recorded commands, so it can't have a `script`");
    }
    let claims = claims(form);
    Some(LessonStep { claims, kind: StepKind::Run { script, until: until? }, ..step? })
}

/// Reads an `{observe}` lesson step, which points out the event that decided the outcome and may ask a question.
fn observe(form: &mut Form<'_, '_>) -> Option<LessonStep> {
    let step = common(form, StepKeyword::Observe);
    let question = question(form, false);
    let doc = "The deciding record: the last one of its kind since the last run began.";
    let deciding = form.required("deciding", DECIDING_RECORD, doc);
    let (question, costs) = question.flatten().unzip();
    if costs.is_some_and(|costs| !costs.is_empty()) {
        form.problem("choice", "only the choices of a `{predict}` step can have `costs`");
    }
    Some(LessonStep { kind: StepKind::Observe { question, deciding: deciding? }, ..step? })
}

/// The `deciding` table of an `{observe}` lesson step: how to find the trace event that decided the run's outcome.
const DECIDING_RECORD: TableDef<DecidingRecord> = TableDef {
    name: "deciding",
    heading: "`deciding`",
    doc: "How a record is found: the last one of its kind.",
    form: |form| {
        let mut choice = form.choice("a kind of record");
        choice.case("ended", ClientName, "An operation of this client ended.", DecidingRecord::Ended);
        let doc = "This node or client got no response. The trace shows from whom, and which messages were lost.";
        choice.case("waited_in_vain", EndpointName, doc, DecidingRecord::WaitedInVain);
        choice.case("dropped", DROPPED, "A message was dropped.", |deciding| deciding);
        choice.case("stopped", NodeName, "This node's process stopped.", DecidingRecord::Stopped);
        choice.case("command", TrueOnly, "A command was issued.", |()| DecidingRecord::Command);
        choice.end()
    },
};

/// The `dropped` table, which picks a lost message by sender, receiver and reason as the event that decided a run.
const DROPPED: TableDef<DecidingRecord> = TableDef {
    name: "dropped",
    heading: "`dropped`",
    doc: "A dropped message.",
    form: |form| {
        let from = form.optional("from", EndpointName, "The sender. Defaults to any.");
        let to = form.optional("to", EndpointName, "The recipient. Defaults to any.");
        let why = form.optional("why", REASONS, "Why it was dropped. Defaults to any reason.");
        Some(DecidingRecord::Dropped { from, to, why })
    },
};

/// The keywords for why a message was dropped.
const REASONS: Keywords<DropReason> = Keywords { what: "a reason", words: &DropReason::ALL };

/// Reads an `{explain}` lesson step: an open question, and a model answer.
fn explain(form: &mut Form<'_, '_>) -> Option<LessonStep> {
    let step = common(form, StepKeyword::Explain);
    let question = form.required("question", Paragraph { words: 40 }, "The question.");
    let model = form.required("model", Prose { words: 120 }, "A good answer.");
    Some(LessonStep { kind: StepKind::Explain { question: question?, model: model? }, ..step? })
}

/// Reads a `{goal}` lesson step: a condition that the learner must bring about, with hints and a reference solution.
fn goal(form: &mut Form<'_, '_>) -> Option<LessonStep> {
    let step = common(form, StepKeyword::Goal);
    let hints = List { of: Paragraph { words: 30 }, min: 3, max: 3 };
    let hints = form.required("hints", hints, "Three hints, each more revealing than the last.");
    let reach = form.required("reach", PREDICATE, "What the learner makes true.");
    let reach = reach.and_then(|raw| final_predicate(form, "reach", raw.into()));
    let solution = form.required("solution", SCRIPT, "A way to get there.");
    let limit = DurationKind { min: SimDuration::ZERO, max: GOAL_MAX };
    let doc = "How long after the solution it may take.";
    let limit = form.with_default("limit", limit, doc, SimDuration::from_secs(10));
    let claims = claims(form);
    let kind = StepKind::Goal { reach: reach?, solution: solution?, limit };
    Some(LessonStep { hints: hints?, claims, kind, ..step? })
}

/// Reads a `{vary}` lesson step, in which the learner chooses among runs with different settings or scripts.
fn vary(form: &mut Form<'_, '_>) -> Option<LessonStep> {
    let step = common(form, StepKeyword::Vary);
    let start = start(form);
    let options = List { of: VARIANT, min: 2, max: 9 };
    let options = form.required("option", options, "The runs to choose from.");
    Some(LessonStep { kind: StepKind::Vary { start: start?, options: options? }, ..step? })
}

/// Reads a `{twin}` lesson step, which plays two runs with one difference side by side.
fn comparison_step(form: &mut Form<'_, '_>) -> Option<LessonStep> {
    let step = common(form, StepKeyword::Twin);
    let start = start(form);
    let first = form.required("first", VARIANT, "The run on the left.").map(Box::new);
    let second = form.required("second", VARIANT, "The run on the right.").map(Box::new);
    if let Some(step) = &step
        && step.allow.iter().any(|tool| !matches!(tool, Tool::Play | Tool::Step | Tool::Timeline))
    {
        form.problem("allow", "a `{twin}` step can only be watched: allow only `play`, `step` or `timeline`");
    }
    Some(LessonStep { kind: StepKind::Twin { start: start?, first: first?, second: second? }, ..step? })
}

/// Reads an `{explore}` lesson step, in which the learner experiments freely. It has only the shared keys.
fn explore(form: &mut Form<'_, '_>) -> Option<LessonStep> {
    common(form, StepKeyword::Explore)
}

/// The keywords for the controls that a lesson step may let the learner use, such as `play`.
const TOOLS: Keywords<Tool> = Keywords { what: "a tool", words: &Tool::ALL };
/// The keywords for the panels of the page that a lesson step may open.
const PANELS: Keywords<Panel> = Keywords { what: "a panel", words: &Panel::ALL };
/// The keywords for the live metrics (readings) that a lesson step may display.
const READINGS: Keywords<Reading> = Keywords { what: "a reading", words: &Reading::ALL };

/// The allowed playback speeds of a lesson step, as simulated time per second. At the slowest, messages between
/// continents can be followed; at the fastest, the page can still keep up.
const SPEED: DurationKind = DurationKind { min: SimDuration::from_millis(20), max: SimDuration::from_secs(100) };

/// A lesson step's `view` table: the panels, metrics, perspective, highlights and playback speed to show.
const VIEW: TableDef<StepView> = TableDef {
    name: "view",
    heading: "`view`",
    doc: "What the page shows besides the stage.",
    form: |form| {
        let panels = List { of: PANELS, min: 0, max: CONTROLS_MAX };
        let panels = form
            .optional("panels", panels, "Panels that the step opens; of those that share a place, the first.")
            .unwrap_or_default();
        let readings = List { of: READINGS, min: 0, max: CONTROLS_MAX };
        let readings = form.optional("readings", readings, "Readings: three at most.").unwrap_or_default();
        let see_as =
            form.optional("see_as", EndpointName, "Whose point of view is shown. If omitted, everything is visible.");
        let marks = List { of: MarkKind, min: 0, max: 9 };
        let highlight = form.optional("highlight", marks, "What is marked on the stage.").unwrap_or_default();
        let cue = form.optional("cue", ToolKind, "The tool that is pointed at, once.");
        let doc = "Simulated time per second on screen. Set it when totals matter more than individual messages, or \
                   when slow and fast links are mixed. By default, playback is slow enough to follow each message.";
        let speed = form.optional("speed", SPEED, doc);
        Some(StepView { panels, readings, see_as, highlight, cue, speed })
    },
};

/// Parses the name of a control that a learner may use. It has its own schema definition, since every kind of step
/// names such tools.
#[derive(Clone, Copy)]
struct ToolKind;

impl FieldKind for ToolKind {
    type Value = Tool;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<Tool> {
        TOOLS.read(item, reader)
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        let words = TOOLS.describe(schema);
        schema.define_value("tool", "A tool that the learner may use. Without `play`, the run stays paused.", words)
    }
}

/// The table that highlights an event of a space-time diagram.
const EVENT: TableDef<StageHighlight> = TableDef {
    name: "highlighted event",
    heading: "an event",
    doc: "An event of a space-time diagram.",
    form: |form| {
        let doc = "Which one, counted from 1 in the order in which they happen.";
        Some(StageHighlight::Event(form.required("event", Integer { min: 1, max: u16::MAX }, doc)? - 1))
    },
};

/// Parses what a lesson step highlights: a node, a client, a link or a diagram's event.
#[derive(Clone, Copy)]
pub(super) struct MarkKind;

impl FieldKind for MarkKind {
    type Value = StageHighlight;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<StageHighlight> {
        if item.get_ref().is_table() {
            return EVENT.read(item, reader);
        }
        let name = reader.text(item, "expected a node, a client or a link")?;
        if name.contains('-') {
            LinkName.read(item, reader).map(StageHighlight::Link)
        } else {
            read_endpoint(item, reader).map(StageHighlight::End)
        }
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        SchemaType::Either(vec![EndpointName.describe(schema), LinkName.describe(schema), EVENT.describe(schema)])
    }
}

/// Parses the name of a node or a client.
fn read_endpoint(item: &TomlItem<'_>, reader: &mut FileReader) -> Option<Endpoint> {
    EndpointName.read(item, reader)
}

/// The id of one of the lesson's sources, read as its index.
#[derive(Clone, Copy)]
pub(super) struct SourceId;

impl FieldKind for SourceId {
    type Value = usize;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<usize> {
        let id = reader.text(item, "expected a source id")?;
        let found = reader.names.sources.iter().position(|source| source == id);
        // A lesson has at least one source, so none are known only if their list is wrong, which has been reported.
        if found.is_none() && !reader.names.sources.is_empty() {
            let help = help(id, reader.names.sources.iter().map(String::as_str)).unwrap_or_default();
            reader.problem_with_help(item.span(), format!("there is no source `{}`", FileReader::shorten(id)), help);
        }
        found
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        schema.define_value(
            "source id",
            "The `id` of one of the lesson's sources.",
            SchemaType::Text { min: 1, max: 30 },
        )
    }
}
