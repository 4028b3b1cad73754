//! What a lesson's step shows of the yearly costs of its cluster, and what it claims about them. The crate `cost` gives the
//! words and figures their meaning, and proves the claims.

use netsplit_sim::protocol::Class;
use netsplit_sim::words;
use serde::{Deserialize, Serialize};

/// The table of costs that a step shows in place of the stage.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CostScene {
    /// The classes that are compared.
    pub classes: Vec<Class>,
    /// The example whose assumptions are used.
    pub business: String,
    /// The assumptions that differ from the example's, each by its name and as a user would type it.
    pub assume: Vec<(String, String)>,
    pub priced: Priced,
    /// Whether the break-even is shown, and its price can be dragged.
    pub has_break_even: bool,
    /// What the step's text says about these costs.
    pub claims: Vec<CostClaim>,
    /// In a prediction, what each answer says about the costs of the next step.
    pub answers: Vec<CostClaim>,
}

words! {
    /// How much of the costs a step shows.
    Priced {
        Nothing = "nothing", "Only the measurements and the assumptions.";
        Failures = "failures", "The requests that fail in partitions.";
        Partitions = "partitions", "The failed requests and the wrong data of partitions.";
        Everything = "everything", "Also the wrong data and the slowness of normal days.";
    }
}

words! {
    /// A figure of one class.
    CostFigure {
        Failed = "failed", "What its failed requests cost.";
        Wrong = "wrong", "What its wrong data costs.";
        Slow = "slow", "What its slowness costs.";
        Total = "total", "The sum of those three.";
        LostWrites = "lost_writes", "How many writes it loses in a year.";
        BreakEven = "break_even", "The price of a lost write at which it stops or starts being the cheapest.";
        Excess = "excess", "How much more it costs than the cheapest other class, as a ratio. Below 1, it is the cheapest.";
    }
}

/// A statement that a figure lies within a range.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CostClaim {
    pub class: Class,
    pub of: CostFigure,
    /// The ends of the range, as a user would type them.
    pub between: [String; 2],
    /// Whether the range is for the ratio to the same figure in the previous step.
    pub is_growth: bool,
}
