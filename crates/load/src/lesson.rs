//! Lessons whose runs are under load: format 2 of compiled lessons. They are stored by position, so new fields and
//! variants go at the end.

mod text;

use std::sync::Arc;

use netsplit_session::lesson::text::{Block, TextSpan};
use netsplit_session::lesson::{Citation, GlossaryEntry, Level, Section, Topic};
use netsplit_sim::base::{SimDuration, SimTime};
use serde::{Deserialize, Serialize};

use crate::claim::is_within;
use crate::{Claim, LoadScenario, Measure, SAMPLE_INTERVAL, Sample, Setting, Window};

pub const LOAD_LESSON_FORMAT: u32 = 2;

/// How many times faster than real time a run can be played.
pub const SPEEDS: [u8; 4] = [1, 2, 5, 10];

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LoadLesson {
    pub format: u32,
    pub id: String,
    pub title: String,
    pub summary: String,
    pub section: Section,
    pub minutes: u8,
    pub level: Level,
    pub objectives: Vec<Vec<TextSpan>>,
    pub misconceptions: Vec<Vec<TextSpan>>,
    pub prereqs: Vec<String>,
    pub glossary: Vec<GlossaryEntry>,
    pub sources: Vec<Citation>,
    pub topics: Vec<Topic>,
    pub scenarios: Vec<LoadScenario>,
    pub steps: Vec<Step>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Step {
    pub id: String,
    pub title: String,
    pub say: Vec<Block>,
    pub alt: String,
    /// Indexes into the lesson's sources.
    pub sources: Vec<usize>,
    pub notes: Option<Vec<Block>>,
    pub scene: Scene,
    pub task: Task,
    pub claims: Vec<Claim>,
}

/// The part of a run that a step shows. It doesn't depend on what the learner did in earlier steps.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scene {
    /// An index into the lesson's scenarios.
    pub scenario: usize,
    /// Settings that differ from the scenario's throughout.
    pub with: Vec<(Setting, u64)>,
    pub start: SimTime,
    /// Where playback stops.
    pub until: SimTime,
    pub speed: u8,
}

/// What the learner does in a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Task {
    Predict { question: Vec<TextSpan>, choices: Vec<Choice> },
    Run,
    Explain { question: Vec<TextSpan>, model: Vec<Block> },
    Goal(Goal),
    Vary(Vec<Variant>),
    Explore,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Choice {
    pub text: Vec<TextSpan>,
    pub why: Vec<TextSpan>,
    pub is_right: bool,
    /// Holds at the end of the next step exactly if this is the right answer.
    pub shows: Condition,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Goal {
    /// The settings whose controls the learner gets.
    pub allow: Vec<Setting>,
    pub hints: Vec<Vec<TextSpan>>,
    /// All of these must hold at once.
    pub reach: Vec<Condition>,
    pub solution: Vec<(Setting, u64)>,
}

/// One of the runs that a step compares.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Variant {
    pub label: String,
    /// Shown once it has been watched.
    pub say: Vec<TextSpan>,
    pub with: Vec<(Setting, u64)>,
    pub claims: Vec<Claim>,
}

/// Bounds on a figure over the latest part of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Condition {
    pub measure: Measure,
    /// In thousandths of the measure's unit.
    pub at_least: Option<u32>,
    pub at_most: Option<u32>,
    pub over: SimDuration,
}

impl Condition {
    /// The figure at the end of a run's samples. `None` if there is nothing to measure.
    #[must_use]
    pub fn value(self, samples: &[Arc<Sample>]) -> Option<f64> {
        let count = (self.over.0 / SAMPLE_INTERVAL.0).min(samples.len() as u64) as usize;
        Window(&samples[samples.len() - count..]).measure(self.measure)
    }

    #[must_use]
    pub fn holds(self, samples: &[Arc<Sample>]) -> bool {
        self.value(samples).is_some_and(|value| is_within(value, self.at_least, self.at_most))
    }
}

impl LoadLesson {
    /// Whether a file that was fetched can be shown without checking each index again.
    #[must_use]
    pub fn is_well_formed(&self) -> bool {
        let is_valid = |with: &[(Setting, u64)]| with.iter().all(|(setting, value)| setting.check(*value).is_ok());
        let is_good = |step: &Step| {
            let has_valid_options = step.variants().iter().all(|it| is_valid(&it.with));
            step.scene.scenario < self.scenarios.len() && is_valid(&step.scene.with) && has_valid_options
        };
        self.format == LOAD_LESSON_FORMAT && !self.steps.is_empty() && self.steps.iter().all(is_good)
    }

    /// The scenario of a step, or of one of the runs that it compares.
    #[must_use]
    pub fn scenario(&self, step: usize, option: Option<usize>) -> LoadScenario {
        let step = &self.steps[step];
        let own = option.and_then(|at| step.variants().get(at)).map_or(&[][..], |variant| &variant.with);
        self.scenarios[step.scene.scenario].with(&[&step.scene.with[..], own].concat())
    }
}

impl Step {
    /// The runs that it compares, if any.
    #[must_use]
    pub fn variants(&self) -> &[Variant] {
        if let Task::Vary(variants) = &self.task { variants } else { &[] }
    }
}
