//! What a session needs from the simulation that it steers, whatever is simulated.

use std::any::Any;
use std::fmt;
use std::panic::{RefUnwindSafe, UnwindSafe};

use netsplit_sim::base::{Moment, SimTime};
use netsplit_sim::sim::{Action, ActionError, Halt, MemoryLimit};

use super::{AnyWorld, CheckpointLimit};
use crate::lesson::{Metrics, Scenario};

/// A deterministic simulation at one moment. A clone is a checkpoint: it continues exactly as the original does.
pub trait Run: Any + Send + Sync + UnwindSafe + RefUnwindSafe {
    /// A copy, which shares whatever doesn't change.
    fn boxed_clone(&self) -> Box<dyn Run>;

    /// The simulated time, and the number of events processed.
    fn now(&self) -> Moment;

    /// When the next event is due.
    fn next_event_at(&mut self) -> Option<SimTime>;

    /// Processes the next event if it is due by a time. Returns whether it was.
    fn step_until(&mut self, until: SimTime) -> bool;

    /// Processes all events up to a time, including those at that time.
    fn advance(&mut self, until: SimTime);

    /// Advances to a later moment.
    fn advance_to(&mut self, moment: Moment);

    /// Carries out an action now.
    ///
    /// # Errors
    /// When it names something that does not exist. Nothing has changed then.
    fn apply(&mut self, action: &Action) -> Result<(), ActionError>;

    /// The running hash of the trace.
    fn trace_hash(&self) -> u64;

    /// Why the run has halted, if it has.
    fn halted(&self) -> Option<Halt>;

    /// The same in words for the user.
    fn halt_reason(&self) -> Option<String>;

    /// Sets the estimated memory at which the run halts.
    fn limit_memory(&mut self, limit: MemoryLimit);

    /// Which checkpoints of it fit into memory.
    fn checkpoint_limit(&self) -> CheckpointLimit;

    /// The simulated cluster: its nodes, clients, network and trace. `None` under load, where there are many, and no trace.
    fn world(&self) -> Option<&dyn AnyWorld>;

    /// What can be measured, if it is under load.
    fn metrics(&self) -> Option<&dyn Metrics> {
        None
    }
}

/// Only the position. With `Debug` as a supertrait, the page would carry the code that prints every node and message.
impl fmt::Debug for dyn Run {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Run").field("now", &self.now()).field("trace_hash", &self.trace_hash()).finish_non_exhaustive()
    }
}

impl Clone for Box<dyn Run> {
    fn clone(&self) -> Self {
        self.boxed_clone()
    }
}

/// Creates the run of a scenario with a seed, before its first event.
pub type Start = fn(&Scenario, u32) -> Box<dyn Run>;
