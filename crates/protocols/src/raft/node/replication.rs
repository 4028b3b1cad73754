//! Log replication (section 5.3): a leader makes the followers' logs match its own. The consistency check is in `log_match`,
//! the leader's view of a follower in `progress`.

use netsplit_sim::base::{NodeId, NodeSet, RequestId, WaitId};
use netsplit_sim::protocol::Effects;

use super::breaks::Break;
use super::bugs::Bug;
use super::config_and_defaults::ReadPath;
use super::leadership::Leadership;
use super::log::{Command, Entries, Entry, Index, LogEnd, Term};
use super::log_match::{self, PrevLogCheck};
use super::message::{Append, AppendOutcome, InstallSnapshot, RaftMessage};
use super::note::{AppendRefusal, RaftNote, StepDownReason};
use super::progress::ReplicationMode;
use super::quorum::majority;
use super::{ELECTION_TIMER, ENTRY_WAIT, HEARTBEAT_TIMER, Raft, RaftRole};

/// The entries sent last, reused for the next follower that needs the same ones.
#[derive(Default)]
struct CachedBatch {
    first: Index,
    entries: Entries,
}

impl Raft {
    pub(super) fn become_leader(&mut self, votes: NodeSet, out: &mut Effects<Self>) {
        let next = self.log.last_index().next();
        self.role = RaftRole::Leader(Leadership::new(self.replication_targets(), next, self.now));
        out.note(RaftNote::BecameLeader { term: self.term, votes });
        out.cancel_timer(ELECTION_TIMER);
        self.start_check_quorum(out);
        if self.config.breaks(Break::LeaderDropsUncommitted) {
            self.drop_after(self.commit_index, out);
        }
        if self.config.noop_on_election {
            self.append(Command::Noop, None, out);
        }
        self.on_heartbeat_due(out);
        self.maybe_commit(out);
    }

    pub(super) fn on_heartbeat_due(&mut self, out: &mut Effects<Self>) {
        out.set_timer_exactly(HEARTBEAT_TIMER, self.config.heartbeat_interval);
        self.submit_edits(out);
        self.begin_round(out);
        self.drop_removed_followers(out);
    }

    /// Sends a heartbeat to every follower. A quorum's responses show that this node was still leader when the round
    /// began.
    pub(super) fn begin_round(&mut self, out: &mut Effects<Self>) -> u64 {
        let for_lease = (self.config.reads == ReadPath::Lease).then_some(self.now);
        let RaftRole::Leader(leadership) = &mut self.role else { return 0 };
        let round = leadership.begin_round(for_lease);
        self.send_to_followers(|_| true, out);
        round
    }

    /// Appends a new entry to the leader's own log.
    pub(super) fn append(&mut self, command: Command, request: Option<RequestId>, out: &mut Effects<Self>) -> Index {
        let entry = Entry { term: self.term, command };
        let index = self.log.push(entry.clone());
        out.note(appended_note(index, &entry, request));
        self.adopt_membership(index, &entry, out);
        self.persist_entries(index, entry.into(), out);
        let need = majority(self.configuration().voters.len()) - usize::from(self.is_voter());
        out.wait(entry_wait(index), request, self.other_voters(), need as u8);
        index
    }

    /// Sends new entries to every follower whose log is known to match, unless they must be on the leader's own disk
    /// first.
    pub(super) fn replicate(&mut self, out: &mut Effects<Self>) {
        if !self.config.own_disk_first {
            self.send_to_followers(|mode| mode == ReplicationMode::Pipeline, out);
        }
    }

    /// Sends what has just become durable here, if it had to wait for that.
    pub(super) fn replicate_durable(&mut self, out: &mut Effects<Self>) {
        if self.config.own_disk_first {
            self.send_to_followers(|mode| mode == ReplicationMode::Pipeline, out);
        }
    }

    /// The last entry that a leader may send.
    fn last_to_send(&self) -> Index {
        if self.config.own_disk_first { self.own_match_index() } else { self.log.last_index() }
    }

    /// Sends AppendEntries to every follower whose replication mode satisfies `is_due`.
    fn send_to_followers(&mut self, is_due: impl Fn(ReplicationMode) -> bool, out: &mut Effects<Self>) {
        let mut batch = CachedBatch::default();
        let RaftRole::Leader(leadership) = &self.role else { return };
        for at in 0..leadership.followers().len() {
            let RaftRole::Leader(leadership) = &self.role else { return };
            let (follower, progress) = &leadership.followers()[at];
            if is_due(progress.mode) {
                self.send_batch(*follower, &mut batch, out);
            }
        }
    }

    pub(super) fn send_append(&mut self, to: NodeId, out: &mut Effects<Self>) {
        self.send_batch(to, &mut CachedBatch::default(), out);
    }

    /// Sends a follower its next entries, or a snapshot if they are compacted. `batch` caches the entries for other
    /// followers that need the same.
    fn send_batch(&mut self, to: NodeId, batch: &mut CachedBatch, out: &mut Effects<Self>) {
        let (base, after_last, now) = (self.log.base(), self.log.last_index().next(), self.now);
        let last_to_send = self.last_to_send();
        let RaftRole::Leader(leadership) = &mut self.role else { return };
        let round = leadership.round;
        let Some(progress) = leadership.progress_mut(to) else { return };
        if self.config.breaks(Break::CheckQuorumCountsSends) {
            progress.heard_at = now;
        }
        // A follower can have acknowledged more than this log has only if this node's disk was wiped or lost durable
        // writes.
        progress.next = progress.next.min(after_last);
        if progress.next <= base.index && !matches!(progress.mode, ReplicationMode::Snapshot { .. }) {
            (progress.mode, progress.next) = (ReplicationMode::Snapshot { round }, base.index.next());
            return self.send_snapshot(to, round, out);
        }
        let awaits_snapshot = matches!(progress.mode, ReplicationMode::Snapshot { .. });
        let first = if awaits_snapshot { base.index.next() } else { progress.next };
        if !awaits_snapshot && (batch.entries.is_empty() || batch.first != first) {
            let may_go = last_to_send.next().0.saturating_sub(first.0);
            let entries = self.log.entries_from(first, may_go.min(self.config.max_entries_per_append.into()) as usize);
            *batch = CachedBatch { first, entries };
        }
        let entries = if awaits_snapshot { Entries::default() } else { batch.entries.clone() };
        let last_sent = Index(first.0 + entries.len() as u64 - 1);
        if progress.mode == ReplicationMode::Pipeline {
            // Assume that the message arrives: if it is lost, the next one reports a conflict.
            progress.next = last_sent.next();
        }
        if self.config.breaks(Break::CountSentAsMatched) && progress.mode == ReplicationMode::Pipeline {
            progress.matched = progress.matched.max(last_sent);
        }
        let index = first.previous();
        let term = self.log.term_at(index).expect("a leader holds every entry before the next one it sends");
        let previous = LogEnd { term, index };
        out.send(
            to,
            RaftMessage::Append(Append { term: self.term, previous, entries, commit: self.commit_index, round }),
        );
    }

    fn send_snapshot(&mut self, to: NodeId, round: u64, out: &mut Effects<Self>) {
        let snapshot = self.snapshot.clone().expect("entries are dropped only when a snapshot covers them");
        out.send(to, RaftMessage::InstallSnapshot(InstallSnapshot { term: self.term, snapshot, round }));
    }

    pub(super) fn on_append(&mut self, from: NodeId, append: Append, out: &mut Effects<Self>) {
        let round = append.round;
        let outcome = if append.term < self.term {
            self.note_refusal(from, AppendRefusal::OldTerm { current: self.term }, out);
            AppendOutcome::OldTerm
        } else {
            self.follow(from, out);
            self.accept(from, append, out)
        };
        self.send_append_reply(from, outcome, round, out);
        self.submit_edits(out);
    }

    /// Responds to AppendEntries or InstallSnapshot once pending disk writes are durable, echoing the leader's
    /// heartbeat `round`.
    pub(super) fn send_append_reply(
        &mut self,
        to: NodeId,
        outcome: AppendOutcome,
        round: u64,
        out: &mut Effects<Self>,
    ) {
        let response = RaftMessage::AppendReply { term: self.term, outcome, round };
        out.send_after(self.latest_pending_entry(), to, response);
    }

    /// Recognises the leader of this term and restarts the election timeout.
    pub(super) fn follow(&mut self, leader: NodeId, out: &mut Effects<Self>) {
        if self.known_leader() != Some(leader) {
            self.become_follower(Some(leader), StepDownReason::HeardLeader { leader }, out);
            self.caught_up_at = None;
            out.note(RaftNote::Follows { leader, term: self.term });
        }
        self.heard_leader_at = Some(self.now);
        self.reset_election_timer(out);
    }

    /// Appends the entries if the logs match at the previous one (section 5.3, consistency check).
    fn accept(&mut self, from: NodeId, append: Append, out: &mut Effects<Self>) -> AppendOutcome {
        let previous = append.previous;
        let conflict = |log| AppendOutcome::Conflict {
            previous: previous.index,
            retry_from: log_match::retry_from(log, previous.index),
        };
        match log_match::check_previous(&self.log, previous) {
            PrevLogCheck::Agree | PrevLogCheck::Covered => {}
            PrevLogCheck::Mismatch { .. } if self.config.breaks(Break::SkipLogMatching) => {}
            PrevLogCheck::Mismatch { term } => {
                self.note_refusal(from, AppendRefusal::Mismatch { previous, term }, out);
                return conflict(&self.log);
            }
            PrevLogCheck::Missing { last } => {
                self.note_refusal(from, AppendRefusal::Missing { previous: previous.index, last }, out);
                return conflict(&self.log);
            }
        }
        let last_new = Index(previous.index.0 + append.entries.len() as u64);
        self.merge(previous.index.next(), append.entries, out);
        if self.config.has_bug(Bug::TruncateOnEveryAppend) {
            // Deleting the entries that the message repeats, only to append them again, would leave the same log.
            self.drop_after(last_new, out);
        }
        // Entries after `last_new` may be left over from a deposed leader, so this message can't commit them.
        let checked = if self.config.has_bug(Bug::CommitUncheckedEntries) { self.log.last_index() } else { last_new };
        let applies_early = self.config.breaks(Break::ApplyBeforeCommit);
        let committed = append.commit.min(checked);
        self.advance_commit(if applies_early { committed.max(last_new) } else { committed }, out);
        if append.commit <= self.applied_index {
            self.caught_up_at = Some(self.now);
        }
        AppendOutcome::Matched(last_new)
    }

    /// Truncates the log only at a conflicting entry and appends what is new. A delayed message must not shorten the log.
    fn merge(&mut self, first: Index, entries: Entries, out: &mut Effects<Self>) {
        let known = log_match::count_known(&self.log, first, &entries);
        if known == entries.len() {
            return;
        }
        let first = Index(first.0 + known as u64);
        let last = self.log.last_index();
        if first <= last {
            self.truncate(first, last, out);
        }
        let fresh = if known == 0 { entries } else { entries[known..].iter().cloned().collect() };
        for (at, entry) in fresh.iter().enumerate() {
            self.log.push(entry.clone());
            self.adopt_membership(Index(first.0 + at as u64), entry, out);
        }
        out.note(RaftNote::Accepted { first, last: self.log.last_index() });
        self.persist_entries(first, fresh, out);
    }

    /// Drops the log entries from `first` to `last`, the end of the log, and reverts any configurations among them.
    fn truncate(&mut self, first: Index, last: Index, out: &mut Effects<Self>) {
        out.note(RaftNote::Truncated { first, last });
        self.log.truncate_from(first);
        self.revert_memberships(first, out);
    }

    /// Drops the entries after `kept` without any conflict, which Raft never does. Only for
    /// `Break::LeaderDropsUncommitted` and `Bug::TruncateOnEveryAppend`.
    fn drop_after(&mut self, kept: Index, out: &mut Effects<Self>) {
        let (first, last) = (kept.max(self.log.base().index).next(), self.log.last_index());
        if first <= last {
            self.truncate(first, last, out);
            self.persist_entries(first, Entries::default(), out);
        }
    }

    pub(super) fn on_append_reply(
        &mut self,
        from: NodeId,
        term: Term,
        (outcome, round): (AppendOutcome, u64),
        out: &mut Effects<Self>,
    ) {
        // Ignore responses to messages of an earlier term: their rounds belong to that term, and counting them would
        // extend a lease or confirm a read without a majority.
        if term < self.term || matches!(outcome, AppendOutcome::OldTerm) {
            return;
        }
        let (last, now) = (self.last_to_send(), self.now);
        let RaftRole::Leader(leadership) = &mut self.role else { return };
        let Some(progress) = leadership.progress_mut(from) else { return };
        progress.heard_at = now;
        progress.round = progress.round.max(round);
        match outcome {
            AppendOutcome::OldTerm => {}
            AppendOutcome::Matched(index) => {
                progress.on_matched(index);
                let is_behind = progress.next <= last && !matches!(progress.mode, ReplicationMode::Snapshot { .. });
                out.answered(from, entry_wait(index));
                self.maybe_commit(out);
                self.drop_removed_followers(out);
                if is_behind {
                    self.send_append(from, out);
                }
                self.maybe_promote(from, out);
                self.maybe_send_timeout_now(from, out);
            }
            AppendOutcome::Conflict { previous, retry_from } => {
                if progress.on_conflict(previous, retry_from, round) {
                    self.send_append(from, out);
                }
            }
        }
        self.on_round_acknowledged(out);
    }

    /// Records in the trace why this node rejected an AppendEntries from `leader`.
    fn note_refusal(&self, leader: NodeId, why: AppendRefusal, out: &mut Effects<Self>) {
        out.note(RaftNote::AppendRefused { leader, why });
    }
}

/// The trace record saying that the leader has appended `entry`, proposed by the client's `request` if there is one.
fn appended_note(index: Index, entry: &Entry, request: Option<RequestId>) -> RaftNote {
    let term = entry.term;
    match &entry.command {
        Command::Letters(letters) => {
            let (typed, struck) = letters.counts();
            RaftNote::AppendedLetters { index, term, by: letters.change.dot.actor, typed, struck }
        }
        Command::Expire(lease) => RaftNote::AppendedExpiry { index, term, client: lease.client },
        Command::Noop | Command::Operation(_) | Command::Configure(_) => RaftNote::Appended { index, term, request },
    }
}

/// The id under which the trace records a leader's wait for acknowledgements of the entry at `index`.
pub(super) fn entry_wait(index: Index) -> WaitId {
    WaitId { kind: ENTRY_WAIT, number: index.0 }
}
