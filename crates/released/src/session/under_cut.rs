//! Measures what clients experience when a known database is partitioned, by running it.

use netsplit_session as engine;

use crate::frozen::Frozen;
use crate::lesson::KnownSystem;

#[doc(hidden)]
pub use crate::renamed::session_under_cut::*;
pub use netsplit_session::session::under_cut::PartitionOutcome;

/// Measures what clients of a well-known database experience in a partition, by simulating it three times: with a write
/// by Bob (majority side), without it, and with a late write by Alice (minority side).
#[must_use]
pub fn measure_partition(known: &KnownSystem) -> PartitionOutcome {
    engine::session::under_cut::measure_partition(&known.up())
}
