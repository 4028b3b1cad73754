//! The index of the built-in scenarios, and the gallery of those featured for newcomers.

use serde::{Deserialize, Serialize};

use super::LinkTarget;

/// The format version of the index file that lists the built-in scenarios.
pub const INDEX_FORMAT: u32 = 1;

/// The index file that the page fetches: all built-in scenarios, the featured ones, and common questions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScenarioIndex {
    /// The format version: [`INDEX_FORMAT`].
    pub format: u32,
    /// The scenarios, by id.
    pub scenarios: Vec<ScenarioEntry>,
    /// The featured scenarios, in groups.
    #[serde(default)]
    pub gallery: Vec<GalleryGroup>,
    /// Common questions, each with what answers it.
    #[serde(default)]
    pub questions: Vec<CommonQuestion>,
}

/// A common question in a user's own words, with the scenario, lesson or system that answers it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommonQuestion {
    /// The text of the question.
    pub ask: String,
    /// What the page opens to answer it.
    pub open: LinkTarget,
}

impl CommonQuestion {
    /// How many of the search's words the question contains, ignoring word endings, or 0 if fewer than half. Short
    /// words are ignored.
    #[must_use]
    pub fn match_score(&self, search: &str) -> usize {
        let words = |text: &str| {
            let letters = text.to_lowercase();
            let words = letters.split(|letter: char| !letter.is_alphanumeric()).filter(|word| word.len() > 3);
            words.map(str::to_owned).collect::<Vec<String>>()
        };
        let (own, asked) = (words(&self.ask), words(search));
        let stem = |word: &str| word.chars().take(word.chars().count().saturating_sub(2).max(4)).collect::<String>();
        let has = |word: &&String| own.iter().any(|own| own.starts_with(&stem(word)) || word.starts_with(&stem(own)));
        let count = asked.iter().filter(has).count();
        if 2 * count >= asked.len() { count } else { 0 }
    }
}

/// A scenario in the index.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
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

impl ScenarioEntry {
    /// The index entry of a scenario.
    #[must_use]
    pub fn of(scenario: &super::Scenario) -> Self {
        let super::Scenario { id, title, summary, seed, until, .. } = scenario.clone();
        Self { file: format!("{id}.json"), id, title, summary, seed, until_us: until.0 }
    }
}

impl ScenarioEntry {
    /// Whether its id, title or summary contains every word of a search, ignoring case.
    #[must_use]
    pub fn has_words(&self, search: &str) -> bool {
        let text = format!("{} {} {}", self.id, self.title, self.summary).to_lowercase();
        search.to_lowercase().split_whitespace().all(|word| text.contains(word))
    }
}

/// A titled group of related scenarios in the gallery.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct GalleryGroup {
    pub title: String,
    pub cards: Vec<GalleryCard>,
}

/// A featured scenario in the gallery.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct GalleryCard {
    /// The scenario's id.
    pub scenario: String,
    /// The simulated time that its thumbnail shows.
    pub at_us: u64,
    /// A one-sentence teaser.
    pub say: String,
}
