//! How a node starts from its durable state, with or without failover.

use netsplit_sim::base::{NodeSet, SharedVec};
use netsplit_sim::protocol::Effects;

use super::disk::DiskWrites;
use super::leadership::Leadership;
use super::note::BackupNote;
use super::{Backup, BackupDurable, BackupRole, Entry, EntryContent, FIRST_PRIMARY, Following};

impl Backup {
    /// Restores the node's state from its disk when its process starts, and takes up its first role.
    pub(super) fn on_start(&mut self, disk: BackupDurable, out: &mut Effects<Self>) {
        BackupDurable {
            log: self.log,
            is_founded: self.is_initialized,
            epoch: self.epoch,
            holder: self.epoch_holder,
            in_sync: self.in_sync,
            told: self.reported_commit,
        } = disk;
        if self.is_arbiter() {
            self.log = SharedVec::default();
        }
        self.disk_writes = DiskWrites::all_durable(self.last_index());
        self.replay_log();
        if self.is_erased() && self.is_member() {
            out.note(BackupNote::Erased);
        }
        if !self.config.has_failover() {
            return self.start_without_failover(out);
        }
        // It may have acknowledged a lease before a crash.
        self.promise_to(self.epoch_holder);
        if self.epoch_holder == Some(self.id) && self.is_initialized {
            self.wants_to_lead = true;
            self.campaign(None, out);
        } else {
            self.reset_failover_timer(out);
        }
    }

    /// Starts with a fixed primary. A new epoch begins only when the primary loses its data in a restart, which tells
    /// the backups that their data is obsolete.
    fn start_without_failover(&mut self, out: &mut Effects<Self>) {
        if !self.config.keeps_data && self.is_initialized {
            return self.start_empty(out);
        }
        let entries = self.last_index();
        if self.id != FIRST_PRIMARY {
            let following = Following { primary: Some(FIRST_PRIMARY), match_index: entries, ..Following::default() };
            self.role = BackupRole::Backup(following);
            self.commit_index = if self.config.commits_locally() { entries } else { 0 };
        } else {
            let backups = if self.is_initialized { self.members.without(self.id) } else { NodeSet::EMPTY };
            let leadership = Leadership::new((backups, backups), (entries, 0), self.values.clone(), self.now);
            self.role = BackupRole::Primary(leadership);
            self.commit_index = entries;
            if self.is_initialized {
                self.replicate_to_all(out);
            }
        }
    }

    /// Starts without persistence: preloaded data is kept on the first start, and everything is discarded on a restart.
    fn start_empty(&mut self, out: &mut Effects<Self>) {
        if self.epoch > 0 {
            self.discard_log(out);
        }
        let entries = self.last_index();
        if self.id != FIRST_PRIMARY {
            self.role = BackupRole::Backup(Following {
                primary: Some(FIRST_PRIMARY),
                epoch: self.epoch,
                ..Following::default()
            });
            return;
        }
        let backups = self.members.without(self.id);
        let leadership = Leadership::new((backups, backups), (entries, 0), self.values.clone(), self.now);
        (self.role, self.commit_index) = (BackupRole::Primary(leadership), entries);
        let epoch = self.epoch + 1;
        self.enter_epoch(epoch, self.id, out);
        self.append(vec![Entry { epoch, content: EntryContent::Opening, request: None }], out);
        self.replicate_to_all(out);
    }
}
