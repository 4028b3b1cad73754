//! The picture of what became of people and things: a dot for each, and a mark for each wait. It is made from the counts, so that the
//! two cannot differ.

use std::fmt::Write;

use netsplit_sim::base::{SimDuration, SimTime};

use super::{Count, Played, Row};

/// Dots in rows, one unit apart, sorted by what they stand for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dots {
    pub columns: u64,
    pub rows: u64,
    /// For each kind: its CSS class, how many there are, and an SVG path with a point for each.
    pub kinds: Vec<(&'static str, u64, String)>,
}

impl Dots {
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

/// How long people waited, on an axis from 0 to 100 that has the target on it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Waits {
    pub target: SimDuration,
    pub target_at: u64,
    /// Where somebody's wait ends, and whether it was too long.
    pub marks: Vec<(u64, bool)>,
}

impl Played {
    /// All people at a time.
    #[must_use]
    pub fn people_at(&self, now: SimTime, words: &[(Count, String)]) -> Dots {
        let counts = self.counts_at(now);
        let mut fine = counts.done;
        let mut kinds = Vec::new();
        for count in [Count::Twice, Count::Lost, Count::Stale] {
            let wrong = if words.iter().any(|(it, _)| *it == count) { counts.of(count).min(fine) } else { 0 };
            fine -= wrong;
            kinds.push((count.word(), wrong));
        }
        let come = self.people.iter().filter(|it| it.came <= now).count() as u64;
        let told = counts.done + counts.away + counts.unclear;
        kinds.insert(0, ("done", fine));
        kinds.extend([("away", counts.away), ("unclear", counts.unclear), ("waits", come.saturating_sub(told))]);
        kinds.push(("to-come", self.people.len() as u64 - come.max(told)));
        Dots::of(&kinds)
    }

    /// All things at a time: those that one person has, that several have, that are stuck, and that are free.
    #[must_use]
    pub fn things_at(&self, now: SimTime) -> Dots {
        let mut kinds = [("done", 0), ("twice", 0), ("stuck", 0), ("to-come", 0)];
        for thing in &self.things {
            let at = match self.holders(thing, now).take(2).count() {
                0 if thing.is_stuck && now >= self.decided => 2,
                0 => 3,
                holders => holders - 1,
            };
            kinds[at].1 += 1;
        }
        Dots::of(&kinds)
    }

    /// The waits that are over at a time, if there is a target.
    #[must_use]
    pub fn waits_at(&self, now: SimTime) -> Option<Waits> {
        let target = self.counting.patience?;
        let end = self.counts.longest.0.max(target.0 + target.0 / 4).max(1);
        let waits = self.told(now).filter_map(|it| Some(it.left?.since(it.came)));
        let mut marks: Vec<(u64, bool)> = waits.map(|wait| (wait.0 * 100 / end, wait > target)).collect();
        netsplit_sim::base::sort(&mut marks);
        marks.dedup();
        Some(Waits { target, target_at: target.0 * 100 / end, marks })
    }

    /// The last moment up to a time at which the picture has changed.
    #[must_use]
    pub fn last_change(&self, now: SimTime) -> SimTime {
        let changes = self.people.iter().flat_map(|it| [Some(it.came), it.left]).flatten().chain([self.decided]);
        let changes = changes.chain(self.rows.iter().flat_map(Row::changes));
        changes.filter(|at| *at <= now).max().unwrap_or_default()
    }
}
