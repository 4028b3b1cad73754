//! Questions in format 1, in which the candidate sets the two PACELC switches for each operation. These files are still
//! read and proven, and converted to [`Interview`](crate::Interview)s for the page.

#[cfg(feature = "files")]
pub mod format;
mod migration;
mod play;
mod proof;
mod rubric;
mod waiting;

pub use play::{CountedRunV1, RunIdV1};
pub use proof::prove;
pub use rubric::{Criterion, LEVELS, RUBRIC};

use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_released::lesson::Scenario;
use netsplit_session::lesson::Comparison;
use netsplit_session::lesson::text::{Block, TextSpan};
use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::{Class, Key, OnPartition, Otherwise};
use serde::{Deserialize, Serialize};

use crate::{BusinessMetric, Card, ClarifyingQuestion, Counts};

/// The version number of format 1, in which the candidate picks a PACELC class for each operation.
pub const QUESTION_FORMAT: u32 = 1;

/// All format 1 questions in one file, so that the page needs no network once it has loaded it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct QuestionsV1 {
    /// The format version: [`QUESTION_FORMAT`].
    pub format: u32,
    pub questions: Vec<QuestionV1>,
}

/// An interview question in file format 1, in which the candidate picks a PACELC class for each operation.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct QuestionV1 {
    /// The id in links: lower-case words with hyphens.
    pub id: String,
    pub title: String,
    /// What the interviewer says.
    pub prompt: Vec<Block>,
    /// The clarifying questions that the candidate may ask.
    pub clarify: Vec<ClarifyingQuestion>,
    pub operations: Vec<OperationV1>,
    pub follow_ups: Vec<FollowUp>,
    /// The model answer. Each of its claims names the run that shows it.
    pub answer: Vec<AnswerClaim>,
    pub cards: Vec<Card>,
}

/// An operation of the system, such as taking a seat.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OperationV1 {
    pub id: String,
    pub name: String,
    /// What happens in its run.
    pub about: Vec<TextSpan>,
    /// The scenario, configured for the strictest choice.
    pub scenario: Scenario,
    /// The conflict resolution rules on offer if both sides of a partition stay available.
    pub conflicts: Vec<Conflicts>,
    /// The indexes of the clients that count as users. The others are components of the system.
    pub people: Vec<usize>,
    /// The latency target. A user who waits longer counts as `slow`.
    pub patience: Option<SimDuration>,
    /// The capacity: how many users can get what they ask for.
    pub places: Option<u64>,
    /// The key of a counter that users increment, or of a set that they insert into.
    pub sum: Option<Key>,
    /// Business labels for the metrics that matter here.
    pub words: Vec<(BusinessMetric, String)>,
    /// The texts for the possible outcomes. The first that matches is shown.
    pub ends: Vec<EndingV1>,
}

/// The text that the page shows for a run whose metrics match.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EndingV1 {
    /// Restricts the text to this behaviour during a partition, since the same counts can have different causes.
    pub when_cut: Option<OnPartition>,
    /// Restricts the text to this behaviour without a partition.
    pub otherwise: Option<Otherwise>,
    /// The bounds that the run's counts must satisfy for this text to apply.
    pub counts: Vec<(BusinessMetric, Comparison)>,
    /// The text to show.
    pub say: Vec<TextSpan>,
}

/// A follow-up question in format 1, which reruns an operation's scenario with something changed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FollowUp {
    /// What the interviewer asks.
    pub ask: Vec<TextSpan>,
    /// The operation that it is about: an index.
    pub operation: usize,
    /// The operation's scenario, with the follow-up's changes applied.
    pub scenario: Scenario,
    /// The capacity, if it differs from that in the operation's own run.
    pub places: Option<u64>,
    /// The texts for the possible outcomes. The first that matches is shown.
    pub ends: Vec<EndingV1>,
}

/// A statement in a format 1 question's model answer, with the run and the outcome counts that back it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AnswerClaim {
    /// The text of the claim.
    pub say: Vec<TextSpan>,
    /// The run that demonstrates it.
    pub turn: RunIdV1,
    /// The bounds that the counts of that run must satisfy.
    pub counts: Vec<(BusinessMetric, Comparison)>,
}

impl EndingV1 {
    /// Whether this text applies to a run of this class with these counts.
    #[must_use]
    pub fn fits(&self, class: Class, counts: &Counts) -> bool {
        self.when_cut.is_none_or(|own| own == class.when_cut)
            && self.otherwise.is_none_or(|own| own == class.otherwise)
            && counts.satisfy(&self.counts)
    }
}

impl OperationV1 {
    /// The candidate's options: each PACELC class, combined with each conflict resolution rule if both sides of a
    /// partition stay available.
    pub fn choices(&self) -> impl Iterator<Item = (Class, Option<Conflicts>)> + '_ {
        Class::ALL.into_iter().flat_map(move |class| self.rules(class).into_iter().map(move |rule| (class, rule)))
    }

    /// The conflict resolution rules on offer for a class. Just `None` if one side of a partition rejects requests.
    #[must_use]
    pub fn rules(&self, class: Class) -> Vec<Option<Conflicts>> {
        match class.when_cut {
            OnPartition::Answer if !self.conflicts.is_empty() => self.conflicts.iter().copied().map(Some).collect(),
            _ => vec![None],
        }
    }
}
