//! Classes of faults: what a swarm may do to a cluster, and which guarantees it can therefore check.

use std::fmt;

use serde::{Deserialize, Serialize};

/// Which faults a randomly generated test run may inject, and therefore which guarantees it can check.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FaultClass {
    /// All but wiped disks, lying disks, and clocks beyond the drift bound: every guarantee must hold.
    Safe,
    /// Like `Safe`, plus nodes whose disks are wiped and that return under a new id: every guarantee must hold.
    Wipe,
    /// Anything: guarantees are not checked if they depend on an assumption that was broken.
    Hostile,
}

impl FaultClass {
    pub const ALL: [Self; 3] = [Self::Safe, Self::Wipe, Self::Hostile];

    /// The name on the command line and in all output.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Safe => "safe",
            Self::Wipe => "wipe",
            Self::Hostile => "hostile",
        }
    }

    /// Whether runs of this class fail unless a new write is acknowledged once all faults are healed.
    #[must_use]
    pub const fn demands_progress(self) -> bool {
        !matches!(self, Self::Hostile)
    }
}

impl fmt::Display for FaultClass {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
