//! Claims: what a run is said to show, as predicates over facts, with a quantifier over a period. Knows neither how facts are
//! determined (`fact`) nor when claims are evaluated (`watcher`).

mod describe;
mod fact;
mod names;
mod no_cluster;

use netsplit_check::Undecided;
use netsplit_sim::base::SimTime;
use netsplit_sim::words;
use serde::{Deserialize, Serialize};

pub use describe::FactDescriber;
pub use fact::{ClaimedOutcome, Comparison, Fact, FactContext, ProcessState, highest_term};
pub use names::FactSubjects;

/// An assertion about a simulation run: a condition that must hold always, sometimes, eventually or never in a period.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Claim {
    /// The claim in words.
    pub name: String,
    /// How often the predicate must hold.
    pub quantifier: Quantifier,
    pub predicate: Predicate,
    /// The start of the period in which the predicate is evaluated.
    pub from: SimTime,
    /// The end of the period; `None` for the end of the run.
    pub until: Option<SimTime>,
}

impl Claim {
    /// The ids of the invariants that the claim expects to be violated. Violating them doesn't fail the run.
    pub fn expected_violations(&self) -> impl Iterator<Item = &str> {
        let literals = if self.quantifier == Quantifier::Never { &[] } else { self.predicate.literals() };
        literals.iter().filter(|literal| literal.holds).filter_map(|literal| literal.fact.invariant_id())
    }
}

words! {
    /// How often a predicate must hold in a claim's period. It is evaluated after every event, and at both ends of the period.
    Quantifier {
        Always = "always", "It holds at all times.";
        Sometimes = "sometimes", "It holds at least once.";
        /// It is evaluated at the end of the period alone.
        Eventually = "eventually", "It becomes true at some point and stays true.";
        Never = "never", "It never holds.";
    }
}

/// A condition on a run: all or any of some statements about its state. It does not nest, so that no input can nest it
/// without limit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Predicate {
    All(Vec<Literal>),
    /// At least one of them.
    Any(Vec<Literal>),
}

/// A statement about the state of a run, such as "n1 is the leader", or its negation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Literal {
    /// Whether the fact must hold; otherwise it must not.
    pub holds: bool,
    pub fact: Fact,
}

impl Predicate {
    /// Whether evaluating the condition needs a pass over the clients' whole history so far.
    #[must_use]
    pub fn is_about_history(&self) -> bool {
        self.literals().iter().any(|literal| literal.fact.is_about_history())
    }

    /// Whether the condition holds in this state of a run. False if a consistency checker can't decide it.
    #[must_use]
    pub fn holds(&self, context: &FactContext<'_>) -> bool {
        self.evaluate(context) == Ok(true)
    }

    /// Whether it holds now.
    ///
    /// # Errors
    /// When a checker is undecided and the other facts do not settle the result.
    pub fn evaluate(&self, context: &FactContext<'_>) -> Result<bool, Undecided> {
        // One such literal settles the result: a true one for `Any`, a false one for `All`.
        let deciding = matches!(self, Self::Any(_));
        let mut undecided = None;
        for literal in self.literals() {
            match literal.fact.evaluate(context) {
                Ok(holds) if (holds == literal.holds) == deciding => return Ok(deciding),
                Ok(_) => {}
                Err(why) => undecided = undecided.or(Some(why)),
            }
        }
        undecided.map_or(Ok(!deciding), Err)
    }

    /// The statements, possibly negated, that this condition combines with "all" or "any".
    #[must_use]
    pub fn literals(&self) -> &[Literal] {
        match self {
            Self::All(all) => all,
            Self::Any(any) => any,
        }
    }
}
