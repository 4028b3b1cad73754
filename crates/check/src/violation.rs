//! Invariants and their violations in any protocol family. [`Invariant`] is part of the released library and can't grow, so a
//! later family describes its own.

use std::fmt;

use netsplit_sim::base::Moment;

use crate::{Invariant, InvariantBroken};

/// The description of an invariant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InvariantInfo {
    /// The id in scenario files and in all output, such as `P1`. No two families share one.
    pub id: &'static str,
    /// The name to show, in lower case.
    pub name: &'static str,
    /// What it states.
    pub meaning: &'static str,
    /// The assumptions under which it holds.
    pub assumes: &'static str,
}

impl From<Invariant> for InvariantInfo {
    fn from(it: Invariant) -> Self {
        Self { id: it.id(), name: it.name(), meaning: it.meaning(), assumes: it.assumes() }
    }
}

impl PartialEq<Invariant> for InvariantInfo {
    fn eq(&self, other: &Invariant) -> bool {
        self.id == other.id()
    }
}

impl fmt::Display for InvariantInfo {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.id, self.name)
    }
}

/// The first violation of an invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvariantViolation {
    pub invariant: InvariantInfo,
    /// When it was detected.
    pub at: Moment,
    /// What was seen, with the nodes and values involved.
    pub seen: String,
}

impl From<&InvariantBroken> for InvariantViolation {
    fn from(broken: &InvariantBroken) -> Self {
        Self { invariant: broken.invariant.into(), at: broken.at, seen: broken.seen.clone() }
    }
}

/// Where a family's monitor reports what it finds at one moment of a run.
#[derive(Debug)]
pub struct MonitorReport<'a> {
    found: &'a mut Vec<InvariantViolation>,
    now: Moment,
}

impl<'a> MonitorReport<'a> {
    /// A report that adds to the violations found so far.
    pub fn new(found: &'a mut Vec<InvariantViolation>, now: Moment) -> Self {
        Self { found, now }
    }

    /// Reports a violation unless `holds`. `seen` describes it, and is only called for an invariant's first violation.
    pub fn require(&mut self, holds: bool, invariant: InvariantInfo, seen: impl FnOnce() -> String) {
        if !holds && self.found.iter().all(|earlier| earlier.invariant.id != invariant.id) {
            self.found.push(InvariantViolation { invariant, at: self.now, seen: seen() });
        }
    }
}
