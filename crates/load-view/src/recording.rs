//! A real database's recording beside its simulation: the figures of both, and what the page draws of either.

mod cluster;
mod comparison;
mod connections;
mod frame;
mod simulation;
mod strip;
mod ticks;

pub use cluster::ReplayCluster;
pub use comparison::{Comparison, Figure, describe_phases, seconds, simulated_figures};
pub use connections::{connection_summary, most_common_message};
pub use frame::{ReplayClient, ReplayFrame, ReplayNode};
pub use simulation::simulate_unrecorded;
pub use strip::{Stretch, Strip, StripAxis, StripChoice, StripPair};
pub use ticks::{Lane, Tick, merge_ticks};
