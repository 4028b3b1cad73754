//! How the log gets from the primary to its backups. The primary sends entries once they are durable on its own disk, so a backup
//! never holds an entry that the primary could lose in a crash. Missing entries are resent at intervals.

use netsplit_sim::base::{Monotonic, NodeId, NodeSet};
use netsplit_sim::protocol::Effects;

use super::breaks::Break;
use super::confirm::copy_wait;
use super::leadership::Copied;
use super::note::BackupNote;
use super::{Backup, BackupMessage, COPY_TIMER, Copy, Part};

/// The most entries in one message.
const ENTRIES_MAX: usize = 100;

/// At the primary.
impl Backup {
    /// Sends every backup what it lacks. If that is nothing, the message asks how many entries it has.
    pub(super) fn copy_again(&mut self, out: &mut Effects<Self>) {
        self.review_in_sync(out);
        let Part::Primary(leadership) = &self.part else { return };
        let all: Vec<Copied> = leadership.backups().iter().filter(|backup| backup.holds).copied().collect();
        for backup in all {
            self.copy_to(backup.node, backup.next, out);
        }
        self.tell_arbiters(out);
        out.set_timer_exactly(COPY_TIMER, self.config.copy_interval);
    }

    /// Sends a backup the entries after a place. If a message cannot hold all, the next one follows when it is acknowledged.
    fn copy_to(&mut self, to: NodeId, after: u64, out: &mut Effects<Self>) {
        let sent = self.send(after, NodeSet::EMPTY.with(to), out);
        let Part::Primary(leadership) = &mut self.part else { return };
        if let Some(backup) = leadership.backup(to) {
            backup.full_through = (sent == ENTRIES_MAX).then_some(after + ENTRIES_MAX as u64);
        }
    }

    /// Sends those who hold data the entries after a place, up to the limit of a message. Returns how many.
    pub(super) fn send(&self, after: u64, to: NodeSet, out: &mut Effects<Self>) -> usize {
        let through =
            if self.config.breaks(Break::CopyBeforePersisting) { self.last_index() } else { self.writes.durable() };
        let after = after.min(self.last_index());
        let count = (through.saturating_sub(after) as usize).min(ENTRIES_MAX);
        let copy = self.copy(after, count);
        for node in to.intersection(self.holders()).without(self.id).iter() {
            out.send(node, self.knowing(BackupMessage::Copy(copy.clone())));
        }
        count
    }

    /// So many entries after a place.
    pub(super) fn copy(&self, after: u64, count: usize) -> Copy {
        Copy {
            epoch: self.epoch,
            after,
            previous: self.position_at(after).epoch,
            entries: self.log.iter_from(after as usize).take(count).cloned().collect(),
            confirmed: self.confirmed,
            sent_at: self.now,
        }
    }

    pub(super) fn on_have(
        &mut self,
        from: NodeId,
        (epoch, through): (u64, u64),
        at: Monotonic,
        out: &mut Effects<Self>,
    ) {
        let here = (self.now, self.last_index());
        let Some(backup) = self.acknowledged(from, epoch, at) else { return };
        (backup.known, backup.next) = (through, through);
        if through >= backup.mark.1 {
            (backup.caught_up, backup.mark) = (backup.mark.0, here);
        }
        let is_full = backup.full_through.take_if(|last| through >= *last).is_some();
        out.answered(from, copy_wait(through));
        if is_full {
            self.copy_to(from, through, out);
        }
        self.confirm(out);
        self.maybe_hand_over(false, out);
    }

    pub(super) fn on_differs(
        &mut self,
        from: NodeId,
        (epoch, after): (u64, u64),
        at: Monotonic,
        out: &mut Effects<Self>,
    ) {
        if let Some(backup) = self.acknowledged(from, epoch, at) {
            backup.next = after;
            self.copy_to(from, after, out);
            self.answer_pending(out);
        }
    }

    /// A backup has answered a message of this epoch that was sent at a time.
    fn acknowledged(&mut self, from: NodeId, epoch: u64, sent_at: Monotonic) -> Option<&mut Copied> {
        let Part::Primary(leadership) = &mut self.part else { return None };
        let backup = leadership.backup(from).filter(|_| epoch == self.epoch)?;
        backup.acknowledged = backup.acknowledged.max(Some(sent_at));
        backup.heard_at = Some(self.now);
        Some(backup)
    }
}

/// At a backup.
impl Backup {
    /// Takes entries of the primary, and skips those that are here already. If none are new, which a gap also causes, it answers
    /// with the number of its durable entries, and the primary resends from there.
    pub(super) fn on_copy(&mut self, from: NodeId, mut copy: Copy, out: &mut Effects<Self>) {
        let is_over = copy.epoch < self.epoch;
        let takes_older = self.config.breaks(Break::AcceptOlderEpochs) && matches!(self.part, Part::Backup(_));
        if is_over && !takes_older {
            return out.send(from, BackupMessage::Newer { epoch: self.epoch });
        }
        if self.has_taken_over_from(copy.epoch) {
            return;
        }
        self.follow(from, copy.epoch, out);
        self.heard(from, copy.sent_at, out);
        if self.is_arbiter() {
            return self.on_confirmed(&copy, out);
        }
        if self.epoch_at(copy.after) != Some(copy.previous) {
            return self.answer_gap(from, &copy, out);
        }
        let (first, end) = (copy.after + 1, copy.after + copy.entries.len() as u64);
        let is_here = |(at, entry): &(usize, &super::Entry)| self.epoch_at(first + *at as u64) == Some(entry.epoch);
        let known = copy.entries.iter().enumerate().take_while(is_here).count();
        let new = copy.entries.split_off(known);
        let has_new = !new.is_empty();
        if has_new {
            let first = first + known as u64;
            if first <= self.last_index() {
                self.cut(first - 1, out);
            }
            out.note(BackupNote::Copied { first, last: end });
            self.append(new, out);
        }
        self.verified(end, copy.confirmed);
        self.answer_waiting(out);
        if !has_new || self.config.breaks(Break::AcknowledgeBeforePersisting) {
            self.acknowledge(out);
        }
    }

    /// The log is the primary's up to a place, and wholly if it ends in the primary's own epoch.
    fn verified(&mut self, through: u64, confirmed: u64) {
        let end = self.end();
        let Part::Backup(following) = &mut self.part else { return };
        let whole = if end.epoch == following.epoch { end.index } else { 0 };
        following.verified = following.verified.max(through).max(whole).min(end.index);
        self.confirmed = self.confirmed.max(confirmed.min(following.verified));
    }

    /// The copies do not follow what is here. If all of it is known to be the primary's, entries are missing; otherwise the primary
    /// must look further back.
    fn answer_gap(&mut self, from: NodeId, copy: &Copy, out: &mut Effects<Self>) {
        let Part::Backup(following) = &self.part else { return };
        if following.verified == self.last_index() {
            return self.acknowledge(out);
        }
        let (epoch, sent_at) = (copy.epoch, copy.sent_at);
        let after = self.before_epoch_at(copy.after).max(following.verified);
        out.send_after(self.writes.epoch(), from, self.knowing(BackupMessage::Differs { epoch, after, sent_at }));
    }

    /// Tells the primary how many of its entries are durable here.
    pub(super) fn acknowledge(&self, out: &mut Effects<Self>) {
        let Part::Backup(following) = &self.part else { return };
        let Some(primary) = following.primary else { return };
        let keeps = !self.config.breaks(Break::AcknowledgeBeforePersisting);
        let through = if keeps { following.verified.min(self.writes.durable()) } else { following.verified };
        let (epoch, sent_at) = (following.epoch, following.sent_at);
        out.send_after(self.writes.epoch(), primary, self.knowing(BackupMessage::Have { epoch, through, sent_at }));
    }
}
