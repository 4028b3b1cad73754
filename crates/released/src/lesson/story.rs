//! The narration of a scenario, and the list of scenarios.

use netsplit_session as engine;
use netsplit_sim::base::{ClientId, SimTime};
use netsplit_sim::protocol::Key;

use crate::frozen::{Frozen, back};
use crate::lesson::{Predicate, Scenario};

frozen! {
    engine::lesson::Story, serde;
    /// The narration of a scenario: labels for keys, when its main event happens, a prediction question and follow-up
    /// links.
    #[derive(Clone, Debug, Default, PartialEq, Eq)]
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
}

impl Story {
    /// Whether this narration belongs to a well-known database's partition demo, which links to the list of all
    /// databases.
    #[must_use]
    pub fn is_of_database(&self) -> bool {
        self.up().is_of_database()
    }

    /// Whether the author scripted the story, with a prediction or follow-up links. If the user changes the settings,
    /// only the ending remains.
    #[must_use]
    pub fn is_scripted(&self) -> bool {
        self.up().is_scripted()
    }
}

frozen! {
    engine::lesson::StoryPrediction, serde;
    /// A question that asks the user to predict the outcome before the run shows it.
    #[derive(Clone, Debug, PartialEq, Eq)]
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
        pub why: String,
    }
}

frozen! {
    engine::lesson::PredictionChoice, serde;
    /// One answer to a prediction question, with the condition on the run that makes it the right one.
    #[derive(Clone, Debug, PartialEq, Eq)]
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
}

frozen! {
    engine::lesson::FollowUpLink, serde;
    /// A link to another scenario, lesson or database, offered when a narrated run ends.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct FollowUpLink {
        /// The text of the link.
        pub say: String,
        /// What the link opens.
        pub open: LinkTarget,
    }
}

frozen! {
    engine::lesson::LinkTarget, serde;
    /// What a link on the page opens: a scenario, a lesson, or one, two or all well-known databases.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum LinkTarget {
        /// The scenario with this id.
        Scenario(it: String),
        /// The lesson with this id.
        Lesson(it: String),
        /// A known database during a partition.
        System(it: String),
        /// Two databases during the same partition, side by side.
        Systems(it: [String; 2]),
        /// The page of all databases.
        Databases,
    }
}

frozen! {
    engine::lesson::ScenarioIndex, serde;
    /// The index file that the page fetches: all built-in scenarios, the featured ones, and common questions.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct ScenarioIndex {
        /// The format version: `INDEX_FORMAT`.
        pub format: u32,
        /// The scenarios, by id.
        pub scenarios: Vec<ScenarioEntry>,
        /// The featured scenarios, in groups.
        pub gallery: Vec<GalleryGroup>,
        /// Common questions, each with what answers it.
        pub questions: Vec<CommonQuestion>,
    }
}

frozen! {
    engine::lesson::ScenarioEntry, serde;
    /// A scenario in the index.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct ScenarioEntry {
        /// The id in links.
        pub id: String,
        /// The name to show.
        pub title: String,
        /// One sentence on what happens in it.
        pub summary: String,
        /// The default seed.
        pub seed: u32,
        /// When a run ends.
        pub until_us: u64,
        /// The compiled JSON file beside the index; the packed version has the extension `.bin`.
        pub file: String,
    }
}

impl ScenarioEntry {
    /// The index entry of a scenario.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Self {
        back(engine::lesson::ScenarioEntry::of(&scenario.up()))
    }

    /// Whether its id, title or summary contains every word of a search, ignoring case.
    #[must_use]
    pub fn has_words(&self, search: &str) -> bool {
        self.up().has_words(search)
    }
}

frozen! {
    engine::lesson::GalleryGroup, serde;
    /// A titled group of related scenarios in the gallery.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct GalleryGroup {
        pub title: String,
        pub cards: Vec<GalleryCard>,
    }
}

frozen! {
    engine::lesson::GalleryCard, serde;
    /// A featured scenario in the gallery.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct GalleryCard {
        /// The scenario's id.
        pub scenario: String,
        /// The simulated time that its thumbnail shows.
        pub at_us: u64,
        /// A one-sentence teaser.
        pub say: String,
    }
}

frozen! {
    engine::lesson::CommonQuestion, serde;
    /// A common question in a user's own words, with the scenario, lesson or system that answers it.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct CommonQuestion {
        /// The text of the question.
        pub ask: String,
        /// What the page opens to answer it.
        pub open: LinkTarget,
    }
}

impl CommonQuestion {
    /// How many of the search's words the question contains, ignoring word endings, or 0 if fewer than half. Short
    /// words are ignored.
    #[must_use]
    pub fn match_score(&self, search: &str) -> usize {
        self.up().match_score(search)
    }
}
