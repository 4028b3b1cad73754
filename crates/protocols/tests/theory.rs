//! Compares measurements with theory: averages over many runs must match the analytic results. Every tolerance is four
//! standard deviations of the measured mean or proportion, so a correct simulator fails a check about one time in
//! 16,000 when its seeds change, and never while they stay the same.

mod backup_latency;
mod clocks;
mod commit_latency;
mod failover;
mod leaderless;
mod lease;
mod quorums;
mod split_votes;
mod stage;
