//! What is shown around the stage: the timeline, the inspector, the event log, the scoreboard and the statistics.

pub mod disabled_rules;
pub mod event_log;
pub mod hash_ring;
pub mod inspector;
pub mod lanes;
pub mod merkle_comparison;
pub mod partition_preview;
pub mod readings;
pub mod scoreboard;
pub mod timeline;
