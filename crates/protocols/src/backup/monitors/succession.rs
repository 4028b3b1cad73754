//! Whom an operator has to make the primary, where failover is by hand and nobody takes over without an order.

use std::cmp::Reverse;

use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::sim::World;

use crate::backup::node::{Backup, Failover};
use crate::raft::node::quorum::Quorum;

/// The server with the latest log, of those that run. None if somebody leads or will by itself, and if no order would help.
#[doc(hidden)]
pub fn wanted(world: &World<Backup>) -> Option<NodeId> {
    if world.protocol().failover != Failover::Manual {
        return None;
    }
    let running = || world.nodes().filter_map(|(node, slot)| Some((node, slot.process()?)));
    let able = || running().filter(|(_, it)| it.is_member() && !it.is_erased());
    // Nobody grants an epoch to a server whose log is behind its own.
    let can_win = |it: &Backup| {
        let grants: NodeSet = able().filter(|(_, other)| other.would_grant(it)).map(|(node, _)| node).collect();
        Quorum::of(it.granters()).is_reached_by(grants)
    };
    if able().any(|(_, it)| it.leadership().is_some() || it.may_stand() && can_win(it)) {
        return None;
    }
    let best =
        able().filter(|(_, it)| !it.is_arbiter() && can_win(it)).max_by_key(|(node, it)| (it.end(), Reverse(*node)));
    best.map(|(node, _)| node)
}
