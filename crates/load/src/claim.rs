//! Claims: bounds on what is measured in a scenario's run, or in the same run with other settings.

use netsplit_sim::base::SimTime;
use serde::{Deserialize, Serialize};

use crate::{Measure, Setting, Simulation};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Claim {
    pub name: String,
    pub measure: Measure,
    pub from: SimTime,
    pub until: SimTime,
    /// In thousandths of the measure's unit.
    pub at_least: Option<u32>,
    pub at_most: Option<u32>,
    /// Settings that differ from the scenario's.
    pub with: Vec<(Setting, u64)>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Verdict {
    pub holds: bool,
    /// `None` if there was nothing to measure, or the run ended too early.
    pub value: Option<f64>,
}

impl Claim {
    /// Judges a run that has the claim's settings.
    #[must_use]
    pub fn judge(&self, run: &Simulation) -> Verdict {
        let value = match self.measure {
            _ if run.now() < self.until => None,
            measure if measure.needs_audit() => run.audit().and_then(|audit| audit.measure(measure)),
            measure => run.window(self.from, self.until).measure(measure),
        };
        Verdict { holds: value.is_some_and(|value| is_within(value, self.at_least, self.at_most)), value }
    }
}

/// Whether a figure is within bounds that are given in thousandths.
pub(crate) fn is_within(value: f64, at_least: Option<u32>, at_most: Option<u32>) -> bool {
    let bound = |milli: Option<u32>, or: f64| milli.map_or(or, |milli| f64::from(milli) / 1e3);
    (bound(at_least, 0.0)..=bound(at_most, f64::INFINITY)).contains(&value)
}
