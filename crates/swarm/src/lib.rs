//! Random testing in swarms (A. Groce and others, "Swarm Testing", ISSTA 2012): each seed draws a cluster, its
//! settings, its clients and a subset of all kinds of fault. Then all faults are repaired, and the cluster must make
//! progress. Owns how a run is tried and how a failure is reduced; what is drawn and how it is judged belongs to each
//! family. Knows no threads, files or terminals.

mod class;
pub(crate) mod draws;
mod family;
pub(crate) mod history;
pub(crate) mod locks;
pub(crate) mod mending;
mod reduce;
mod trial;
mod verdict;

pub use crate::family::leaderless::{ReplicaCoverage, draw_leaderless, run_leaderless_seed};
pub use crate::family::raft::{Assumptions, Coverage, PATIENCE, assumptions, draw, run_seed};
pub use class::Class;
use netsplit_sim::base::ClientId;
use netsplit_sim::sim::ClientConfig;
pub use reduce::{Reduced, reduce};
pub(crate) use trial::{Like, Swarmed};
pub use trial::{Trial, draw_for, draw_like, fingerprint_of, try_scenario};
pub use verdict::{Failure, FailureKind};

/// The name of the client that tests for progress once all faults are repaired.
pub(crate) const PROBE: &str = "Probe";

/// The client that tests for progress, if the scenario still has it.
pub(crate) fn probe_of(clients: &[ClientConfig]) -> Option<ClientId> {
    clients.iter().position(|client| client.name == PROBE).map(|at| ClientId(at as u8))
}
