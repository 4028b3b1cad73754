//! What a mended cluster must come to: the primary and every live backup hear each other, all have the same log on disk, and the write
//! that was asked for after the mending is in it.

use netsplit_protocols::backup::node::{Backup, Entry, Part};
use netsplit_session::session::Cluster;
use netsplit_sim::base::{NodeId, SharedVec};
use netsplit_sim::protocol::Value;
use netsplit_sim::sim::{NodeStatus, World};

use crate::FailureKind;

/// The first thing that is missing at the moment, if anything is.
pub(super) fn missing(cluster: &Cluster) -> Option<(FailureKind, String)> {
    let Cluster::Backup(world) = cluster else { return None };
    apart(world).map(|what| (FailureKind::Apart, what)).or_else(|| differing(world)).or_else(|| without_probe(world))
}

/// The live servers that hold data.
fn live(world: &World<Backup>) -> impl Iterator<Item = (NodeId, &Backup, &SharedVec<Entry>)> {
    let up = world.nodes().filter(|(_, slot)| slot.status() == NodeStatus::Up);
    let holds = |it: &&Backup| !it.is_arbiter();
    up.filter_map(move |(node, slot)| Some((node, slot.process().filter(holds)?, &slot.disk().durable().log)))
}

/// Live servers of which one does not hear the other.
fn apart(world: &World<Backup>) -> Option<String> {
    let primaries = live(world).filter_map(|(node, it, _)| Some((node, it, it.leadership()?)));
    let Some((primary, it, leadership)) = primaries.max_by_key(|(_, it, _)| it.epoch()) else {
        return Some("no live server is the primary".to_owned());
    };
    let (epoch, last) = (it.epoch(), it.log().len() as u64);
    for (node, other, _) in live(world).filter(|(node, ..)| *node != primary) {
        let follows = matches!(other.part(), Part::Backup(it) if it.primary == Some(primary) && other.epoch() == epoch);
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

/// Live servers whose logs are not the same.
fn differing(world: &World<Backup>) -> Option<(FailureKind, String)> {
    let mut all = live(world);
    let (first, _, log) = all.next()?;
    let (node, _, other) = all.find(|(_, _, other)| *other != log)?;
    let what = format!("{first} has {} entries, and {node} has {} or others", log.len(), other.len());
    Some((FailureKind::Diverged, what))
}

/// A live server that lacks the write after the mending. Without fencing, an old primary may have taken it before it heard of the new one;
/// and a backup that is behind may only just have been granted its epoch.
fn without_probe(world: &World<Backup>) -> Option<(FailureKind, String)> {
    let config = world.protocol();
    if (!config.fencing || config.promotes_any_log) && !config.keeps_confirmed(world.config().nodes) {
        return None;
    }
    let lacks = |log: &SharedVec<Entry>| !log.iter().any(|entry| entry.writes(&"probe".into(), &Value::Int(1)));
    let (node, ..) = live(world).find(|(_, _, log)| lacks(log))?;
    Some((FailureKind::TooFewCopies, format!("{node} does not have the write after the mending on its disk")))
}
