//! A compiled question, as the page uses it: the prompt, the decisions, and a run for every design.

use netsplit_session::lesson::Comparison;
use netsplit_session::lesson::packed::{PackedError, unpack};
use netsplit_session::lesson::text::{Block, TextSpan};
pub use netsplit_view::text::numbers::format_number;
use serde::{Deserialize, Serialize};

use super::{BusinessMetric, CountingRules, Counts, DesignRun, QuestionsV1, RunId, Scenarios};

/// The version number of format 2, for question files and their compiled form. Older versions must stay readable
/// forever.
pub const INTERVIEW_FORMAT: u32 = 2;

/// All questions in one file, so that the page needs no network once it has loaded it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Interviews {
    /// The format version: [`INTERVIEW_FORMAT`].
    pub format: u32,
    pub questions: Vec<Interview>,
}

impl Interviews {
    /// Decodes a packed binary list of interview questions in format 2, or in format 1, which it converts.
    pub fn unpack(bytes: &[u8]) -> Result<Self, PackedError> {
        match unpack::<QuestionsV1>(bytes) {
            Ok(first) if first.format == 1 => Ok(Self::converted_for_page(&first)),
            _ => unpack(bytes),
        }
    }
}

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

/// Something that a candidate decides, such as the store.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Decision {
    /// The question shown above the alternatives.
    pub ask: String,
    pub alternatives: Vec<Alternative>,
}

/// One option that a candidate can pick for a design decision, such as a particular database.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Alternative {
    pub id: String,
    pub label: String,
    /// An explanation of the alternative's terms.
    pub means: Vec<TextSpan>,
}

/// An operation of the system, such as taking a seat, or a follow-up, which tests an operation's design in another
/// situation.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Task {
    pub id: String,
    pub name: String,
    /// For a follow-up, the index of its operation.
    pub follows: Option<usize>,
    /// What happens in its run; in a follow-up, what the interviewer asks.
    pub about: Vec<TextSpan>,
    /// The designs that this task applies to: for each listed decision, one of the listed alternatives must be chosen.
    pub only_if: Vec<(usize, Vec<usize>)>,
    /// The indexes of the decisions that its runs depend on.
    pub decisions: Vec<usize>,
    /// How the outcomes of its runs are counted.
    pub counting: CountingRules,
    /// Business labels for the metrics that matter here.
    pub words: Vec<(BusinessMetric, String)>,
    /// What one occurrence of each bad outcome costs, unless the candidate changes it.
    pub prices: Vec<Price>,
    /// The texts for the possible outcomes. The first that matches is shown.
    pub ends: Vec<Ending>,
    /// One run for each design, that is, each combination of the alternatives of its decisions.
    pub runs: Vec<DesignRun>,
}

/// The business cost of one occurrence of a metric, such as one double sale.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Price {
    /// The metric that is priced.
    pub of: BusinessMetric,
    pub cents: u64,
    /// Where the figure comes from. Without a source, the page calls it an assumption.
    pub source: Option<String>,
}

/// The headline and explanation for a run whose metrics match. Placeholders such as `{twice}` stand for the counts.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Ending {
    /// The runs of its task that it applies to, since the same counts can have different causes.
    pub runs: Vec<usize>,
    /// The bounds that a run's counts must satisfy for this text to apply.
    pub counts: Vec<(BusinessMetric, Comparison)>,
    pub headline: String,
    /// The explanation below the headline.
    pub say: Vec<TextSpan>,
}

/// A point of the rubric.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RubricPoint {
    /// What a good answer says.
    pub say: String,
    /// From which level on it is expected: an index into [`LEVELS`](super::LEVELS).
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

impl Task {
    /// The index of the first outcome text that applies to the task's run number `run` and whose bounds `counts`
    /// satisfy.
    #[must_use]
    pub fn ending(&self, run: usize, counts: &Counts) -> Option<usize> {
        self.ends.iter().position(|end| end.runs.contains(&run) && counts.satisfy(&end.counts))
    }

    /// The headline and the explanation for a run, with the counts filled in.
    #[must_use]
    pub fn outcome_text(&self, run: usize, counts: &Counts) -> Option<(String, Vec<TextSpan>)> {
        let end = &self.ends[self.ending(run, counts)?];
        let filled = |text: &str| {
            let fill = |text: String, count: BusinessMetric| {
                text.replace(&format!("{{{}}}", count.word()), &format_number(counts.of(count) as f64))
            };
            BusinessMetric::ALL.into_iter().fold(text.replace("{longest}", &counts.longest_wait()), fill)
        };
        let span = |span: &TextSpan| {
            if let TextSpan::Plain(text) = span { TextSpan::Plain(filled(text)) } else { span.clone() }
        };
        Some((filled(&end.headline), end.say.iter().map(span).collect()))
    }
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
