//! The five protocol families that the library has, one folder each, and the list from which code with a case for each of them is
//! generated. A new family goes into the crate `families` instead.
//!
//! Each has a `node` (the protocol and its settings) and `monitors` (its invariants) here. The crates `format`, `swarm` and
//! `view` each have a module `family` with the rest.

pub mod backup;
pub mod clocked;
mod compat;
mod invariants;
pub mod leaderless;
pub mod raft;
pub mod redlock;

#[doc(hidden)]
pub use invariants::MonitorState;
pub use invariants::{Invariants, Monitored};

#[doc(hidden)]
pub use crate::compat::root::*;

/// Passes the list to a macro: for each family its node type, its name in files, its module and its configuration type.
#[doc(hidden)]
#[macro_export]
macro_rules! families {
    ($to:ident $($more:tt)*) => {
        $to! {
            $($more)*
            Raft "raft" raft RaftConfig;
            Leaderless "leaderless" leaderless LeaderlessConfig;
            Backup "backup" backup BackupConfig;
            Redlock "redlock" redlock RedlockConfig;
            Clocked "clocked" clocked ClockedConfig;
        }
    };
}
