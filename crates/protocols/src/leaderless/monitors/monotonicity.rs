//! Checks that a replica's versions of a key never regress, either in memory while its process runs or on its disk.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_check::invariant::{Invariant, ViolationLog};
use netsplit_sim::base::{NodeId, NodeSet, SharedMap, Wall};
use netsplit_sim::protocol::Key;

use super::input::MonitorInput;
use crate::leaderless::node::{Leaderless, LeaderlessNote, StoredKey, Versions};

/// Checks that a replica's versions of a key never regress, by comparing them with what it held at the last check.
#[derive(Clone, Debug, Default)]
pub(super) struct MonotonicityMonitor {
    memory: BTreeMap<NodeId, (u32, SharedMap<Key, StoredKey>)>,
    disks: BTreeMap<NodeId, SharedMap<Key, Versions>>,
    /// Tombstones that were purged in memory but not yet on disk. A lying disk may skip states, going from the old
    /// value to nothing or to a later write in one step.
    pending_purges: BTreeSet<(NodeId, Key)>,
}

impl MonotonicityMonitor {
    /// What a replica held of a key in memory at the last check.
    pub(super) fn previous_versions(&self, node: NodeId, key: &Key) -> Option<&Versions> {
        self.memory.get(&node)?.1.get(key).map(|held| &held.versions)
    }

    /// Checks that no version has regressed on the nodes that may have changed. Returns those whose memory has changed.
    pub(super) fn check(&mut self, input: &MonitorInput<'_>, report: &mut ViolationLog) -> NodeSet {
        let mut changed = NodeSet::EMPTY;
        for (node, note) in input.notes() {
            if let LeaderlessNote::Purged { key } = note {
                self.pending_purges.insert((node, key.clone()));
            }
        }
        for (node, slot) in input.touched() {
            match slot.process() {
                Some(replica) => {
                    if self.check_memory(node, slot.incarnation(), replica, report) {
                        changed.insert(node);
                    }
                }
                None => {
                    self.memory.remove(&node);
                }
            }
            self.check_disk(input, node, &slot.disk().durable().cells, report);
        }
        changed
    }

    /// Checks that no key on a node's disk has regressed since the last check, unless it was purged or the disk was
    /// erased.
    fn check_disk(
        &mut self,
        input: &MonitorInput<'_>,
        node: NodeId,
        disk: &SharedMap<Key, Versions>,
        report: &mut ViolationLog,
    ) {
        let before = self.disks.insert(node, disk.clone());
        if input.wiped.contains(node) {
            self.pending_purges.retain(|(of, _)| *of != node);
            return;
        }
        for (key, old) in before.iter().flat_map(|before| before.unshared(disk)) {
            let new = disk.get(key);
            let is_valid = is_valid_successor(old, new, is_replica_of(input, node, key));
            let is_purged = (new.is_none() || !is_valid) && self.pending_purges.remove(&(node, key.clone()));
            report.require(is_valid || is_purged, Invariant::NeverOlder, || describe_regression(node, key));
        }
    }

    /// Checks that a replica's in-memory versions have not regressed within one process `incarnation`. Returns whether
    /// they have changed.
    fn check_memory(
        &mut self,
        node: NodeId,
        incarnation: u32,
        replica: &Leaderless,
        report: &mut ViolationLog,
    ) -> bool {
        let (was, held) = self.memory.entry(node).or_default();
        if *was != incarnation {
            (*was, *held) = (incarnation, SharedMap::default());
        }
        let now = replica.held();
        for (key, old) in held.unshared(now) {
            let is_valid = is_valid_successor(
                &old.versions,
                now.get(key).map(|held| &held.versions),
                replica.preference_list(key).contains(&node),
            );
            report.require(is_valid, Invariant::NeverOlder, || describe_regression(node, key));
        }
        let has_changed = held.unshared(now).chain(now.unshared(held)).next().is_some();
        *held = now.clone();
        has_changed
    }
}

/// Whether a node is a replica of a key. Any running process can tell; if none is running, assume that it is.
fn is_replica_of(input: &MonitorInput<'_>, node: NodeId, key: &Key) -> bool {
    let mut replicas = input.world.nodes().filter_map(|(_, slot)| slot.process());
    replicas.next().is_none_or(|replica| replica.preference_list(key).contains(&node))
}

/// Whether `new` may follow `old`: merging `old` into it must change nothing. Only tombstones, and versions kept on
/// behalf of other replicas, may disappear.
fn is_valid_successor(old: &Versions, new: Option<&Versions>, is_replica: bool) -> bool {
    match new {
        Some(new) => {
            let mut both = new.clone();
            both.merge(old);
            both == *new
        }
        None => !is_replica || old.tombstone_age(Wall(i64::MAX)).is_some(),
    }
}

fn describe_regression(node: NodeId, key: &Key) -> String {
    format!("{node} holds an older version of {key} than it did")
}
