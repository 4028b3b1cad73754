//! A node's clients. It serves their reads itself, passes their writes to the leader, and keeps each client's requests in order.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use netsplit_protocols::raft::node::Proposal;
use netsplit_protocols::raft::node::store::StateMachine;
use netsplit_sim::base::{ClientId, Monotonic, RequestId, SharedMap};
use netsplit_sim::protocol::{Context, Key, Protocol, Refusal, Reply, Request};

use super::history::Zxid;
use super::message::{Note, Packet};
use super::node::{Out, State, Zab};
use super::settings::{Break, Reads};

#[derive(Clone, Debug, Default)]
pub(super) struct Clients {
    /// The writes and syncs that are under way, each with the reads that wait for it.
    pending: SharedMap<RequestId, Vec<(RequestId, Key)>>,
    /// The latest of them for each client.
    latest: BTreeMap<ClientId, RequestId>,
    /// The requests that wait for this node to serve again, and since when.
    held: VecDeque<(Monotonic, Request)>,
    /// The state after the whole log, while the node is in read-only mode.
    pub(super) read_only: Option<StateMachine>,
}

impl Clients {
    /// Ends every connection, so that the clients can't know what became of their requests.
    pub(super) fn disconnect(&mut self, out: &mut Out) {
        for (id, reads) in std::mem::take(&mut self.pending).iter() {
            out.reply(*id, Reply::GaveUp, None);
            reads.iter().filter(|(read, _)| read != id).for_each(|(read, _)| out.reply(*read, Reply::GaveUp, None));
        }
        self.read_only = None;
    }
}

/// The latest zxid that the client of a request has seen.
fn last_seen(request: &Request) -> Zxid {
    let bytes = |context: &Context| context.0.clone().unwrap_or_default();
    let replies: Vec<Context> = postcard::from_bytes(&bytes(&request.context)).unwrap_or_default();
    replies.iter().filter_map(|it| postcard::from_bytes(&bytes(it)).ok()).max().unwrap_or_default()
}

impl Zab {
    fn is_serving(&self) -> bool {
        self.observe().leader.is_some()
    }

    pub(super) fn readable_state(&self) -> &StateMachine {
        self.clients.read_only.as_ref().unwrap_or(&self.store)
    }

    /// The zxid of the state that it serves. Before an epoch's first transaction, that is the start of the epoch.
    fn served_zxid(&self) -> Zxid {
        let index = if self.clients.read_only.is_some() { self.history.last_index() } else { self.committed };
        self.history.zxid_at(index).max(Zxid { epoch: self.current_epoch, counter: 0 })
    }

    /// Like ZooKeeper, it serves its whole log, although it doesn't know whether the last transactions were committed.
    pub(super) fn turn_read_only(&mut self, out: &mut Out) {
        let mut state = self.store.clone();
        self.history.after(self.committed).for_each(|it| _ = state.apply(&it.proposal.operation));
        self.clients.read_only = Some(state);
        out.note(Note::TurnsReadOnly);
    }

    pub(super) fn on_request(&mut self, request: Request, out: &mut Out) {
        let (id, is_read_only) = (request.id, self.clients.read_only.is_some());
        let refusal = match &request.operation.update {
            update if update.lock().is_some() => Refusal::Unsupported,
            _ if !self.is_serving() && !is_read_only && self.config.requests_wait => {
                return self.clients.held.push_back((self.now, request));
            }
            _ if !self.is_serving() && !is_read_only => Refusal::NotLeader { hint: None },
            _ if last_seen(&request) > self.served_zxid() && !self.config.breaks(Break::ServeClientsAhead) => {
                out.note(Note::RefusesClientAhead(id, last_seen(&request)));
                // ZooKeeper names no other server: the client tries the next one on its list.
                Refusal::Unavailable
            }
            update if update.is_read() => return self.on_read(id, request.operation.key, out),
            _ if is_read_only => Refusal::Unavailable,
            _ => return self.on_write(Proposal { request: id, session: None, operation: request.operation }, out),
        };
        out.reply(id, Reply::Refused(refusal), None);
    }

    fn on_write(&mut self, proposal: Proposal, out: &mut Out) {
        self.clients.pending.insert(proposal.request, Vec::new());
        self.clients.latest.insert(proposal.request.client, proposal.request);
        match self.state {
            State::Leading(_) => self.propose(Arc::new(proposal), out),
            _ => self.tell_leader(Packet::Request(Arc::new(proposal)), out),
        }
    }

    fn on_read(&mut self, id: RequestId, key: Key, out: &mut Out) {
        // A leader has no one to catch up with.
        if self.config.reads == Reads::Sync && matches!(self.state, State::Following(_)) {
            self.clients.pending.insert(id, vec![(id, key)]);
            return self.tell_leader(Packet::Sync(id), out);
        }
        match self.clients.latest.get(&id.client).and_then(|write| self.clients.pending.get_mut(write)) {
            Some(waiting) => waiting.push((id, key)),
            None => self.read(id, &key, out),
        }
    }

    fn read(&self, id: RequestId, key: &Key, out: &mut Out) {
        out.note(Note::Reads(id, self.served_zxid()));
        self.reply(id, Reply::read(self.readable_state().get(key).cloned()), out);
    }

    fn reply(&self, id: RequestId, mut reply: Reply, out: &mut Out) {
        if let Reply::Done { context, .. } = &mut reply {
            *context = Context(postcard::to_vec(&self.served_zxid()).ok().map(Into::into));
        }
        out.reply(id, reply, None);
    }

    /// Answers a write that has been applied, if its client is this node's, and the reads that waited for it or for a sync.
    pub(super) fn complete(&mut self, id: RequestId, reply: Option<Reply>, out: &mut Out) {
        let Some(reads) = self.clients.pending.remove(&id) else { return };
        reply.into_iter().for_each(|reply| self.reply(id, reply, out));
        reads.iter().for_each(|(read, key)| self.read(*read, key, out));
    }

    /// Handles the held requests if it serves again, and gives up on those that have waited as long as a leader would.
    pub(super) fn retry_held(&mut self, out: &mut Out) {
        let (now, patience) = (self.now, self.config.timeout(true));
        while let Some((_, request)) = self.clients.held.pop_front_if(|(since, _)| now.since(*since) > patience) {
            out.reply(request.id, Reply::GaveUp, None);
        }
        if !self.clients.held.is_empty() && (self.is_serving() || self.clients.read_only.is_some()) {
            std::mem::take(&mut self.clients.held).into_iter().for_each(|(_, request)| self.on_request(request, out));
        }
    }
}
