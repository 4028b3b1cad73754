//! Lessons whose runs are under load: format 2 of compiled lessons. They are stored by position, so new fields and
//! variants go at the end.
//!
//! Such a lesson is converted to an ordinary one on reading. Each step then changes to a `LoadScene`, with its run, controls and
//! claims, so the walk, the prover, homework and the player are those of every lesson.

mod convert;

use netsplit_session::lesson::text::{Block, TextSpan};
use netsplit_session::lesson::{Citation, Evidence, GlossaryEntry, Level, Section, Topic};
use netsplit_sim::base::{SimDuration, SimTime};
use serde::{Deserialize, Serialize};

use crate::{Claim, LoadScenario, Measure, Setting};

pub use convert::solution_of;

/// The format number that marks a compiled lesson as a lesson under load.
pub const LOAD_LESSON_FORMAT: u32 = 2;

/// The allowed playback speeds, as multiples of real time.
pub const SPEEDS: [u8; 4] = [1, 2, 5, 10];

/// A compiled lesson whose steps show runs of load scenarios.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LoadLesson {
    /// The version of the compiled format, which must be `LOAD_LESSON_FORMAT`.
    pub format: u32,
    pub id: String,
    pub title: String,
    pub summary: String,
    pub section: Section,
    /// How long the lesson takes.
    pub minutes: u8,
    pub level: Level,
    pub objectives: Vec<Vec<TextSpan>>,
    /// The mistaken beliefs that the lesson addresses.
    pub misconceptions: Vec<Vec<TextSpan>>,
    /// The ids of the lessons to take first.
    pub prereqs: Vec<String>,
    pub glossary: Vec<GlossaryEntry>,
    pub sources: Vec<Citation>,
    pub topics: Vec<Topic>,
    /// The scenarios that the steps refer to by index.
    pub scenarios: Vec<LoadScenario>,
    pub steps: Vec<Step>,
    /// Whether its one scenario is a run that was recorded on the page.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_recorded: bool,
    /// What the learner should remember, for the summary.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub takeaways: Vec<Vec<TextSpan>>,
    /// The id of the challenge to take after it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub challenge: Option<String>,
}

/// One step of a lesson: its text, the part of a run that it shows, and what the learner does.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Step {
    pub id: String,
    pub title: String,
    /// The text that the learner reads.
    pub say: Vec<Block>,
    /// A text alternative for what the picture shows when the step is done.
    pub alt: String,
    /// Indexes into the lesson's sources.
    pub sources: Vec<usize>,
    /// Notes for the teacher.
    pub notes: Option<Vec<Block>>,
    pub scene: Scene,
    pub task: Task,
    /// Assertions that back up what the text says about the run.
    pub claims: Vec<Claim>,
    /// Optional reading on the theory behind the step, which is offered once the step is done.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub further: Option<Vec<Block>>,
    /// What shows its result. It is highlighted once the step's run has ended.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub shown_by: Vec<Evidence>,
    /// The label of the button that leads to it, if that starts its run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub button: Option<String>,
}

/// The part of a run that a step shows. It doesn't depend on what the learner did in earlier steps.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scene {
    /// An index into the lesson's scenarios.
    pub scenario: usize,
    /// Settings that differ from the scenario's throughout.
    pub with: Vec<(Setting, u64)>,
    /// The simulated time at which the step opens.
    pub start: SimTime,
    /// Where playback stops.
    pub until: SimTime,
    /// The playback speed, as a multiple of real time.
    pub speed: u8,
    /// The shard that is highlighted, counted from 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shard: Option<u8>,
}

/// What the learner does in a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Task {
    /// Answers a multiple-choice question about what the next step will show.
    Predict { question: Vec<TextSpan>, choices: Vec<Choice> },
    /// Watches the run.
    Run,
    /// Explains what happened, and then reads the model answer.
    Explain { question: Vec<TextSpan>, model: Vec<Block> },
    /// Changes settings until the run meets some conditions.
    Goal(Goal),
    /// Compares runs with different settings.
    Vary(Vec<Variant>),
    /// Experiments freely.
    Explore,
}

/// One possible answer to a prediction question.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Choice {
    pub text: Vec<TextSpan>,
    /// The feedback for a learner who chooses it.
    pub why: Vec<TextSpan>,
    pub is_right: bool,
    /// Holds at the end of the next step exactly if this is the right answer.
    pub shows: Condition,
}

/// An exercise in which the learner changes settings until the run's metrics meet some conditions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Goal {
    /// The settings whose controls the learner gets.
    pub allow: Vec<Setting>,
    pub hints: Vec<Vec<TextSpan>>,
    /// The conditions to meet, which must all hold at once.
    pub reach: Vec<Condition>,
    /// Values of settings that reach the goal when they are set at the start of the step.
    pub solution: Vec<(Setting, u64)>,
}

/// One of the runs that a step compares.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Variant {
    pub label: String,
    /// The text that is shown once this run has been watched.
    pub say: Vec<TextSpan>,
    /// Settings that hold for the whole run, on top of the step's own.
    pub with: Vec<(Setting, u64)>,
    /// Assertions that back up what the text says about this run.
    pub claims: Vec<Claim>,
}

/// Inclusive bounds on a metric over the latest part of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Condition {
    pub measure: Measure,
    /// The lower bound, in thousandths of the measure's unit.
    pub at_least: Option<u32>,
    /// The upper bound, in thousandths of the measure's unit.
    pub at_most: Option<u32>,
    /// How far back the metric is measured.
    pub over: SimDuration,
}

impl LoadLesson {
    /// Whether a fetched lesson has the right format and at least one step, and whether each step names an existing
    /// scenario and overrides its settings only with valid values.
    #[must_use]
    pub fn is_well_formed(&self) -> bool {
        let is_valid = |with: &[(Setting, u64)]| with.iter().all(|(setting, value)| setting.check(*value).is_ok());
        let is_good = |step: &Step| {
            let has_valid_options = step.variants().iter().all(|it| is_valid(&it.with));
            step.scene.scenario < self.scenarios.len() && is_valid(&step.scene.with) && has_valid_options
        };
        self.format == LOAD_LESSON_FORMAT && !self.steps.is_empty() && self.steps.iter().all(is_good)
    }
}

impl Step {
    /// The runs that the step compares; empty unless its task is `Vary`.
    #[must_use]
    pub fn variants(&self) -> &[Variant] {
        if let Task::Vary(variants) = &self.task { variants } else { &[] }
    }
}
