//! The boards that a family draws beside the stage, for a cluster of any protocol.

use netsplit_session::session::AnyWorld;

use crate::facts::SeenBy;
use crate::facts::clock_board::ClockBoard;
use crate::facts::log_board::LogBoard;
use crate::facts::phase_board::PhaseBoard;
use crate::family::run_view::view_of;

impl LogBoard {
    /// The panel with each node's term, vote and log at the cluster's current time. `None` if the protocol has no
    /// elections or log.
    #[must_use]
    pub fn from_cluster(cluster: &dyn AnyWorld, seen_by: SeenBy) -> Option<Self> {
        view_of(cluster).log_board(seen_by)
    }
}

impl PhaseBoard {
    /// Each node's phase, epoch and history at the cluster's current time. `None` if the protocol has no phases.
    #[must_use]
    pub fn from_cluster(cluster: &dyn AnyWorld, seen_by: SeenBy) -> Option<Self> {
        view_of(cluster).phase_board(seen_by)
    }
}

impl ClockBoard {
    /// The clock chart at the cluster's current time, from the viewpoint `seen_by`. `None` if the protocol doesn't
    /// track clock uncertainty.
    #[must_use]
    pub fn from_cluster(cluster: &dyn AnyWorld, seen_by: SeenBy) -> Option<Self> {
        view_of(cluster).clock_board(seen_by)
    }
}
