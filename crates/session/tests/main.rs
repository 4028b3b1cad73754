//! Integration tests of scenarios, sessions and lessons, as one program so that they are linked once.

mod checked_runs;
mod crowds;
mod distance;
mod leaderless_owner;
mod lessons;
mod place;
mod session;
mod stores;
