//! Claims: bounds on what is measured in a scenario's run, or in the same run with other settings.

use netsplit_session::lesson::Comparison;
use netsplit_sim::base::SimTime;
use serde::{Deserialize, Serialize};

use crate::{Measure, Setting, Simulation};

/// An assertion that a metric stays within inclusive bounds when it is computed over the part of a run between `from`
/// and `until`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Claim {
    /// What it asserts, in words.
    pub name: String,
    pub measure: Measure,
    pub from: SimTime,
    pub until: SimTime,
    /// The lower bound, in thousandths of the measure's unit.
    pub at_least: Option<u32>,
    /// The upper bound, in thousandths of the measure's unit.
    pub at_most: Option<u32>,
    /// Settings that override the scenario's for the whole run on which it is checked.
    pub with: Vec<(Setting, u64)>,
}

/// The result of checking an assertion against a run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Verdict {
    /// Whether there is a value, and it is within the bounds.
    pub holds: bool,
    /// The measured value. `None` if there was nothing to measure, or the run ended too early.
    pub value: Option<f64>,
}

impl Claim {
    /// Checks the assertion against a run, to which the caller must have applied the settings in `with`.
    #[must_use]
    pub fn judge(&self, run: &Simulation) -> Verdict {
        let value = match self.measure {
            _ if run.now() < self.until => None,
            measure if measure.needs_audit() => run.audit().and_then(|audit| audit.measure(measure)),
            measure => run.window(self.from, self.until).measure(measure),
        };
        Verdict {
            holds: value.is_some_and(|value| bounds(self.at_least, self.at_most).holds_in_thousandths(value)),
            value,
        }
    }
}

/// Inclusive bounds in thousandths.
pub(crate) fn bounds(at_least: Option<u32>, at_most: Option<u32>) -> Comparison {
    Comparison { at_least: at_least.map(u64::from), at_most: at_most.map(u64::from) }
}
