//! The properties of each kind of step: its labels on the page, its duration, its question, and what happens in its
//! runs. The code that plays, proves or times a lesson gets them from here, so a new kind is described in one place.

use netsplit_sim::base::SimDuration;

use super::{ComparisonStart, MultipleChoice, StepKeyword, StepKind, Variant};
use crate::lesson::{Predicate, ScriptAction, WaitUntil};

/// What all lesson steps of one kind share: their button label and prompt, their duration, and how they use the
/// simulation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StepProperties {
    /// The label of the button that leads to it. It names the task and not the outcome, which titles would give away.
    pub leads_to: &'static str,
    /// The prompt that tells the learner what to do before going on.
    pub first: &'static str,
    /// How many seconds it takes besides reading it.
    pub seconds: usize,
    pub runs: RunMode,
}

/// What a kind of lesson step does with the lesson's simulation: leaves it, plays it, lets the learner steer it, or
/// compares others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunMode {
    /// Nothing: the run stands still, or the learner experiments with it.
    Stand,
    /// The run continues by itself.
    GoOn,
    /// The learner steers the run.
    AreSteered,
    /// The step compares runs of its own, and the lesson's run stands still.
    AreCompared,
}

impl StepKeyword {
    /// The labels, expected duration and use of the simulation for this kind of lesson step.
    #[must_use]
    pub const fn properties(self) -> StepProperties {
        let (leads_to, first, seconds, runs) = match self {
            Self::Predict => ("Next: predict", "Choose an answer first.", 5, RunMode::Stand),
            Self::Run => ("Run it and see", "Watch it first.", 15, RunMode::GoOn),
            Self::Observe => ("Next: what happened?", "Choose an answer first.", 5, RunMode::Stand),
            Self::Explain => ("Next: explain it", "", 20, RunMode::Stand),
            Self::Goal => ("Next: try it yourself", "Reach the goal first.", 20, RunMode::AreSteered),
            Self::Vary => ("Next: compare runs", "Run at least one of them first.", 30, RunMode::AreCompared),
            Self::Twin => ("Next: two runs at once", "Watch it first.", 20, RunMode::AreCompared),
            Self::Explore => ("Next: explore", "", 0, RunMode::Stand),
        };
        StepProperties { leads_to, first, seconds, runs }
    }

    /// Whether this kind of step reveals the result of a prediction made in the previous step.
    #[must_use]
    pub fn settles_prediction(self) -> bool {
        matches!(self.properties().runs, RunMode::GoOn | RunMode::AreCompared)
    }

    /// Whether this kind of step advances the lesson's main run, so that a later step can ask what happened.
    #[must_use]
    pub fn advances_run(self) -> bool {
        matches!(self.properties().runs, RunMode::GoOn | RunMode::AreSteered)
    }

    /// Whether this kind of step plays a simulation up to an end condition, rather than leaving it standing still.
    #[must_use]
    pub fn has_an_end(self) -> bool {
        self.properties().runs != RunMode::Stand
    }
}

/// What happens in a step's runs, as its author scripted it.
pub enum StepActivity<'s> {
    /// No run advances.
    Nothing,
    /// The lesson's run goes on while the learner watches.
    Watched { script: &'s [ScriptAction], until: &'s WaitUntil },
    /// The learner steers the lesson's run until the condition holds.
    Steered { reach: &'s Predicate, solution: &'s [ScriptAction], limit: SimDuration },
    /// Other runs are compared, and the lesson's own stands still.
    Compared {
        start: &'s ComparisonStart,
        runs: Vec<&'s Variant>,
        /// Whether they run side by side. Otherwise the learner chooses one after the other.
        are_together: bool,
    },
}

impl StepKind {
    /// What this step does with the simulation: nothing, play a script, let the learner reach a goal, or compare runs.
    #[must_use]
    pub fn activity(&self) -> StepActivity<'_> {
        match self {
            Self::Predict(_) | Self::Observe { .. } | Self::Explain { .. } | Self::Explore => StepActivity::Nothing,
            Self::Run { script, until } => StepActivity::Watched { script, until },
            Self::Goal { reach, solution, limit } => StepActivity::Steered { reach, solution, limit: *limit },
            Self::Vary { start, options } => {
                StepActivity::Compared { start, runs: options.iter().collect(), are_together: false }
            }
            Self::Twin { start, first, second } => {
                StepActivity::Compared { start, runs: vec![first, second], are_together: true }
            }
        }
    }

    /// Its multiple-choice question, if there is one.
    #[must_use]
    pub fn question(&self) -> Option<&MultipleChoice> {
        match self {
            Self::Predict(question) => Some(question),
            Self::Observe { question, .. } => question.as_ref(),
            Self::Run { .. }
            | Self::Explain { .. }
            | Self::Goal { .. }
            | Self::Vary { .. }
            | Self::Twin { .. }
            | Self::Explore => None,
        }
    }
}
