//! How the log gets from the primary to its backups. The primary sends entries once they are durable on its own disk, so a backup
//! never holds an entry that the primary could lose in a crash. Missing entries are resent at intervals.

use netsplit_sim::base::{Monotonic, NodeId, NodeSet};
use netsplit_sim::protocol::Effects;

use super::breaks::Break;
use super::commit::replication_wait;
use super::leadership::BackupProgress;
use super::note::BackupNote;
use super::{Backup, BackupMessage, BackupRole, EntryBatch, REPLICATION_TIMER};

/// The most log entries that the primary sends in one message.
const ENTRIES_MAX: usize = 100;

/// At the primary.
impl Backup {
    /// Sends every backup the entries it lacks. With none to send, the message is a heartbeat that asks for its log
    /// length.
    pub(super) fn replicate_to_all(&mut self, out: &mut Effects<Self>) {
        self.update_in_sync_set(out);
        let BackupRole::Primary(leadership) = &self.role else { return };
        let all: Vec<BackupProgress> = leadership.backups().iter().filter(|backup| backup.holds).copied().collect();
        for backup in all {
            self.replicate_to(backup.node, backup.send_after, out);
        }
        self.heartbeat_arbiters(out);
        out.set_timer_exactly(REPLICATION_TIMER, self.config.copy_interval);
    }

    /// Sends a backup the entries after index `after`. If they don't fit in one message, the next batch follows its
    /// acknowledgement.
    fn replicate_to(&mut self, to: NodeId, after: u64, out: &mut Effects<Self>) {
        let sent = self.send_entries(after, NodeSet::EMPTY.with(to), out);
        let BackupRole::Primary(leadership) = &mut self.role else { return };
        if let Some(backup) = leadership.progress_mut(to) {
            backup.full_batch_end = (sent == ENTRIES_MAX).then_some(after + ENTRIES_MAX as u64);
        }
    }

    /// Sends one batch of the entries after index `after` to the data nodes in `to`. Returns the batch size.
    pub(super) fn send_entries(&self, after: u64, to: NodeSet, out: &mut Effects<Self>) -> usize {
        let through = if self.config.breaks(Break::CopyBeforePersisting) {
            self.last_index()
        } else {
            self.disk_writes.durable()
        };
        let after = after.min(self.last_index());
        let count = (through.saturating_sub(after) as usize).min(ENTRIES_MAX);
        let batch = self.batch(after, count);
        for node in to.intersection(self.data_nodes()).without(self.id).iter() {
            out.send(node, self.with_in_sync_set(BackupMessage::Copy(batch.clone())));
        }
        count
    }

    /// Builds a batch of `count` entries, starting after index `after`.
    pub(super) fn batch(&self, after: u64, count: usize) -> EntryBatch {
        EntryBatch {
            epoch: self.epoch,
            after,
            previous: self.position_at(after).epoch,
            entries: self.log.iter_from(after as usize).take(count).cloned().collect(),
            confirmed: self.commit_index,
            sent_at: self.now,
        }
    }

    /// Handles a backup's acknowledgement that it has the log durably up to `through`. `at` is when the primary sent
    /// the acknowledged batch.
    pub(super) fn on_ack(
        &mut self,
        from: NodeId,
        (epoch, through): (u64, u64),
        at: Monotonic,
        out: &mut Effects<Self>,
    ) {
        let here = (self.now, self.last_index());
        let Some(backup) = self.record_response(from, epoch, at) else { return };
        (backup.known, backup.send_after) = (through, through);
        if through >= backup.catch_up_target.1 {
            (backup.caught_up_at, backup.catch_up_target) = (backup.catch_up_target.0, here);
        }
        let is_full = backup.full_batch_end.take_if(|last| through >= *last).is_some();
        out.answered(from, replication_wait(through));
        if is_full {
            self.replicate_to(from, through, out);
        }
        self.advance_commit(out);
        self.maybe_hand_over(false, out);
    }

    /// Handles a backup's report that its log does not match, by resending from index `after`. `at` is when the primary
    /// sent the rejected batch.
    pub(super) fn on_log_mismatch(
        &mut self,
        from: NodeId,
        (epoch, after): (u64, u64),
        at: Monotonic,
        out: &mut Effects<Self>,
    ) {
        if let Some(backup) = self.record_response(from, epoch, at) {
            backup.send_after = after;
            self.replicate_to(from, after, out);
            self.send_committed_replies(out);
        }
    }

    /// Records that a backup responded to a message sent at `sent_at`. Returns its progress if this node is the primary
    /// of `epoch`.
    fn record_response(&mut self, from: NodeId, epoch: u64, sent_at: Monotonic) -> Option<&mut BackupProgress> {
        let BackupRole::Primary(leadership) = &mut self.role else { return None };
        let backup = leadership.progress_mut(from).filter(|_| epoch == self.epoch)?;
        backup.acknowledged = backup.acknowledged.max(Some(sent_at));
        backup.heard_at = Some(self.now);
        Some(backup)
    }
}

/// At a backup.
impl Backup {
    /// Appends the primary's entries, skipping those already in the log. If none is new, or there is a gap, it replies
    /// with its durable log length and the primary resends from there.
    pub(super) fn on_entries(&mut self, from: NodeId, mut batch: EntryBatch, out: &mut Effects<Self>) {
        let is_stale = batch.epoch < self.epoch;
        let accepts_stale = self.config.breaks(Break::AcceptOlderEpochs) && matches!(self.role, BackupRole::Backup(_));
        if is_stale && !accepts_stale {
            return out.send(from, BackupMessage::Newer { epoch: self.epoch });
        }
        if self.has_taken_over_from(batch.epoch) {
            return;
        }
        self.follow(from, batch.epoch, out);
        self.on_primary_contact(from, batch.sent_at, out);
        if self.is_arbiter() {
            return self.on_arbiter_heartbeat(&batch, out);
        }
        if self.epoch_at(batch.after) != Some(batch.previous) {
            return self.reply_to_mismatch(from, &batch, out);
        }
        let (first, end) = (batch.after + 1, batch.after + batch.entries.len() as u64);
        let is_here = |(at, entry): &(usize, &super::Entry)| self.epoch_at(first + *at as u64) == Some(entry.epoch);
        let known = batch.entries.iter().enumerate().take_while(is_here).count();
        let new = batch.entries.split_off(known);
        let has_new = !new.is_empty();
        if has_new {
            let first = first + known as u64;
            if first <= self.last_index() {
                self.truncate_log(first - 1, out);
            }
            out.note(BackupNote::Copied { first, last: end });
            self.append(new, out);
        }
        self.record_match(end, batch.confirmed);
        self.serve_waiting_reads(out);
        if !has_new || self.config.breaks(Break::AcknowledgeBeforePersisting) {
            self.acknowledge(out);
        }
    }

    /// Records that the log matches the primary's up to `through`, or entirely if it ends in the primary's own epoch,
    /// and advances the commit index.
    fn record_match(&mut self, through: u64, primary_commit: u64) {
        let end = self.last_position();
        let BackupRole::Backup(following) = &mut self.role else { return };
        let whole = if end.epoch == following.epoch { end.index } else { 0 };
        following.match_index = following.match_index.max(through).max(whole).min(end.index);
        self.commit_index = self.commit_index.max(primary_commit.min(following.match_index));
    }

    /// Replies to a batch that does not attach to the local log. If the whole local log is known to match, entries are
    /// merely missing; otherwise the primary must back up.
    fn reply_to_mismatch(&mut self, from: NodeId, batch: &EntryBatch, out: &mut Effects<Self>) {
        let BackupRole::Backup(following) = &self.role else { return };
        if following.match_index == self.last_index() {
            return self.acknowledge(out);
        }
        let (epoch, sent_at) = (batch.epoch, batch.sent_at);
        let after = self.index_before_epoch(batch.after).max(following.match_index);
        out.send_after(
            self.disk_writes.pending_promise(),
            from,
            self.with_in_sync_set(BackupMessage::Differs { epoch, after, sent_at }),
        );
    }

    /// Tells the primary how many of its entries are durable here.
    pub(super) fn acknowledge(&self, out: &mut Effects<Self>) {
        let BackupRole::Backup(following) = &self.role else { return };
        let Some(primary) = following.primary else { return };
        let keeps = !self.config.breaks(Break::AcknowledgeBeforePersisting);
        let through = if keeps { following.match_index.min(self.disk_writes.durable()) } else { following.match_index };
        let (epoch, sent_at) = (following.epoch, following.sent_at);
        out.send_after(
            self.disk_writes.pending_promise(),
            primary,
            self.with_in_sync_set(BackupMessage::Have { epoch, through, sent_at }),
        );
    }
}
