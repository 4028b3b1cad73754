//! The business metrics that are counted in a run of an interview question.

use std::fmt;

use netsplit_session::lesson::Comparison;
use netsplit_sim::base::SimDuration;
use serde::{Deserialize, Serialize};

/// A business metric of a run. These count users, not requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BusinessMetric {
    /// Users who were told that their request succeeded.
    Done,
    /// Users who got an item although none was left, as in a double sale.
    Twice,
    /// Users who were turned away.
    Away,
    /// Users who got an error or no response.
    Unclear,
    /// Users who waited longer than the latency target, whatever the outcome.
    Slow,
    /// Users who read a stale value.
    Stale,
    /// Users whose acknowledged write was lost.
    Lost,
    /// Items that are taken in the end, although no user was told that they own them.
    Stuck,
}

impl BusinessMetric {
    /// Every metric, in the order of declaration.
    pub const ALL: [Self; 8] =
        [Self::Done, Self::Twice, Self::Away, Self::Unclear, Self::Slow, Self::Stale, Self::Lost, Self::Stuck];

    /// The metric's key in question files, such as `twice`.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Self::Done => "done",
            Self::Twice => "twice",
            Self::Away => "away",
            Self::Unclear => "unclear",
            Self::Slow => "slow",
            Self::Stale => "stale",
            Self::Lost => "lost",
            Self::Stuck => "stuck",
        }
    }

    /// Whether this is a correctness failure, which the business pays for later. Turning users away costs immediately.
    #[must_use]
    pub fn is_wrong(self) -> bool {
        matches!(self, Self::Twice | Self::Stale | Self::Lost | Self::Stuck)
    }
}

/// The value of every business metric in a run, and the longest wait.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Users who were told that their request succeeded.
    pub done: u64,
    /// Users who got an item although none was left.
    pub twice: u64,
    /// Users who were turned away.
    pub away: u64,
    /// Users who got an error or no response.
    pub unclear: u64,
    /// Users who waited longer than the latency target.
    pub slow: u64,
    /// Users who read a stale value.
    pub stale: u64,
    /// Users whose acknowledged write was lost.
    pub lost: u64,
    /// Items that are taken, but have no owner.
    pub stuck: u64,
    /// The longest that any user waited, whatever the outcome.
    pub longest: SimDuration,
}

impl Counts {
    /// The value of one metric.
    #[must_use]
    pub fn of(&self, count: BusinessMetric) -> u64 {
        match count {
            BusinessMetric::Done => self.done,
            BusinessMetric::Twice => self.twice,
            BusinessMetric::Away => self.away,
            BusinessMetric::Unclear => self.unclear,
            BusinessMetric::Slow => self.slow,
            BusinessMetric::Stale => self.stale,
            BusinessMetric::Lost => self.lost,
            BusinessMetric::Stuck => self.stuck,
        }
    }

    /// The longest wait, formatted for display: "240 ms", "4.1 s".
    #[must_use]
    pub fn longest_wait(&self) -> String {
        match self.longest.0.div_ceil(1_000) {
            ms @ ..1_000 => format!("{ms} ms"),
            ms => format!("{} s", crate::format_number(((ms + 50) / 100) as f64 / 10.0)),
        }
    }

    /// Whether each listed metric's count is within its bound.
    #[must_use]
    pub fn satisfy(&self, bounds: &[(BusinessMetric, Comparison)]) -> bool {
        bounds.iter().all(|(count, bound)| bound.holds(self.of(*count)))
    }
}

impl fmt::Display for Counts {
    /// Formats the counts in the syntax of a question file.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        BusinessMetric::ALL.into_iter().try_for_each(|count| write!(f, "{} = {}, ", count.word(), self.of(count)))?;
        write!(f, "longest {}", self.longest)
    }
}
