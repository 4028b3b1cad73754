//! Raft groups that timestamp reads and writes using clocks with bounded error: TrueTime intervals with commit-wait
//! (Corbett et al., "Spanner", OSDI 2012), or hybrid logical clocks with an uncertainty window (Taft et al.,
//! "CockroachDB", SIGMOD 2020).

pub mod monitors;
pub mod node;
