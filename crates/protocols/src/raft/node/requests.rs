//! Client requests: writes go through the log, reads take the configured read path (thesis, 6.4).

use std::sync::Arc;

use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::{Effects, Refusal, Reply, Request};

use super::breaks::Break;
use super::log::{Command, Proposal};
use super::{Raft, RaftRole};

impl Raft {
    /// Handles a client's request: a leader proposes it or serves the read; other nodes serve a read, forward it, or
    /// redirect the client.
    pub(super) fn on_request(&mut self, request: Request, out: &mut Effects<Self>) {
        if self.handle_storage_request(&request, out) {
            return;
        }
        if !self.config.supports(&request.operation.key, &request.operation.update) {
            return out.reply(request.id, Reply::Refused(Refusal::Unsupported), None);
        }
        let is_read = request.operation.update.is_read();
        match &self.role {
            RaftRole::Leader(leadership) => {
                // Reject new requests during a transfer, or the successor never catches up.
                if let Some(transfer) = leadership.transfer {
                    return self.redirect(&request, Some(transfer.to), out);
                }
                if !(is_read && self.read_at_leader(&request, out)) {
                    self.propose(request, out);
                }
            }
            RaftRole::Follower { .. } | RaftRole::PreCandidate(_) | RaftRole::Candidate(_) => {
                let is_taken = is_read && self.read_at_follower(&request, out) || self.forward(&request, out);
                if !is_taken {
                    self.redirect(&request, self.leader_hint(), out);
                }
            }
        }
    }

    /// The leader to redirect clients to. A learner has no election timeout that would clear a dead leader, so it checks how
    /// long ago it heard from it; otherwise its clients would bounce between the two for ever.
    pub(super) fn leader_hint(&self) -> Option<NodeId> {
        let timeout = self.config.election_timeout.max;
        let is_fresh = |heard_at| self.now.since(heard_at) <= timeout;
        self.known_leader().filter(|_| self.is_voter() || self.heard_leader_at.is_some_and(is_fresh))
    }

    /// Rejects a request because this node can't act as leader. `hint` is the node that the client should try next.
    fn redirect(&mut self, request: &Request, hint: Option<NodeId>, out: &mut Effects<Self>) {
        self.reject_or_hold(request, Refusal::NotLeader { hint }, out);
    }

    /// Appends a client's request to the leader's log and starts replicating it. The reply follows once it is
    /// committed.
    fn propose(&mut self, request: Request, out: &mut Effects<Self>) {
        let Request { id, session, operation, .. } = request;
        let proposal = Arc::new(Proposal { request: id, session, operation });
        let index = self.append(Command::Operation(proposal.clone()), Some(id), out);
        if self.config.breaks(Break::AcknowledgeBeforeReplicating) {
            let (reply, _) = self.store.clone().apply_once(&proposal, true);
            out.reply(id, reply, None);
        } else if let RaftRole::Leader(leadership) = &mut self.role {
            leadership.pending.push_back((index, id));
        }
        self.replicate(out);
        self.maybe_commit_early(out);
    }

    /// Tries to commit right after an append, if a safety rule is switched off so that no follower's reply is needed.
    fn maybe_commit_early(&mut self, out: &mut Effects<Self>) {
        if self.config.breaks(Break::CountSentAsMatched) || self.config.breaks(Break::AcknowledgeBeforePersisting) {
            self.maybe_commit(out);
        }
    }
}
