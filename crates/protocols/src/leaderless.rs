//! Leaderless replication.

pub mod monitors;
pub mod node;
