//! The commit rule: a write commits once it is durable on the primary and on as many backups as the settings require.
//! Until then its client waits and no reader sees it, as with PostgreSQL's synchronous standbys and MySQL's
//! `AFTER_SYNC`.

use netsplit_sim::base::{SimDuration, WaitId};
use netsplit_sim::protocol::Effects;

use super::breaks::Break;
use super::leadership::{OnCommit, PendingReply};
use super::note::BackupNote;
use super::{Backup, BackupRole, REPLICATION_WAIT, SYNC_TIMER};

impl Backup {
    /// How many backups must currently acknowledge a write.
    fn required_acks(&self) -> u8 {
        let is_alone = matches!(&self.role, BackupRole::Primary(leadership) if leadership.is_async_fallback);
        if is_alone { 0 } else { self.config.wait_for_replica_count }
    }

    /// How many entries count as durable on the primary's own disk.
    fn local_durable_index(&self) -> u64 {
        if self.config.breaks(Break::AnswerBeforePersisting) { self.last_index() } else { self.disk_writes.durable() }
    }

    /// Defers a reply until the entry at `index` is committed.
    pub(super) fn reply_when_committed(&mut self, index: u64, deferred: OnCommit, out: &mut Effects<Self>) {
        let (since, committed) = (self.now, self.commit_index);
        let (backups, count) = match self.awaited_backups().filter(|_| self.config.has_in_sync_set()) {
            Some(awaited) => (awaited, awaited.len() as u8),
            None => (self.data_nodes().without(self.id), self.required_acks()),
        };
        let BackupRole::Primary(leadership) = &mut self.role else { return };
        if let OnCommit::Write(request, _) = &deferred
            && count > 0
            && index > committed
        {
            out.wait(replication_wait(index), Some(*request), backups, count);
        }
        let is_first = !leadership.pending.iter().any(|pending| pending.index > committed);
        leadership.pending.push_back(PendingReply { index, since, action: deferred });
        if let Some(timeout) = self.config.semi_sync_timeout.filter(|_| count > 0 && is_first) {
            out.set_timer_exactly(SYNC_TIMER, timeout);
        }
        self.advance_commit(out);
    }

    /// Advances the commit index to what enough nodes have on disk, and sends the replies that were waiting for it.
    pub(super) fn advance_commit(&mut self, out: &mut Effects<Self>) {
        let own = self.local_durable_index();
        if self.config.commits_locally() {
            self.commit_index = own;
            return;
        }
        self.maybe_resume_semi_sync(out);
        let (count, before, in_sync) = (self.required_acks(), self.commit_index, self.in_sync_match_index());
        let has_set = self.config.has_in_sync_set();
        let BackupRole::Primary(leadership) = &mut self.role else { return };
        let held = own.min(if has_set { in_sync } else { leadership.index_acked_by(count) });
        if held >= leadership.opening_index && held > before {
            self.commit_index = held;
            for entry in self
                .log
                .iter_from(leadership.applied_index as usize)
                .take(held.saturating_sub(leadership.applied_index) as usize)
            {
                entry.apply(&mut leadership.committed_values);
            }
            leadership.applied_index = leadership.applied_index.max(held);
            if self.config.wait_for_replica_count > 0 || has_set {
                out.note(BackupNote::Confirmed { index: held });
                (before + 1..=held).for_each(|index| out.end_wait(replication_wait(index)));
            }
            self.serve_waiting_reads(out);
        }
        self.send_committed_replies(out);
    }

    /// Sends the deferred replies whose entries are committed. Sends none without a lease, since another node may have
    /// taken over.
    pub(super) fn send_committed_replies(&mut self, out: &mut Effects<Self>) {
        if !self.may_acknowledge() {
            return;
        }
        let committed = self.commit_index;
        while let BackupRole::Primary(leadership) = &mut self.role
            && let Some(pending) = leadership.pending.pop_front_if(|pending| pending.index <= committed)
        {
            match pending.action {
                OnCommit::Nothing => {}
                OnCommit::Write(request, reply) => out.reply(request, reply, None),
                OnCommit::Read(request) => self.serve_read(&request, out),
            }
        }
    }

    /// A write has waited for the semi-synchronous timeout, so the primary falls back to asynchronous replication.
    pub(super) fn on_sync_timeout(&mut self, out: &mut Effects<Self>) {
        let (committed, own, now) = (self.commit_index, self.local_durable_index(), self.now);
        let Some(timeout) = self.config.semi_sync_timeout else { return };
        let BackupRole::Primary(leadership) = &mut self.role else { return };
        let Some(oldest) = leadership.pending.iter().find(|pending| pending.index > committed) else { return };
        let (index, waited) = (oldest.index, now.since(oldest.since));
        if waited < timeout {
            out.set_timer_exactly(SYNC_TIMER, SimDuration(timeout.0 - waited.0));
        } else if index > own {
            // The primary's own disk is the bottleneck, not the backups.
            out.set_timer_exactly(SYNC_TIMER, timeout);
        } else if !leadership.is_async_fallback {
            leadership.is_async_fallback = true;
            out.note(BackupNote::GoesOnAlone { index });
            self.advance_commit(out);
        }
    }

    /// Returns to semi-synchronous replication once enough backups have caught up.
    fn maybe_resume_semi_sync(&mut self, out: &mut Effects<Self>) {
        let (count, last) = (self.config.wait_for_replica_count, self.last_index());
        let BackupRole::Primary(leadership) = &mut self.role else { return };
        if leadership.is_async_fallback && leadership.index_acked_by(count) >= last {
            leadership.is_async_fallback = false;
            out.note(BackupNote::WaitsAgain);
        }
    }
}

/// The id under which the trace records the primary's wait for the entry at `index` to be replicated.
pub(super) fn replication_wait(index: u64) -> WaitId {
    WaitId { kind: REPLICATION_WAIT, number: index }
}
