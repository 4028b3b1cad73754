//! Integration tests of scenarios, sessions and lessons, as one program so that they are linked once.

mod checked_runs;
mod client_pools;
mod distance;
mod holding;
mod leaderless_owner;
mod lessons;
mod pacelc;
mod session;
mod stores;
