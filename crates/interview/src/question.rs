//! A question as the page gets it: what is asked, what can be decided, and a run for every design.

use netsplit_session::lesson::Comparison;
use netsplit_session::lesson::packed::{PackedError, unpack};
use netsplit_session::lesson::text::{Block, Span};
use serde::{Deserialize, Serialize};

use super::{Count, Counting, Counts, Questions, Run, RunId, Scenarios};

/// The version of files and of their compiled form. Older versions must stay readable forever.
pub const INTERVIEW_FORMAT: u32 = 2;

/// All questions, in one file, so that a page that has loaded it needs no network any more.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Interviews {
    /// The format version: [`INTERVIEW_FORMAT`].
    pub format: u32,
    pub questions: Vec<Interview>,
}

impl Interviews {
    /// Unpacks a list of this format or of the first.
    ///
    /// # Errors
    /// When the bytes are neither.
    pub fn unpack(bytes: &[u8]) -> Result<Self, PackedError> {
        match unpack::<Questions>(bytes) {
            Ok(first) if first.format == 1 => Ok(Self::from(&first)),
            _ => unpack(bytes),
        }
    }
}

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
    /// What a candidate may ask back.
    pub clarify: Vec<Clarify>,
    pub estimates: Vec<Estimate>,
    pub decisions: Vec<Decision>,
    /// The operations, and after them the follow-ups.
    pub tasks: Vec<Task>,
    /// The rubric.
    pub points: Vec<Point>,
    /// The model answer.
    pub answer: Vec<Passage>,
    pub cards: Vec<Card>,
    pub scenarios: Scenarios,
}

/// A question that a candidate may ask the interviewer.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Clarify {
    pub ask: Vec<Span>,
    pub answer: Vec<Span>,
    /// Whether the answer changes the design.
    pub is_worth: bool,
}

/// A card to learn by heart.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Card {
    /// Its name within the question, by which Anki knows it again.
    pub id: String,
    pub front: String,
    pub back: String,
}

/// A number that follows from the answers to the clarifying questions.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Estimate {
    pub id: String,
    pub ask: Vec<Span>,
    pub is: f64,
    /// The sum that leads to it: "50,000 ÷ 3,600".
    pub how: String,
    /// What it means for the design.
    pub so: Vec<Span>,
}

impl Estimate {
    /// Whether a guess is within a factor of two, which is what an estimate is for.
    #[must_use]
    pub fn is_near(&self, guess: f64) -> bool {
        (self.is / 2.0..=self.is * 2.0).contains(&guess)
    }
}

/// Something that a candidate decides, such as the store.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Decision {
    pub ask: String,
    pub alternatives: Vec<Alternative>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Alternative {
    pub id: String,
    pub label: String,
    /// What its terms mean.
    pub means: Vec<Span>,
}

/// An operation of the system, such as taking a seat; or a follow-up, which puts the design of one to another test.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Task {
    pub id: String,
    pub name: String,
    /// The operation that it follows up: an index.
    pub follows: Option<usize>,
    /// What happens in its run; in a follow-up, what the interviewer asks.
    pub about: Vec<Span>,
    /// The designs that it is asked of: for some decisions, the alternatives of which one must be chosen.
    pub only_if: Vec<(usize, Vec<usize>)>,
    /// The decisions that its runs depend on: indexes.
    pub decisions: Vec<usize>,
    pub counting: Counting,
    /// The business words for the counts that matter here.
    pub words: Vec<(Count, String)>,
    pub prices: Vec<Price>,
    pub ends: Vec<Ending>,
    pub runs: Vec<Run>,
}

/// What one of a count costs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Price {
    pub of: Count,
    pub cents: u64,
    /// Without one, it is called an assumption.
    pub source: Option<String>,
}

/// What the page says of a run with these counts. In its texts, `{twice}` and the like stand for the counts.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Ending {
    /// The runs of its task that it may be said of: the same counts can have different reasons.
    pub runs: Vec<usize>,
    pub counts: Vec<(Count, Comparison)>,
    pub headline: String,
    pub say: Vec<Span>,
}

/// A point of the rubric.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Point {
    pub say: String,
    /// From which level on it is expected: an index into [`LEVELS`](super::LEVELS).
    pub level: usize,
    /// Beginnings of words by which a sentence that makes the point is found.
    pub words: Vec<String>,
}

/// A part of the model answer.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Passage {
    pub heading: Option<String>,
    pub say: Vec<Block>,
    /// The run that shows what it claims, and the counts that must hold there.
    pub run: Option<RunId>,
    pub counts: Vec<(Count, Comparison)>,
}

impl Task {
    /// The first ending that fits a run.
    #[must_use]
    pub fn ending(&self, run: usize, counts: &Counts) -> Option<usize> {
        self.ends.iter().position(|end| end.runs.contains(&run) && counts.fit(&end.counts))
    }

    /// The headline of a run and what is said below it, with the numbers filled in.
    #[must_use]
    pub fn told(&self, run: usize, counts: &Counts) -> Option<(String, Vec<Span>)> {
        let end = &self.ends[self.ending(run, counts)?];
        let filled = |text: &str| {
            let fill = |text: String, count: Count| {
                text.replace(&format!("{{{}}}", count.word()), &grouped(counts.of(count) as f64))
            };
            Count::ALL.into_iter().fold(text.replace("{longest}", &counts.longest_wait()), fill)
        };
        let span = |span: &Span| if let Span::Plain(text) = span { Span::Plain(filled(text)) } else { span.clone() };
        Some((filled(&end.headline), end.say.iter().map(span).collect()))
    }
}

/// A number as people write it: "50,000", "13.9", "0.05". From 100 on it is whole.
#[must_use]
pub fn grouped(number: f64) -> String {
    let step = match number {
        100.0.. => 100,
        10.0.. => 10,
        _ => 1,
    };
    let hundredths = ((number * 100.0 / step as f64 + 0.5) as u64).saturating_mul(step);
    let mut text = (hundredths / 100).to_string();
    for at in (1..text.len()).rev().skip(2).step_by(3) {
        text.insert(at, ',');
    }
    let fraction = format!(".{:02}", hundredths % 100);
    text + fraction.trim_end_matches('0').trim_end_matches('.')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_written_as_people_write_them() {
        let written = [0.0, 0.05, 7.0, 13.89, 100.4, 999.6, 50_000.0, 2_000_000.0].map(grouped);
        assert_eq!(written, ["0", "0.05", "7", "13.9", "100", "1,000", "50,000", "2,000,000"]);
    }
}
