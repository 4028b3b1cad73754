//! Which node an operator should promote when failover is manual and no node will take over without an order.

use std::cmp::Reverse;

use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::sim::World;

use crate::backup::node::{Backup, Failover};
use crate::raft::node::quorum::Quorum;

/// The running node with the most up-to-date log that could win an epoch. `None` if a node already leads or will take
/// over by itself, or if no promotion would succeed.
#[doc(hidden)]
pub fn node_to_promote(world: &World<Backup>) -> Option<NodeId> {
    if world.protocol().failover != Failover::Manual {
        return None;
    }
    let running = || world.nodes().filter_map(|(node, slot)| Some((node, slot.process()?)));
    let able = || running().filter(|(_, it)| it.is_member() && !it.is_erased());
    // No node grants an epoch to a candidate whose log is behind its own.
    let can_win = |it: &Backup| {
        let grants: NodeSet = able().filter(|(_, other)| other.would_grant(it)).map(|(node, _)| node).collect();
        Quorum::of(it.granters()).is_reached_by(grants)
    };
    if able().any(|(_, it)| it.leadership().is_some() || it.may_campaign() && can_win(it)) {
        return None;
    }
    let best = able()
        .filter(|(_, it)| !it.is_arbiter() && can_win(it))
        .max_by_key(|(node, it)| (it.last_position(), Reverse(*node)));
    best.map(|(node, _)| node)
}
