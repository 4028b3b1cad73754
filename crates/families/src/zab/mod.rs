//! Zab, as ZooKeeper runs it (F. Junqueira et al., "Zab: High-performance broadcast for primary-backup systems", 2011; Apache
//! ZooKeeper, trunk of July 2026).
//!
//! The nodes elect the one with the latest history. It gets a quorum to accept a new epoch (discovery), makes their histories equal to
//! its own (synchronization), and only then proposes transactions (broadcast). Every node serves reads from its own state.

mod board;
mod broadcast;
mod clients;
mod connection;
mod election;
mod follower;
mod history;
mod leader;
mod message;
mod monitor;
mod node;
mod settings;
#[cfg(feature = "files")]
mod swarm;
mod sync;
#[cfg(test)]
mod tests;
mod view;
mod words;

crate::family!("zab", node::Zab, settings::ZabConfig);
