//! Leader groups whose writes and reads carry stamps from clocks with a known error: intervals and commit-wait (Corbett and others,
//! "Spanner", OSDI 2012), or hybrid clocks with an uncertainty window (Taft and others, "CockroachDB", SIGMOD 2020).

pub mod monitors;
pub mod node;
