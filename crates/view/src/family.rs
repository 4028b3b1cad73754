//! How the page and the log show each protocol family.

pub(crate) mod backup;
pub(crate) mod clocked;
pub(crate) mod leaderless;
pub(crate) mod protocol_view;
pub(crate) mod raft;
pub(crate) mod redlock;
pub(crate) mod run_view;
