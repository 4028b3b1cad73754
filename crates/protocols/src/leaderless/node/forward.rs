//! Forwarding: a request for a key that this node does not replicate goes to one of the key's replicas, and the reply comes back
//! the same way.

use netsplit_sim::base::{NodeId, NodeSet, RequestId};
use netsplit_sim::protocol::{Context, Effects, Reply, Request};

use super::coordinate::{Coordination, RequestPhase};
use super::{FORWARD_WAIT, Leaderless, LeaderlessMessage};

impl Leaderless {
    /// Sends a client's request to `replica` to coordinate, and waits for the reply until the request times out.
    pub(super) fn forward(&mut self, replica: NodeId, request: Box<Request>, out: &mut Effects<Self>) {
        let wait = self.begin_wait(FORWARD_WAIT, request.id, (NodeSet::EMPTY.with(replica), 1), out);
        let is_read = request.operation.update.is_read();
        let phase = RequestPhase::Forwarded { to: replica, is_read, request: request.clone() };
        let key = request.operation.key.clone();
        let (id, context) = (request.id, Context::default());
        let coordination = Coordination { request: id, key, asker: None, is_answered: false, phase, context, wait };
        out.send(replica, LeaderlessMessage::Forward(request));
        self.track_request(coordination, out);
    }

    /// Handles a request that another node has forwarded.
    pub(super) fn on_forward(&mut self, from: NodeId, request: Box<Request>, out: &mut Effects<Self>) {
        self.coordinate(request, Some(from), out);
    }

    /// Relays to the client the reply to a request that this node had forwarded to a replica.
    pub(super) fn on_forwarded(&mut self, request: RequestId, reply: Reply, out: &mut Effects<Self>) {
        if let Some(coordination) = self.open.remove(&request) {
            out.end_wait(coordination.wait);
            self.send_reply(request, coordination.asker, reply, out);
        }
    }
}
