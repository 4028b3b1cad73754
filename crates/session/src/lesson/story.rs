//! What a run tells: what its keys are to people, the moment it opens at, the bet before its outcome, and where it leads.
//! None of it changes the run.

use netsplit_sim::base::{ClientId, SimTime};
use netsplit_sim::protocol::Key;
use serde::{Deserialize, Serialize};

use super::claim::Predicate;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Story {
    /// What a key is to people: `x` is the "price".
    pub things: Vec<(Key, String)>,
    /// What the run is about happens here: it opens shortly before.
    pub event: Option<SimTime>,
    pub bet: Option<Bet>,
    /// Where to go from here: two runs or lessons.
    pub next: Vec<Next>,
}

impl Story {
    /// Whether it is told of a database that people know: it leads to all of them.
    #[must_use]
    pub fn is_of_database(&self) -> bool {
        self.next.iter().any(|next| next.open == Opens::Databases)
    }

    /// Whether its author tells it, from a question to an end. With other settings only the end is left.
    #[must_use]
    pub fn is_told(&self) -> bool {
        self.bet.is_some() || !self.next.is_empty()
    }
}

/// A question that is asked before the run answers it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Bet {
    /// The run waits here for an answer.
    pub at: SimTime,
    /// What is so at that moment: "Both were told ok. Only one price can stay."
    pub say: String,
    /// "Which one?"
    pub ask: String,
    pub answers: Vec<Answer>,
    /// The store that the answers are about, where there are several.
    pub store: usize,
    /// By this time the run has decided which answer is right.
    pub decided: SimTime,
    /// Whether an answer also mends the network. People wait until then, so that nothing new hides what is left.
    pub mends: bool,
    /// The reason for what came of it, whichever answer was right; it may be empty.
    #[serde(default)]
    pub why: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Answer {
    pub say: String,
    /// Whose value stands beside it.
    pub client: Option<ClientId>,
    /// It is right if this holds when the bet is decided.
    pub when: Predicate,
    /// What has come of the run if it is right.
    pub then: String,
}

/// A way on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Next {
    pub say: String,
    pub open: Opens,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Opens {
    /// The scenario with this id.
    Scenario(String),
    /// The lesson with this id.
    Lesson(String),
    /// A database that people know, under a cut.
    System(String),
    /// Two databases under the same cut, side by side.
    Systems([String; 2]),
    /// The page of all databases.
    Databases,
}
