//! The facts, words and own pictures of the library's five families, and the way from any cluster to its family's facts.

pub mod backup;
mod boards;
pub mod changed_run_notice;
pub(crate) mod clocked;
pub mod leaderless;
pub mod raft;
pub(crate) mod redlock;
pub(crate) mod run_view;

pub use run_view::{ViewPart, describe_record, headline, link_deferred, link_raft_log, node_facts, space_time};
