//! The cost round, which follows the faults. The candidate's repaired design is paired with one that makes the opposite
//! trade-off. They price both for a year and recommend one, and then one fact changes.
//!
//! Rates come from runs (`measure`), assumptions from a seeded card (`cards`), and dollars from `netsplit_cost`.

mod cards;
mod check;
mod marks;
mod measure;
mod sums;

use netsplit_cost::{Assumption, Assumptions, ByKind, Cost, Harms, Kind, price};
use netsplit_sim::words;
use serde::{Deserialize, Serialize};

use super::{Design, DesignAttempt, DesignQuestion, Pending, Runs, Trial, USUAL_LOAD};
pub use cards::CARDS;
pub use check::CostProof;
pub use marks::{CostAnswers, CostMark, Estimates, Revision};
pub use sums::Sum;

/// Amounts in a question file are stored in millionths of a dollar.
pub(crate) const MICROS: f64 = 1e6;

/// A smaller difference in latency has no price. It comes from details within a region, which the runs only approximate.
pub const NOTICEABLE_MS: f64 = 10.0;

/// What a question says about its cost round. Cards vary its figures.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CostRound {
    /// The indexes of the choices in one of which the alternative differs.
    pub choices: Vec<usize>,
    /// The noun for a request: "booking".
    pub request: String,
    /// The noun for a wrong result, and its participle: "double booking", "double-booked".
    pub harm: String,
    pub harmed: String,
    /// What two requests conflict over: "the same room and night".
    pub record: String,
    pub requests_per_s: u32,
    /// What one request earns.
    pub margin_micros: u64,
    /// What one wrong result costs.
    pub price_micros: u64,
    /// The mean time between two requests for one record.
    pub write_interval_s: u64,
    /// The runs that measure a design on a normal day, and in a partition.
    pub normal: Trial,
    pub partition: Trial,
}

words! {
    /// One of the two designs that are compared.
    Side {
        Own = "own", "Your design";
        Alternative = "alternative", "The alternative";
    }
}

impl Side {
    pub const BOTH: [Self; 2] = [Self::Own, Self::Alternative];

    #[must_use]
    pub fn other(self) -> Self {
        Self::BOTH[1 - self as usize]
    }
}

/// The rates of two designs under one set of assumptions.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pricing {
    /// By side. They are rounded as the candidate sees them, so that their sums can come out exactly.
    pub rates: [Harms; 2],
    pub assumed: Assumptions,
}

/// What the candidate is asked to price.
#[derive(Clone, Debug, PartialEq)]
pub struct CostProblem {
    pub round: CostRound,
    /// By side, like `names`.
    pub designs: [Design; 2],
    pub names: [String; 2],
    pub card: Card,
    /// Whether a design fails in the partition because a region has used up its share.
    pub runs_out: bool,
    /// Whether each design may serve requests that it can't check. It isn't CP then, even if the run shows no wrong data.
    pub has_overdraft: [bool; 2],
}

/// The assumptions of one attempt, and the fact that changes afterwards.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Card {
    pub before: Pricing,
    pub fact: Assumption,
    pub after: Pricing,
    /// The design whose new cost is asked for.
    pub affected: Side,
}

impl Pricing {
    /// By side.
    #[must_use]
    pub fn costs(&self) -> [Cost; 2] {
        let mut rates = self.rates;
        if (rates[0].latency_ms - rates[1].latency_ms).abs() < NOTICEABLE_MS {
            rates[1].latency_ms = rates[0].latency_ms;
        }
        let costs = price(&rates.map(|writes| ByKind { writes, ..ByKind::default() }), &self.assumed);
        [costs[0], costs[1]]
    }

    #[must_use]
    pub fn totals(&self) -> [f64; 2] {
        self.costs().map(|it| it.total())
    }

    #[must_use]
    pub fn winner(&self) -> Side {
        let [own, alternative] = self.totals();
        if own <= alternative { Side::Own } else { Side::Alternative }
    }

    /// The price of a wrong result at which both designs cost the same.
    #[must_use]
    pub fn break_even(&self) -> Option<f64> {
        let [own, alternative] = self.costs();
        own.break_even(&alternative, Kind::Write, &self.assumed)
    }

    /// The same with another figure. That must not be one to which the rates were scaled.
    #[must_use]
    pub fn with(self, assumption: Assumption, value: f64) -> Self {
        Self { assumed: self.assumed.with(assumption, value), ..self }
    }
}

impl DesignQuestion {
    /// The trials that the candidate is asked about, followed by those of the cost round. Runs refer to them by this order.
    pub fn all_trials(&self) -> impl Iterator<Item = &Trial> {
        self.trials.iter().chain(self.cost_round.iter().flat_map(|it| [&it.normal, &it.partition]))
    }

    /// One of `all_trials`.
    #[must_use]
    pub fn trial(&self, at: usize) -> &Trial {
        self.all_trials().nth(at).expect("the question has this trial")
    }

    /// The indexes of the cost round's normal day and partition.
    #[must_use]
    pub fn cost_trials(&self) -> [usize; 2] {
        [self.trials.len(), self.trials.len() + 1]
    }

    /// An attempt's cost round. `None` before it has begun, and if no design trades off against the candidate's.
    pub fn cost_problem(&self, attempt: &DesignAttempt, runs: Runs<'_>) -> Result<Option<CostProblem>, Pending> {
        let (Some(round), Some(design), Some(_)) = (&self.cost_round, attempt.design(), &attempt.cost) else {
            return Ok(None);
        };
        let Some(pair) = self.pair(round, design, runs)? else { return Ok(None) };
        let card = round.card(&pair.measured, cards::number(attempt.seed, attempt.repeats));
        let names = pair.designs.each_ref().map(|it| self.option(it, pair.choice).label.clone());
        let has_overdraft = pair.designs.each_ref().map(|design| {
            self.application(&self.key(design, self.cost_trials()[1], USUAL_LOAD))
                .is_ok_and(|it| it.settings.overdraft > 0)
        });
        Ok(card.map(|card| CostProblem {
            has_overdraft,
            round: round.clone(),
            designs: pair.designs,
            names,
            card,
            runs_out: pair.runs_out,
        }))
    }
}
