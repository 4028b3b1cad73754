//! The narration of a run: labels for its keys, the moment at which it opens, a prediction question, and follow-up
//! links. None of it affects the simulation.

use netsplit_sim::base::{ClientId, SimTime};
use netsplit_sim::protocol::Key;
use serde::{Deserialize, Serialize};

use super::claim::Predicate;

/// The narration of a scenario: labels for keys, when its main event happens, a prediction question and follow-up
/// links.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Story {
    /// A display label for each key, such as "price" for `x`.
    pub things: Vec<(Key, String)>,
    /// The time of the run's main event. Playback opens shortly before it.
    pub event: Option<SimTime>,
    /// The prediction that the user is asked to make.
    pub bet: Option<StoryPrediction>,
    /// Follow-up links: two runs or lessons.
    pub next: Vec<FollowUpLink>,
}

impl Story {
    /// Whether this narration belongs to a well-known database's partition demo, which links to the list of all
    /// databases.
    #[must_use]
    pub fn is_of_database(&self) -> bool {
        self.next.iter().any(|next| next.open == LinkTarget::Databases)
    }

    /// Whether the author scripted the story, with a prediction or follow-up links. If the user changes the settings,
    /// only the ending remains.
    #[must_use]
    pub fn is_scripted(&self) -> bool {
        self.bet.is_some() || !self.next.is_empty()
    }
}

/// A question that asks the user to predict the outcome before the run shows it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StoryPrediction {
    /// When playback pauses for the user's answer.
    pub at: SimTime,
    /// The situation at that moment, such as "Both writes were acknowledged. Only one price can stay."
    pub say: String,
    /// The question, such as "Which one?"
    pub ask: String,
    pub answers: Vec<PredictionChoice>,
    /// The store that the answers are about, where there are several.
    pub store: usize,
    /// By this time the run has decided which answer is right.
    pub decided: SimTime,
    /// Whether answering also heals the network. Clients then issue no new operations, so that nothing overwrites the
    /// result.
    pub mends: bool,
    /// The explanation of the outcome, whichever answer was right. May be empty.
    #[serde(default)]
    pub why: String,
}

/// One answer to a prediction question, with the condition on the run that makes it the right one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PredictionChoice {
    /// The text of the answer.
    pub say: String,
    /// The client whose value is shown next to the answer.
    pub client: Option<ClientId>,
    /// The answer is right if this holds when the prediction is decided.
    pub when: Predicate,
    /// The sentence that describes the outcome if this answer is right.
    pub then: String,
}

/// A link to another scenario, lesson or database, offered when a narrated run ends.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FollowUpLink {
    /// The text of the link.
    pub say: String,
    /// What the link opens.
    pub open: LinkTarget,
}

/// What a link on the page opens: a scenario, a lesson, or one, two or all well-known databases.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LinkTarget {
    /// The scenario with this id.
    Scenario(String),
    /// The lesson with this id.
    Lesson(String),
    /// A known database during a partition.
    System(String),
    /// Two databases during the same partition, side by side.
    Systems([String; 2]),
    /// The page of all databases.
    #[default]
    Databases,
}
