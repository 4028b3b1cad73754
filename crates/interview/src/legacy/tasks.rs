//! The operations and follow-ups of a question in format 2, with their decisions and outcomes, and the list of such questions.

use netsplit_session::lesson::Comparison;
use netsplit_session::lesson::packed::{PackedError, unpack};
use netsplit_session::lesson::text::TextSpan;
use serde::{Deserialize, Serialize};

use crate::{BusinessMetric, CountingRules, Counts, DesignRun, Interview, QuestionsV1, format_number};

/// All questions in one file, so that the page needs no network once it has loaded it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Interviews {
    /// The format version: [`INTERVIEW_FORMAT`](crate::INTERVIEW_FORMAT).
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
