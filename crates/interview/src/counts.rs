//! What is counted in a run of a question.

use std::fmt;

use netsplit_session::lesson::Comparison;
use netsplit_sim::base::SimDuration;
use serde::{Deserialize, Serialize};

/// What is counted in a run. People are counted, not requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Count {
    /// Had what they asked for, as far as they were told.
    Done,
    /// Got it although there was none left.
    Twice,
    /// Were told no.
    Away,
    /// Got an error, or no answer.
    Unclear,
    /// Waited too long, whatever they were told.
    Slow,
    /// Were told something that had been replaced.
    Stale,
    /// Were told ok, and their change is gone.
    Lost,
    /// Things that are taken in the end, though nobody was told that they have them.
    Stuck,
}

impl Count {
    pub const ALL: [Self; 8] =
        [Self::Done, Self::Twice, Self::Away, Self::Unclear, Self::Slow, Self::Stale, Self::Lost, Self::Stuck];

    /// Its key in files.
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

    /// Whether the business pays for it later. Turning people away costs at once.
    #[must_use]
    pub fn is_wrong(self) -> bool {
        matches!(self, Self::Twice | Self::Stale | Self::Lost | Self::Stuck)
    }
}

/// The counts of a run, and how long people waited.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    pub done: u64,
    pub twice: u64,
    pub away: u64,
    pub unclear: u64,
    pub slow: u64,
    pub stale: u64,
    pub lost: u64,
    pub stuck: u64,
    /// The longest that anybody waited, whatever they were told in the end.
    pub longest: SimDuration,
}

impl Counts {
    #[must_use]
    pub fn of(&self, count: Count) -> u64 {
        match count {
            Count::Done => self.done,
            Count::Twice => self.twice,
            Count::Away => self.away,
            Count::Unclear => self.unclear,
            Count::Slow => self.slow,
            Count::Stale => self.stale,
            Count::Lost => self.lost,
            Count::Stuck => self.stuck,
        }
    }

    /// The longest wait, as it is said: "240 ms", "4.1 s".
    #[must_use]
    pub fn longest_wait(&self) -> String {
        match self.longest.0.div_ceil(1_000) {
            ms @ ..1_000 => format!("{ms} ms"),
            ms => format!("{} s", super::grouped(((ms + 50) / 100) as f64 / 10.0)),
        }
    }

    /// Whether all these bounds hold.
    #[must_use]
    pub fn fit(&self, bounds: &[(Count, Comparison)]) -> bool {
        bounds.iter().all(|(count, bound)| bound.holds(self.of(*count)))
    }
}

impl fmt::Display for Counts {
    /// As a file would state them.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Count::ALL.into_iter().try_for_each(|count| write!(f, "{} = {}, ", count.word(), self.of(count)))?;
        write!(f, "longest {}", self.longest)
    }
}
