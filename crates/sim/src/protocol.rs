//! Nodes as deterministic state machines. Owns the interface of a node, the vocabulary of client requests, settings,
//! and the protocols themselves, whose code is in `family`. Knows nothing of the world: no clock, no seed, no network,
//! no pixels.

mod effect;
pub mod locks;
mod node;
#[doc(hidden)]
pub mod operation;
mod order;
pub mod pacelc;
mod register;
mod registers;
pub mod settings;
mod space_time;
pub mod storage;
mod switches;
mod timers;
mod typing;

pub use effect::{Effect, Effects};
pub use locks::{LockOp, LockPolicy, StorageMode};
pub use node::{Input, Observation, Protocol, Role};
pub use operation::{Context, Element, Key, Level, Operation, Refusal, Reply, Request, SessionStamp, Update, Value};
pub use order::AdminCommand;
pub use pacelc::{Class, OnPartition, Otherwise};
pub use register::RegisterChange;
#[doc(hidden)]
pub use registers::Registers;
#[doc(hidden)]
pub use space_time::{Act, DrawnEvent, Edit, EventId, EventName, MessageId};
#[doc(hidden)]
pub use timers::TimerKind;
pub use typing::Typing;

#[doc(hidden)]
pub use crate::compat::protocol::*;
