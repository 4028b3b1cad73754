//! Checks that each durable log is a prefix of a primary's log, and that no backup accepts writes from a stale epoch.

use netsplit_check::invariant::{Invariant, ViolationLog};
use netsplit_sim::base::{NodeId, SharedMap, SharedVec};

use super::MonitorInput;
use crate::backup::node::{BackupRole, Entry, Following, LogPosition};

/// Checks that each durable log is a prefix of a primary's log, and that no backup follows a stale epoch.
#[derive(Clone, Debug, Default)]
pub(super) struct LogMonitor {
    /// The logs as they were at the last check.
    last_checked: Vec<SharedVec<Entry>>,
    /// When epochs are in use: every entry that was ever durable, by position, with the epoch of the entry before it.
    entries: SharedMap<LogPosition, (u64, Entry)>,
}

impl LogMonitor {
    /// Reports durable logs that diverge from the primary's, and backups that follow the primary of a stale epoch.
    pub(super) fn check(&mut self, input: &MonitorInput<'_>, report: &mut ViolationLog) {
        self.last_checked.resize(input.world.nodes().count(), SharedVec::default());
        if input.config.has_failover() || !input.config.keeps_data {
            for (node, slot) in input.world.nodes() {
                self.check_log_matching(node, &slot.disk().durable().log, report);
            }
        } else if let Some((_, primary)) = input.world.nodes().next() {
            let primary_log = &primary.disk().durable().log;
            for (node, slot) in input.world.nodes().skip(1) {
                self.check_prefix(node, &slot.disk().durable().log, primary_log, report);
            }
        }
        for (node, process) in input.running_nodes() {
            if let BackupRole::Backup(Following { primary: Some(primary), epoch: of, .. }) = process.role() {
                let known = process.epoch();
                let detail = || {
                    format!("{node} knows epoch {known}, but accepts writes from {primary}, the primary of epoch {of}")
                };
                report.require(*of >= known, Invariant::OlderEpochsEnd, detail);
            }
        }
    }

    /// Checks that a backup's log is a prefix of the primary's. Without failover logs only grow, so each entry is
    /// compared once, unless a disk is erased.
    fn check_prefix(
        &mut self,
        node: NodeId,
        log: &SharedVec<Entry>,
        primary_log: &SharedVec<Entry>,
        report: &mut ViolationLog,
    ) {
        let known = self.last_checked[node.slot()].len().min(log.len()).min(primary_log.len());
        if known == log.len() {
            return;
        }
        let first = log.iter_from(known).zip(primary_log.iter_from(known)).position(|(own, other)| own != other);
        let is_prefix = first.is_none() && log.len() <= primary_log.len();
        let detail = || format!("the log of {node} is not the beginning of the primary's");
        report.require(is_prefix, Invariant::BackupsFollow, detail);
        self.last_checked[node.slot()] = log.clone();
    }

    /// Checks log matching: an entry's epoch and index determine the entry and its predecessor. Each log is therefore a
    /// prefix of the log of the primary of its last epoch.
    fn check_log_matching(&mut self, node: NodeId, log: &SharedVec<Entry>, report: &mut ViolationLog) {
        let known = &self.last_checked[node.slot()];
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
            let position = LogPosition { epoch: entry.epoch, index };
            let first = self.entries.get_or_insert_with(position, || here.clone());
            let detail = || format!("{node} has another entry {index} of epoch {} than others had", entry.epoch);
            report.require(*first == here, Invariant::BackupsFollow, detail);
            before = entry.epoch;
        }
        self.last_checked[node.slot()] = log.clone();
    }
}
