//! How a backup takes the primary's place: it asks for the next epoch, and leads once a majority or the witness has granted it. Who
//! grants an epoch takes nothing from older ones any more, and has waited until the lease that it acknowledged is over.

use netsplit_sim::base::{Monotonic, NodeId, NodeSet, PersistToken, SimDuration, WaitId};
use netsplit_sim::protocol::{Effects, Refusal, Reply};

use super::breaks::Break;
use super::config_and_defaults::Failover;
use super::entry::Content;
use super::grant::{self, GrantRefusal, Granter};
use super::leadership::{Answer, Leadership};
use super::note::BackupNote;
use super::{
    Backup, BackupMessage, COPY_TIMER, Entry, GRANT_WAIT, HAND_OVER_TIMER, Part, Position, STAND_TIMER, SYNC_TIMER,
    Stand,
};
use crate::raft::node::quorum::{Quorum, majority};

/// The state of a backup.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Following {
    /// The primary that it hears, or waits for.
    pub primary: Option<NodeId>,
    /// The epoch of that primary.
    pub epoch: u64,
    /// How many entries are known to be those of that primary.
    pub(super) verified: u64,
    /// When the latest copy was sent that it has received, on the primary's clock.
    pub(super) sent_at: Monotonic,
}

/// The state of a server that asks for an epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Candidacy {
    pub epoch: u64,
    end: Position,
    released: Option<u64>,
    /// Who has granted it.
    pub by: NodeSet,
    /// The disk write of the epoch, once it is granted. The server leads when it is done.
    sealed: Option<PersistToken>,
}

/// At whoever hears a primary, or none.
impl Backup {
    /// Follows the primary of an epoch that is not over.
    pub(super) fn follow(&mut self, primary: NodeId, epoch: u64, out: &mut Effects<Self>) {
        if matches!(&self.part, Part::Backup(it) if it.primary == Some(primary) && it.epoch == epoch) {
            return;
        }
        self.step_down(epoch, Some(primary), out);
        if epoch > self.epoch || epoch == self.epoch && self.holder != Some(primary) {
            self.enter_epoch(epoch, primary, out);
        }
        self.wants_to_lead = false;
        out.note(BackupNote::Follows { epoch, primary });
        let verified = if self.end().epoch == epoch { self.last_index() } else { 0 };
        self.part = Part::Backup(Following { primary: Some(primary), epoch, verified, sent_at: Monotonic(0) });
    }

    /// The primary lives. By acknowledging this, the server promises to grant nobody else an epoch while the lease may run.
    pub(super) fn heard(&mut self, from: NodeId, sent_at: Monotonic, out: &mut Effects<Self>) {
        if let Part::Backup(following) = &mut self.part {
            following.sent_at = following.sent_at.max(sent_at);
        }
        if self.config.has_failover() {
            self.promise_to(Some(from));
            self.wait_for_primary(out);
        }
    }

    pub(super) fn promise_to(&mut self, primary: Option<NodeId>) {
        (self.bound_to, self.bound_until) = (primary, self.now + self.config.promise());
    }

    /// Starts to wait for a sign of a primary. With failover by hand, only a server that was the primary, or that an operator wants
    /// to be it, stands by itself.
    pub(super) fn wait_for_primary(&self, out: &mut Effects<Self>) {
        if self.may_stand() {
            out.set_timer(STAND_TIMER, self.config.failover_timeout);
        } else {
            out.cancel_timer(STAND_TIMER);
        }
    }

    /// Whether it asks for an epoch by itself when it hears no primary.
    #[must_use]
    pub fn may_stand(&self) -> bool {
        let is_able = self.is_founded && self.holders().contains(self.id);
        is_able && (self.config.failover == Failover::Automatic || self.wants_to_lead)
    }

    /// Whether a copy was sent by a primary that has handed over to this server since.
    pub(super) fn has_taken_over_from(&self, epoch: u64) -> bool {
        matches!(&self.part, Part::Candidate(it) if it.released.is_some_and(|released| epoch <= released))
    }

    /// Nobody was heard for too long.
    pub(super) fn on_silence(&mut self, out: &mut Effects<Self>) {
        let released = match &self.part {
            Part::Primary(_) | Part::Candidate(Candidacy { sealed: Some(_), .. }) => return,
            Part::Candidate(candidacy) => candidacy.released,
            Part::Backup(_) => None,
        };
        match self.bound().filter(|(of, _)| *of != self.id && released.is_none()) {
            Some((_, left)) => out.set_timer_exactly(STAND_TIMER, left),
            None => self.stand(released, out),
        }
    }

    /// A server that knows a newer epoch does not take this primary's copies.
    pub(super) fn on_newer(&mut self, epoch: u64, out: &mut Effects<Self>) {
        self.heard_epoch = self.heard_epoch.max(epoch);
        if epoch > self.epoch && matches!(self.part, Part::Primary(_)) {
            self.step_down(epoch, None, out);
        }
    }

    /// Gives up leading, or asking for an epoch. Clients whose writes are not confirmed cannot know what becomes of them.
    pub(super) fn step_down(&mut self, epoch: u64, primary: Option<NodeId>, out: &mut Effects<Self>) {
        if matches!(self.part, Part::Backup(_)) {
            return;
        }
        out.note(BackupNote::SteppedDown { epoch, primary });
        let nobody = Part::Backup(Following { epoch: self.epoch, ..Following::default() });
        match std::mem::replace(&mut self.part, nobody) {
            Part::Backup(_) => {}
            Part::Candidate(candidacy) => out.settle(grant_wait(candidacy.epoch)),
            Part::Primary(leadership) => {
                self.wants_to_lead = true;
                [COPY_TIMER, SYNC_TIMER, HAND_OVER_TIMER].into_iter().for_each(|timer| out.cancel_timer(timer));
                for pending in leadership.pending {
                    out.settle(super::confirm::copy_wait(pending.index));
                    match pending.answer {
                        Answer::Nobody => {}
                        Answer::Write(request, _) => out.reply(request, Reply::GaveUp, None),
                        Answer::Read(request) => {
                            out.reply(request.id, Reply::Refused(Refusal::NotLeader { hint: primary }), None);
                        }
                    }
                }
            }
        }
        self.wait_for_primary(out);
    }
}

/// At a candidate.
impl Backup {
    /// Asks for the next epoch. The request leaves only when the log that it tells of is on disk.
    pub(super) fn stand(&mut self, released: Option<u64>, out: &mut Effects<Self>) {
        if let Part::Candidate(before) = &self.part {
            out.settle(grant_wait(before.epoch));
        }
        let (epoch, end) = (self.epoch.max(self.heard_epoch) + 1, self.end());
        self.heard_epoch = epoch;
        self.part = Part::Candidate(Candidacy { epoch, end, released, by: NodeSet::EMPTY, sealed: None });
        out.note(BackupNote::Stands { epoch });
        out.set_timer(STAND_TIMER, self.config.failover_timeout);
        if self.config.breaks(Break::TakeEpochUngranted) && released.is_none() {
            return self.seal(out);
        }
        let granters = self.config.granters(self.members);
        let others = granters.without(self.id);
        for node in others.iter() {
            out.send_after(self.writes.latest(), node, BackupMessage::Stand(Stand { epoch, end, released }));
        }
        let need = majority(granters.len()) - usize::from(granters.contains(self.id));
        out.wait(grant_wait(epoch), None, others, need as u8);
        self.count_grants(out);
    }

    pub(super) fn on_grant(
        &mut self,
        from: NodeId,
        (epoch, is_granted): (u64, bool),
        (end, known): (Position, u64),
        out: &mut Effects<Self>,
    ) {
        self.heard_epoch = self.heard_epoch.max(known);
        let Part::Candidate(candidacy) = &mut self.part else { return };
        // A late answer may be to an older request of the same number, before a crash.
        if (candidacy.epoch, candidacy.end) == (epoch, end) && is_granted {
            candidacy.by.insert(from);
            out.answered(from, grant_wait(epoch));
            self.count_grants(out);
        }
    }

    /// Takes the epoch once enough have granted it. The candidate binds itself last, so that it can go back to a primary that it
    /// hears again.
    fn count_grants(&mut self, out: &mut Effects<Self>) {
        let granters = self.config.granters(self.members);
        let Part::Candidate(Candidacy { epoch, end, released, by, sealed: None }) = self.part else { return };
        let mut by = by;
        if granters.contains(self.id) && self.refusal(self.id, &Stand { epoch, end, released }).is_none() {
            by.insert(self.id);
        }
        if Quorum::of(granters).is_reached_by(by) {
            if let Part::Candidate(candidacy) = &mut self.part {
                candidacy.by = by;
            }
            self.seal(out);
        }
    }

    fn seal(&mut self, out: &mut Effects<Self>) {
        let Part::Candidate(Candidacy { epoch, .. }) = self.part else { return };
        let token = self.enter_epoch(epoch, self.id, out);
        if let Part::Candidate(candidacy) = &mut self.part {
            candidacy.sealed = Some(token);
        }
    }

    /// Becomes the primary once its epoch is on disk. Its first entry opens the epoch.
    pub(super) fn maybe_lead(&mut self, done: PersistToken, out: &mut Effects<Self>) {
        let Part::Candidate(Candidacy { epoch, by, sealed: Some(token), .. }) = self.part else { return };
        if token > done {
            return;
        }
        out.note(BackupNote::Leads { epoch, by });
        out.settle(grant_wait(epoch));
        out.cancel_timer(STAND_TIMER);
        self.wants_to_lead = false;
        let (before, opening) = (self.last_index(), self.last_index() + 1);
        let others = (self.members.without(self.id), self.holders());
        self.part = Part::Primary(Leadership::new(others, (before, opening), self.values.clone(), self.now));
        self.open_in_sync(by, out);
        out.note(BackupNote::Opened { index: opening, epoch });
        self.append(vec![Entry { epoch, content: Content::Opening, request: None }], out);
        self.copy_again(out);
        self.keep(opening, Answer::Nobody, out);
    }
}

/// At a granter.
impl Backup {
    pub(super) fn on_stand(&mut self, candidate: NodeId, ask: Stand, out: &mut Effects<Self>) {
        if !self.config.has_failover() || !self.members.contains(candidate) {
            return;
        }
        let epoch = ask.epoch;
        let refusal = self.refusal(candidate, &ask);
        match refusal {
            Some(why) => out.note(BackupNote::GrantRefused { candidate, epoch, why }),
            None => {
                self.step_down(epoch, None, out);
                self.enter_epoch(epoch, candidate, out);
                out.note(BackupNote::Granted { candidate, epoch });
                self.part = Part::Backup(Following { epoch, ..Following::default() });
                self.wait_for_primary(out);
            }
        }
        let (is_granted, known) = (refusal.is_none(), self.epoch);
        let answer = BackupMessage::Grant { epoch, is_granted, end: ask.end, known };
        out.send_after(self.writes.epoch(), candidate, self.knowing(answer));
    }

    /// Whether nothing in another server's log speaks against it.
    #[must_use]
    pub fn would_grant(&self, candidate: &Self) -> bool {
        let is_behind = candidate.end() < self.compares();
        match (self.config.promotes_any_log, self.config.has_in_sync_set()) {
            (true, _) => true,
            (false, true) => self.in_sync().contains(candidate.id),
            (false, false) => !is_behind,
        }
    }

    /// The reason not to grant an epoch, if there is one.
    fn refusal(&self, candidate: NodeId, ask: &Stand) -> Option<GrantRefusal> {
        let bound: Option<(NodeId, SimDuration)> = self.bound();
        let granter = Granter { remembers: self.is_founded, epoch: self.epoch, end: self.compares(), bound };
        let takes_any = self.config.promotes_any_log || self.config.breaks(Break::PromoteAnyLog);
        // Whoever is in sync has all that was confirmed, even if another log is longer.
        let has_set = self.config.has_in_sync_set();
        let is_out = has_set && !takes_any && !self.in_sync().contains(candidate);
        grant::refusal(&granter, candidate, ask)
            .filter(|why| !(matches!(why, GrantRefusal::LogBehind { .. }) && (takes_any || has_set)))
            .or(is_out.then_some(GrantRefusal::NotInSync))
    }
}

/// The wait for grants of an epoch.
fn grant_wait(epoch: u64) -> WaitId {
    WaitId { kind: GRANT_WAIT, number: epoch }
}
