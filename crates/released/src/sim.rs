//! The simulated world: event queue, network, disks, clocks, faults, clients and trace.

pub use netsplit_sim::sim::{
    AttemptEnd, ClientClock, ClientConfig, ClientPool, ClientView, Clock, Command, CommandError, Contact, Counters,
    DeliveryOutcome, Direction, Disk, DiskSettings, DropReason, Flight, Halt, HeldLease, Jitter, Kind, Limits, Link,
    LinkHealth, LinkPatch, LinkRule, LinkSettings, LinkSpec, Location, LockHolder, Mix, NetworkConfig, NodeSlot,
    NodeStatus, OpenOperation, Outcome, Pace, Payload, Record, Retry, Site, TRACE_HASH_NAME, Tally, Trace, TraceCursor,
    TraceRecord, UserAction, ValueKind, Workload, World, WorldConfig,
};
#[doc(hidden)]
pub use netsplit_sim::sim::{Crowd, Deed, Fate, Holder, OwnClock, Place, Tenure, Wire};

/// Random fault plans.
pub mod fault_plan {
    #[doc(hidden)]
    pub use netsplit_sim::sim::fault_plan::Normal;
    pub use netsplit_sim::sim::fault_plan::{Baseline, FaultKinds, FaultPlan};
}

#[doc(hidden)]
pub use fault_plan as plan;
