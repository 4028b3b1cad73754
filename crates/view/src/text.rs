//! Words for what happens in a run, shared by captions, the event log and the panels.

pub mod describe;
pub mod headline;
pub mod numbers;
pub mod terms;
pub mod values;
