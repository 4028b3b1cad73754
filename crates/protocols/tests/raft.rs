//! Raft, rule by rule on single nodes, and as a whole under every fault.
//!
//! `monitors` shows hand-made bad states to the monitors, `rules` and `figure_eight` pin the rules one by one, and a lying disk makes
//! the random faults of `safety` fail. `everything` has all features at once under every fault. Most other modules feed single
//! nodes by hand, one concern each.

mod check_quorum;
mod everything;
mod figure_eight;
mod held_requests;
mod lease;
mod membership;
mod monitors;
mod naive;
mod pre_vote;
mod reads;
mod rules;
mod safety;
mod sessions;
mod snapshots;
mod stickiness;
mod transfer;
mod typing;
