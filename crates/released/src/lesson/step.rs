//! The steps of a lesson.

use netsplit_session as engine;
use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimDuration};
use netsplit_sim::sim::DropReason;

use crate::frozen::{Frozen, back};
use crate::lesson::text::{Block, TextSpan};
use crate::lesson::{
    Claim, Origin, Predicate, ScenarioChange, ScriptAction, StepProperties, StepView, Tool, WaitUntil,
};

frozen! {
    engine::lesson::LessonStep;
    /// One step of a lesson: its text, the tools that the learner may use, what happens in it, and when it is done.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct LessonStep {
        /// The id within the lesson, for links.
        pub id: String,
        /// Its heading.
        pub title: String,
        /// The text that the learner reads: at most 60 words, and up to 60 more that appear once the step is done.
        pub say: Vec<Block>,
        /// What the page shows besides the stage.
        pub view: StepView,
        /// The tools that the learner may use, at most three; in an explore step, all tools.
        pub allow: Vec<Tool>,
        /// Three hints for a goal, each one telling more; none for other steps.
        pub hints: Vec<Vec<TextSpan>>,
        /// The references for this step, as indexes in the lesson's sources.
        pub sources: Vec<usize>,
        /// Notes for teachers.
        pub notes: Option<Vec<Block>>,
        /// A text alternative for the picture at the end of the step.
        pub alt: String,
        /// Preparations before the step is shown.
        pub setup: StepSetup,
        /// What the learner does.
        pub kind: StepKind,
        /// What holds from the beginning of the step to its end, if the learner does what the author intends.
        pub claims: Vec<Claim>,
    }
}

frozen!(@serde LessonStep, drop_later_keys);

/// Built-in lessons have gained keys that only the page uses, and a program that could read them must still be able to.
pub(crate) fn drop_later_keys(step: &mut engine::lesson::LessonStep) {
    (step.further, step.button) = (None, None);
    step.shown_by.clear();
}

frozen! {
    engine::lesson::StepSetup, serde;
    /// What is done to a lesson's simulation before a step is shown: a restart, changed settings, scripted actions.
    #[derive(Clone, Debug, Default, PartialEq, Eq)]
    pub struct StepSetup {
        /// Whether the lesson's run starts over.
        pub start_over: bool,
        /// Changes to the settings from here on; may be empty.
        pub change: ScenarioChange,
        /// The actions that are carried out, in order, before the learner sees the step.
        pub acts: Vec<ScriptAction>,
    }
}

frozen_words! {
    engine::lesson::StepKeyword;
    /// A kind of step: what the learner does in it.
    pub enum StepKeyword {
        /// The learner predicts what the next step will show.
        Predict,
        /// The learner watches something happen.
        Run,
        /// The learner says what happened, and sees the deciding moment.
        Observe,
        /// The learner explains it, then reads a model answer.
        Explain,
        /// The learner makes something happen.
        Goal,
        /// The learner changes one setting and compares.
        Vary,
        /// The learner watches two runs with one difference.
        Twin,
        /// The learner experiments freely, starting from the same state.
        Explore,
    }
}

impl StepKeyword {
    /// The labels, expected duration and use of the simulation for this kind of lesson step.
    #[must_use]
    pub const fn properties(self) -> StepProperties {
        self.engine().properties()
    }

    /// Whether this kind of step reveals the result of a prediction made in the previous step.
    #[must_use]
    pub fn settles_prediction(self) -> bool {
        self.up().settles_prediction()
    }

    /// Whether this kind of step advances the lesson's main run, so that a later step can ask what happened.
    #[must_use]
    pub fn advances_run(self) -> bool {
        self.up().advances_run()
    }

    /// Whether this kind of step plays a simulation up to an end condition, rather than leaving it standing still.
    #[must_use]
    pub fn has_an_end(self) -> bool {
        self.up().has_an_end()
    }
}

frozen! {
    engine::lesson::StepKind, serde;
    /// What the learner does in a step, with the data for it. Add new kinds at the end. The compiler then points out what
    /// else must handle them.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum StepKind {
        /// Predicts what will happen; the next step shows it.
        Predict(it: MultipleChoice),
        /// Watches something happen.
        Run {
            /// What is done while the learner watches.
            script: Vec<ScriptAction>,
            /// When the step is over.
            until: WaitUntil,
        },
        /// Says what happened, and sees the deciding moment.
        Observe {
            /// The question, if there is one.
            question: Option<MultipleChoice>,
            /// How to find the trace record that decides the outcome.
            deciding: DecidingRecord,
        },
        /// Explains it in their own words, then reads a model answer.
        Explain {
            question: Vec<TextSpan>,
            /// A good answer, to compare with.
            model: Vec<Block>,
        },
        /// Makes something happen.
        Goal {
            /// The condition that the learner must bring about.
            reach: Predicate,
            /// A way to do so.
            solution: Vec<ScriptAction>,
            /// How long after the solution the condition must hold at the latest.
            limit: SimDuration,
        },
        /// Changes one setting and compares the runs. The lesson's own run then continues without the change.
        Vary {
            /// Where the compared runs start.
            start: ComparisonStart,
            /// The settings to choose from.
            options: Vec<Variant>,
        },
        /// Watches two runs with one difference. The lesson's own run then continues unchanged.
        Twin {
            /// Where both runs start.
            start: ComparisonStart,
            /// The run on the left.
            first: Box<Variant>,
            /// The run on the right.
            second: Box<Variant>,
        },
        /// Does anything with the lesson's run.
        Explore,
    }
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
            _ => None,
        }
    }

    /// This kind of step without its data, as the keyword that lesson files use.
    #[must_use]
    pub fn word(&self) -> StepKeyword {
        back(self.up().word())
    }
}

frozen! {
    engine::lesson::MultipleChoice, serde;
    /// A question with choices, of which one is right.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct MultipleChoice {
        pub text: Vec<TextSpan>,
        /// Two to four.
        pub choices: Vec<AnswerChoice>,
    }
}

frozen! {
    engine::lesson::AnswerChoice, serde;
    /// One answer to a multiple-choice question.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct AnswerChoice {
        pub text: Vec<TextSpan>,
        /// The feedback for a learner who has chosen it.
        pub why: Vec<TextSpan>,
        pub is_right: bool,
        /// Holds at the end of the deciding run exactly if this is the right answer.
        pub shows: Predicate,
    }
}

frozen! {
    engine::lesson::ComparisonStart, serde;
    /// The common starting point of the runs that a lesson step compares.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct ComparisonStart {
        /// The moment of the lesson's run.
        pub from: Origin,
        /// What is done before the learner sees the step.
        pub before: Vec<ScriptAction>,
    }
}

frozen! {
    engine::lesson::Variant, serde;
    /// One of the alternative runs that a lesson step compares: its changed settings, its script and when it ends.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct Variant {
        /// The name to show.
        pub label: String,
        /// The text that appears when it is over.
        pub say: Vec<TextSpan>,
        /// Changes to the settings; may be empty.
        pub change: ScenarioChange,
        /// What is done while the learner watches. If it is empty, everything that the learner did after the start is repeated.
        pub script: Vec<ScriptAction>,
        /// When it is over.
        pub until: WaitUntil,
        /// What holds from its beginning to its end.
        pub claims: Vec<Claim>,
    }
}

frozen! {
    engine::lesson::DecidingRecord, serde;
    /// Selects the trace event that a lesson step shows as the one that decided the outcome: the last of this kind since
    /// the step's run began.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum DecidingRecord {
        /// A client's operation ended.
        Ended(it: ClientId),
        /// A node or client got no response. The record says which endpoints did not reply, and which messages were
        /// dropped.
        WaitedInVain(it: Endpoint),
        /// A message was dropped.
        Dropped {
            /// The sender; `None` for any.
            from: Option<Endpoint>,
            /// The receiver; `None` for any.
            to: Option<Endpoint>,
            /// The reason; `None` for any.
            why: Option<DropReason>,
        },
        /// A process stopped.
        Stopped(it: NodeId),
        /// An intervention was carried out.
        Command,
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
