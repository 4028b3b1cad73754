//! D7: every disk goes through the writes of a key's owner in the order in which the owner took them (record-level timeline consistency:
//! B. Cooper and others, "PNUTS", 2008). Disks are what counts, since no replica shows what it does not have on disk.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_check::invariant::{Invariant, Report};
use netsplit_sim::base::{NodeId, SharedMap};
use netsplit_sim::data::Stamp;
use netsplit_sim::protocol::Key;

use super::look::Look;
use crate::leaderless::node::{LeaderlessNote, Versions};

/// The owners' writes, and how far each disk has come.
#[derive(Clone, Debug, Default)]
pub(super) struct Owners {
    /// For each key, the place of each write in the order in which its owner took them, from 1. Preloaded data has none.
    order: BTreeMap<(Key, Stamp), u64>,
    taken: u64,
    disks: BTreeMap<NodeId, SharedMap<Key, Versions>>,
    reached: BTreeMap<(NodeId, Key), u64>,
    /// Keys of which nothing is said any more: a deletion was purged, and whoever missed it may bring back what was deleted.
    forgotten: BTreeSet<Key>,
    /// Nor of any key, once a disk was erased.
    is_over: bool,
}

impl Owners {
    pub(super) fn see(&mut self, look: &Look<'_>, report: &mut Report) {
        self.is_over |= !look.wiped.is_empty();
        if self.is_over || !look.world.protocol().one_owner {
            return;
        }
        for (node, note) in look.notes() {
            match note {
                LeaderlessNote::Wrote { key, stamps: Some((stamp, _)), .. } if owner(look, key) == Some(node) => {
                    self.taken += 1;
                    self.order.insert((key.clone(), *stamp), self.taken);
                }
                LeaderlessNote::Purged { key } => {
                    self.forgotten.insert(key.clone());
                }
                _ => {}
            }
        }
        for (node, slot) in look.touched() {
            let disk = &slot.disk().durable().cells;
            let before = self.disks.insert(node, disk.clone()).unwrap_or_default();
            for (key, versions) in disk.unshared(&before) {
                if let Versions::Lww(register) = versions
                    && let Some(newest) = register.newest()
                    && !self.forgotten.contains(key)
                {
                    self.goes_on(node, key, newest.stamp, report);
                }
            }
        }
    }

    fn goes_on(&mut self, node: NodeId, key: &Key, stamp: Stamp, report: &mut Report) {
        let is_preloaded = stamp.wall.0 == i64::MIN;
        let place = self.order.get(&(key.clone(), stamp)).copied();
        report.must(is_preloaded || place.is_some(), Invariant::OwnersOrder, || {
            format!("{node} holds a write of {key} that {} took, which does not own it", stamp.writer)
        });
        let place = place.unwrap_or(0);
        let reached = self.reached.entry((node, key.clone())).or_insert(0);
        report.must(place >= *reached, Invariant::OwnersOrder, || {
            format!("{node} goes back to a write of {key} that its owner took before the one it had")
        });
        *reached = place;
    }
}

/// The owner of a key, as any running process can tell.
fn owner(look: &Look<'_>, key: &Key) -> Option<NodeId> {
    look.world.nodes().find_map(|(_, slot)| slot.process()?.owner(key))
}
