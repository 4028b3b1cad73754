//! A real database's recording beside its simulation: the figures of both, and what the page draws of either.

mod comparison;
mod connections;
mod frame;
mod simulation;
mod ticks;

pub use comparison::{Comparison, Figure, describe_phases, seconds};
pub use connections::{connection_summary, most_common_message};
pub use frame::{ReplayClient, ReplayFrame, ReplayNode};
pub use ticks::{Lane, Tick, merge_ticks};
