//! Integration tests of the protocols and their monitors, as one program so that they are linked once.

mod backup;
mod determinism;
mod etcd_raft;
mod leaderless;
mod operations;
mod pauses;
mod raft;
mod support;
mod theory;
mod traces;
