//! Raft.

pub mod monitors;
pub mod node;
