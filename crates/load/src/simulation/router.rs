//! The router: sends each request to a node of its key's shard, and matches the reply or the timeout to it.

use netsplit_sim::base::{ClientId, NodeId, NodeSet, OpId, Purpose, RequestId, SimTime};
use netsplit_sim::protocol::{self, Context, Key, Refusal, Reply};

use super::operations::{Answer, Failure};
use super::{Event, Simulation};
use crate::draws::Draws;
use crate::settings::Balancing;
use crate::slots::Slots;
use crate::{Settings, keys};

/// Where a key is stored.
#[derive(Clone, Debug)]
pub(super) struct Location {
    pub(super) shard: u8,
    pub(super) name: Key,
}

/// Why a request is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reason {
    Attempt,
    /// This node is slow to answer.
    Hedge(NodeId),
    /// Another node has named the leader.
    Redirect,
}

#[derive(Clone, Copy, Debug)]
struct Request {
    operation: u32,
    reason: Reason,
    sent_at: SimTime,
    deadline: SimTime,
    /// The shard and node. `None` while the request is held because its key is moving.
    to: Option<(u8, NodeId)>,
    /// The key, if this is a client's write that has been sent.
    writes: Option<u32>,
}

#[derive(Clone, Debug)]
pub(super) struct Router {
    pub(super) locations: Vec<Location>,
    /// For each key, the writes that could still be acknowledged.
    pub(super) writes_in_flight: Vec<u32>,
    requests: Slots<Request>,
    draws: Draws,
}

impl Router {
    pub(super) fn new(seed: u32, settings: &Settings) -> Self {
        let owners = keys::owners(settings, settings.shards).into_iter().enumerate();
        Self {
            locations: owners.map(|(key, shard)| Location { shard, name: key.to_string().as_str().into() }).collect(),
            writes_in_flight: vec![0; settings.keys as usize],
            requests: Slots::default(),
            draws: Draws::new(seed, Purpose::Contact, 0),
        }
    }

    /// The deadline that a request carries; `None` if it has passed.
    pub(super) fn deadline(&self, request: u32) -> Option<SimTime> {
        Some(self.requests.get(request)?.deadline)
    }

    pub(super) fn span(&self) -> usize {
        self.requests.span()
    }

    fn pick(&mut self, nodes: NodeSet) -> Option<NodeId> {
        let last = nodes.len().checked_sub(1)?;
        nodes.iter().nth(self.draws.between(0, last as u32) as usize)
    }
}

impl Simulation {
    pub(super) fn on_health_check(&mut self) {
        self.shards.iter_mut().for_each(super::shard::Shard::check_health);
        self.schedule(self.settings.health_check, Event::HealthCheck);
    }

    pub(super) fn send_request(&mut self, operation: u32, reason: Reason, deadline: SimTime) {
        let Some(open) = self.operations.open.get_mut(operation) else { return };
        open.unanswered += 1;
        let request = self.router.requests.insert(Request {
            operation,
            reason,
            sent_at: self.now,
            deadline,
            to: None,
            writes: None,
        });
        self.events.push(deadline, Event::RequestTimeout { request });
        self.route(request);
    }

    /// Puts a request on the network, unless its key is moving.
    pub(super) fn route(&mut self, id: u32) {
        let Some(&Request { operation, reason, .. }) = self.router.requests.get(id) else { return };
        let Some(open) = self.operations.open.get(operation) else { return };
        if open.location.is_none() && self.resharding.hold(open.key, id) {
            return;
        }
        let Location { shard, name } =
            open.location.as_ref().unwrap_or(&self.router.locations[open.key as usize]).clone();
        let is_read = open.update.is_read();
        let writes = (!is_read && open.location.is_none()).then_some(open.key);
        let message = protocol::Request {
            id: RequestId { client: ClientId(0), op: OpId(id), attempt: 1 },
            operation: protocol::Operation { key: name, update: open.update.clone() },
            session: open.session,
            context: Context::default(),
        };
        let node = self.choose_node(shard, is_read, reason);
        if let Some(request) = self.router.requests.get_mut(id) {
            (request.to, request.writes) = (Some((shard, node)), writes);
        }
        if let Some(key) = writes {
            self.router.writes_in_flight[key as usize] += 1;
        }
        let state = &mut self.shards[usize::from(shard)];
        state.outstanding[node.slot()] += 1;
        state.counts.requests += u32::from(reason != Reason::Redirect);
        self.with_group(shard, |group, now| group.send(now, node, message));
        if is_read && reason == Reason::Attempt && !self.settings.hedge_after.is_zero() {
            self.schedule(self.settings.hedge_after, Event::Hedge { request: id });
        }
    }

    fn choose_node(&mut self, shard: u8, is_read: bool, reason: Reason) -> NodeId {
        let (shard, balancing) = (&self.shards[usize::from(shard)], self.settings.balancing);
        let candidates = match (reason, shard.known_leader) {
            (Reason::Hedge(slow), _) => shard.healthy.without(slow),
            (Reason::Redirect, Some(leader)) => return leader,
            (_, Some(leader)) if !is_read || balancing == Balancing::Leader => return leader,
            _ => shard.healthy,
        };
        let first = self.router.pick(candidates).unwrap_or(NodeId(1));
        if balancing != Balancing::BestOfTwo {
            return first;
        }
        let second = self.router.pick(candidates.without(first));
        second.filter(|second| shard.outstanding[second.slot()] < shard.outstanding[first.slot()]).unwrap_or(first)
    }

    pub(super) fn on_hedge_due(&mut self, id: u32) {
        if let Some(&Request { operation, deadline, to: Some((shard, node)), .. }) = self.router.requests.get(id)
            && !self.shards[usize::from(shard)].healthy.without(node).is_empty()
        {
            self.counts.hedges += 1;
            self.send_request(operation, Reason::Hedge(node), deadline);
        }
    }

    pub(super) fn on_reply(&mut self, id: u32, reply: Reply) {
        let Some(request @ Request { to: Some((shard, _)), .. }) = self.router.requests.remove(id) else {
            self.counts.late_replies += u32::from(matches!(reply, Reply::Done { .. }));
            return;
        };
        let shard = &mut self.shards[usize::from(shard)];
        let result = match reply {
            Reply::Done { mut values, swapped, .. } => {
                shard.counts.succeeded += 1;
                shard.counts.latency += self.now.since(request.sent_at).0;
                Ok(Answer { value: values.pop(), swapped })
            }
            Reply::Refused(Refusal::NotLeader { hint: Some(leader) })
                if request.reason != Reason::Redirect && shard.healthy.contains(leader) =>
            {
                shard.known_leader = Some(leader);
                self.send_request(request.operation, Reason::Redirect, request.deadline);
                Err(Failure::Rejected)
            }
            Reply::Refused(_) => {
                shard.counts.rejected += 1;
                Err(Failure::Rejected)
            }
            Reply::GaveUp => {
                shard.counts.timed_out += 1;
                Err(Failure::TimedOut)
            }
        };
        self.end_request(request, result);
    }

    pub(super) fn on_request_timeout(&mut self, id: u32) {
        let Some(request) = self.router.requests.remove(id) else { return };
        if let Some((shard, _)) = request.to {
            self.shards[usize::from(shard)].counts.timed_out += 1;
        }
        self.end_request(request, Err(Failure::TimedOut));
    }

    fn end_request(&mut self, request: Request, result: Result<Answer, Failure>) {
        if let Some((shard, node)) = request.to {
            self.shards[usize::from(shard)].outstanding[node.slot()] -= 1;
        }
        if let Some(key) = request.writes {
            self.router.writes_in_flight[key as usize] -= 1;
            self.copy_if_drained(key);
        }
        self.on_request_ended(request.operation, result);
    }
}
