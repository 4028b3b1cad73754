//! Commits, and what follows from them: the state machine, the configuration, and replies to clients. The rule for what is
//! committed is in `commit_rule`.

use netsplit_sim::protocol::{Effects, Reply};

use super::breaks::Break;
use super::commit_rule::newly_committed;
use super::log::{Command, Index};
use super::note::RaftNote;
use super::replication::entry_wait;
use super::{Raft, RaftRole};

impl Raft {
    /// Commits what a majority of the voters holds on disk, as far as the commit rule allows. With `own_disk_first`,
    /// the leader must be among them.
    pub(super) fn maybe_commit(&mut self, out: &mut Effects<Self>) {
        let (quorum, own) = (self.configuration().quorum(), (self.id, self.own_match_index()));
        let RaftRole::Leader(leadership) = &self.role else { return };
        let mut held = leadership.quorum_match_index(quorum, own);
        if self.config.own_disk_first {
            held = held.min(own.1);
        }
        let term_of_held =
            if self.config.breaks(Break::CommitOldTermsByCounting) { Some(self.term) } else { self.log.term_at(held) };
        if let Some(index) = newly_committed(self.term, self.commit_index, held, term_of_held) {
            self.advance_commit(index, out);
        }
    }

    /// How much of its own log a leader counts towards the majority: what is durable on its disk.
    pub(super) fn own_match_index(&self) -> Index {
        if self.config.breaks(Break::AcknowledgeBeforePersisting) {
            self.log.last_index()
        } else {
            self.disk_writes.durable_index()
        }
    }

    /// Advances the commit index and applies the newly committed entries.
    pub(super) fn advance_commit(&mut self, index: Index, out: &mut Effects<Self>) {
        let index = index.min(self.log.last_index());
        if index <= self.commit_index {
            return;
        }
        let before = self.commit_index;
        self.commit_index = index;
        out.note(RaftNote::Committed { index });
        while self.applied_index < self.commit_index {
            self.apply_next(out);
        }
        if (before.next()..=index).contains(&self.configuration_index()) {
            self.membership_committed(out);
        }
        self.serve_ready_reads(out);
        self.maybe_compact(out);
    }

    /// Applies the next committed entry to the state machine, and replies to the client that waits for it here, if any.
    fn apply_next(&mut self, out: &mut Effects<Self>) {
        let index = self.applied_index.next();
        let command = self.log.get(index).expect("a committed entry is in the log").command.clone();
        let has_sessions = !self.config.breaks(Break::NoSessions);
        let reply = match &command {
            Command::Noop | Command::Configure(_) => Reply::done(),
            Command::Operation(proposal) => {
                let (reply, is_repeated) = self.store.apply_once(proposal, has_sessions);
                if is_repeated {
                    out.note(RaftNote::AppliedBefore { index, request: proposal.request });
                }
                if self.forwarded.remove(&proposal.request) {
                    out.reply(proposal.request, reply.clone(), None);
                }
                reply
            }
            Command::Letters(letters) => {
                self.apply_text_edit(letters);
                Reply::done()
            }
            Command::Expire(lease) => {
                self.apply_expiry(*lease, out);
                Reply::done()
            }
        };
        if self.config.breaks(Break::TokensStartAgain) {
            self.store.locks_mut().reset_tokens_if_idle();
        }
        self.applied_index = index;
        if let RaftRole::Leader(leadership) = &mut self.role {
            out.end_wait(entry_wait(index));
            if let Some(&(_, request)) = leadership.pending.front().filter(|(waiting, _)| *waiting == index) {
                leadership.pending.pop_front();
                out.reply(request, reply, None);
            }
        }
    }

    /// Ends the waits for acknowledgements when a leader steps down. Its clients get no reply and time out: the next leader may
    /// still commit their entries.
    pub(super) fn abandon_pending(&mut self, out: &mut Effects<Self>) {
        let mut index = self.commit_index;
        while index < self.log.last_index() {
            index = index.next();
            out.end_wait(entry_wait(index));
        }
    }
}
