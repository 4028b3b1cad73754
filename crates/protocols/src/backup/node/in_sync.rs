//! The in-sync replica set (ISR): a write waits for every backup in the set, and only those may take over. The primary
//! removes a backup that lags for too long and adds it back when it has caught up. A quorum of voters must store a
//! smaller set before the primary relies on it, so that no node that lacks a committed write can take over (Kafka's
//! `min.insync.replicas` and KIP-497).

use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::Effects;
use serde::{Deserialize, Serialize};

use super::breaks::Break;
use super::disk::BackupChange;
use super::leadership::BackupProgress;
use super::note::BackupNote;
use super::{Backup, BackupMessage, BackupRole};
use crate::raft::node::quorum::Quorum;

/// One version of the in-sync replica set. Versions are ordered by epoch, then by number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct InSyncSet {
    /// The epoch of the primary that chose it; 0 before the first primary.
    pub epoch: u64,
    /// The version number within the epoch, from 1.
    pub number: u64,
    pub nodes: NodeSet,
}

/// At every node.
impl Backup {
    /// The in-sync replicas as far as this node knows. Before the first primary, all data nodes.
    #[must_use]
    pub fn in_sync(&self) -> NodeSet {
        if self.in_sync.number == 0 { self.data_nodes() } else { self.in_sync.nodes }
    }

    /// Attaches the in-sync set to a message, if such a set is in use.
    pub(super) fn with_in_sync_set(&self, message: BackupMessage) -> BackupMessage {
        match self.config.has_in_sync_set() {
            true => BackupMessage::Knowing { set: self.in_sync, message: Box::new(message) },
            false => message,
        }
    }

    /// Handles the in-sync replica set attached to `message`: adopts a newer one or, on the primary, records that the
    /// sender has stored it.
    pub(super) fn on_in_sync_set(
        &mut self,
        from: NodeId,
        set: InSyncSet,
        message: &BackupMessage,
        out: &mut Effects<Self>,
    ) {
        match message {
            // A node that has granted a newer epoch ignores sets from a stale primary.
            BackupMessage::Copy(copy) if copy.epoch >= self.epoch => self.adopt_in_sync_set(set, out),
            BackupMessage::Grant { .. } => self.adopt_in_sync_set(set, out),
            BackupMessage::Have { epoch, .. } | BackupMessage::Differs { epoch, .. } if *epoch == self.epoch => {
                if let BackupRole::Primary(leadership) = &mut self.role
                    && let Some(backup) = leadership.progress_mut(from)
                {
                    backup.stored_in_sync = backup.stored_in_sync.max(set);
                }
                self.maybe_agree_in_sync_set();
            }
            _ => {}
        }
    }

    /// Adopts and persists a set if it is newer than the current one.
    fn adopt_in_sync_set(&mut self, set: InSyncSet, out: &mut Effects<Self>) {
        if set > self.in_sync {
            self.in_sync = set;
            self.persist_promise(BackupChange::InSync(set), out);
        }
    }
}

/// At the primary.
impl Backup {
    /// Chooses a new primary's first in-sync set: itself and the in-sync replicas among `by`, the nodes that voted for
    /// it.
    pub(super) fn init_in_sync_set(&mut self, by: NodeSet, out: &mut Effects<Self>) {
        if self.config.has_in_sync_set() {
            self.propose_in_sync_set(self.in_sync().intersection(by).with(self.id), out);
        }
    }

    /// Makes `nodes` the next version of the in-sync replica set and persists it. A quorum of voters has yet to store
    /// it.
    fn propose_in_sync_set(&mut self, nodes: NodeSet, out: &mut Effects<Self>) {
        let number = if self.in_sync.epoch == self.epoch { self.in_sync.number + 1 } else { 1 };
        out.note(BackupNote::InSync { nodes });
        self.adopt_in_sync_set(InSyncSet { epoch: self.epoch, number, nodes }, out);
    }

    /// Marks the latest set as agreed once a quorum of voters has it on disk.
    pub(super) fn maybe_agree_in_sync_set(&mut self) {
        let own = self.disk_writes.pending_promise().is_none();
        let (set, id) = (self.in_sync, self.id);
        let granters = self.granters();
        let is_asked = !self.config.breaks(Break::ShrinkUnasked);
        let BackupRole::Primary(leadership) = &mut self.role else { return };
        let know = leadership.backups.iter().filter(|backup| backup.stored_in_sync >= set).map(|backup| backup.node);
        let know: NodeSet = know.chain(own.then_some(id)).collect();
        if Quorum::of(granters).is_reached_by(know) || !is_asked {
            leadership.agreed_in_sync = Some(set);
        }
    }

    /// Removes backups that have lagged for too long and adds those that have caught up. A change starts only once the
    /// previous one is agreed.
    pub(super) fn update_in_sync_set(&mut self, out: &mut Effects<Self>) {
        let (Some(within), BackupRole::Primary(leadership)) = (self.config.in_sync_within, &self.role) else { return };
        if leadership.agreed_in_sync != Some(self.in_sync) {
            return;
        }
        let (now, set) = (self.now, self.in_sync.nodes);
        let least = self.commit_index.max(leadership.opening_index);
        let keeps_up = |backup: &&BackupProgress| {
            let has_all = backup.known >= least || backup.acknowledged.is_none() && set.contains(backup.node);
            backup.holds && has_all && now.since(backup.caught_up_at) <= within
        };
        let nodes = leadership.backups.iter().filter(keeps_up).map(|backup| backup.node).collect::<NodeSet>();
        let nodes = nodes.with(self.id);
        if nodes != set {
            self.propose_in_sync_set(nodes, out);
        }
    }

    /// The backups that a write waits for: the union of the agreed in-sync set and the proposed one. `None` if either
    /// is too small or no set is agreed yet.
    #[must_use]
    pub fn awaited_backups(&self) -> Option<NodeSet> {
        let BackupRole::Primary(leadership) = &self.role else { return None };
        let agreed = leadership.agreed_in_sync.filter(|set| set.epoch == self.epoch)?;
        let least = usize::from(self.config.wait_for_replica_count) + 1;
        let is_enough = agreed.nodes.len() >= least && self.in_sync.nodes.len() >= least;
        is_enough.then(|| agreed.nodes.union(self.in_sync.nodes).without(self.id))
    }

    /// The highest index that all awaited backups have acknowledged.
    pub(super) fn in_sync_match_index(&self) -> u64 {
        let (Some(awaited), BackupRole::Primary(leadership)) = (self.awaited_backups(), &self.role) else { return 0 };
        let known = leadership.backups.iter().filter(|backup| awaited.contains(backup.node)).map(|backup| backup.known);
        known.min().unwrap_or(u64::MAX)
    }
}
