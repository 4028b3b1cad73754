//! D5 for versions: what a replica holds of a key never gets older, neither in memory while its process runs, nor on its disk.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_check::invariant::{Invariant, Report};
use netsplit_sim::base::{NodeId, NodeSet, SharedMap, Wall};
use netsplit_sim::protocol::Key;

use super::look::Look;
use crate::leaderless::node::{Held, Leaderless, LeaderlessNote, Versions};

/// What each replica held at the last check.
#[derive(Clone, Debug, Default)]
pub(super) struct Growth {
    memory: BTreeMap<NodeId, (u32, SharedMap<Key, Held>)>,
    disks: BTreeMap<NodeId, SharedMap<Key, Versions>>,
    /// Tombstones that were purged in memory, and not yet on disk. A lying disk may skip states, and go from the old value to
    /// nothing or to a later write in one step.
    forgotten: BTreeSet<(NodeId, Key)>,
}

impl Growth {
    /// What a replica held of a key in memory at the last check.
    pub(super) fn before(&self, node: NodeId, key: &Key) -> Option<&Versions> {
        self.memory.get(&node)?.1.get(key).map(|held| &held.versions)
    }

    /// Checks the nodes that may have changed. Returns those whose memory has changed.
    pub(super) fn see(&mut self, look: &Look<'_>, report: &mut Report) -> NodeSet {
        let mut changed = NodeSet::EMPTY;
        for (node, note) in look.notes() {
            if let LeaderlessNote::Purged { key } = note {
                self.forgotten.insert((node, key.clone()));
            }
        }
        for (node, slot) in look.touched() {
            match slot.process() {
                Some(replica) => {
                    if self.see_memory(node, slot.incarnation(), replica, report) {
                        changed.insert(node);
                    }
                }
                None => {
                    self.memory.remove(&node);
                }
            }
            self.see_disk(look, node, &slot.disk().durable().cells, report);
        }
        changed
    }

    fn see_disk(&mut self, look: &Look<'_>, node: NodeId, disk: &SharedMap<Key, Versions>, report: &mut Report) {
        let before = self.disks.insert(node, disk.clone());
        if look.wiped.contains(node) {
            self.forgotten.retain(|(of, _)| *of != node);
            return;
        }
        for (key, old) in before.iter().flat_map(|before| before.unshared(disk)) {
            let new = disk.get(key);
            let is_right = is_later(old, new, is_home(look, node, key));
            let is_forgotten = (new.is_none() || !is_right) && self.forgotten.remove(&(node, key.clone()));
            report.must(is_right || is_forgotten, Invariant::NeverOlder, || older(node, key));
        }
    }

    fn see_memory(&mut self, node: NodeId, incarnation: u32, replica: &Leaderless, report: &mut Report) -> bool {
        let (was, held) = self.memory.entry(node).or_default();
        if *was != incarnation {
            (*was, *held) = (incarnation, SharedMap::default());
        }
        let now = replica.held();
        for (key, old) in held.unshared(now) {
            let is_right =
                is_later(&old.versions, now.get(key).map(|held| &held.versions), replica.home(key).contains(&node));
            report.must(is_right, Invariant::NeverOlder, || older(node, key));
        }
        let has_changed = held.unshared(now).chain(now.unshared(held)).next().is_some();
        *held = now.clone();
        has_changed
    }
}

/// Whether a node is a replica of a key. Any running process can tell; if none is running, assume that it is.
fn is_home(look: &Look<'_>, node: NodeId, key: &Key) -> bool {
    let mut replicas = look.world.nodes().filter_map(|(_, slot)| slot.process());
    replicas.next().is_none_or(|replica| replica.home(key).contains(&node))
}

/// Whether one state may follow another: it must include the old one, so that merging that into it changes nothing. Only
/// tombstones may disappear, and copies that were kept for other replicas.
fn is_later(old: &Versions, new: Option<&Versions>, is_home: bool) -> bool {
    match new {
        Some(new) => {
            let mut both = new.clone();
            both.merge(old);
            both == *new
        }
        None => !is_home || old.deleted_for(Wall(i64::MAX)).is_some(),
    }
}

fn older(node: NodeId, key: &Key) -> String {
    format!("{node} holds an older version of {key} than it did")
}
