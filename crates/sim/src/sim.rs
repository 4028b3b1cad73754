//! The simulated world: event queue, network, disks, clocks, faults, clients, trace. Owns true time and randomness;
//! knows no concrete protocol.

mod action;
mod client;
mod clock;
mod command;
mod config;
mod disk;
pub mod fault_plan;
mod flight;
mod holder;
mod memory;
mod network;
mod node;
mod queue;
mod record;
mod site;
mod space_time;
mod trace;
mod waits;
mod workload;
mod world;

#[doc(hidden)]
pub use action::{Action, ActionError, Extra, HeldMessage};
pub use client::{AttemptEnd, ClientView, OpenOperation, Outcome, Tally};
pub use clock::Clock;
pub use command::{Command, CommandError, Direction, LinkPatch, LinkSpec};
pub use config::{
    ClientConfig, Contact, DiskSettings, Jitter, Limits, LinkRule, LinkSettings, NetworkConfig, Retry, WorldConfig,
};
pub use disk::Disk;
pub use flight::{DeliveryOutcome, Flight};
pub use holder::{ClientClock, HeldLease, LockHolder};
#[doc(hidden)]
pub use memory::{Footprint, MemoryLimit, MemoryUsage};
pub use network::{Link, LinkHealth};
pub use node::{NodeSlot, NodeStatus};
#[doc(hidden)]
pub use queue::Queue as EventQueue;
pub use record::{DropReason, Kind, Location, Payload, Record};
pub use site::Site;
#[doc(hidden)]
pub use space_time::Schedule;
pub use trace::{TRACE_HASH_NAME, Trace, TraceCursor, TraceRecord};
pub use workload::{ClientPool, Mix, Pace, UserAction, ValueKind, Workload};
#[doc(hidden)]
pub use world::{APPLICATION_TIMER, ManualHistory, TraceFold};
pub use world::{Counters, Halt, World};

#[doc(hidden)]
pub use crate::compat::sim::*;
