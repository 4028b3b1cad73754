//! What the runs prove about a design, and the level that follows from that alone.

use netsplit_load::application::Harm;

use super::words::{counted, dollars, whole};
use super::{Design, DesignQuestion, Level, Pending, Runs, USUAL_LOAD, Verdict};

/// A line of a design's review: how the design fared against one requirement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReviewRow {
    /// The index of the requirement.
    pub requirement: usize,
    pub verdict: Verdict,
    /// What the simulation showed, as a sentence without a full stop.
    pub result: String,
    /// The worst bad outcome and its count, if the requirement's limit is exceeded. Only this one is priced, because
    /// the requirement's other outcomes may count the same cases again.
    pub harm: Option<(Harm, u32)>,
    /// Whether that outcome also exceeds the limit in the question's first trial, so that the faults of this
    /// requirement's trial aren't its only cause.
    pub is_also_in_first_trial: bool,
}

/// The assessment of a design: its result for every requirement, and the seniority level that it earns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Review {
    /// One row for each requirement, in the question's order.
    pub rows: Vec<ReviewRow>,
    /// The highest level whose requirements are all met, along with those of all lower levels. `None` if even the
    /// lowest has one that isn't.
    pub level: Option<Level>,
    /// The lowest level that isn't reached, with the indexes of its unmet requirements. `None` if all are met.
    pub next: Option<(Level, Vec<usize>)>,
}

impl DesignQuestion {
    /// Judges a design against every requirement at the usual load, and works out the seniority level that it earns.
    pub fn review(&self, design: &Design, runs: Runs<'_>) -> Result<Review, Pending> {
        let row = |requirement: usize| {
            let (it, run) = (&self.requirements[requirement], self.run_for(design, requirement, runs)?);
            let ((verdict, summary), frame) = (run.result(it, run.last_index()), run.report.last());
            let harm = it.worst_in(run.harms()).map(|harm| (harm, frame.harms[harm]));
            let result = match harm {
                Some((harm, _)) if verdict.is_met() => {
                    format!("{}, within the limit of {}", run.sentence(harm, frame), whole(it.at_most))
                }
                // It is the claims that cost money, not the records.
                Some((harm, count)) if verdict == Verdict::Missed && count > run.records_with(harm, frame) => {
                    counted(count, &format!("duplicate {}", run.words().claim))
                }
                _ => summary,
            };
            let (harm, first) = (harm.filter(|_| verdict == Verdict::Missed), runs(&self.key(design, 0, USUAL_LOAD))?);
            let is_comparable = it.trial > 0 && first.settings().workload == run.settings().workload;
            let is_also_in_first_trial =
                is_comparable && harm.is_some_and(|(harm, _)| first.harms()[harm] > it.at_most);
            Ok(ReviewRow { requirement, verdict, result, harm, is_also_in_first_trial })
        };
        let rows: Vec<_> = (0..self.requirements.len()).map(row).collect();
        let rows: Vec<ReviewRow> = rows.into_iter().collect::<Result<_, _>>()?;
        let level_of = |row: &ReviewRow| self.requirements[row.requirement].level;
        let missed = || rows.iter().filter(|row| !row.verdict.is_met());
        let next = missed().map(level_of).min();
        let level = rows.iter().map(level_of).filter(|level| next.is_none_or(|next| *level < next)).max();
        let needs = |next: Level| missed().filter(|row| level_of(row) == next).map(|row| row.requirement).collect();
        Ok(Review { next: next.map(|next| (next, needs(next))), level, rows })
    }

    /// What a review row's bad outcome would cost at the real number of users, formatted in dollars; `cents` gives the
    /// price of one occurrence. `None` if the row has no such outcome, or it has no price.
    #[must_use]
    pub fn cost(&self, row: &ReviewRow, cents: impl Fn(Harm) -> Option<u64>) -> Option<String> {
        let (harm, count) = row.harm?;
        let sum = cents(harm)?.saturating_mul(u64::from(count) * u64::from(self.setup.scale));
        Some(dollars(sum.min(i64::MAX as u64) as i64))
    }
}

impl Review {
    /// The review's result in one sentence, such as "Your design holds up at senior level."
    #[must_use]
    pub fn headline(&self) -> String {
        match (self.level, &self.next) {
            (Some(Level::Entry), None) => "Your design meets every requirement.".to_owned(),
            (Some(level), _) => format!("Your design holds up at {}.", level.phrase()),
            (None, Some((Level::Entry, _)) | None) => {
                match self.rows.iter().filter(|row| !row.verdict.is_met()).count() {
                    1 => "Your design misses a requirement.".to_owned(),
                    count => format!("Your design misses {count} requirements."),
                }
            }
            (None, Some((next, _))) => format!("Your design isn’t at {} yet.", next.phrase()),
        }
    }
}

impl Level {
    /// The level's name as it reads within a sentence, such as "senior level".
    #[must_use]
    pub fn phrase(self) -> &'static str {
        match self {
            Self::Entry => "entry level",
            Self::Mid => "mid-level",
            Self::Senior => "senior level",
            Self::Staff => "staff level",
        }
    }
}
