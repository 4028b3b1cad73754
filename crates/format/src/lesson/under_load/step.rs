//! The `toml` block of a step in a lesson under load.

use netsplit_load::lesson::{Choice, Condition, Goal, SPEEDS, Scene, Step, Task, Variant};
use netsplit_load::{Claim, LoadScenario, Measure, SAMPLE_INTERVAL};
use netsplit_session::lesson::StepKeyword;
use netsplit_sim::base::{SimDuration, SimTime};

use crate::document::CLAIMS_MAX;
use crate::keys::{Form, TableDef};
use crate::kinds::{DurationKind, Flag, Instant, Integer, Keywords, List, Text};
use crate::lesson::evidence::{EvidenceUnderLoad, button, shown_by};
use crate::lesson::follow_on::with_verdict;
use crate::lesson::step::{SourceId, further};
use crate::lesson::text::{Paragraph, Prose};
use crate::load::{BOUND, CLAIM, Changes, SettingName};
use crate::nearest::one_of;

/// `None` for the kinds of step that need a trace.
pub(super) fn table(word: StepKeyword) -> Option<TableDef<Step>> {
    let (name, form): (_, fn(&mut Form<'_, '_>) -> Option<Step>) = match word {
        StepKeyword::Predict => ("predict step under load", predict),
        StepKeyword::Run => ("run step under load", |form| common(form, StepKeyword::Run)),
        StepKeyword::Explain => ("explain step under load", explain),
        StepKeyword::Goal => ("goal step under load", goal),
        StepKeyword::Vary => ("vary step under load", vary),
        StepKeyword::Explore => ("explore step under load", explore),
        StepKeyword::Observe | StepKeyword::Twin => return None,
    };
    Some(TableDef { name, heading: "the step", doc: word.meaning(), form })
}

/// Reads the keys that all steps share. The result is a `run` step.
fn common(form: &mut Form<'_, '_>, word: StepKeyword) -> Option<Step> {
    let title = form.required("title", Text { min: 1, max: 60 }, "Its heading.");
    let alt = form.required("alt", Text { min: 20, max: 600 }, "What the stage shows when the step is done.");
    let sources = List { of: SourceId, min: 1, max: 5 };
    let sources = form.optional("sources", sources, "Which of the lesson's sources it's based on.").unwrap_or_default();
    let notes = form.optional("notes", Prose { words: 200 }, "Notes for the teacher.");
    let further = further(form, word);
    let (scene, claims) = (scene(form, word), claims(form));
    let (shown_by, button) = (shown_by(form, word, EvidenceUnderLoad), button(form, word));
    let (id, say) = Default::default();
    Some(Step {
        id,
        title: title?,
        say,
        alt: alt?,
        sources,
        notes,
        scene: scene?,
        task: Task::Run,
        claims,
        further,
        shown_by,
        button,
    })
}

/// Reads the optional `[[claim]]` tables of a step or an option: assertions that a metric of the run stays within
/// bounds, which back up the lesson's text. They are only parsed here, not checked against a run.
fn claims(form: &mut Form<'_, '_>) -> Vec<Claim> {
    let claims = List { of: CLAIM, min: 0, max: CLAIMS_MAX };
    form.optional("claim", claims, "What the text says about the run.").unwrap_or_default()
}

/// The scene that a step continues: the previous step's, unless it names a scenario.
fn inherited_scene(form: &mut Form<'_, '_>) -> Option<Scene> {
    let doc = "Starts this scenario from its beginning. Otherwise the step continues the previous one.";
    let name = form.optional("scenario", Text { min: 1, max: 40 }, doc);
    let names = &form.reader()?.names;
    let scenario = match (&name, &names.load_scene) {
        (None, Some(previous)) => return Some(previous.clone()),
        (None, None) => (names.load_scenarios.len() == 1).then_some(0),
        (Some(name), _) => names.load_scenarios.iter().position(|(known, _)| known == name),
    };
    let is_first = names.steps.is_empty();
    let known: Vec<&str> = names.load_scenarios.iter().map(|(name, _)| name.as_str()).collect();
    let message = format!("`scenario` must be {}", one_of(&known));
    match (scenario, name) {
        (Some(_), _) => {}
        (None, Some(_)) => form.problem("scenario", message),
        (None, None) if is_first => form.report_missing(message),
        // The step that should have named one has been reported.
        (None, None) => {}
    }
    Some(Scene {
        scenario: scenario?,
        with: Vec::new(),
        start: SimTime::ZERO,
        until: SimTime::ZERO,
        speed: 1,
        shard: None,
    })
}

/// Reads which scenario a step plays, with which settings, over which time range and at what speed. Also stores the
/// scene in the reader, for the next step to continue.
fn scene(form: &mut Form<'_, '_>, word: StepKeyword) -> Option<Scene> {
    let inherited = inherited_scene(form);
    let mut end = LoadScenario::UNTIL_MAX;
    if let Some(reader) = form.reader() {
        end = inherited.as_ref().map_or(end, |scene| reader.names.load_scenarios[scene.scenario].1);
        reader.names.until = end;
    }
    let with = form.optional("with", Changes, "Settings that hold for the whole run, in this step and those after it.");
    let doc = "The moment at which it opens. Defaults to where the previous step left the run.";
    let start = form.optional("start", Instant, doc);
    let (until, speed) = match word.has_an_end() {
        true => (
            form.optional("until", Instant, "Where it stops. Defaults to the end of the scenario."),
            form.with_default("speed", Integer { min: 1, max: 10 }, "1, 2, 5 or 10 times real time.", 1_u8),
        ),
        false => (None, 1),
    };
    let shard = form.optional("shard", Integer { min: 1, max: u8::MAX }, "The shard or cell to highlight, from 1.");
    let inherited = inherited?;
    let start = start.unwrap_or(inherited.start);
    let until = until.unwrap_or(if word.has_an_end() || word == StepKeyword::Explore { end } else { start });
    if !SPEEDS.contains(&speed) {
        form.problem("speed", "`speed` must be 1, 2, 5 or 10");
    }
    if word.has_an_end() && until <= start {
        form.report_missing(format!("this step opens at {}, so it must stop later", SimDuration(start.0)));
    }
    if [start, until].iter().any(|time| !time.0.is_multiple_of(SAMPLE_INTERVAL.0)) {
        form.report_missing("`start` and `until` must be multiples of 100 ms");
    }
    let scene =
        Scene { with: with.unwrap_or(inherited.with), start, until, speed, shard: shard.map(|it| it - 1), ..inherited };
    // The lesson goes on from the end of a run that was watched, but not from the learner's own changes.
    let next_start = if word == StepKeyword::Run { until } else { start };
    form.reader()?.names.load_scene = Some(Scene { start: next_start, ..scene.clone() });
    Some(scene)
}

/// Reads a `predict` step: a multiple-choice question with exactly one right answer.
fn predict(form: &mut Form<'_, '_>) -> Option<Step> {
    let step = common(form, StepKeyword::Predict);
    let question = form.required("question", Paragraph { words: 40 }, "The question.");
    let (choices, doc) = (List { of: CHOICE, min: 2, max: 4 }, "The answers, of which one is right.");
    let (choices, are_valid) = with_verdict(form, |form| form.required("choice", choices, doc));
    let choices = choices?;
    let right = choices.iter().filter(|choice| choice.is_right).count();
    if are_valid && right != 1 {
        form.problem("choice", format!("exactly one choice must have `right = true`, but {right} do"));
    }
    Some(Step { task: Task::Predict { question: question?, choices }, ..step? })
}

const CHOICE: TableDef<Choice> = TableDef {
    name: "choice under load",
    heading: "[[choice]]",
    doc: "One answer.",
    form: |form| {
        let text = form.required("text", Paragraph { words: 20 }, "The answer.");
        let why = form.required("why", Paragraph { words: 60 }, "The feedback for learners who choose it.");
        let is_right = form.with_default("right", Flag, "Whether it is the right one.", false);
        let doc =
            "What holds at the end of the next step, or of its first option, if and only if this answer is right.";
        let shows = form.required("shows", CONDITION, doc);
        Some(Choice { text: text?, why: why?, is_right, shows: shows? })
    },
};

const CONDITION: TableDef<Condition> = TableDef {
    name: "load condition",
    heading: "a condition",
    doc: "Bounds on a figure over the latest part of a run.",
    form: |form| {
        let measure = form.required("measure", Keywords { what: "a measure", words: &Measure::ALL }, "The figure.");
        let ((at_least, at_most), are_valid) = with_verdict(form, |form| {
            (form.optional("at_least", BOUND, "Its lower bound."), form.optional("at_most", BOUND, "Its upper bound."))
        });
        let length = DurationKind { min: SAMPLE_INTERVAL, max: SimDuration(LoadScenario::UNTIL_MAX.0) };
        let over = form.with_default("over", length, "How far back it is measured.", SimDuration::from_secs(5));
        if measure?.needs_audit() {
            form.problem("measure", "this measure needs an audit of the whole run, so only a claim can use it");
        }
        if are_valid && at_least.or(at_most).is_none() {
            form.report_missing("a condition needs `at_least` or `at_most`");
        }
        Some(Condition { measure: measure?, at_least, at_most, over })
    },
};

/// Reads an `explain` step: an open question and its model answer.
fn explain(form: &mut Form<'_, '_>) -> Option<Step> {
    let step = common(form, StepKeyword::Explain);
    let question = form.required("question", Paragraph { words: 40 }, "The question.");
    let model = form.required("model", Prose { words: 120 }, "A good answer.");
    Some(Step { task: Task::Explain { question: question?, model: model? }, ..step? })
}

/// Reads a `goal` step: the conditions to reach, the settings that the learner may change, hints and a solution.
fn goal(form: &mut Form<'_, '_>) -> Option<Step> {
    let step = common(form, StepKeyword::Goal);
    let allow =
        form.required("allow", List { of: SettingName, min: 1, max: 3 }, "The settings that the learner may change.");
    let hints = List { of: Paragraph { words: 30 }, min: 3, max: 3 };
    let hints = form.required("hints", hints, "Three hints, each more revealing than the last.");
    let reach =
        form.required("reach", List { of: CONDITION, min: 1, max: 3 }, "What the learner makes true, all at once.");
    let solution = form.required("solution", Changes, "Changes at `start` that get there before `until`.");
    let goal = Goal { allow: allow?, hints: hints?, reach: reach?, solution: solution? };
    Some(Step { task: Task::Goal(goal), ..step? })
}

/// Reads a `vary` step: the alternative runs that the learner chooses from and compares.
fn vary(form: &mut Form<'_, '_>) -> Option<Step> {
    let step = common(form, StepKeyword::Vary);
    let options = form.required("option", List { of: OPTION, min: 2, max: 9 }, "The runs to choose from.");
    Some(Step { task: Task::Vary(options?), ..step? })
}

const OPTION: TableDef<Variant> = TableDef {
    name: "option under load",
    heading: "[[option]]",
    doc: "One of the runs to compare.",
    form: |form| {
        let label = form.required("label", Text { min: 1, max: 40 }, "Its name.");
        let say = form.required("say", Paragraph { words: 60 }, "What is said once it has been watched.");
        let with = form.optional("with", Changes, "Settings that hold for the whole of this run.").unwrap_or_default();
        let claims = claims(form);
        Some(Variant { label: label?, say: say?, with, claims })
    },
};

/// Reads an `explore` step, which has only the keys that all steps share.
fn explore(form: &mut Form<'_, '_>) -> Option<Step> {
    Some(Step { task: Task::Explore, ..common(form, StepKeyword::Explore)? })
}
