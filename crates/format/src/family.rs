//! The settings that each protocol family writes in its own way in scenario files.

mod backup;
mod clocked;
mod leaderless;
mod raft;
mod redlock;
