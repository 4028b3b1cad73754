//! Failover: a backup campaigns for the next epoch, and becomes primary once a majority or the witness has granted it.
//! A node grants an epoch only after the lease it acknowledged has expired, and from then on rejects entries from
//! earlier epochs.

use netsplit_sim::base::{Monotonic, NodeId, NodeSet, PersistToken, SimDuration, WaitId};
use netsplit_sim::protocol::{Effects, Refusal, Reply};

use super::breaks::Break;
use super::config_and_defaults::Failover;
use super::entry::EntryContent;
use super::grant::{self, GrantRefusal, Granter};
use super::leadership::{Leadership, OnCommit};
use super::note::BackupNote;
use super::{
    Backup, BackupMessage, BackupRole, Entry, EpochRequest, FAILOVER_TIMER, GRANT_WAIT, LogPosition, REPLICATION_TIMER,
    SWITCHOVER_TIMER, SYNC_TIMER,
};
use crate::raft::node::quorum::{Quorum, majority};

/// The state of a node in the backup role: which primary it follows, and how far their logs match.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Following {
    /// The primary it follows or is waiting to hear from.
    pub primary: Option<NodeId>,
    /// The epoch of that primary.
    pub epoch: u64,
    /// How many entries are known to match that primary's log.
    pub(super) match_index: u64,
    /// The send time of the latest batch received, on the primary's clock.
    pub(super) sent_at: Monotonic,
}

/// The state of a node that is campaigning for an epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Candidacy {
    pub epoch: u64,
    last_position: LogPosition,
    /// In a switchover: the epoch whose primary gave up its lease for this candidate.
    released_epoch: Option<u64>,
    /// The nodes that have granted the epoch.
    pub by: NodeSet,
    /// The disk write that records the won epoch. The node becomes primary when it completes.
    epoch_write: Option<PersistToken>,
}

/// Following a primary, and detecting its failure.
impl Backup {
    /// Follows the primary of a current or newer epoch.
    pub(super) fn follow(&mut self, primary: NodeId, epoch: u64, out: &mut Effects<Self>) {
        if matches!(&self.role, BackupRole::Backup(it) if it.primary == Some(primary) && it.epoch == epoch) {
            return;
        }
        self.step_down(epoch, Some(primary), out);
        if epoch > self.epoch || epoch == self.epoch && self.epoch_holder != Some(primary) {
            self.enter_epoch(epoch, primary, out);
        }
        self.wants_to_lead = false;
        out.note(BackupNote::Follows { epoch, primary });
        let verified = if self.last_position().epoch == epoch { self.last_index() } else { 0 };
        self.role = BackupRole::Backup(Following {
            primary: Some(primary),
            epoch,
            match_index: verified,
            sent_at: Monotonic(0),
        });
    }

    /// Records contact with the primary. By acknowledging it, this node promises to grant no other node an epoch while
    /// the lease may be valid.
    pub(super) fn on_primary_contact(&mut self, from: NodeId, sent_at: Monotonic, out: &mut Effects<Self>) {
        if let BackupRole::Backup(following) = &mut self.role {
            following.sent_at = following.sent_at.max(sent_at);
        }
        if self.config.has_failover() {
            self.promise_to(Some(from));
            self.reset_failover_timer(out);
        }
    }

    /// Promises to grant no node but `primary` an epoch for the promise duration, starting now.
    pub(super) fn promise_to(&mut self, primary: Option<NodeId>) {
        (self.promised_to, self.promised_until) = (primary, self.now + self.config.promise_duration());
    }

    /// Restarts the failover timer. With manual failover it runs only on a former primary or a node that an operator is
    /// promoting.
    pub(super) fn reset_failover_timer(&self, out: &mut Effects<Self>) {
        if self.may_campaign() {
            out.set_timer(FAILOVER_TIMER, self.config.failover_timeout);
        } else {
            out.cancel_timer(FAILOVER_TIMER);
        }
    }

    /// Whether it campaigns by itself when it stops hearing from a primary.
    #[must_use]
    pub fn may_campaign(&self) -> bool {
        let is_able = self.is_initialized && self.data_nodes().contains(self.id);
        is_able && (self.config.failover == Failover::Automatic || self.wants_to_lead)
    }

    /// Whether the primary of `epoch` has already handed over to this node, which makes its messages stale.
    pub(super) fn has_taken_over_from(&self, epoch: u64) -> bool {
        matches!(&self.role, BackupRole::Candidate(it) if it.released_epoch.is_some_and(|released| epoch <= released))
    }

    /// No primary has been heard for the failover timeout: campaigns, as soon as any promise to another node has
    /// expired.
    pub(super) fn on_failover_timeout(&mut self, out: &mut Effects<Self>) {
        let released = match &self.role {
            BackupRole::Primary(_) | BackupRole::Candidate(Candidacy { epoch_write: Some(_), .. }) => return,
            BackupRole::Candidate(candidacy) => candidacy.released_epoch,
            BackupRole::Backup(_) => None,
        };
        match self.active_promise().filter(|(of, _)| *of != self.id && released.is_none()) {
            Some((_, left)) => out.set_timer_exactly(FAILOVER_TIMER, left),
            None => self.campaign(released, out),
        }
    }

    /// Another node knows a newer epoch and has rejected this node's entries.
    pub(super) fn on_newer_epoch(&mut self, epoch: u64, out: &mut Effects<Self>) {
        self.highest_seen_epoch = self.highest_seen_epoch.max(epoch);
        if epoch > self.epoch && matches!(self.role, BackupRole::Primary(_)) {
            self.step_down(epoch, None, out);
        }
    }

    /// Stops leading or campaigning because of `epoch`, whose primary is `primary` if known. Clients with uncommitted
    /// writes get an unknown outcome.
    pub(super) fn step_down(&mut self, epoch: u64, primary: Option<NodeId>, out: &mut Effects<Self>) {
        if matches!(self.role, BackupRole::Backup(_)) {
            return;
        }
        out.note(BackupNote::SteppedDown { epoch, primary });
        let no_primary = BackupRole::Backup(Following { epoch: self.epoch, ..Following::default() });
        match std::mem::replace(&mut self.role, no_primary) {
            BackupRole::Backup(_) => {}
            BackupRole::Candidate(candidacy) => out.end_wait(grant_wait(candidacy.epoch)),
            BackupRole::Primary(leadership) => {
                self.wants_to_lead = true;
                [REPLICATION_TIMER, SYNC_TIMER, SWITCHOVER_TIMER].into_iter().for_each(|timer| out.cancel_timer(timer));
                for pending in leadership.pending {
                    out.end_wait(super::commit::replication_wait(pending.index));
                    match pending.action {
                        OnCommit::Nothing => {}
                        OnCommit::Write(request, _) => out.reply(request, Reply::GaveUp, None),
                        OnCommit::Read(request) => {
                            out.reply(request.id, Reply::Refused(Refusal::NotLeader { hint: primary }), None);
                        }
                    }
                }
            }
        }
        self.reset_failover_timer(out);
    }
}

/// At a candidate.
impl Backup {
    /// Campaigns for the next epoch. The request is sent only once the log it describes is durable. In a switchover,
    /// `released` is the epoch whose primary has given up its lease for this node.
    pub(super) fn campaign(&mut self, released: Option<u64>, out: &mut Effects<Self>) {
        if let BackupRole::Candidate(before) = &self.role {
            out.end_wait(grant_wait(before.epoch));
        }
        let (epoch, end) = (self.epoch.max(self.highest_seen_epoch) + 1, self.last_position());
        self.highest_seen_epoch = epoch;
        self.role = BackupRole::Candidate(Candidacy {
            epoch,
            last_position: end,
            released_epoch: released,
            by: NodeSet::EMPTY,
            epoch_write: None,
        });
        out.note(BackupNote::Stands { epoch });
        out.set_timer(FAILOVER_TIMER, self.config.failover_timeout);
        if self.config.breaks(Break::TakeEpochUngranted) && released.is_none() {
            return self.persist_won_epoch(out);
        }
        let granters = self.config.granters(self.members);
        let others = granters.without(self.id);
        for node in others.iter() {
            out.send_after(
                self.disk_writes.latest(),
                node,
                BackupMessage::Stand(EpochRequest { epoch, end, released }),
            );
        }
        let need = majority(granters.len()) - usize::from(granters.contains(self.id));
        out.wait(grant_wait(epoch), None, others, need as u8);
        self.count_grants(out);
    }

    /// Counts a voter's response to this candidate's request for `epoch`. `end` echoes the log position in the request,
    /// and `known` is the latest epoch that the voter knows.
    pub(super) fn on_grant(
        &mut self,
        from: NodeId,
        (epoch, is_granted): (u64, bool),
        (end, known): (LogPosition, u64),
        out: &mut Effects<Self>,
    ) {
        self.highest_seen_epoch = self.highest_seen_epoch.max(known);
        let BackupRole::Candidate(candidacy) = &mut self.role else { return };
        // A late response may belong to an earlier request for the same epoch, from before a crash.
        if (candidacy.epoch, candidacy.last_position) == (epoch, end) && is_granted {
            candidacy.by.insert(from);
            out.answered(from, grant_wait(epoch));
            self.count_grants(out);
        }
    }

    /// Takes the epoch once a quorum has granted it. The candidate commits its own vote last, so that it can still
    /// return to a primary that it hears from again.
    fn count_grants(&mut self, out: &mut Effects<Self>) {
        let granters = self.config.granters(self.members);
        let BackupRole::Candidate(Candidacy {
            epoch,
            last_position: end,
            released_epoch: released,
            by,
            epoch_write: None,
        }) = self.role
        else {
            return;
        };
        let mut by = by;
        if granters.contains(self.id) && self.refusal(self.id, &EpochRequest { epoch, end, released }).is_none() {
            by.insert(self.id);
        }
        if Quorum::of(granters).is_reached_by(by) {
            if let BackupRole::Candidate(candidacy) = &mut self.role {
                candidacy.by = by;
            }
            self.persist_won_epoch(out);
        }
    }

    /// Writes the epoch that this candidate has won to disk. It becomes primary once that write completes.
    fn persist_won_epoch(&mut self, out: &mut Effects<Self>) {
        let BackupRole::Candidate(Candidacy { epoch, .. }) = self.role else { return };
        let token = self.enter_epoch(epoch, self.id, out);
        if let BackupRole::Candidate(candidacy) = &mut self.role {
            candidacy.epoch_write = Some(token);
        }
    }

    /// Becomes the primary if the completed disk write `done` covers the epoch it won, and appends a no-op to open the
    /// epoch.
    pub(super) fn maybe_become_primary(&mut self, done: PersistToken, out: &mut Effects<Self>) {
        let BackupRole::Candidate(Candidacy { epoch, by, epoch_write: Some(token), .. }) = self.role else { return };
        if token > done {
            return;
        }
        out.note(BackupNote::Leads { epoch, by });
        out.end_wait(grant_wait(epoch));
        out.cancel_timer(FAILOVER_TIMER);
        self.wants_to_lead = false;
        let (before, opening) = (self.last_index(), self.last_index() + 1);
        let others = (self.members.without(self.id), self.data_nodes());
        self.role = BackupRole::Primary(Leadership::new(others, (before, opening), self.values.clone(), self.now));
        self.init_in_sync_set(by, out);
        out.note(BackupNote::Opened { index: opening, epoch });
        self.append(vec![Entry { epoch, content: EntryContent::Opening, request: None }], out);
        self.replicate_to_all(out);
        self.reply_when_committed(opening, OnCommit::Nothing, out);
    }
}

/// At a voter.
impl Backup {
    /// Grants or refuses a candidate's request to become primary of an epoch, and responds once the vote is on disk.
    pub(super) fn on_epoch_request(&mut self, candidate: NodeId, epoch_request: EpochRequest, out: &mut Effects<Self>) {
        if !self.config.has_failover() || !self.members.contains(candidate) {
            return;
        }
        let epoch = epoch_request.epoch;
        let refusal = self.refusal(candidate, &epoch_request);
        match refusal {
            Some(why) => out.note(BackupNote::GrantRefused { candidate, epoch, why }),
            None => {
                self.step_down(epoch, None, out);
                self.enter_epoch(epoch, candidate, out);
                out.note(BackupNote::Granted { candidate, epoch });
                self.role = BackupRole::Backup(Following { epoch, ..Following::default() });
                self.reset_failover_timer(out);
            }
        }
        let (is_granted, known) = (refusal.is_none(), self.epoch);
        let response = BackupMessage::Grant { epoch, is_granted, end: epoch_request.end, known };
        out.send_after(self.disk_writes.pending_promise(), candidate, self.with_in_sync_set(response));
    }

    /// Whether the candidate's log, or its membership of the in-sync set, qualifies it for this node's vote.
    #[must_use]
    pub fn would_grant(&self, candidate: &Self) -> bool {
        let is_behind = candidate.last_position() < self.voting_position();
        match (self.config.promotes_any_log, self.config.has_in_sync_set()) {
            (true, _) => true,
            (false, true) => self.in_sync().contains(candidate.id),
            (false, false) => !is_behind,
        }
    }

    /// The reason to reject an epoch request, if there is one.
    fn refusal(&self, candidate: NodeId, epoch_request: &EpochRequest) -> Option<GrantRefusal> {
        let promise: Option<(NodeId, SimDuration)> = self.active_promise();
        let granter =
            Granter { remembers: self.is_initialized, epoch: self.epoch, end: self.voting_position(), bound: promise };
        let takes_any = self.config.promotes_any_log || self.config.breaks(Break::PromoteAnyLog);
        // An in-sync replica has every committed write, even if another log is longer.
        let has_set = self.config.has_in_sync_set();
        let is_out = has_set && !takes_any && !self.in_sync().contains(candidate);
        grant::refusal(&granter, candidate, epoch_request)
            .filter(|why| !(matches!(why, GrantRefusal::LogBehind { .. }) && (takes_any || has_set)))
            .or(is_out.then_some(GrantRefusal::NotInSync))
    }
}

/// The id under which the trace records a candidate's wait for votes in `epoch`.
fn grant_wait(epoch: u64) -> WaitId {
    WaitId { kind: GRANT_WAIT, number: epoch }
}
