//! The candidate's answers in the cost round, and what they earn.

use netsplit_cost::{Cost, Kind, Unit, Wrong, dollars};

use super::cards::ratio;
use super::{Card, CostProblem, Pricing, Side};
use crate::design::words::plural;
use crate::design::{Level, Score};

/// An estimate counts within this factor.
pub(super) const TOLERANCE: f64 = 2.0;

/// A break-even that is wrong still counts within this factor of the one that the candidate's own totals give. It is
/// smaller, because those totals have had their tolerance already.
const CARRIED_TOLERANCE: f64 = 1.5;

/// What the candidate says before the costs are revealed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Estimates {
    /// Dollars a year, by side.
    pub totals: [f64; 2],
    pub break_even: f64,
    pub recommended: Side,
}

impl Estimates {
    /// Whether they recommend the design that they expect to cost more.
    fn contradict_themselves(self) -> bool {
        self.totals[self.recommended as usize] > self.totals[self.recommended.other() as usize]
    }
}

/// What they say once a fact has changed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Revision {
    pub total: f64,
    pub recommended: Side,
}

/// A cost round that has begun.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct CostAnswers {
    pub estimates: Option<Estimates>,
    pub revision: Option<Revision>,
}

/// One answer with its verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CostMark {
    pub label: String,
    pub said: String,
    pub is_right: bool,
    /// The right answer and what was overlooked. It is empty if there is nothing to add.
    pub note: String,
}

fn is_near(estimate: f64, actual: f64) -> bool {
    // Exactly half and exactly double count, whatever the rounding errors.
    ratio(estimate, actual) <= TOLERANCE + 1e-9
}

/// A cost with all its parts scaled to another total.
fn scaled_to(cost: Cost, total: f64) -> Cost {
    let (factor, mut wrong_requests) = (total / cost.total(), cost.wrong_requests);
    wrong_requests.writes = Wrong { normally: wrong_requests.writes.total() * factor, in_partitions: 0.0 };
    Cost { failed: cost.failed * factor, wrong: cost.wrong * factor, slow: cost.slow * factor, wrong_requests, ..cost }
}

impl Pricing {
    /// The break-even that follows from the candidate's own totals.
    fn break_even_of(&self, totals: [f64; 2]) -> Option<f64> {
        let [own, alternative] = self.costs();
        scaled_to(own, totals[0]).break_even(&scaled_to(alternative, totals[1]), Kind::Write, &self.assumed)
    }
}

impl Card {
    /// Whether each of the four numbers counts: both totals, the break-even and the new total.
    fn numbers(&self, estimates: Estimates, revision: Option<Revision>) -> [bool; 4] {
        let (totals, new) = (self.before.totals(), self.after.totals()[self.affected as usize]);
        let (real, carried) = (self.before.break_even(), self.before.break_even_of(estimates.totals));
        [
            is_near(estimates.totals[0], totals[0]),
            is_near(estimates.totals[1], totals[1]),
            real.is_some_and(|it| is_near(estimates.break_even, it))
                || carried.is_some_and(|it| ratio(estimates.break_even, it) <= CARRIED_TOLERANCE),
            revision.is_some_and(|it| is_near(it.total, new)),
        ]
    }

    /// The result of the round. It never rules out mid-level, at which nobody is expected to price a design.
    #[must_use]
    pub fn score(&self, estimates: Estimates, revision: Revision) -> Score {
        let numbers = self.numbers(estimates, Some(revision));
        let is_reasoned = estimates.recommended == self.before.winner() && !estimates.contradict_themselves();
        let decisions = [is_reasoned, revision.recommended == self.after.winner()];
        let count = |marks: &[bool]| marks.iter().filter(|it| **it).count();
        let level = match (count(&decisions), count(&numbers)) {
            (2, 3..) => Level::Staff,
            (2, 2) | (1, 3..) => Level::Senior,
            _ => Level::Mid,
        };
        let floor = if level == Level::Mid { "; mid-level doesn’t require costs" } else { "" };
        let note = format!("{} of 2 decisions, {} of 4 numbers{floor}", count(&decisions), count(&numbers));
        let marks = vec![numbers[0], numbers[1], numbers[2], decisions[0], numbers[3], decisions[1]];
        Score { name: "Costs and decisions", marks, level: Some(level), note }
    }
}

impl CostProblem {
    /// The verdicts on the first four answers.
    #[must_use]
    pub fn estimate_marks(&self, estimates: Estimates) -> Vec<CostMark> {
        let (pricing, numbers) = (&self.card.before, self.card.numbers(estimates, None));
        let total = |side: Side| self.total_mark(side.meaning(), pricing, side, estimates.totals[side as usize]);
        let even = pricing.break_even().unwrap_or_default();
        let note = match numbers[2] {
            true if is_near(estimates.break_even, even) => String::new(),
            true => format!(
                "That follows from your own estimates, which give {}. With the real costs, it’s {}.",
                dollars(pricing.break_even_of(estimates.totals).unwrap_or_default()),
                dollars(even)
            ),
            false => format!("It’s {}. At that price per {}, both cost the same.", dollars(even), self.round.harm),
        };
        let said = Unit::Dollars.write(estimates.break_even);
        let mut decision = self.decision_mark("Your recommendation", pricing, estimates.recommended);
        if decision.is_right && estimates.contradict_themselves() {
            decision.is_right = false;
            "It is cheaper, but on your own estimates it costs more, so this doesn’t count."
                .clone_into(&mut decision.note);
        }
        vec![
            total(Side::Own),
            total(Side::Alternative),
            CostMark { label: "Break-even".to_owned(), said, is_right: numbers[2], note },
            decision,
        ]
    }

    /// The verdicts on the two answers after the change.
    #[must_use]
    pub fn revision_marks(&self, revision: Revision) -> Vec<CostMark> {
        let Card { after, affected, .. } = &self.card;
        vec![
            self.total_mark(&format!("{} now", affected.meaning()), after, *affected, revision.total),
            self.decision_mark("Your final choice", after, revision.recommended),
        ]
    }

    fn total_mark(&self, label: &str, pricing: &Pricing, side: Side, said: f64) -> CostMark {
        let (total, sums) = (pricing.totals()[side as usize], self.sums(pricing, side));
        let is_right = is_near(said, total);
        let largest = sums.iter().max_by(|one, other| one.dollars.total_cmp(&other.dollars));
        let note = match largest.filter(|it| is_near(said, total - it.dollars)) {
            _ if is_right => String::new(),
            Some(it) => format!("It’s {}. Your figure is close to the cost without {}.", dollars(total), it.subject),
            None => format!("It’s {}.", dollars(total)),
        };
        CostMark { label: label.to_owned(), said: Unit::Dollars.write(said), is_right, note }
    }

    fn decision_mark(&self, label: &str, pricing: &Pricing, said: Side) -> CostMark {
        let (winner, totals, costs) = (pricing.winner(), pricing.totals(), pricing.costs());
        let [less, more] = [winner, winner.other()].map(|side| dollars(totals[side as usize]));
        let mut note = String::new();
        if said != winner {
            note = format!("{} costs {less}, against {more}.", winner.meaning());
            if costs[winner as usize].wrong > costs[said as usize].wrong {
                note +=
                    &format!(" That includes its {}, which the VP has agreed to accept.", plural(&self.round.harm, 2));
            }
        }
        CostMark { label: label.to_owned(), said: said.meaning().to_owned(), is_right: said == winner, note }
    }
}
