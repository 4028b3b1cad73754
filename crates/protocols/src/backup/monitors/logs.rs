//! The logs on the disks (B1), and whose writes backups take (B5).

use netsplit_check::invariant::{Invariant, Report};
use netsplit_sim::base::{NodeId, SharedMap, SharedVec};

use super::Look;
use crate::backup::node::{Entry, Following, Part, Position};

#[derive(Clone, Debug, Default)]
pub(super) struct Logs {
    /// The logs as they were at the last check.
    known: Vec<SharedVec<Entry>>,
    /// Where there are epochs: every entry that was ever on a disk, by its epoch and index, with the epoch of the entry before it.
    entries: SharedMap<Position, (u64, Entry)>,
}

impl Logs {
    pub(super) fn see(&mut self, look: &Look<'_>, report: &mut Report) {
        self.known.resize(look.world.nodes().count(), SharedVec::default());
        if look.config.has_failover() || !look.config.keeps_data {
            for (node, slot) in look.world.nodes() {
                self.see_epochs(node, &slot.disk().durable().log, report);
            }
        } else if let Some((_, primary)) = look.world.nodes().next() {
            let whole = &primary.disk().durable().log;
            for (node, slot) in look.world.nodes().skip(1) {
                self.see_backup(node, &slot.disk().durable().log, whole, report);
            }
        }
        for (node, server) in look.servers() {
            if let Part::Backup(Following { primary: Some(primary), epoch: of, .. }) = server.part() {
                let known = server.epoch();
                let seen = || {
                    format!("{node} knows epoch {known}, but accepts writes from {primary}, the primary of epoch {of}")
                };
                report.must(*of >= known, Invariant::OlderEpochsEnd, seen);
            }
        }
    }

    /// Without failover, the logs of backups only grow, so each entry is compared once, unless a disk is erased.
    fn see_backup(&mut self, node: NodeId, log: &SharedVec<Entry>, whole: &SharedVec<Entry>, report: &mut Report) {
        let known = self.known[node.slot()].len().min(log.len()).min(whole.len());
        if known == log.len() {
            return;
        }
        let first = log.iter_from(known).zip(whole.iter_from(known)).position(|(own, other)| own != other);
        let is_beginning = first.is_none() && log.len() <= whole.len();
        let seen = || format!("the log of {node} is not the beginning of the primary's");
        report.must(is_beginning, Invariant::BackupsFollow, seen);
        self.known[node.slot()] = log.clone();
    }

    /// With failover, an entry's index and epoch determine it, and the one before it. So a log is the beginning of that of the epoch
    /// in which it ends.
    fn see_epochs(&mut self, node: NodeId, log: &SharedVec<Entry>, report: &mut Report) {
        let known = &self.known[node.slot()];
        if known.len() == log.len() && known.last().map(|it| it.epoch) == log.last().map(|it| it.epoch) {
            return;
        }
        let mut same = known.len().min(log.len());
        while same > 0 && known[same - 1].epoch != log[same - 1].epoch {
            same -= 1;
        }
        let mut before = same.checked_sub(1).map_or(0, |at| log[at].epoch);
        for (at, entry) in log.iter_from(same).enumerate() {
            let index = (same + at) as u64 + 1;
            let here = (before, entry.clone());
            let place = Position { epoch: entry.epoch, index };
            let first = self.entries.get_or_insert_with(place, || here.clone());
            let seen = || format!("{node} has another entry {index} of epoch {} than others had", entry.epoch);
            report.must(*first == here, Invariant::BackupsFollow, seen);
            before = entry.epoch;
        }
        self.known[node.slot()] = log.clone();
    }
}
