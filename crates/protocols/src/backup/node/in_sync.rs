//! The in-sync set: a write waits for all backups that keep up, and only these may take over. The primary drops who is behind for too long,
//! and takes back who has caught up. Those who grant epochs must know the set before the primary goes by a smaller one, so that nobody takes
//! over who lacks a confirmed write (Kafka's `min.insync.replicas` and KIP-497).

use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::Effects;
use serde::{Deserialize, Serialize};

use super::breaks::Break;
use super::disk::BackupChange;
use super::leadership::Copied;
use super::note::BackupNote;
use super::{Backup, BackupMessage, Part};
use crate::raft::node::quorum::Quorum;

/// An in-sync set. The later epoch counts, and in it the larger number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct InSync {
    /// The epoch whose primary has chosen it; 0 before the first one.
    pub epoch: u64,
    pub number: u64,
    pub nodes: NodeSet,
}

/// At everybody.
impl Backup {
    /// Who may take over, as far as this server knows: before the first primary, all who hold data.
    #[must_use]
    pub fn in_sync(&self) -> NodeSet {
        if self.in_sync.number == 0 { self.holders() } else { self.in_sync.nodes }
    }

    /// A message that may rest on the set, with the set.
    pub(super) fn knowing(&self, message: BackupMessage) -> BackupMessage {
        match self.config.has_in_sync_set() {
            true => BackupMessage::Knowing { set: self.in_sync, message: Box::new(message) },
            false => message,
        }
    }

    pub(super) fn on_knowing(&mut self, from: NodeId, set: InSync, message: &BackupMessage, out: &mut Effects<Self>) {
        match message {
            // Whoever has granted a newer epoch takes no set from an older primary.
            BackupMessage::Copy(copy) if copy.epoch >= self.epoch => self.learn(set, out),
            BackupMessage::Grant { .. } => self.learn(set, out),
            BackupMessage::Have { epoch, .. } | BackupMessage::Differs { epoch, .. } if *epoch == self.epoch => {
                if let Part::Primary(leadership) = &mut self.part
                    && let Some(backup) = leadership.backup(from)
                {
                    backup.knows = backup.knows.max(set);
                }
                self.agree();
            }
            _ => {}
        }
    }

    /// Writes a newer set to the disk.
    fn learn(&mut self, set: InSync, out: &mut Effects<Self>) {
        if set > self.in_sync {
            self.in_sync = set;
            self.promise(BackupChange::InSync(set), out);
        }
    }
}

/// At the primary.
impl Backup {
    /// A new primary starts with those of the set who have answered it.
    pub(super) fn open_in_sync(&mut self, by: NodeSet, out: &mut Effects<Self>) {
        if self.config.has_in_sync_set() {
            self.choose(self.in_sync().intersection(by).with(self.id), out);
        }
    }

    fn choose(&mut self, nodes: NodeSet, out: &mut Effects<Self>) {
        let number = if self.in_sync.epoch == self.epoch { self.in_sync.number + 1 } else { 1 };
        out.note(BackupNote::InSync { nodes });
        self.learn(InSync { epoch: self.epoch, number, nodes }, out);
    }

    /// Whether enough granters have the set on disk.
    pub(super) fn agree(&mut self) {
        let own = self.writes.epoch().is_none();
        let (set, id) = (self.in_sync, self.id);
        let granters = self.granters();
        let is_asked = !self.config.breaks(Break::ShrinkUnasked);
        let Part::Primary(leadership) = &mut self.part else { return };
        let know = leadership.backups.iter().filter(|backup| backup.knows >= set).map(|backup| backup.node);
        let know: NodeSet = know.chain(own.then_some(id)).collect();
        if Quorum::of(granters).is_reached_by(know) || !is_asked {
            leadership.agreed = Some(set);
        }
    }

    /// Drops who has been behind for too long, and takes back who has everything. One change at a time.
    pub(super) fn review_in_sync(&mut self, out: &mut Effects<Self>) {
        let (Some(within), Part::Primary(leadership)) = (self.config.in_sync_within, &self.part) else { return };
        if leadership.agreed != Some(self.in_sync) {
            return;
        }
        let (now, set) = (self.now, self.in_sync.nodes);
        let least = self.confirmed.max(leadership.opening);
        let keeps_up = |backup: &&Copied| {
            let has_all = backup.known >= least || backup.acknowledged.is_none() && set.contains(backup.node);
            backup.holds && has_all && now.since(backup.caught_up) <= within
        };
        let nodes = leadership.backups.iter().filter(keeps_up).map(|backup| backup.node).collect::<NodeSet>();
        let nodes = nodes.with(self.id);
        if nodes != set {
            self.choose(nodes, out);
        }
    }

    /// The backups for which a write waits: those of the set that is agreed on, and of the one that is to follow it. None while there are
    /// too few, or no set is agreed on.
    #[must_use]
    pub fn awaited(&self) -> Option<NodeSet> {
        let Part::Primary(leadership) = &self.part else { return None };
        let agreed = leadership.agreed.filter(|set| set.epoch == self.epoch)?;
        let least = usize::from(self.config.wait_for_replica_count) + 1;
        let is_enough = agreed.nodes.len() >= least && self.in_sync.nodes.len() >= least;
        is_enough.then(|| agreed.nodes.union(self.in_sync.nodes).without(self.id))
    }

    /// How many entries all of them have.
    pub(super) fn held_in_sync(&self) -> u64 {
        let (Some(awaited), Part::Primary(leadership)) = (self.awaited(), &self.part) else { return 0 };
        let known = leadership.backups.iter().filter(|backup| awaited.contains(backup.node)).map(|backup| backup.known);
        known.min().unwrap_or(u64::MAX)
    }
}
