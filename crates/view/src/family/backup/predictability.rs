//! When the usual rules don't tell what a side of a primary and its backups can do.

use netsplit_check::Facts;
use netsplit_protocols::backup::node::{Backup, BackupConfig};
use netsplit_sim::base::NodeId;
use netsplit_sim::sim::{NodeSlot, World};

use crate::facts::{Past, Predictability};
use crate::family::backup::stage::{keeps_majority, newest_primary};

pub(super) fn predictability(world: &World<Backup>, past: Past) -> Predictability {
    // Wiped nodes can give a replaced primary its majority back.
    let is_back = |(node, slot): (NodeId, &NodeSlot<Backup>)| {
        slot.process().map(Backup::epoch) < past.newest_term && keeps_majority(world, node)
    };
    if world.nodes().any(is_back) {
        Predictability::None
    } else if has_unusual_quorums(world.protocol(), world.config().nodes)
        || has_unusual_primary(world)
        || has_small_in_sync_set(world)
    {
        Predictability::Majorities
    } else {
        Predictability::Full
    }
}

/// Whether the nodes that elect a primary aren't those that a write waits for.
fn has_unusual_quorums(config: &BackupConfig, nodes: u8) -> bool {
    let (awaited, half) = (config.wait_for_replica_count, nodes / 2);
    let is_other_quorum = awaited > half || !config.has_in_sync_set() && (1..half).contains(&awaited);
    config.has_failover()
        && (config.witness.is_some() || config.arbiters > 0 || is_other_quorum && config.semi_sync_timeout.is_none())
}

/// Whether the newest primary is handing over, or is about to hear of a later epoch.
fn has_unusual_primary(world: &World<Backup>) -> bool {
    let Some((primary, id)) = newest_primary(world).and_then(|it| Some((it, it.primary()?))) else { return false };
    let mut near = world.nodes().filter(|(node, _)| *node != id && world.passes((*node).into(), id.into()));
    primary.leadership().is_some_and(|it| it.successor().is_some())
        || near.any(|(_, slot)| slot.process().is_some_and(|it| it.epoch() > primary.epoch()))
}

/// Whether the in-sync set is a minority, as far as any node knows. A majority may then have nobody to elect.
fn has_small_in_sync_set(world: &World<Backup>) -> bool {
    let is_minority = |it: &Backup| 2 * it.in_sync().len() <= usize::from(world.config().nodes);
    world.protocol().has_in_sync_set() && world.nodes().filter_map(|(_, slot)| slot.process()).any(is_minority)
}
