//! The kinds of failure of a run.

use std::fmt;

use netsplit_sim::base::SimTime;
use serde::{Deserialize, Serialize};

/// Something that went wrong in a test run, such as a violated invariant or a failure to recover.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    pub kind: FailureKind,
    /// When it was detected.
    pub at: SimTime,
    /// What was detected.
    pub what: String,
}

/// The ways in which a test run can fail. A shrunk scenario shows the same failure if it shows one of the same kind.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FailureKind {
    /// An invariant was violated; its id in the list of invariants.
    Invariant(String),
    /// The clients' history violates the consistency that the system guarantees.
    History,
    /// Nodes that must agree by now hold different data.
    Diverged,
    /// All faults were healed, but no write was acknowledged in time.
    NoProgress,
    /// The run was halted at a limit.
    Halted,
    /// All faults were healed, but some live node did not regain contact with the others or catch up in time.
    Apart,
    /// All faults were healed, but a new write did not reach the disks of all live nodes in time.
    TooFewCopies,
    /// The cluster's final data contradicts the responses that clients got.
    FinalData,
}

impl FailureKind {
    /// Whether it concerns the state that a cluster must reach after healing. Before that, it is not a failure.
    #[must_use]
    pub fn is_recovery_failure(&self) -> bool {
        match self {
            Self::Diverged | Self::NoProgress | Self::Apart | Self::TooFewCopies | Self::FinalData => true,
            Self::Invariant(_) | Self::History | Self::Halted => false,
        }
    }
}

impl fmt::Display for FailureKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Invariant(id) => f.write_str(id),
            Self::History => f.write_str("history"),
            Self::Diverged => f.write_str("diverged"),
            Self::NoProgress => f.write_str("no progress"),
            Self::Halted => f.write_str("halted"),
            Self::Apart => f.write_str("apart"),
            Self::TooFewCopies => f.write_str("too few copies"),
            Self::FinalData => f.write_str("final data"),
        }
    }
}
