//! The state that a healed cluster must reach: the primary and every live backup are in contact, and all have the same
//! durable log, which contains the probe write issued after healing.

use netsplit_protocols::backup::node::{Backup, BackupRole, Entry};
use netsplit_session::session::AnyWorld;
use netsplit_sim::base::{NodeId, SharedVec};
use netsplit_sim::protocol::Value;
use netsplit_sim::sim::{NodeStatus, World};

use crate::FailureKind;

/// Why a healed primary/backup cluster has not converged yet: a node out of contact, differing logs, or a missing test
/// write. `None` if it has.
pub(super) fn unmet_condition(cluster: &dyn AnyWorld) -> Option<(FailureKind, String)> {
    let world = cluster.downcast::<Backup>()?;
    find_disconnected(world)
        .map(|what| (FailureKind::Apart, what))
        .or_else(|| find_diverged(world))
        .or_else(|| find_missing_probe(world))
}

/// The running nodes that store data (not the vote-only arbiters), each with its durable log.
fn live_data_nodes(world: &World<Backup>) -> impl Iterator<Item = (NodeId, &Backup, &SharedVec<Entry>)> {
    let up = world.nodes().filter(|(_, slot)| slot.status() == NodeStatus::Up);
    let holds = |it: &&Backup| !it.is_arbiter();
    up.filter_map(move |(node, slot)| Some((node, slot.process().filter(holds)?, &slot.disk().durable().log)))
}

/// Describes a missing primary, or a live backup that does not follow it or has not acknowledged its whole log.
fn find_disconnected(world: &World<Backup>) -> Option<String> {
    let primaries = live_data_nodes(world).filter_map(|(node, it, _)| Some((node, it, it.leadership()?)));
    let Some((primary, it, leadership)) = primaries.max_by_key(|(_, it, _)| it.epoch()) else {
        return Some("no live node is the primary".to_owned());
    };
    let (epoch, last) = (it.epoch(), it.log().len() as u64);
    for (node, other, _) in live_data_nodes(world).filter(|(node, ..)| *node != primary) {
        let follows =
            matches!(other.role(), BackupRole::Backup(it) if it.primary == Some(primary) && other.epoch() == epoch);
        if !follows {
            return Some(format!("{node} does not follow {primary}, the primary"));
        }
        let known = leadership.backups().iter().find(|backup| backup.node == node).map_or(0, |backup| backup.known);
        if known < last {
            return Some(format!("{primary}, the primary, knows of {known} of its {last} entries at {node}"));
        }
    }
    None
}

/// Reports two live nodes whose logs differ.
fn find_diverged(world: &World<Backup>) -> Option<(FailureKind, String)> {
    let mut all = live_data_nodes(world);
    let (first, _, log) = all.next()?;
    let (node, _, other) = all.find(|(_, _, other)| *other != log)?;
    let what = format!("{first} has {} entries, and {node} has {} or others", log.len(), other.len());
    Some((FailureKind::Diverged, what))
}

/// Reports a live node that lacks the test write issued after healing. Skipped if the settings can lose it: without
/// fencing a deposed primary may have accepted it, and with unclean elections a lagging backup may just have won an
/// epoch.
fn find_missing_probe(world: &World<Backup>) -> Option<(FailureKind, String)> {
    let config = world.protocol();
    if (!config.fencing || config.promotes_any_log) && !config.preserves_acked_writes(world.config().nodes) {
        return None;
    }
    let lacks = |log: &SharedVec<Entry>| !log.iter().any(|entry| entry.writes(&"probe".into(), &Value::Int(1)));
    let (node, ..) = live_data_nodes(world).find(|(_, _, log)| lacks(log))?;
    Some((FailureKind::TooFewCopies, format!("{node} does not have the write made after healing on its disk")))
}
