//! A client that sends a request to all nodes at once and counts their responses itself, as a Redlock client does.

use super::{Payload, World};
use crate::base::{Endpoint, RecordId};
use crate::protocol::locks::{lock_reply, token_in};
use crate::protocol::{Protocol, Refusal, Reply};

impl<P: Protocol> World<P> {
    /// Counts a node's response to a request that went to all nodes. Returns what the client acts on: the combined
    /// result once a majority has granted the request or no longer can, and `None` before that. A response to an
    /// ordinary request is returned unchanged.
    pub(super) fn tally_response(
        &mut self,
        from: Endpoint,
        payload: Payload<P::Message>,
    ) -> Option<Payload<P::Message>> {
        let request = payload.request()?;
        let Some(open) = self.open.get_mut(&request.op) else { return Some(payload) };
        let is_current = open.is_waiting && open.attempt == request.attempt;
        let Some(quorum) = &mut open.quorum else { return Some(payload) };
        let node = from.node().filter(|_| is_current)?;
        match &payload {
            Payload::Reply { reply: Reply::Done { values, swapped: true, .. }, .. } => {
                quorum.token = token_in(values);
                quorum.granted.insert(node);
            }
            Payload::Reply { reply: Reply::Done { .. }, .. } => _ = quorum.denied.insert(node),
            _ => _ = quorum.failed.insert(node),
        }
        let (all, need) = (self.members.len(), self.members.len() / 2 + 1);
        let reply = match quorum.denied.union(quorum.failed).len() > all - need {
            _ if quorum.granted.len() >= need => lock_reply(quorum.token),
            true if quorum.denied.is_empty() => Reply::Refused(Refusal::Unavailable),
            true => lock_reply(None),
            false => return None,
        };
        Some(Payload::Reply { request, reply })
    }

    /// Sends a client's request to every member of the cluster, as a Redlock client does.
    pub(super) fn send_to_all(&mut self, from: Endpoint, payload: &Payload<P::Message>, cause: RecordId) {
        for node in self.members.iter() {
            self.send(from, node.into(), payload.clone(), cause);
        }
    }
}
