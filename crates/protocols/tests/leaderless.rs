//! Leaderless replication: repair, hints, gossip and causal delivery.

mod anti_entropy;
mod catch_up;
mod causal;
mod disks;
mod gossip;
mod names;
mod owner;
mod typing;
