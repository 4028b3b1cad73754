//! The interface of a node, client requests, settings, and the protocols themselves.

pub use crate::family::backup::node as backup;
pub use crate::family::clocked::node as clocked;
pub use crate::family::leaderless::node as leaderless;
pub use crate::family::raft::node as raft;
pub use crate::family::redlock::node as redlock;
pub use netsplit_sim::protocol::{
    AdminCommand, Class, Context, Effect, Effects, Element, Input, Key, Level, LockOp, LockPolicy, Observation,
    OnPartition, Operation, Otherwise, Protocol, Refusal, RegisterChange, Reply, Request, Role, SessionStamp,
    StorageMode, Typing, Update, Value,
};
#[doc(hidden)]
pub use netsplit_sim::protocol::{LockAct, LockTerms, Next, Order, WhenCut};

/// Types shared by all lock services.
pub mod locks {
    #[doc(hidden)]
    pub use netsplit_sim::protocol::locks::{LockAct, LockTerms};
    pub use netsplit_sim::protocol::locks::{LockOp, LockPolicy, StorageMode, token_in, token_value};
}

/// The classes of PACELC (D.
pub mod pacelc {
    #[doc(hidden)]
    pub use netsplit_sim::protocol::pacelc::WhenCut;
    pub use netsplit_sim::protocol::pacelc::{Class, OnPartition, Otherwise, minority};
}

/// What a setting is.
pub mod settings {
    pub use netsplit_sim::protocol::settings::{
        ChoiceOption, Consequence, Field, NumberLimits, Section, Setting, SettingType, Settings, Unit,
    };
    #[doc(hidden)]
    pub use netsplit_sim::protocol::settings::{Cost, Number, Value, Word};
}

/// The storage server that a lock guards.
pub mod storage {
    pub use netsplit_sim::protocol::storage::{Files, Saved, Storage, StorageNote};
}

#[doc(hidden)]
pub use pacelc as class;
