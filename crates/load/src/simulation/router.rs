//! The router: sends each request to a node of its key's shard, and matches the reply or the timeout to it.

use netsplit_sim::base::{ClientId, NodeId, NodeSet, OpId, Purpose, RequestId, SimDuration, SimTime};
use netsplit_sim::protocol::{self, Context, Key, Refusal, Reply};

use super::application::Exchange;
use super::operations::{Answer, Failure, Owner};
use super::shard::View;
use super::{Event, Simulation};
use crate::draws::Draws;
use crate::settings::Balancing;
use crate::slots::Slots;
use crate::{Settings, keys};

/// Where a key is stored.
#[derive(Clone, Debug)]
pub(super) struct Location {
    pub(super) shard: u8,
    /// The key's name on that shard, which changes when the key moves.
    pub(super) name: Key,
    /// The number of shards that the key's last move was planned for, or 0 if it has never moved.
    pub(super) generation: u8,
}

impl Location {
    /// The place of a key that has never moved.
    pub(super) fn new(shard: u8, name: Key) -> Self {
        Self { shard, name, generation: 0 }
    }
}

/// Which node of a shard gets a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Route {
    /// The one that the setting `balancing` chooses.
    Balanced,
    /// The leader that the router knows of, or else the nearest reachable node.
    Leader,
    /// The reachable node that is nearest to the sender's site.
    Nearest,
    /// A random reachable read replica. The read replicas are the shard's last nodes, and this is their number.
    ReadReplica(u8),
}

/// Why a request is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reason {
    /// It is an operation's first attempt or a retry.
    Attempt,
    /// It duplicates a read that this node is slow to answer.
    Hedge(NodeId),
    /// Another node has named the leader.
    Redirect,
}

/// The router's record of a request that has neither been answered nor timed out.
#[derive(Clone, Copy, Debug)]
struct Request {
    /// The id of the store operation that it is sent for.
    operation: u32,
    /// The site whose router sends it.
    site: u8,
    reason: Reason,
    /// When the router got it, which is before any wait for its key to move.
    sent_at: SimTime,
    deadline: SimTime,
    /// How long it waited in its node's queue.
    queued: SimDuration,
    /// The shard and node. `None` while the request is held because its key is moving.
    to: Option<(u8, NodeId)>,
    /// The key, if this is a client's write that has been sent.
    writes: Option<u32>,
}

/// The routing table, and the unanswered requests of all sites.
#[derive(Clone, Debug)]
pub(super) struct Router {
    /// The routing table: where each key is stored.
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
            locations: owners.map(|(key, shard)| Location::new(shard, key.to_string().as_str().into())).collect(),
            writes_in_flight: vec![0; settings.keys as usize],
            requests: Slots::default(),
            draws: Draws::new(seed, Purpose::Contact, 0),
        }
    }

    /// When a request times out, or `None` if it has already timed out or been answered.
    pub(super) fn deadline(&self, request: u32) -> Option<SimTime> {
        Some(self.requests.get(request)?.deadline)
    }

    /// Notes how long a request has waited in its node's queue, unless it has timed out.
    pub(super) fn set_queued(&mut self, request: u32, queued: SimDuration) {
        if let Some(request) = self.requests.get_mut(request) {
            request.queued = queued;
        }
    }

    /// How many requests have been made since the oldest unanswered one, including it. This measures the table's memory
    /// use.
    pub(super) fn span(&self) -> usize {
        self.requests.span()
    }

    /// Picks one of the nodes at random, or returns `None` if the set is empty.
    fn pick(&mut self, nodes: NodeSet) -> Option<NodeId> {
        let last = nodes.len().checked_sub(1)?;
        nodes.iter().nth(self.draws.between(0, last as u32) as usize)
    }
}

impl Simulation {
    /// Updates every router's view of which nodes are reachable and which leads, and schedules the next check.
    pub(super) fn on_health_check(&mut self) {
        self.shards.iter_mut().for_each(super::shard::Shard::check_health);
        self.schedule(self.settings.health_check, Event::HealthCheck);
    }

    /// Creates a request for a store operation, starts its timeout and routes it. Does nothing if the operation has
    /// ended.
    pub(super) fn send_request(&mut self, operation: u32, reason: Reason, deadline: SimTime) {
        let Some(open) = self.operations.open.get_mut(operation) else { return };
        open.unanswered += 1;
        let request = self.router.requests.insert(Request {
            operation,
            site: open.site,
            reason,
            sent_at: self.now,
            deadline,
            queued: SimDuration::ZERO,
            to: None,
            writes: None,
        });
        self.events.push(deadline, Event::RequestTimeout { request });
        self.route(request);
    }

    /// Chooses a node for a request and sends it there, scheduling a hedge if one applies. If the key is moving to
    /// another shard, the request is held back until it has moved.
    pub(super) fn route(&mut self, id: u32) {
        let Some(&Request { operation, site, reason, .. }) = self.router.requests.get(id) else { return };
        let Some(open) = self.operations.open.get(operation) else { return };
        if open.location.is_none() && self.resharding.hold(open.key, id) {
            return;
        }
        let Location { shard, name, generation } =
            open.location.as_ref().unwrap_or(&self.router.locations[open.key as usize]).clone();
        let (is_read, owner, key) = (open.update.is_read(), open.owner, open.key);
        let writes = (!is_read && open.location.is_none()).then_some(open.key);
        let message = protocol::Request {
            id: RequestId { client: ClientId(site), op: OpId(id), attempt: 1 },
            operation: protocol::Operation { key: name, update: open.update.clone() },
            session: open.session,
            context: Context::default(),
        };
        let node = match open.route {
            Route::Balanced => self.balance(shard, is_read, reason),
            _ if reason == Reason::Redirect => self.follow_route(shard, site, Route::Leader),
            route => self.follow_route(shard, site, route),
        };
        if let Some(request) = self.router.requests.get_mut(id) {
            (request.to, request.writes) = (Some((shard, node)), writes);
        }
        if let Some(key) = writes {
            self.router.writes_in_flight[key as usize] += 1;
        }
        self.trace_request(id, owner, (key, generation));
        if let Owner::Read(reader) = owner {
            self.tracer.on_request(self.now, [reader.call, id, operation], shard, matches!(reason, Reason::Hedge(_)));
        }
        let state = &mut self.shards[usize::from(shard)];
        state.outstanding[node.slot()] += 1;
        state.counts.requests += u32::from(reason != Reason::Redirect);
        self.with_group(shard, |group, now| group.send(now, node, message));
        if is_read && reason == Reason::Attempt && !self.settings.hedge_after.is_zero() {
            self.schedule(self.settings.hedge_after, Event::Hedge { request: id });
        }
    }

    /// Chooses the node of a shard that gets a request from `site`, as `route` says. It falls back to the nearest
    /// reachable node, which a leaderless shard always uses, and then to n1.
    fn follow_route(&mut self, shard: u8, site: u8, route: Route) -> NodeId {
        let shard = &self.shards[usize::from(shard)];
        let View { healthy, known_leader } = shard.views[usize::from(site)];
        let distance = |node: &NodeId| self.app.distance(site, shard.node_sites[node.slot()]);
        let nearest = healthy.iter().min_by_key(distance);
        // Of equally near replicas, a store without leaders uses the first, which then stands for its site.
        let chosen = match route {
            _ if !shard.has_leaders => nearest,
            Route::ReadReplica(count) => {
                let first = shard.nodes.len().saturating_sub(count.into());
                self.router.pick(healthy.iter().filter(|node| node.slot() >= first).collect())
            }
            Route::Nearest => {
                let least = nearest.as_ref().map(distance);
                self.router.pick(healthy.iter().filter(|node| Some(distance(node)) == least).collect())
            }
            Route::Leader | Route::Balanced => known_leader,
        };
        chosen.or(nearest).unwrap_or(NodeId(1))
    }

    /// Chooses the node of a shard that gets a request, according to the `balancing` setting. Writes and redirects go
    /// to the leader if one is known, and a hedge avoids the slow node.
    fn balance(&mut self, shard: u8, is_read: bool, reason: Reason) -> NodeId {
        let (shard, balancing) = (&self.shards[usize::from(shard)], self.settings.balancing);
        let View { healthy, known_leader } = shard.views[0];
        let candidates = match (reason, known_leader) {
            (Reason::Hedge(slow), _) => healthy.without(slow),
            (Reason::Redirect, Some(leader)) => return leader,
            (_, Some(leader)) if !is_read || balancing == Balancing::Leader => return leader,
            _ => healthy,
        };
        let first = self.router.pick(candidates).unwrap_or(NodeId(1));
        if balancing != Balancing::BestOfTwo {
            return first;
        }
        let second = self.router.pick(candidates.without(first));
        second.filter(|second| shard.outstanding[second.slot()] < shard.outstanding[first.slot()]).unwrap_or(first)
    }

    /// Sends a read to a second node, if the request `id` is still unanswered and another node is reachable.
    pub(super) fn on_hedge_due(&mut self, id: u32) {
        if let Some(&Request { operation, deadline, to: Some((shard, node)), .. }) = self.router.requests.get(id)
            && !self.shards[usize::from(shard)].views[0].healthy.without(node).is_empty()
            && (!self.settings.hedge_budget || self.operations.charge_budget(&self.settings).is_some())
        {
            self.counts.hedges += 1;
            self.send_request(operation, Reason::Hedge(node), deadline);
        }
    }

    /// Handles a node's reply to the request `id`: follows a redirect to the leader, or passes the result to the
    /// request's operation. A reply that comes after the timeout, or that a fault is set to lose, is discarded.
    pub(super) fn on_reply(&mut self, id: u32, reply: Reply) {
        if matches!(reply, Reply::Done { swapped: true, .. })
            && let Some(open) = self.router.requests.get(id).and_then(|it| self.operations.open.get(it.operation))
            && !open.update.is_read()
            && self.loses_reply(open.owner)
        {
            return;
        }
        let Some(request @ Request { to: Some((shard, node)), .. }) = self.router.requests.remove(id) else {
            self.counts.late_replies += u32::from(matches!(reply, Reply::Done { .. }));
            return;
        };
        let shard = &mut self.shards[usize::from(shard)];
        let view = &mut shard.views[usize::from(request.site)];
        let result = match reply {
            Reply::Done { mut values, swapped, .. } => {
                shard.counts.succeeded += 1;
                shard.counts.latency += self.now.since(request.sent_at).0;
                Ok(Answer { value: values.pop(), swapped, node })
            }
            Reply::Refused(Refusal::NotLeader { hint: Some(leader) })
                if request.reason != Reason::Redirect && view.healthy.contains(leader) =>
            {
                view.known_leader = Some(leader);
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
        self.end_request(id, request, result);
    }

    /// Fails a request as timed out, unless it has been answered.
    pub(super) fn on_request_timeout(&mut self, id: u32) {
        let Some(request) = self.router.requests.remove(id) else { return };
        if let Some((shard, _)) = request.to {
            self.shards[usize::from(shard)].counts.timed_out += 1;
        }
        self.end_request(id, request, Err(Failure::TimedOut));
    }

    /// Stops counting a request as in flight, which may let its key's move proceed, and passes its result to its
    /// operation.
    fn end_request(&mut self, id: u32, request: Request, result: Result<Answer, Failure>) {
        self.tracer.on_request_ended(self.now, id, result.is_ok());
        if let Some((shard, node)) = request.to {
            self.shards[usize::from(shard)].outstanding[node.slot()] -= 1;
            if let Some(open) = self.operations.open.get(request.operation).filter(|_| self.app.is_running) {
                let sites = [request.site, self.shards[usize::from(shard)].node_sites[node.slot()]];
                let (took, failure) = (self.now.since(request.sent_at), result.as_ref().err().copied());
                self.observe_exchange(open.owner, Exchange { sites, took, queued: request.queued, failure });
            }
        }
        if let Some(key) = request.writes {
            self.router.writes_in_flight[key as usize] -= 1;
            self.copy_if_drained(key);
        }
        self.on_request_ended(request.operation, result);
    }
}
