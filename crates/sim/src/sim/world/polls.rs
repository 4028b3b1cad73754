//! A client that asks all servers at once and counts their answers itself, as Redlock's does.

use super::{Payload, World};
use crate::base::{Endpoint, RecordId};
use crate::protocol::locks::{answer, token_in};
use crate::protocol::{Protocol, Refusal, Reply};

impl<P: Protocol> World<P> {
    /// Counts a server's answer if it belongs to a poll. Returns what the client goes by: the answer itself if there is no poll, the
    /// result once a majority has said yes or no longer can, and nothing before.
    pub(super) fn count(&mut self, from: Endpoint, payload: Payload<P::Message>) -> Option<Payload<P::Message>> {
        let request = payload.request()?;
        let Some(open) = self.open.get_mut(&request.op) else { return Some(payload) };
        let is_present = open.is_waiting && open.attempt == request.attempt;
        let Some(poll) = &mut open.poll else { return Some(payload) };
        let node = from.node().filter(|_| is_present)?;
        match &payload {
            Payload::Reply { reply: Reply::Done { values, swapped: true, .. }, .. } => {
                poll.token = token_in(values);
                poll.yes.insert(node);
            }
            Payload::Reply { reply: Reply::Done { .. }, .. } => _ = poll.no.insert(node),
            _ => _ = poll.failed.insert(node),
        }
        let (all, need) = (self.members.len(), self.members.len() / 2 + 1);
        let reply = match poll.no.union(poll.failed).len() > all - need {
            _ if poll.yes.len() >= need => answer(poll.token),
            true if poll.no.is_empty() => Reply::Refused(Refusal::Unavailable),
            true => answer(None),
            false => return None,
        };
        Some(Payload::Reply { request, reply })
    }

    /// Sends an attempt to every server.
    pub(super) fn send_to_all(&mut self, from: Endpoint, payload: &Payload<P::Message>, cause: RecordId) {
        for node in self.members.iter() {
            self.send(from, node.into(), payload.clone(), cause);
        }
    }
}
