//! Scenarios and lessons, and the runs that a user steers: checkpoints, seeking, branches, share links and homework.

/// The version of Netsplit, which links record. `cargo xtask pack` raises it together with that of the package `netsplit`.
pub const VERSION: &str = "0.5.20";

pub mod lesson;
pub mod session;
