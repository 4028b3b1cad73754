//! Request forwarding, used when app features are on: a client stays with its node, and a follower forwards its
//! requests to the leader. The follower replies once it has applied the entry itself.

use std::sync::Arc;

use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::{Effects, Reply, Request};

use super::log::{Command, Proposal};
use super::message::RaftMessage;
use super::{Raft, RaftRole};

impl Raft {
    /// Forwards a request to the leader. Returns false if no leader is known or app features are off.
    pub(super) fn forward(&mut self, request: &Request, out: &mut Effects<Self>) -> bool {
        let Some(leader) = self.leader_hint().filter(|_| self.config.apps.is_some()) else { return false };
        let Request { id, session, operation, .. } = request.clone();
        self.forwarded.insert(id);
        let command = Command::Operation(Arc::new(Proposal { request: id, session, operation }));
        out.send(leader, RaftMessage::Forward { term: self.term, commands: vec![command] });
        true
    }

    /// Appends forwarded commands to the log. A node that is not the leader drops them: the sender retries, or gives
    /// up, when it learns of another leader.
    pub(super) fn on_forward(&mut self, commands: Vec<Command>, out: &mut Effects<Self>) {
        let before = self.log.last_index();
        for command in commands {
            self.append_once(command, out);
        }
        if self.log.last_index() > before {
            self.replicate(out);
        }
    }

    /// Appends a command unless it was appended before: messages may be duplicated.
    pub(super) fn append_once(&mut self, command: Command, out: &mut Effects<Self>) {
        let RaftRole::Leader(leadership) = &mut self.role else { return };
        if leadership.transfer.is_some() {
            return;
        }
        let request = match &command {
            Command::Operation(proposal) if leadership.appended_forwards.insert(proposal.request, ()).is_none() => {
                Some(proposal.request)
            }
            Command::Letters(letters) if !self.has_text_edit(letters) => None,
            Command::Operation(_)
            | Command::Letters(_)
            | Command::Noop
            | Command::Configure(_)
            | Command::Expire(_) => return,
        };
        self.append(command, request, out);
    }

    /// Gives up on forwarded requests when the leader changes: the new leader may not know of them, so their outcome is
    /// unknown.
    pub(super) fn give_up_forwarded(&mut self, out: &mut Effects<Self>) {
        for request in std::mem::take(&mut self.forwarded) {
            out.reply(request, Reply::GaveUp, None);
        }
    }

    /// The current leader as far as this node knows, which may be itself.
    pub(super) fn current_leader(&self) -> Option<NodeId> {
        if matches!(self.role, RaftRole::Leader(_)) { Some(self.id) } else { self.leader_hint() }
    }
}
