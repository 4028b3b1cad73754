//! What the runs prove about a design, and the level that follows from that alone.

use netsplit_load::application::Harm;

use super::words::{counted, dollars};
use super::{Design, DesignQuestion, Level, Pending, Runs};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReviewRow {
    pub requirement: usize,
    /// A run that merely missed a race which the design allows proves nothing, and doesn't count.
    pub is_met: bool,
    /// What the run showed.
    pub result: String,
    /// How much there was of each of the requirement's harms, if it is missed.
    pub harms: Vec<(Harm, u32)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Review {
    pub rows: Vec<ReviewRow>,
    /// The highest level whose requirements are met, with those of all lower ones.
    pub level: Option<Level>,
    /// The next level, and the requirements that it still needs.
    pub next: Option<(Level, Vec<usize>)>,
}

impl DesignQuestion {
    pub fn review(&self, design: &Design, runs: Runs<'_>) -> Result<Review, Pending> {
        let row = |requirement: usize| {
            let (it, run) = (&self.requirements[requirement], self.run_for(design, requirement, runs)?);
            let (is_met, verdict) = run.verdict(it, run.report.last());
            // Within its limit, a harm is still worth stating.
            let result = it.worst_in(run.harms()).map_or(verdict, |harm| run.sentence(harm, run.report.last()));
            // One oversold record may stand for many claims, and it is the claims that cost money.
            let (extra, frame) = (run.harms()[Harm::Oversold], run.report.last());
            let is_understated = it.worst_in(run.harms()) == Some(Harm::Oversold)
                && frame.overdrawn == 0
                && extra as usize > frame.oversold.len();
            let result =
                if is_understated { format!("{} too many", counted(extra, &run.words().claim)) } else { result };
            let is_lucky = is_met && run.depends_on_luck(it.harms[0]);
            let result = if is_lucky { format!("{result}, but only by luck") } else { result };
            let harms = it.harms.iter().filter(|_| !is_met).map(|harm| (*harm, run.harms()[*harm])).collect();
            Ok(ReviewRow { requirement, is_met: is_met && !is_lucky, result, harms })
        };
        let rows: Vec<_> = (0..self.requirements.len()).map(row).collect();
        let rows: Vec<ReviewRow> = rows.into_iter().collect::<Result<_, _>>()?;
        let level_of = |row: &ReviewRow| self.requirements[row.requirement].level;
        let missed = || rows.iter().filter(|row| !row.is_met);
        let next = missed().map(level_of).min();
        let level = rows.iter().map(level_of).filter(|level| next.is_none_or(|next| *level < next)).max();
        let needs = |next: Level| missed().filter(|row| level_of(row) == next).map(|row| row.requirement).collect();
        Ok(Review { next: next.map(|next| (next, needs(next))), level, rows })
    }

    /// What a row's harm would cost at the question's real size, if it has a price. `cents` gives each price.
    #[must_use]
    pub fn cost(&self, row: &ReviewRow, cents: impl Fn(Harm) -> Option<u64>) -> Option<String> {
        let each = row.harms.iter().filter(|(_, count)| *count > 0).filter_map(|&(harm, count)| {
            Some(cents(harm)?.saturating_mul(u64::from(count) * u64::from(self.setup.scale)))
        });
        each.reduce(u64::saturating_add).map(|sum| dollars(sum.min(i64::MAX as u64) as i64))
    }
}

impl Review {
    #[must_use]
    pub fn headline(&self) -> String {
        match (self.level, &self.next) {
            (Some(Level::Entry), None) => "Your design meets every requirement.".to_owned(),
            (Some(level), _) => format!("Your design holds up at {}.", level.phrase()),
            (None, Some((Level::Entry, _)) | None) => "Your design misses a requirement.".to_owned(),
            (None, Some((next, _))) => format!("Your design isn’t at {} yet.", next.phrase()),
        }
    }
}

impl Level {
    /// The level within a sentence.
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
