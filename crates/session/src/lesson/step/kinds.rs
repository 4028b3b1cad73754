//! What each kind of step is like: its words on the page, how long it takes, its question, and what happens in runs. Whoever walks
//! through a lesson, proves it or judges its length asks here, so that a new kind is described in one place.

use netsplit_sim::base::SimDuration;

use super::{Question, Start, StepKind, StepWord, Variant};
use crate::lesson::{Act, Predicate, Until};

/// The properties of a kind of step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Way {
    /// The label of the button that leads to it. It names the task and not the outcome, which titles would give away.
    pub leads_to: &'static str,
    /// What the learner must do before going on.
    pub first: &'static str,
    /// How many seconds it takes besides reading it.
    pub seconds: usize,
    pub runs: Runs,
}

/// What a step does with the lesson's run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Runs {
    /// Nothing: the run stands still, or the learner experiments with it.
    Stand,
    /// The run continues by itself.
    GoOn,
    /// The learner steers the run.
    AreSteered,
    /// The step compares runs of its own, and the lesson's run stands still.
    AreCompared,
}

impl StepWord {
    #[must_use]
    pub const fn way(self) -> Way {
        let (leads_to, first, seconds, runs) = match self {
            Self::Predict => ("Next: a question", "Choose an answer first.", 5, Runs::Stand),
            Self::Run => ("Next: watch", "Watch it first.", 15, Runs::GoOn),
            Self::Observe => ("Next: look closer", "Choose an answer first.", 5, Runs::Stand),
            Self::Explain => ("Next: your words", "", 20, Runs::Stand),
            Self::Goal => ("Next: your turn", "Reach the goal first.", 20, Runs::AreSteered),
            Self::Vary => ("Next: compare", "Run at least one of them first.", 30, Runs::AreCompared),
            Self::Twin => ("Next: two runs", "Watch it first.", 20, Runs::AreCompared),
            Self::Explore => ("Next: explore", "", 0, Runs::Stand),
        };
        Way { leads_to, first, seconds, runs }
    }

    /// Whether it shows what was predicted in the previous step.
    #[must_use]
    pub fn decides(self) -> bool {
        matches!(self.way().runs, Runs::GoOn | Runs::AreCompared)
    }

    /// Whether something happens in the lesson's run that can be observed afterwards.
    #[must_use]
    pub fn happens(self) -> bool {
        matches!(self.way().runs, Runs::GoOn | Runs::AreSteered)
    }

    /// Whether it ends at some moment of a run.
    #[must_use]
    pub fn has_an_end(self) -> bool {
        self.way().runs != Runs::Stand
    }
}

/// What happens in runs during a step, as its author wrote it.
pub enum Happening<'s> {
    Nothing,
    /// The lesson's run goes on while the learner watches.
    Watched {
        script: &'s [Act],
        until: &'s Until,
    },
    /// The learner steers the lesson's run until the condition holds.
    Steered {
        reach: &'s Predicate,
        solution: &'s [Act],
        limit: SimDuration,
    },
    /// Other runs are compared, and the lesson's own stands still.
    Compared {
        start: &'s Start,
        runs: Vec<&'s Variant>,
        /// Whether they run side by side. Otherwise the learner chooses one after the other.
        are_together: bool,
    },
}

impl StepKind {
    #[must_use]
    pub fn happening(&self) -> Happening<'_> {
        match self {
            Self::Predict(_) | Self::Observe { .. } | Self::Explain { .. } | Self::Explore => Happening::Nothing,
            Self::Run { script, until } => Happening::Watched { script, until },
            Self::Goal { reach, solution, limit } => Happening::Steered { reach, solution, limit: *limit },
            Self::Vary { start, options } => {
                Happening::Compared { start, runs: options.iter().collect(), are_together: false }
            }
            Self::Twin { start, first, second } => {
                Happening::Compared { start, runs: vec![first, second], are_together: true }
            }
        }
    }

    /// Its multiple-choice question, if there is one.
    #[must_use]
    pub fn question(&self) -> Option<&Question> {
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
