//! What some runs show beside the cluster: apps, clocks, locks, logs and phases.

pub(crate) mod apps;
pub(crate) mod clock_board;
pub(crate) mod locks;
pub(crate) mod log_board;
pub(crate) mod partition_log;
pub(crate) mod phase_board;
