//! Walkthroughs: a recorded run with captioned steps, for a talk. Each step replays the run up to its stop.
//!
//! A walkthrough is only what its author has decided. Whatever the run decides, such as the right answer to a question,
//! is read from a [`ReplayedRun`] when it is needed. It is played as a lesson that is built in memory.

mod cluster_run;
mod editing;
mod lesson;
mod lesson_file;
pub mod link;
mod milestones;
mod pins;
mod proposal;
mod questions;
mod rebase;
mod replayed;
mod text;
mod under_load;
mod variations;

use netsplit_session::lesson::{FactContext, NodePosition, Predicate, StageHighlight, Stop};
use netsplit_session::session::RunRecord;
use netsplit_sim::base::{ClientId, NodeId};
use serde::{Deserialize, Serialize};

pub use editing::StepIndex;
pub use lesson_file::lesson_file;
pub use pins::spread_pins;
pub use replayed::ReplayedRun;
pub use text::{clean, file_stem, leading_sentences};
pub use under_load::{LoadReplay, Turn};
pub use variations::Variation;

pub use crate::story::HEADLINE_MAX;

/// The most steps, in all parts together.
pub const STEPS_MAX: usize = 30;
/// The most runs that a walkthrough compares.
pub const PARTS_MAX: usize = 3;
/// The most things that one step highlights.
pub const HIGHLIGHTS_MAX: usize = 9;
/// The most characters of a title.
pub const TITLE_MAX: usize = 60;
/// The most characters of the text under a headline.
pub const TEXT_MAX: usize = 120;
/// The most characters of a question.
pub const QUESTION_MAX: usize = 80;
/// The most characters of one of its choices.
pub const CHOICE_MAX: usize = 40;

/// A talk about one run, or about the same faults under several settings. Links store these types by position, so new
/// fields and variants go at the end.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Walkthrough {
    pub title: String,
    /// At least one. A later part replays the first one's faults with other settings.
    pub parts: Vec<Part>,
    /// Where the author had dragged nodes.
    pub positions: Vec<NodePosition>,
    /// Edited steps that have no place since the run was changed.
    pub set_aside: Vec<Step>,
}

/// One run, and the steps through it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Part {
    pub record: RunRecord,
    /// What differs from the part before it, such as "AP". Empty in the first.
    pub label: String,
    /// At least one, in the order of their stops. The first is where the part opens, so it plays nothing.
    pub steps: Vec<Step>,
    /// A run under load, as the fragment of its link. It takes the place of `record`, and is the only part.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub under_load: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step {
    pub stop: Stop,
    pub caption: Caption,
    pub highlights: Vec<StageHighlight>,
    /// What the audience is asked before the step plays.
    pub question: Option<Question>,
    /// Whether the run has changed under an edited caption or a question, and the author has yet to look at it.
    pub needs_check: bool,
}

/// What is said at a stop. Both texts are plain.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Caption {
    pub headline: String,
    pub text: String,
}

/// A prediction. The run decides which of its choices is right.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    pub subject: Subject,
    pub text: String,
    /// Two to four, or none while its step doesn't decide it.
    pub choices: Vec<Choice>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choice {
    pub text: String,
    /// Holds at the step's stop exactly if this is the right answer.
    pub shows: Predicate,
}

/// What a question is about. It identifies the question when its stop moves or its run changes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Subject {
    /// The outcome of a client's next write.
    Write(ClientId),
    /// The outcome of its next read.
    Read(ClientId),
    /// The value that this read returns.
    ReadValue(ClientId),
    Leader,
    /// The value that a node holds.
    Value(NodeId),
    /// One of the protocol's measures, at a node or in the whole cluster, or a metric of a run under load.
    Measure(String, Option<NodeId>),
}

impl Question {
    /// The choice that holds. `None` unless exactly one does.
    #[must_use]
    pub fn right_choice(&self, context: &FactContext<'_>) -> Option<usize> {
        let mut right = self.choices.iter().enumerate().filter(|(_, choice)| choice.shows.holds(context));
        right.next().filter(|_| right.next().is_none()).map(|(at, _)| at)
    }
}

impl Walkthrough {
    /// How many steps all parts have together.
    #[must_use]
    pub fn step_count(&self) -> usize {
        self.parts.iter().map(|part| part.steps.len()).sum()
    }
}
