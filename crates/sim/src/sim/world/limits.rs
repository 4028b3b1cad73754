//! Halts a run that reaches one of its scenario's limits, or its memory limit.

use super::{Halt, Kind, World};
use crate::protocol::Protocol;
use crate::sim::memory::{Footprint, MemoryLimit, MemoryUsage};

/// The most events at one instant. A run that exceeds this is stuck in a loop that takes no time.
const MAX_EVENTS_PER_INSTANT: u32 = 100_000;

/// How many bytes the trace grows between two estimates of the run's memory.
const MEMORY_CHECK_INTERVAL: u64 = 4_096;

/// How many checkpoints may be kept, however large they are.
const CHECKPOINTS_MIN: u64 = 4;

/// A run's memory limit, and how close the run is to it.
#[derive(Clone, Debug)]
pub(super) struct MemoryWatch {
    pub(super) footprint: Footprint,
    limit: MemoryLimit,
    /// The size of the trace at which the next estimate is due.
    due_at: u64,
    is_exhausted: bool,
}

impl MemoryWatch {
    pub(super) fn new(footprint: Footprint) -> Self {
        Self { footprint, limit: MemoryLimit::default(), due_at: MEMORY_CHECK_INTERVAL, is_exhausted: false }
    }
}

impl<P: Protocol> World<P> {
    /// Sets the memory limit. Call it before the first event, so that all checkpoints have the same one.
    #[doc(hidden)]
    pub fn limit_memory(&mut self, limit: MemoryLimit) {
        self.memory.limit = limit;
    }

    #[doc(hidden)]
    #[must_use]
    pub fn memory_limit(&self) -> MemoryLimit {
        self.memory.limit
    }

    #[doc(hidden)]
    #[must_use]
    pub fn footprint(&self) -> &Footprint {
        &self.memory.footprint
    }

    /// Whether the run was halted at its memory limit. [`World::halted`] reports that as [`Halt::TraceBytes`].
    #[doc(hidden)]
    #[must_use]
    pub fn is_out_of_memory(&self) -> bool {
        self.memory.is_exhausted
    }

    /// How many checkpoints fit into the memory for one list of them. Each holds the nodes' data and what is under way,
    /// and `per_key` further bytes for each key.
    #[doc(hidden)]
    #[must_use]
    pub fn checkpoints_max(&self, per_key: u64) -> usize {
        let fit = self.memory.limit.for_checkpoints() / (self.checkpoint_bytes() + self.footprint().keys() * per_key);
        fit.max(CHECKPOINTS_MIN) as usize
    }

    /// An upper estimate of what a copy of this world adds to the memory of its run.
    #[doc(hidden)]
    #[must_use]
    pub fn checkpoint_bytes(&self) -> u64 {
        let under_way = (self.flights.len() + self.holds.len() + self.open.len()) as u64;
        8_192 + self.footprint().state_bytes() + under_way * 512
    }

    /// Halts the run if it has hit a resource limit, such as too many events or messages in flight.
    pub(super) fn check_limits(&mut self) {
        let limits = &self.config.limits;
        let reached = [
            (
                (self.flights.len() + self.holds.len()) as u64 > u64::from(limits.messages_in_flight),
                Halt::MessagesInFlight,
            ),
            (self.open.len() as u64 > u64::from(limits.open_operations), Halt::OpenOperations),
            (self.trace.bytes() > limits.trace_bytes, Halt::TraceBytes),
            (self.now.events >= limits.events, Halt::Events),
            (self.events_at_this_instant > MAX_EVENTS_PER_INSTANT, Halt::Standstill),
        ];
        if let Some(&(_, halt)) = reached.iter().find(|(is_reached, _)| *is_reached) {
            self.halt(halt);
        }
        if self.halted.is_none() && self.memory.footprint.trace_bytes() >= self.memory.due_at {
            self.check_memory();
        }
    }

    /// Halts the run, without a record, if its estimated memory is over the limit.
    fn check_memory(&mut self) {
        let MemoryWatch { footprint, limit, due_at, is_exhausted } = &mut self.memory;
        *due_at = footprint.trace_bytes() + MEMORY_CHECK_INTERVAL;
        *is_exhausted = footprint.bytes(limit.usage) > limit.bytes;
        self.halted = is_exhausted.then_some(Halt::TraceBytes);
    }

    /// Stops the run for good and records the reason in the trace, unless it is already halted.
    pub(super) fn halt(&mut self, halt: Halt) {
        if self.halted.is_none() {
            self.halted = Some(halt);
            self.record(None, &Kind::Halted(halt));
        }
    }

    /// Why the run was halted, as a clause. Unlike the text of a [`Halt`], it tells the two limits of size apart.
    #[doc(hidden)]
    #[must_use]
    pub fn halt_reason(&self) -> Option<String> {
        Some(match (self.halted?, self.memory.limit.usage) {
            (_, MemoryUsage::Shown) if self.is_out_of_memory() => "it reached the page's memory limit".to_owned(),
            _ if self.is_out_of_memory() => {
                "it reached the memory limit; shorten the run, or use fewer or smaller operations".to_owned()
            }
            (Halt::TraceBytes, _) => "the trace is too long (limits.trace_bytes)".to_owned(),
            (halt, _) => halt.to_string(),
        })
    }
}
