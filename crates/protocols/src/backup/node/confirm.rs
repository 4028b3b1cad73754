//! When a write is confirmed: once the primary's own disk has it, and as many backups as the settings say. Until then its client
//! waits and no reader sees it, as with PostgreSQL's synchronous standbys and MySQL's `AFTER_SYNC`.

use netsplit_sim::base::{SimDuration, WaitId};
use netsplit_sim::protocol::Effects;

use super::breaks::Break;
use super::leadership::{Answer, Pending};
use super::note::BackupNote;
use super::{Backup, COPY_WAIT, Part, SYNC_TIMER};

impl Backup {
    /// How many backups a write waits for now.
    fn waits_for(&self) -> u8 {
        let is_alone = matches!(&self.part, Part::Primary(leadership) if leadership.is_alone);
        if is_alone { 0 } else { self.config.wait_for_replica_count }
    }

    /// How many entries the primary's own disk has.
    fn own(&self) -> u64 {
        if self.config.breaks(Break::AnswerBeforePersisting) { self.last_index() } else { self.writes.durable() }
    }

    /// Keeps an answer until its entry is confirmed.
    pub(super) fn keep(&mut self, index: u64, answer: Answer, out: &mut Effects<Self>) {
        let (since, confirmed) = (self.now, self.confirmed);
        let (backups, count) = match self.awaited().filter(|_| self.config.has_in_sync_set()) {
            Some(awaited) => (awaited, awaited.len() as u8),
            None => (self.holders().without(self.id), self.waits_for()),
        };
        let Part::Primary(leadership) = &mut self.part else { return };
        if let Answer::Write(request, _) = &answer
            && count > 0
            && index > confirmed
        {
            out.wait(copy_wait(index), Some(*request), backups, count);
        }
        let is_first = !leadership.pending.iter().any(|pending| pending.index > confirmed);
        leadership.pending.push_back(Pending { index, since, answer });
        if let Some(timeout) = self.config.semi_sync_timeout.filter(|_| count > 0 && is_first) {
            out.set_timer_exactly(SYNC_TIMER, timeout);
        }
        self.confirm(out);
    }

    /// Confirms what enough disks have, and answers those who wait for it.
    pub(super) fn confirm(&mut self, out: &mut Effects<Self>) {
        let own = self.own();
        if self.config.confirms_at_once() {
            self.confirmed = own;
            return;
        }
        self.wait_again(out);
        let (count, before, in_sync) = (self.waits_for(), self.confirmed, self.held_in_sync());
        let has_set = self.config.has_in_sync_set();
        let Part::Primary(leadership) = &mut self.part else { return };
        let held = own.min(if has_set { in_sync } else { leadership.held_by(count) });
        if held >= leadership.opening && held > before {
            self.confirmed = held;
            for entry in self
                .log
                .iter_from(leadership.shown_through as usize)
                .take(held.saturating_sub(leadership.shown_through) as usize)
            {
                entry.apply(&mut leadership.shown);
            }
            leadership.shown_through = leadership.shown_through.max(held);
            if self.config.wait_for_replica_count > 0 || has_set {
                out.note(BackupNote::Confirmed { index: held });
                (before + 1..=held).for_each(|index| out.settle(copy_wait(index)));
            }
            self.answer_waiting(out);
        }
        self.answer_pending(out);
    }

    /// Answers what waits for entries that are confirmed now. Without a lease, another server may have taken the primary's place,
    /// and nothing is answered.
    pub(super) fn answer_pending(&mut self, out: &mut Effects<Self>) {
        if !self.may_confirm() {
            return;
        }
        let confirmed = self.confirmed;
        while let Part::Primary(leadership) = &mut self.part
            && let Some(pending) = leadership.pending.pop_front_if(|pending| pending.index <= confirmed)
        {
            match pending.answer {
                Answer::Nobody => {}
                Answer::Write(request, reply) => out.reply(request, reply, None),
                Answer::Read(request) => self.serve(&request, out),
            }
        }
    }

    /// A write has waited for backups as long as the settings allow: the primary goes on alone.
    pub(super) fn on_sync_timeout(&mut self, out: &mut Effects<Self>) {
        let (confirmed, own, now) = (self.confirmed, self.own(), self.now);
        let Some(timeout) = self.config.semi_sync_timeout else { return };
        let Part::Primary(leadership) = &mut self.part else { return };
        let Some(oldest) = leadership.pending.iter().find(|pending| pending.index > confirmed) else { return };
        let (index, waited) = (oldest.index, now.since(oldest.since));
        if waited < timeout {
            out.set_timer_exactly(SYNC_TIMER, SimDuration(timeout.0 - waited.0));
        } else if index > own {
            // Its own disk is what is slow.
            out.set_timer_exactly(SYNC_TIMER, timeout);
        } else if !leadership.is_alone {
            leadership.is_alone = true;
            out.note(BackupNote::GoesOnAlone { index });
            self.confirm(out);
        }
    }

    /// Waits for backups again once enough of them have everything.
    fn wait_again(&mut self, out: &mut Effects<Self>) {
        let (count, last) = (self.config.wait_for_replica_count, self.last_index());
        let Part::Primary(leadership) = &mut self.part else { return };
        if leadership.is_alone && leadership.held_by(count) >= last {
            leadership.is_alone = false;
            out.note(BackupNote::WaitsAgain);
        }
    }
}

/// The wait for copies of an entry; its number is the entry's index.
pub(super) fn copy_wait(index: u64) -> WaitId {
    WaitId { kind: COPY_WAIT, number: index }
}
