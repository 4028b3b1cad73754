//! Clients: what each one remembers, and its pending operations. A client learns only from replies and from its own
//! timeouts.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::config::{ClientConfig, Contact};
use super::holder::{ClientClock, HeldLease, LockState};
use super::queue::Event;
use super::waits::Drops;
use super::workload::{PoolProgress, ScriptStep, WorkloadGenerator};
use crate::base::{
    ClientId, Endpoint, NodeId, NodeSet, OpId, Purpose, RecordId, RequestId, SharedMap, SimDuration, SimTime, Stream,
    StreamId, range,
};
use crate::protocol::{Context, Key, Operation, Refusal, Reply, SessionStamp, Value};

/// How an attempt ended, as seen by the client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AttemptEnd {
    /// The operation is done.
    Answered,
    /// It was definitely not applied.
    Refused(Refusal),
    /// It timed out: the operation may be applied, now or later.
    TimedOut,
    /// The connection broke while the attempt was in flight: the operation may be applied.
    Reset,
    /// The node gave up waiting for other nodes: the operation may be applied, now or later.
    GaveUp,
}

/// How an operation ended, as seen by the client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// Done.
    Ok {
        /// What was read.
        values: Vec<Value>,
        /// False only for a compare-and-set that found another value.
        swapped: bool,
    },
    /// Every attempt was definitely not applied. Carries the reason why the last one was rejected.
    Failed(Refusal),
    /// Some attempt may have been applied, or may still be applied.
    Unknown,
}

/// The state of a client.
#[derive(Clone, Debug)]
pub(super) struct Client {
    pub(super) config: Arc<ClientConfig>,
    pub(super) generator: Option<WorkloadGenerator>,
    /// What it adds to the shared counter, if the run has one. With 0, it only reads.
    pub(super) counter_amount: Option<u32>,
    /// Counts starts of the workload: an event of an earlier start is stale.
    pub(super) workload_generation: u32,
    pub(super) is_running: bool,
    /// How many operations the workload has invoked.
    pub(super) invoked: u32,
    /// The progress of its client pool, if it has one.
    pub(super) pool: PoolProgress,
    /// The node that it contacts next.
    contact: NodeId,
    /// Where reads go, if they go to a different node than writes.
    reads_at: NodeId,
    /// The node to which the last read was redirected. Once an operation succeeds, reads go to `reads_at` again.
    redirected: Option<NodeId>,
    /// The nodes at which an attempt has failed since the last success.
    failed_nodes: NodeSet,
    /// How many contacts it has chosen: the index of the next draw.
    attempts: u64,
    contact_draws: Stream,
    /// How many backoffs it has drawn: the index of the next draw.
    backoffs: u64,
    backoff_draws: Stream,
    /// The sequence number of the last operation in its session.
    sequence: u32,
    /// The causal context of the last reply for each key.
    pub(super) contexts: SharedMap<Key, Context>,
    pub(super) causal_deps: ReceivedContexts,
    /// The value that it last read or wrote for each key, which its next compare-and-set expects.
    pub(super) last_seen: SharedMap<Key, Option<Value>>,
    pub(super) tally: Tally,
    pub(super) last_outcome: Option<Outcome>,
    /// How the last operation of its script ended.
    pub(super) last_script_outcome: Option<Outcome>,
    pub(super) last_read: Option<Vec<Value>>,
    pub(super) clock: ClientClock,
    pub(super) lock_state: LockState,
    /// While the client is asleep, what it must process when it wakes; `None` while it is awake.
    pub(super) deferred: Option<Vec<Deferred>>,
}

/// A message, event or invocation that is held back until a sleeping client wakes.
#[derive(Clone, Debug)]
pub(super) enum Deferred {
    /// A reply, or a connection reset if `reply` is `None`.
    Message {
        from: Endpoint,
        message: RecordId,
        request: RequestId,
        reply: Option<Reply>,
    },
    Event(Event),
    Invoke {
        operation: Operation,
        contact: Option<NodeId>,
        cause: Option<RecordId>,
    },
}

/// The responses to an attempt that was sent to all nodes, as in Redlock.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct QuorumResponses {
    pub(super) granted: NodeSet,
    pub(super) denied: NodeSet,
    /// The nodes that rejected the request, for example because they are down, or whose connection was reset.
    pub(super) failed: NodeSet,
    /// The token that the granting nodes returned.
    pub(super) token: Option<u64>,
}

/// The causal contexts that a client has received, for protocols whose contexts cover all keys. Contexts are opaque, so
/// the client cannot merge them: if several requests were pending at once, it sends back the contexts of all their
/// replies.
#[derive(Clone, Debug, Default)]
pub(super) struct ReceivedContexts {
    /// How many contexts it has received, which numbers them.
    count: u32,
    contexts: Vec<(u32, Context)>,
}

impl ReceivedContexts {
    /// All contexts, to send with a request, and the number of the last reply that they include.
    pub(super) fn for_request(&self) -> (u32, Context) {
        let all: Vec<&Context> = self.contexts.iter().map(|(_, context)| context).collect();
        let bytes = if all.is_empty() { None } else { postcard::to_vec(&all).ok() };
        (self.count, Context(bytes.map(Into::into)))
    }

    /// Adds the causal context of a reply. It replaces the contexts numbered up to `carried`, which its request had
    /// sent.
    pub(super) fn record_reply(&mut self, carried: u32, context: Context) {
        self.contexts.retain(|(number, _)| *number > carried);
        self.count += 1;
        self.contexts.push((self.count, context));
    }
}

/// How many operations of one client had each outcome.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    pub invoked: u32,
    /// Succeeded.
    pub ok: u32,
    /// Definitely not applied.
    pub failed: u32,
    /// The outcome is unknown to the client.
    pub unknown: u32,
}

/// A pending operation.
#[derive(Clone, Debug)]
pub struct OpenOperation {
    pub id: OpId,
    pub client: ClientId,
    pub operation: Operation,
    pub invoked_at: SimTime,
    /// The latest attempt, from 1.
    pub attempt: u16,
    /// The node that the latest attempt was sent to.
    pub contact: NodeId,
    /// The node that every attempt must go to, if the invocation named one.
    pub(super) pinned: Option<NodeId>,
    pub(super) session: Option<SessionStamp>,
    /// The number of the last reply whose context the first attempt carried, as returned by
    /// `ReceivedContexts::for_request`.
    pub(super) contexts_sent: Option<u32>,
    /// Whether the latest attempt is still waiting for its reply.
    pub(super) is_waiting: bool,
    /// The attempts whose outcome is unknown.
    pub(super) unknown_attempts: Vec<u16>,
    pub(super) last_refusal: Option<Refusal>,
    /// The trace record of the invocation.
    pub(super) record: RecordId,
    pub(super) is_from_workload: bool,
    /// The virtual user's step, if the operation belongs to a client pool.
    pub(super) step: Option<ScriptStep>,
    /// The dropped messages of this operation since the latest attempt began.
    pub(super) drops: Drops,
    /// When it was invoked, on the client's own clock.
    pub(super) invoked_at_local: SimTime,
    /// The responses so far, if each attempt goes to all nodes.
    pub(super) quorum: Option<QuorumResponses>,
}

impl OpenOperation {
    /// The id of the request for this operation's latest attempt.
    pub(super) fn request(&self) -> RequestId {
        RequestId { client: self.client, op: self.id, attempt: self.attempt }
    }
}

/// What observers can see of a client.
#[derive(Clone, Copy, Debug)]
pub struct ClientView<'a> {
    pub config: &'a ClientConfig,
    /// The node that it would contact next.
    pub contact: NodeId,
    /// Whether its workload runs.
    pub is_running: bool,
    pub tally: Tally,
    /// The outcome of the operation that ended last.
    pub last: Option<&'a Outcome>,
    /// What the last successful read returned.
    pub last_read: Option<&'a [Value]>,
    /// The lease on the lock that the client believes it holds.
    pub tenure: Option<&'a HeldLease>,
    pub clock: ClientClock,
    pub is_asleep: bool,
}

impl Client {
    /// The initial state of client `id` in a run with this seed and these numbers of clients and nodes.
    pub(super) fn new(seed: u32, id: ClientId, clients: u8, nodes: u8, config: &ClientConfig) -> Self {
        let stream = |purpose| Stream::new(seed, purpose, StreamId(256 + u32::from(id.0), 0));
        let contact = match config.contact {
            Contact::Pinned(node) | Contact::Near(node) | Contact::ReadsNear(node) => node,
            Contact::Sticky | Contact::Any => NodeId(id.0 % nodes.max(1) + 1),
        };
        let generator = config.workload.clone().map(|workload| WorkloadGenerator::new(seed, id, clients, workload));
        Self {
            config: Arc::new(config.clone()),
            generator,
            counter_amount: None,
            workload_generation: 0,
            is_running: false,
            invoked: 0,
            pool: PoolProgress::default(),
            contact,
            reads_at: contact,
            redirected: None,
            failed_nodes: NodeSet::EMPTY,
            attempts: 0,
            contact_draws: stream(Purpose::Contact),
            backoffs: 0,
            backoff_draws: stream(Purpose::Backoff),
            sequence: 0,
            contexts: SharedMap::default(),
            causal_deps: ReceivedContexts::default(),
            last_seen: SharedMap::default(),
            tally: Tally::default(),
            last_outcome: None,
            last_script_outcome: None,
            last_read: None,
            clock: ClientClock::default(),
            lock_state: LockState::default(),
            deferred: None,
        }
    }

    /// A read-only view of the client's state, for display and checks.
    pub(super) fn view(&self) -> ClientView<'_> {
        ClientView {
            config: &self.config,
            contact: if self.routes_reads_separately() { self.reads_at } else { self.contact },
            is_running: self.is_running,
            tally: self.tally,
            last: self.last_outcome.as_ref(),
            last_read: self.last_read.as_deref(),
            tenure: self.lock_state.lease.as_ref(),
            clock: self.clock,
            is_asleep: self.deferred.is_some(),
        }
    }

    /// Chooses the node for the next attempt, out of `nodes`.
    pub(super) fn choose_contact(&mut self, nodes: u8, is_read: bool) -> NodeId {
        let n = self.attempts;
        self.attempts += 1;
        match self.config.contact {
            Contact::ReadsNear(_) if is_read => self.redirected.unwrap_or(self.reads_at),
            Contact::Sticky | Contact::Near(_) | Contact::ReadsNear(_) | Contact::Pinned(_) => self.contact,
            Contact::Any => NodeId(range(self.contact_draws.at(n), 1, u64::from(nodes)) as u8),
        }
    }

    /// Chooses another node after a failed attempt: the one that the hint names, or the next node. With
    /// [`Contact::Near`] and no hint, it is the nearest node that hasn't failed since the last success. A client that
    /// is pinned, or that picks its nodes at random, is not affected.
    pub(super) fn fail_over(&mut self, failed: NodeId, hint: Option<NodeId>, nodes: u8, is_read: bool) {
        let is_separate_read = is_read && self.routes_reads_separately();
        if is_separate_read {
            self.redirected = hint;
        }
        let next = match (self.config.contact, hint) {
            (Contact::Pinned(_) | Contact::Any, _) => return,
            (_, Some(_)) if is_separate_read => return,
            (_, Some(leader)) => leader,
            (Contact::Sticky, None) => NodeId(failed.0 % nodes + 1),
            (Contact::Near(first) | Contact::ReadsNear(first), None) => {
                self.failed_nodes.insert(failed);
                let next = nodes_by_distance(first, nodes).find(|node| !self.failed_nodes.contains(*node));
                next.unwrap_or_else(|| {
                    self.failed_nodes = NodeSet::EMPTY;
                    first
                })
            }
        };
        *if is_separate_read { &mut self.reads_at } else { &mut self.contact } = next;
    }

    /// The node to contact in place of `wanted` if that isn't among the `healthy` ones: the nearest that is, preferably
    /// one that hasn't failed since the last success.
    pub(super) fn healthy_contact(&mut self, wanted: NodeId, healthy: NodeSet, nodes: u8, is_read: bool) -> NodeId {
        let home = match self.config.contact {
            _ if healthy.contains(wanted) => return wanted,
            Contact::Pinned(_) => return wanted,
            Contact::Near(home) | Contact::ReadsNear(home) => home,
            Contact::Sticky | Contact::Any => wanted,
        };
        let nearest = |among: NodeSet| nodes_by_distance(home, nodes).find(|node| among.contains(*node));
        let Some(next) = nearest(healthy.difference(self.failed_nodes)).or_else(|| nearest(healthy)) else {
            return wanted;
        };
        if is_read && self.routes_reads_separately() {
            self.redirected = Some(next);
        } else {
            self.contact = next;
        }
        next
    }

    /// Whether its reads may go to a different node than its writes.
    fn routes_reads_separately(&self) -> bool {
        matches!(self.config.contact, Contact::ReadsNear(_))
    }

    /// Called after a successful reply: forgets which nodes failed, since they may be back, and ends a read redirect.
    pub(super) fn on_success(&mut self) {
        self.failed_nodes = NodeSet::EMPTY;
        self.redirected = None;
    }

    /// Draws the backoff before an attempt (2 is the first retry).
    pub(super) fn draw_backoff(&mut self, attempt: u16) -> SimDuration {
        let n = self.backoffs;
        self.backoffs += 1;
        self.config.retry.jittered_backoff(attempt, self.backoff_draws.at(n))
    }

    /// Numbers a new operation in the client's session. `oldest_open` is the number of the oldest operation that is
    /// still pending.
    pub(super) fn next_stamp(&mut self, client: ClientId, oldest_open: Option<u32>) -> SessionStamp {
        self.sequence += 1;
        let outstanding_from = oldest_open.unwrap_or(self.sequence);
        SessionStamp { client, sequence: self.sequence, outstanding_from }
    }
}

/// All nodes, starting with `first` and then by distance: the next one, the one before it, the next but one.
fn nodes_by_distance(first: NodeId, nodes: u8) -> impl Iterator<Item = NodeId> {
    let place = move |step: u8| {
        let by = step.div_ceil(2) % nodes;
        let forward = if step % 2 == 1 { by } else { nodes - by };
        NodeId((first.0 - 1 + forward) % nodes + 1)
    };
    (0..nodes).map(place)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_go_to_the_nearest_replica_and_writes_follow_redirects() {
        let config = ClientConfig { contact: Contact::ReadsNear(NodeId(3)), ..ClientConfig::default() };
        let mut client = Client::new(1, ClientId(0), 1, 5, &config);
        assert_eq!(client.choose_contact(5, false), NodeId(3));
        client.fail_over(NodeId(3), Some(NodeId(1)), 5, false);
        assert_eq!([true, false].map(|is_read| client.choose_contact(5, is_read)), [NodeId(3), NodeId(1)]);
        client.fail_over(NodeId(3), Some(NodeId(1)), 5, true);
        assert_eq!(client.choose_contact(5, true), NodeId(1), "this read was redirected");
        client.on_success();
        assert_eq!(client.choose_contact(5, true), NodeId(3), "the next one tries the nearest again");
        client.fail_over(NodeId(3), None, 5, true);
        assert_eq!(client.choose_contact(5, true), NodeId(4), "the nearest does not answer");
    }

    #[test]
    fn the_nearest_come_first() {
        let all = |first, nodes| nodes_by_distance(NodeId(first), nodes).map(|node| node.0).collect::<Vec<u8>>();
        assert_eq!(all(4, 5), [4, 5, 3, 1, 2]);
        assert_eq!(all(1, 4), [1, 2, 4, 3]);
        assert_eq!(all(1, 1), [1]);
    }
}
