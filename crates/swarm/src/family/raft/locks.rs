//! Draws Raft as a lock service with a storage beside it. Holders, faults and the verdict are those of all locks.

use netsplit_protocols::raft::node::{Break, LockService, RaftConfig};
use netsplit_session::lesson::{Scenario, System};
use netsplit_sim::protocol::StorageMode;

use super::settings;
use crate::draws::{Draws, Topic};
use crate::{Class, Like, locks};

/// Whether a swarm is about locks: they are asked for, or one of their rules is switched off.
pub(super) fn are_wanted(like: &Like<'_, RaftConfig>) -> bool {
    let has_locks = like.rules().locks.is_some() && matches!(like, Like::Rules(_));
    has_locks || like.rules().break_it.iter().any(Break::is_about_locks)
}

pub(super) fn draw(class: Class, seed: u32, like: Like<'_, RaftConfig>) -> Scenario {
    let mut draws = Draws::new(class, seed, Topic::Settings);
    let nodes = draws.pick(&[1, 3, 3, 3, 5]) + 1;
    let mut raft = settings::raft(&mut draws, like.rules().break_it);
    let storage = if draws.percent(85) { StorageMode::Checks } else { StorageMode::Trusts };
    raft.locks = Some(LockService { lease: locks::lease(&mut draws), storage });
    locks::draw(class, seed, System::Raft(raft), nodes, &mut draws)
}
