//! Swarm testing (A. Groce et al., "Swarm Testing", ISSTA 2012): each seed draws a cluster, its settings, its clients
//! and a subset of all kinds of fault. Then all faults are healed, and the cluster must make progress. This module runs
//! trials and reduces failures; each family decides what is drawn and how it is judged. It uses no threads, files or
//! terminals.

mod class;
mod compat;
pub(crate) mod draws;
mod family;
pub(crate) mod healing;
pub(crate) mod history;
pub(crate) mod locks;
mod reduce;
mod trial;
mod verdict;

pub use crate::family::leaderless::{ReplicaCoverage, draw_leaderless, run_leaderless_seed};
pub use crate::family::raft::{Assumptions, Coverage, PATIENCE, assumptions, draw, run_seed};
pub use crate::family::registered::{Plan, Swarmed};
pub use class::FaultClass;
pub use draws::Draws;
use netsplit_sim::base::ClientId;
use netsplit_sim::sim::ClientConfig;
pub use reduce::{Reduced, reduce};
pub(crate) use trial::{ConfigTemplate, Fuzzable};
pub use trial::{SwarmPart, Trial, draw_for, draw_like, fingerprint_of, try_scenario};
pub use verdict::{Failure, FailureKind};

/// The name of the client that tests for progress once all faults are healed.
pub(crate) const PROBE: &str = "Probe";

/// The client that tests for progress, if the scenario still has it.
pub(crate) fn probe_of(clients: &[ClientConfig]) -> Option<ClientId> {
    clients.iter().position(|client| client.name == PROBE).map(|at| ClientId(at as u8))
}
