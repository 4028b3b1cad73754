//! Reads that bypass the log (thesis, 6.4): read-index, lease reads, and reads at followers.

use netsplit_sim::base::{Monotonic, NodeId, RequestId};
use netsplit_sim::protocol::{Effects, Key, Refusal, Reply, Request};

use super::breaks::Break;
use super::config_and_defaults::{FollowerReads, ReadPath};
use super::lease::Lease;
use super::log::{Index, Term};
use super::message::RaftMessage;
use super::note::{RaftNote, ReadGuarantee};
use super::{Raft, RaftRole};

/// A pending read at the leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PendingRead {
    pub request: RequestId,
    pub asker: ReadRequester,
    /// The read index: the state machine must have applied up to it. Unknown until an entry of the leader's own term is
    /// committed.
    pub index: Option<Index>,
    /// The heartbeat round that a majority must acknowledge to confirm the leadership.
    pub round: u64,
    /// When it arrived.
    pub asked_at: Monotonic,
}

/// Who is waiting for a read index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReadRequester {
    /// A client of this node, reading this key.
    Client(Key),
    /// A follower, for a client of its own.
    Follower(NodeId),
}

/// A pending read at a follower: it waits for the leader's read index, or for its own state machine to catch up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FollowerRead {
    request: RequestId,
    key: Key,
    /// The read index, once the leader has responded.
    index: Option<Index>,
    /// When the leader was asked.
    asked_at: Monotonic,
}

impl Raft {
    /// Handles a read at the leader. Returns false if it must go through the log.
    pub(super) fn read_at_leader(&mut self, request: &Request, out: &mut Effects<Self>) -> bool {
        let (id, key) = (request.id, &request.operation.key);
        if self.config.breaks(Break::ServeReadsLocally) {
            self.serve_read(id, key, ReadGuarantee::Nobody, out);
            return true;
        }
        match (self.config.reads, self.lease(self.now)) {
            (ReadPath::Log, _) => return false,
            (ReadPath::Lease, Lease::Until(_)) if self.has_committed_in_own_term() => {
                self.serve_read(id, key, ReadGuarantee::Lease, out);
            }
            // No majority has responded for too long, so a read-index round would not succeed either.
            (ReadPath::Lease, Lease::Expired) => {
                if !self.config.options().waits_for_leader {
                    out.note(RaftNote::ReadRefused { request: id });
                }
                self.reject_or_hold(request, Refusal::Unavailable, out);
            }
            (ReadPath::ReadIndex | ReadPath::Lease, _) => self.begin_read(id, ReadRequester::Client(key.clone()), out),
        }
        true
    }

    /// Handles a read at a node that is not the leader. Returns false if it must be forwarded or rejected.
    pub(super) fn read_at_follower(&mut self, request: &Request, out: &mut Effects<Self>) -> bool {
        let (id, key) = (request.id, &request.operation.key);
        match (self.config.follower_reads, self.known_leader()) {
            (FollowerReads::Refuse, _) | (FollowerReads::ReadIndex, None) => return false,
            (FollowerReads::WithLeader, _) if !self.is_caught_up_with_leader() => return false,
            (FollowerReads::Local | FollowerReads::WithLeader, _) => {
                self.serve_read(id, key, ReadGuarantee::Follower, out)
            }
            (FollowerReads::ReadIndex, Some(leader)) => {
                self.expire_follower_reads(out);
                let asked_at = self.now;
                self.follower_reads.push(FollowerRead { request: id, key: key.clone(), index: None, asked_at });
                out.send(leader, RaftMessage::ReadIndex { term: self.term, request: id });
            }
        }
        true
    }

    /// Whether it has a leader, and had applied all of that leader's commits less than a minimum election timeout ago.
    /// A leader that loses its majority steps down after one such timeout (check-quorum), and its followers notice
    /// after another.
    fn is_caught_up_with_leader(&self) -> bool {
        let timeout = self.config.election_timeout.min;
        self.known_leader().is_some() && self.caught_up_at.is_some_and(|at| self.now.since(at) < timeout)
    }

    /// Rejects reads for which no read index has arrived within an election timeout: the message may be lost, and it is
    /// not retried.
    fn expire_follower_reads(&mut self, out: &mut Effects<Self>) {
        let (now, timeout) = (self.now, self.config.election_timeout.max);
        let is_expired = |read: &mut FollowerRead| read.index.is_none() && now.since(read.asked_at) >= timeout;
        for read in self.follower_reads.extract_if(.., is_expired) {
            out.reply(read.request, Reply::Refused(Refusal::Unavailable), None);
        }
    }

    /// Starts a read-index read for a client or follower: queues it, and begins a heartbeat round to confirm the
    /// leadership.
    fn begin_read(&mut self, request: RequestId, asker: ReadRequester, out: &mut Effects<Self>) {
        let may_serve = self.has_committed_in_own_term() || self.config.breaks(Break::ReadIndexBeforeOwnTerm);
        let index = may_serve.then_some(self.commit_index);
        self.expire_pending_reads(out);
        let (round, asked_at) = (self.begin_round(out), self.now);
        if let RaftRole::Leader(leadership) = &mut self.role {
            leadership.reads.push_back(PendingRead { request, asker, index, round, asked_at });
        }
        self.serve_ready_reads(out);
    }

    /// Drops reads that a majority has not confirmed within an election timeout. Otherwise a partitioned leader without
    /// check-quorum would collect them for ever.
    fn expire_pending_reads(&mut self, out: &mut Effects<Self>) {
        let (now, timeout) = (self.now, self.config.election_timeout.max);
        let RaftRole::Leader(leadership) = &mut self.role else { return };
        while let Some(read) = leadership.reads.pop_front_if(|read| now.since(read.asked_at) >= timeout) {
            // A follower times out by itself; a client gets a rejection.
            if matches!(read.asker, ReadRequester::Client(_)) {
                out.reply(read.request, Reply::Refused(Refusal::Unavailable), None);
            }
        }
    }

    /// Serves the pending reads whose leadership is confirmed and whose read index is applied.
    pub(super) fn serve_ready_reads(&mut self, out: &mut Effects<Self>) {
        self.serve_ready_leader_reads(out);
        let applied = self.applied_index;
        let is_ready = |read: &FollowerRead| read.index.is_some_and(|index| index <= applied);
        while let Some(at) = self.follower_reads.iter().position(is_ready) {
            let FollowerRead { request, key, .. } = self.follower_reads.remove(at);
            self.serve_read(request, &key, ReadGuarantee::ReadIndex, out);
        }
    }

    /// Answers the leader's pending reads whose heartbeat round a majority has acknowledged and whose read index is
    /// applied.
    fn serve_ready_leader_reads(&mut self, out: &mut Effects<Self>) {
        let (quorum, own, applied, commit) =
            (self.configuration().quorum(), self.id, self.applied_index, self.commit_index);
        let knows = self.has_committed_in_own_term();
        let RaftRole::Leader(leadership) = &mut self.role else { return };
        if leadership.reads.is_empty() {
            return;
        }
        let acked_round = leadership.acknowledged_round(quorum, own);
        for read in leadership.reads.iter_mut().filter(|read| read.index.is_none() && knows) {
            read.index = Some(commit);
        }
        let is_ready =
            |read: &PendingRead| read.round <= acked_round && read.index.is_some_and(|index| index <= applied);
        let mut ready = Vec::new();
        leadership.reads.retain(|read| {
            let is_ready = is_ready(read);
            if is_ready {
                ready.push(read.clone());
            }
            !is_ready
        });
        for PendingRead { request, asker, index, .. } in ready {
            match asker {
                ReadRequester::Client(key) => self.serve_read(request, &key, ReadGuarantee::ReadIndex, out),
                ReadRequester::Follower(follower) => {
                    out.send(follower, RaftMessage::ReadIndexReply { term: self.term, request, index });
                }
            }
        }
    }

    /// Serves a read from the state machine. `by` is what guarantees its freshness, for the trace.
    fn serve_read(&mut self, request: RequestId, key: &Key, by: ReadGuarantee, out: &mut Effects<Self>) {
        out.note(RaftNote::ReadServed { request, index: self.applied_index, by });
        out.reply(request, Reply::read(self.store.get(key).cloned()), None);
    }

    /// Handles a follower's request for a read index.
    pub(super) fn on_read_index(&mut self, from: NodeId, request: RequestId, out: &mut Effects<Self>) {
        if matches!(self.role, RaftRole::Leader(_)) {
            self.begin_read(request, ReadRequester::Follower(from), out);
        } else {
            out.send(from, RaftMessage::ReadIndexReply { term: self.term, request, index: None });
        }
    }

    /// Handles the leader's read index for a read pending at this follower. `index` is `None` if the sender is not the
    /// leader.
    pub(super) fn on_read_index_reply(
        &mut self,
        term: Term,
        request: RequestId,
        index: Option<Index>,
        out: &mut Effects<Self>,
    ) {
        let is_meant = |read: &FollowerRead| read.request == request && read.index.is_none();
        let Some(at) = self.follower_reads.iter().position(is_meant) else { return };
        match index {
            Some(index) => {
                self.follower_reads[at].index = Some(index);
                self.serve_ready_reads(out);
            }
            // Ignore responses from an earlier term: the request may have been repeated to a new leader.
            None if term == self.term => {
                self.follower_reads.remove(at);
                let hint = self.known_leader();
                out.reply(request, Reply::Refused(Refusal::NotLeader { hint }), None);
            }
            None => {}
        }
    }

    /// Rejects pending follower reads when the leader changes: clients must retry.
    pub(super) fn reject_follower_reads(&mut self, out: &mut Effects<Self>) {
        let hint = self.known_leader();
        let pending: Vec<FollowerRead> = self.follower_reads.extract_if(.., |read| read.index.is_none()).collect();
        for read in pending {
            self.reject_or_hold_read(read.request, read.key, Refusal::NotLeader { hint }, out);
        }
    }

    /// Rejects pending reads when a leader steps down. That is safe, since a read has no effect.
    pub(super) fn reject_pending_reads(&mut self, out: &mut Effects<Self>) {
        let RaftRole::Leader(leadership) = &mut self.role else { return };
        for PendingRead { request, asker, .. } in std::mem::take(&mut leadership.reads) {
            match asker {
                ReadRequester::Client(key) => {
                    self.reject_or_hold_read(request, key, Refusal::NotLeader { hint: None }, out)
                }
                ReadRequester::Follower(follower) => {
                    out.send(follower, RaftMessage::ReadIndexReply { term: self.term, request, index: None });
                }
            }
        }
    }
}
