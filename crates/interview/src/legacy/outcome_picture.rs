//! The outcome chart: a dot for each user or item, and a mark for each wait. It is built from the counts, so that the
//! two can't disagree.

use std::fmt::Write;

use netsplit_sim::base::{SimDuration, SimTime};

use crate::{BusinessMetric, CountedRun, ValueTrail};

/// A grid of dots one unit apart, sorted by the outcome that each stands for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DotGrid {
    pub columns: u64,
    pub rows: u64,
    /// For each kind: its CSS class, how many there are, and an SVG path with a point for each.
    pub kinds: Vec<(&'static str, u64, String)>,
}

impl DotGrid {
    /// Lays out a grid, column by column, from each outcome's CSS class and number of dots.
    fn of(kinds: &[(&'static str, u64)]) -> Self {
        let all: u64 = kinds.iter().map(|(_, count)| count).sum();
        let rows = (all / 5).isqrt().max(1);
        let mut next = 0;
        let kind = |&(class, count): &(&'static str, u64)| {
            let mut path = String::new();
            for at in next..next + count {
                write!(path, "M{}.5 {}.5h0", at / rows, at % rows).expect("a string takes any text");
            }
            next += count;
            (class, count, path)
        };
        Self {
            columns: all.div_ceil(rows),
            rows,
            kinds: kinds.iter().filter(|(_, count)| *count > 0).map(kind).collect(),
        }
    }
}

/// A chart of how long users waited, on an axis from 0 to 100 that includes the latency target.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WaitChart {
    /// The latency target.
    pub target: SimDuration,
    /// The target's position on the axis.
    pub target_at: u64,
    /// Each wait's position on the axis, and whether it exceeded the target.
    pub marks: Vec<(u64, bool)>,
}

impl CountedRun {
    /// A dot for each user, grouped by their outcome at `now`. `words` has the labelled metrics; only those are shown
    /// as wrong results.
    #[must_use]
    pub fn user_dots_at(&self, now: SimTime, words: &[(BusinessMetric, String)]) -> DotGrid {
        let counts = self.counts_at(now);
        let mut fine = counts.done;
        let mut kinds = Vec::new();
        for count in [BusinessMetric::Twice, BusinessMetric::Lost, BusinessMetric::Stale] {
            let wrong = if words.iter().any(|(it, _)| *it == count) { counts.of(count).min(fine) } else { 0 };
            fine -= wrong;
            kinds.push((count.word(), wrong));
        }
        let come = self.people.iter().filter(|it| it.came <= now).count() as u64;
        let told = counts.done + counts.away + counts.unclear;
        kinds.insert(0, ("done", fine));
        kinds.extend([("away", counts.away), ("unclear", counts.unclear), ("waits", come.saturating_sub(told))]);
        kinds.push(("to-come", self.people.len() as u64 - come.max(told)));
        DotGrid::of(&kinds)
    }

    /// The dots for all items at `now`: those with one owner, with several owners, stuck, and free.
    #[must_use]
    pub fn item_dots_at(&self, now: SimTime) -> DotGrid {
        let mut kinds = [("done", 0), ("twice", 0), ("stuck", 0), ("to-come", 0)];
        for thing in &self.things {
            let at = match self.holders(thing, now).take(2).count() {
                0 if thing.is_stuck && now >= self.decided => 2,
                0 => 3,
                holders => holders - 1,
            };
            kinds[at].1 += 1;
        }
        DotGrid::of(&kinds)
    }

    /// The chart of how long the users who have finished by `now` waited; `None` without a latency target.
    #[must_use]
    pub fn waits_at(&self, now: SimTime) -> Option<WaitChart> {
        let target = self.counting.patience?;
        let end = self.counts.longest.0.max(target.0 + target.0 / 4).max(1);
        let waits = self.finished_users(now).filter_map(|it| Some(it.left?.since(it.came)));
        let mut marks: Vec<(u64, bool)> = waits.map(|wait| (wait.0 * 100 / end, wait > target)).collect();
        netsplit_sim::base::sort(&mut marks);
        marks.dedup();
        Some(WaitChart { target, target_at: target.0 * 100 / end, marks })
    }

    /// The last simulated time, up to `now`, at which the chart of the run's outcomes changed.
    #[must_use]
    pub fn last_change(&self, now: SimTime) -> SimTime {
        let changes = self.people.iter().flat_map(|it| [Some(it.came), it.left]).flatten().chain([self.decided]);
        let changes = changes.chain(self.rows.iter().flat_map(ValueTrail::changes));
        changes.filter(|at| *at <= now).max().unwrap_or_default()
    }
}
