//! Questions of format 1, in which a candidate sets two switches for each operation. Their files are still read and proven; the page
//! gets them as [`Interview`](super::Interview)s.

#[cfg(feature = "files")]
pub mod format;
mod migration;
mod play;
mod proof;
mod rubric;

pub use play::{Play, Turn};
pub use proof::prove;
pub use rubric::{Criterion, LEVELS, RUBRIC};

use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_session::lesson::text::{Block, Span};
use netsplit_session::lesson::{Comparison, Scenario};
use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::{Class, Key, Otherwise, WhenCut};
use serde::{Deserialize, Serialize};

use super::{Card, Clarify, Count, Counts};

/// The version of this format.
pub const QUESTION_FORMAT: u32 = 1;

/// All questions, in one file, so that a page that has loaded it needs no network any more.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Questions {
    /// The format version: [`QUESTION_FORMAT`].
    pub format: u32,
    pub questions: Vec<Question>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Question {
    /// The id in links: lower-case words with hyphens.
    pub id: String,
    pub title: String,
    /// What the interviewer says.
    pub prompt: Vec<Block>,
    /// What a candidate may ask back.
    pub clarify: Vec<Clarify>,
    pub operations: Vec<Operation>,
    pub follow_ups: Vec<FollowUp>,
    /// The model answer. Each of its claims names the run that shows it.
    pub answer: Vec<Claimed>,
    pub cards: Vec<Card>,
}

/// An operation of the system, such as taking a seat.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Operation {
    pub id: String,
    pub name: String,
    pub about: Vec<Span>,
    /// The run, as the strictest choice would have it.
    pub scenario: Scenario,
    /// How conflicts may end, if both sides of a cut answer.
    pub conflicts: Vec<Conflicts>,
    /// The people who are counted: indexes of clients. The others are parts of the system.
    pub people: Vec<usize>,
    /// Whoever waits longer than this for what they get is counted.
    pub patience: Option<SimDuration>,
    /// How many people can have what they ask for.
    pub places: Option<u64>,
    /// A number that people add to, one at a time, or a set that they put something into.
    pub sum: Option<Key>,
    /// The business words for the counts that matter here.
    pub words: Vec<(Count, String)>,
    pub ends: Vec<End>,
}

/// What the page says of a run with these counts.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct End {
    /// Only for systems that do this. The same counts can have different reasons.
    pub when_cut: Option<WhenCut>,
    pub otherwise: Option<Otherwise>,
    pub counts: Vec<(Count, Comparison)>,
    pub say: Vec<Span>,
}

/// What the interviewer asks next: the same run with one thing changed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FollowUp {
    pub ask: Vec<Span>,
    /// The operation that it is about: an index.
    pub operation: usize,
    pub scenario: Scenario,
    /// How many people can have what they ask for, if not as many as in the operation's own run.
    pub places: Option<u64>,
    pub ends: Vec<End>,
}

/// A claim of the model answer.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Claimed {
    pub say: Vec<Span>,
    pub turn: Turn,
    pub counts: Vec<(Count, Comparison)>,
}

impl End {
    /// Whether it is said of a run of this class with these counts.
    #[must_use]
    pub fn fits(&self, class: Class, counts: &Counts) -> bool {
        self.when_cut.is_none_or(|own| own == class.when_cut)
            && self.otherwise.is_none_or(|own| own == class.otherwise)
            && counts.fit(&self.counts)
    }
}

impl Operation {
    /// What a candidate can choose: each class, and where both sides answer, each way in which conflicts may end.
    pub fn choices(&self) -> impl Iterator<Item = (Class, Option<Conflicts>)> + '_ {
        Class::ALL.into_iter().flat_map(move |class| self.rules(class).into_iter().map(move |rule| (class, rule)))
    }

    /// The ways in which conflicts may end in a class: none where one side refuses.
    #[must_use]
    pub fn rules(&self, class: Class) -> Vec<Option<Conflicts>> {
        match class.when_cut {
            WhenCut::Answer if !self.conflicts.is_empty() => self.conflicts.iter().copied().map(Some).collect(),
            _ => vec![None],
        }
    }
}
