//! Chandy–Lamport snapshots (K. M. Chandy and L. Lamport, "Distributed Snapshots: Determining Global States of Distributed Systems",
//! 1985) of a bank whose nodes send each other money. A run has one snapshot, which any number of nodes may start.
//!
//! The algorithm assumes reliable FIFO channels and no crashes, so a node keeps nothing on disk.

#[cfg(feature = "files")]
mod answer;
mod audit;
mod checks;
mod node;
mod settings;
#[cfg(test)]
mod tests;
mod view;

crate::family!("snapshot", node::Branch, settings::SnapshotConfig, answers, tables);
