//! What the page shows of runs that have samples instead of a trace, as plain values: runs under load, and recordings.

pub mod load;
pub mod recording;
