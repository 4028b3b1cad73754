//! How a server starts: from what its disk has kept, with failover or without.

use netsplit_sim::base::{NodeSet, SharedVec};
use netsplit_sim::protocol::Effects;

use super::disk::Writes;
use super::leadership::Leadership;
use super::note::BackupNote;
use super::{Backup, BackupDurable, Content, Entry, FIRST, Following, Part};

impl Backup {
    pub(super) fn on_start(&mut self, disk: BackupDurable, out: &mut Effects<Self>) {
        BackupDurable {
            log: self.log,
            is_founded: self.is_founded,
            epoch: self.epoch,
            holder: self.holder,
            in_sync: self.in_sync,
            told: self.told,
        } = disk;
        if self.is_arbiter() {
            self.log = SharedVec::default();
        }
        self.writes = Writes::all_durable(self.last_index());
        self.recompute();
        if self.is_erased() && self.is_member() {
            out.note(BackupNote::Erased);
        }
        if !self.config.has_failover() {
            return self.start_for_good(out);
        }
        // It may have acknowledged a lease before a crash.
        self.promise_to(self.holder);
        if self.holder == Some(self.id) && self.is_founded {
            self.wants_to_lead = true;
            self.stand(None, out);
        } else {
            self.wait_for_primary(out);
        }
    }

    /// Without failover there is one primary. Only one that loses its data in a restart begins a new epoch, by which its backups see that
    /// theirs are out of date.
    fn start_for_good(&mut self, out: &mut Effects<Self>) {
        if !self.config.keeps_data && self.is_founded {
            return self.start_empty(out);
        }
        let entries = self.last_index();
        if self.id != FIRST {
            let following = Following { primary: Some(FIRST), verified: entries, ..Following::default() };
            self.part = Part::Backup(following);
            self.confirmed = if self.config.confirms_at_once() { entries } else { 0 };
        } else {
            let backups = if self.is_founded { self.members.without(self.id) } else { NodeSet::EMPTY };
            let leadership = Leadership::new((backups, backups), (entries, 0), self.values.clone(), self.now);
            self.part = Part::Primary(leadership);
            self.confirmed = entries;
            if self.is_founded {
                self.copy_again(out);
            }
        }
    }

    /// Data do not outlive a restart, but for those that were there before the first start.
    fn start_empty(&mut self, out: &mut Effects<Self>) {
        if self.epoch > 0 {
            self.forget(out);
        }
        let entries = self.last_index();
        if self.id != FIRST {
            self.part = Part::Backup(Following { primary: Some(FIRST), epoch: self.epoch, ..Following::default() });
            return;
        }
        let backups = self.members.without(self.id);
        let leadership = Leadership::new((backups, backups), (entries, 0), self.values.clone(), self.now);
        (self.part, self.confirmed) = (Part::Primary(leadership), entries);
        let epoch = self.epoch + 1;
        self.enter_epoch(epoch, self.id, out);
        self.append(vec![Entry { epoch, content: Content::Opening, request: None }], out);
        self.copy_again(out);
    }
}
