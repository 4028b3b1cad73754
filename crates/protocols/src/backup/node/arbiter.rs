//! Arbiters: servers that grant epochs and hold no data, such as a Sentinel, an arbiter of a replica set, or the store that keeps the lock of a
//! failover manager. They remember up to where writes were confirmed, so that nobody who lacks one takes over.

use netsplit_sim::base::NodeSet;
use netsplit_sim::protocol::Effects;

use super::disk::BackupChange;
use super::{Backup, BackupMessage, Copy, Part, Position};

impl Backup {
    /// The servers that hold data.
    #[must_use]
    pub fn holders(&self) -> NodeSet {
        self.config.holders(self.members)
    }

    #[must_use]
    pub fn is_arbiter(&self) -> bool {
        self.members.contains(self.id) && !self.holders().contains(self.id)
    }

    /// The place in the log with which it compares a candidate's.
    #[must_use]
    pub fn compares(&self) -> Position {
        if self.is_arbiter() { self.told } else { self.end() }
    }

    /// Sends the arbiters a heartbeat, which says up to where writes are confirmed.
    pub(super) fn tell_arbiters(&self, out: &mut Effects<Self>) {
        let Part::Primary(leadership) = &self.part else { return };
        let end = self.position_at(self.confirmed);
        for arbiter in leadership.backups.iter().filter(|backup| !backup.holds) {
            let copy = Copy { after: end.index, previous: end.epoch, entries: Vec::new(), ..self.copy(0, 0) };
            out.send(arbiter.node, self.knowing(BackupMessage::Copy(copy)));
        }
    }

    /// An arbiter has heard up to where writes are confirmed.
    pub(super) fn on_confirmed(&mut self, copy: &Copy, out: &mut Effects<Self>) {
        let end = Position { epoch: copy.previous, index: copy.after };
        if end > self.told {
            self.told = end;
            self.promise(BackupChange::Told(end), out);
        }
        self.acknowledge(out);
    }
}
