//! Netsplit: a deterministic simulation of replication protocols, consistency checkers, and runs that can be steered and replayed.
//!
//! This crate is the library's only supported entry point. It re-exports the engine's crates under the paths that have been
//! released. Items marked `#[doc(hidden)]` are shared between those crates or belong to the page, and may change at any time.

#![cfg_attr(
    feature = "ui",
    expect(
        unreachable_pub,
        reason = "the component macro writes public items for components that only this crate sees"
    )
)]

pub use netsplit_sim::{base, data};
#[doc(hidden)]
pub use netsplit_view as view;
pub use {netsplit_interview as interview, netsplit_swarm as swarm};

#[cfg(feature = "ui")]
#[doc(hidden)]
pub mod ui;

/// The protocol families, each with its node and its monitors.
pub mod family {
    pub use netsplit_protocols::{backup, clocked, leaderless, raft, redlock};
}

/// The interface of a node, client requests, settings, and the protocols themselves.
pub mod protocol {
    pub use netsplit_protocols::backup::node as backup;
    pub use netsplit_protocols::clocked::node as clocked;
    pub use netsplit_protocols::leaderless::node as leaderless;
    pub use netsplit_protocols::raft::node as raft;
    pub use netsplit_protocols::redlock::node as redlock;
    #[doc(hidden)]
    pub use netsplit_sim::protocol::pacelc as class;
    pub use netsplit_sim::protocol::*;
}

/// The simulated world: event queue, network, disks, clocks, faults, clients and trace.
pub mod sim {
    #[doc(hidden)]
    pub use netsplit_sim::sim::fault_plan as plan;
    pub use netsplit_sim::sim::*;
}

/// Consistency checkers for client histories, and monitors for the protocols' invariants.
pub mod check {
    pub use netsplit_check::*;
    #[doc(hidden)]
    pub use netsplit_protocols::Watched;
    pub use netsplit_protocols::leaderless::monitors as leaderless;
    pub use netsplit_protocols::raft::monitors as raft;
    pub use netsplit_protocols::{Invariants, Monitored};
}

/// Scenarios and lessons, and the parsers of their files.
pub mod lesson {
    #[cfg(feature = "cli")]
    pub use netsplit_format as format;
    pub use netsplit_session::lesson::*;
}

/// A run that the user steers: checkpoints, seeking, branches, undo and share links.
pub mod session {
    #[doc(hidden)]
    pub use netsplit_session::session::pacelc as place;
    pub use netsplit_session::session::*;
}
