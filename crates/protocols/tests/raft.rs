//! Raft, rule by rule on single nodes, and as a whole under every fault.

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
