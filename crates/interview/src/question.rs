//! A compiled question, as the page uses it: the prompt, the decisions, and a run for every design.

use netsplit_session::lesson::Comparison;
use netsplit_session::lesson::text::{Block, TextSpan};

use crate::{Decision, Task};
pub use netsplit_view::text::numbers::format_number;
use serde::{Deserialize, Serialize};

use crate::{BusinessMetric, RunId, Scenarios};

/// The version number of format 2, for question files and their compiled form. Older versions must stay readable
/// forever.
pub const INTERVIEW_FORMAT: u32 = 2;

/// A system design interview question: its prompt, design decisions, simulated runs, rubric and model answer.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Interview {
    /// The id in links: lower-case words with hyphens.
    pub id: String,
    pub title: String,
    /// Whether it is only a table of runs to compare, with nothing to answer.
    pub is_exercise: bool,
    /// What the interviewer says.
    pub prompt: Vec<Block>,
    /// The clarifying questions that the candidate may ask.
    pub clarify: Vec<ClarifyingQuestion>,
    pub estimates: Vec<Estimate>,
    /// The design decisions of all operations and follow-ups, which refer to them by index.
    pub decisions: Vec<Decision>,
    /// The operations, and after them the follow-ups.
    pub tasks: Vec<Task>,
    /// The rubric.
    pub points: Vec<RubricPoint>,
    /// The model answer.
    pub answer: Vec<Passage>,
    pub cards: Vec<Card>,
    /// The scenarios of all runs, stored without duplication.
    pub scenarios: Scenarios,
}

/// A question that a candidate may ask the interviewer.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ClarifyingQuestion {
    /// The candidate's question.
    pub ask: Vec<TextSpan>,
    pub answer: Vec<TextSpan>,
    /// Whether the answer changes the design.
    pub is_worth: bool,
}

/// A flashcard.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Card {
    /// Its id within the question, which Anki uses to recognize it on a later import.
    pub id: String,
    pub front: String,
    pub back: String,
}

/// A number that follows from the answers to the clarifying questions.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Estimate {
    pub id: String,
    /// What the candidate is asked to estimate.
    pub ask: Vec<TextSpan>,
    /// The correct value.
    pub is: f64,
    /// The calculation that leads to it: "50,000 ÷ 3,600".
    pub how: String,
    /// What it means for the design.
    pub so: Vec<TextSpan>,
}

impl Estimate {
    /// Whether a guess is within a factor of two, which is what an estimate is for.
    #[must_use]
    pub fn is_near(&self, guess: f64) -> bool {
        (self.is / 2.0..=self.is * 2.0).contains(&guess)
    }
}

/// A point of the rubric.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RubricPoint {
    /// What a good answer says.
    pub say: String,
    /// From which level on it is expected: an index into [`LEVELS`](crate::LEVELS).
    pub level: usize,
    /// Keyword prefixes that find a sentence that makes the point.
    pub words: Vec<String>,
}

/// A part of the model answer.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Passage {
    pub heading: Option<String>,
    /// The text of the passage.
    pub say: Vec<Block>,
    /// The run that demonstrates what the passage claims. `None` if it claims nothing, and in format 3.
    pub run: Option<RunId>,
    /// The bounds that the counts of that run must satisfy.
    pub counts: Vec<(BusinessMetric, Comparison)>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_written_as_people_write_them() {
        let written = [0.0, 0.05, 7.0, 13.89, 100.4, 999.6, 50_000.0, 2_000_000.0].map(format_number);
        assert_eq!(written, ["0", "0.05", "7", "13.9", "100", "1,000", "50,000", "2,000,000"]);
    }
}
