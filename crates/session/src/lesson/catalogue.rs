//! The index of the scenarios that come with the page, and the gallery of those that are chosen for newcomers.

use serde::{Deserialize, Serialize};

use super::Opens;

/// The format version of the index.
pub const INDEX_FORMAT: u32 = 1;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Index {
    /// The format version: [`INDEX_FORMAT`].
    pub format: u32,
    /// The scenarios, by id.
    pub scenarios: Vec<Entry>,
    /// Chosen ones, in groups.
    #[serde(default)]
    pub gallery: Vec<Group>,
    /// What people ask, with what answers it.
    #[serde(default)]
    pub questions: Vec<Asked>,
}

/// A question in people's own words, and the run that answers it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Asked {
    pub ask: String,
    pub open: Opens,
}

impl Asked {
    /// How many words of a search it has, in any of their forms; 0 if it has fewer than half of them. Short words say nothing.
    #[must_use]
    pub fn likeness(&self, search: &str) -> usize {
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
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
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

impl Entry {
    /// The index entry of a scenario.
    #[must_use]
    pub fn of(scenario: &super::Scenario) -> Self {
        let super::Scenario { id, title, summary, seed, until, .. } = scenario.clone();
        Self { file: format!("{id}.json"), id, title, summary, seed, until_us: until.0 }
    }
}

impl Entry {
    /// Whether its id, title or summary has every word of a search, in capitals or not.
    #[must_use]
    pub fn has_words(&self, search: &str) -> bool {
        let text = format!("{} {} {}", self.id, self.title, self.summary).to_lowercase();
        search.to_lowercase().split_whitespace().all(|word| text.contains(word))
    }
}

/// Some chosen scenarios that have something in common.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Group {
    pub title: String,
    pub cards: Vec<Card>,
}

/// A chosen scenario.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Card {
    /// The scenario's id.
    pub scenario: String,
    /// The moment that its picture shows.
    pub at_us: u64,
    /// A sentence that makes one want to open it.
    pub say: String,
}
