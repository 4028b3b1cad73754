//! Requests that wait for a leader (`RaftOptions::waits_for_leader`). Their clients get no response, so they can't tell
//! a node without a quorum from a slow one.

use netsplit_sim::base::{Monotonic, RequestId, SimDuration};
use netsplit_sim::protocol::{Context, Effects, Key, Operation, Refusal, Reply, Request, Update};

use super::{Lease, Raft, RaftRole, ReadPath};

/// etcd gives up on a request after this long, plus two election timeouts.
const BASE_TIMEOUT: SimDuration = SimDuration::from_secs(5);

#[derive(Clone, Debug)]
pub(super) struct HeldRequest {
    request: Request,
    since: Monotonic,
}

impl Raft {
    /// Rejects a request, or holds it if this node waits for a leader and has none to point to.
    pub(super) fn reject_or_hold(&mut self, request: &Request, why: Refusal, out: &mut Effects<Self>) {
        if self.config.options().waits_for_leader && !matches!(why, Refusal::NotLeader { hint: Some(_) }) {
            self.held.push_back(HeldRequest { request: request.clone(), since: self.now });
        } else {
            out.reply(request.id, Reply::Refused(why), None);
        }
    }

    /// The same for a read that had begun, of which only the key is kept.
    pub(super) fn reject_or_hold_read(&mut self, id: RequestId, key: Key, why: Refusal, out: &mut Effects<Self>) {
        let operation = Operation { key, update: Update::Read };
        self.reject_or_hold(&Request { id, operation, session: None, context: Context::default() }, why, out);
    }

    /// Runs after every input. It gives up on requests that have waited too long, and handles the rest again if there is a
    /// leader now or if this node has just stepped down, which may let it serve reads locally.
    pub(super) fn retry_held(&mut self, was_leader: bool, out: &mut Effects<Self>) {
        if self.held.is_empty() {
            return;
        }
        let (now, election) = (self.now, self.config.election_timeout.min);
        while let Some(held) = self.held.pop_front_if(|it| now.since(it.since) >= BASE_TIMEOUT + election + election) {
            out.reply(held.request.id, Reply::GaveUp, None);
        }
        let is_due = match self.role {
            RaftRole::Leader(_) => self.config.reads != ReadPath::Lease || self.lease(now) != Lease::Expired,
            _ => was_leader || self.leader_hint().is_some(),
        };
        if is_due {
            for held in std::mem::take(&mut self.held) {
                self.on_request(held.request, out);
            }
        }
    }
}
