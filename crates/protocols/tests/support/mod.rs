//! Harnesses for the protocols: single nodes that are fed by hand, and clusters under their monitors.

pub(crate) mod backup_alone;
pub(crate) mod raft_group;
pub(crate) mod replica_alone;
pub(crate) mod swarm;
pub(crate) mod watched;
