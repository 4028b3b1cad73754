//! What each protocol family draws for a random run, and how that run is judged.

pub(crate) mod backup;
pub(crate) mod clocked;
pub(crate) mod leaderless;
pub(crate) mod raft;
pub(crate) mod redlock;
pub(crate) mod registered;
