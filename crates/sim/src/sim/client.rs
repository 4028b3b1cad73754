//! Clients: what each one remembers, and its pending operations. A client learns only from replies and from its own
//! timeouts.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::config::{ClientConfig, Contact, Jitter};
use super::holder::{Locking, OwnClock, Tenure};
use super::queue::Event;
use super::waits::Drops;
use super::workload::{Generator, Line, Step};
use crate::base::{
    ClientId, Endpoint, NodeId, NodeSet, OpId, Place, Purpose, RecordId, RequestId, SharedMap, SimDuration, SimTime,
    Stream, range,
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
    /// Every attempt was definitely not applied. This is the refusal of the last one.
    Failed(Refusal),
    /// Some attempt may have been applied, or may still be applied.
    Unknown,
}

/// The state of a client.
#[derive(Clone, Debug)]
pub(super) struct Client {
    pub(super) config: Arc<ClientConfig>,
    pub(super) generator: Option<Generator>,
    /// Counts starts of the workload: an event of an earlier start is stale.
    pub(super) run: u32,
    pub(super) is_running: bool,
    /// How many operations the workload has invoked.
    pub(super) invoked: u32,
    pub(super) line: Line,
    contact: NodeId,
    /// Where reads go, if they go to another node than writes.
    reads_at: NodeId,
    /// The node to which the last read was redirected. Once that read is answered, reads go to `reads_at` again.
    redirected: Option<NodeId>,
    /// The nodes that have failed the client since the last answer.
    shunned: NodeSet,
    attempts: u64,
    contact_draws: Stream,
    backoffs: u64,
    backoff_draws: Stream,
    sequence: u32,
    pub(super) contexts: SharedMap<Key, Context>,
    pub(super) past: Told,
    pub(super) seen: SharedMap<Key, Option<Value>>,
    pub(super) tally: Tally,
    pub(super) last: Option<Outcome>,
    /// How the last operation of its errand ended.
    pub(super) own: Option<Outcome>,
    pub(super) last_read: Option<Vec<Value>>,
    pub(super) clock: OwnClock,
    pub(super) locking: Locking,
    /// What it has missed so far, while it sleeps.
    pub(super) missed: Option<Vec<Missed>>,
}

/// What waits for a client to wake.
#[derive(Clone, Debug)]
pub(super) enum Missed {
    /// A reply, or without one, a broken connection.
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

/// The answers to an attempt that went to all servers.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Poll {
    pub(super) yes: NodeSet,
    pub(super) no: NodeSet,
    /// Those that are down, or answer nothing yet.
    pub(super) failed: NodeSet,
    /// The token of those that said yes.
    pub(super) token: Option<u64>,
}

/// The causal contexts that a client has received, for protocols whose contexts cover all keys. Contexts are opaque, so
/// the client cannot merge them: if several requests were pending at once, it sends back the contexts of all their
/// replies.
#[derive(Clone, Debug, Default)]
pub(super) struct Told {
    count: u32,
    contexts: Vec<(u32, Context)>,
}

impl Told {
    /// All contexts, to send with a request, and the number of the last reply that they include.
    pub(super) fn carried(&self) -> (u32, Context) {
        let all: Vec<&Context> = self.contexts.iter().map(|(_, context)| context).collect();
        let bytes = if all.is_empty() { None } else { postcard::to_allocvec(&all).ok() };
        (self.count, Context(bytes.map(Into::into)))
    }

    /// Adds the context of a reply. It covers everything that its request carried, and replaces that.
    pub(super) fn answered(&mut self, carried: u32, context: Context) {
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
    pub(super) pinned: Option<NodeId>,
    pub(super) session: Option<SessionStamp>,
    /// Which replies' contexts the first attempt carried, as returned by `Told::carried`.
    pub(super) carried: Option<u32>,
    pub(super) is_waiting: bool,
    /// The attempts whose outcome is unknown.
    pub(super) unknown: Vec<u16>,
    pub(super) last_refusal: Option<Refusal>,
    pub(super) record: RecordId,
    pub(super) is_from_workload: bool,
    /// Whose step it is, if it is one of a crowd.
    pub(super) step: Option<Step>,
    pub(super) drops: Drops,
    /// When it was invoked, on the client's own clock.
    pub(super) asked_at: SimTime,
    pub(super) poll: Option<Poll>,
}

impl OpenOperation {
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
    /// The lock that it believes that it holds.
    pub tenure: Option<&'a Tenure>,
    pub clock: OwnClock,
    pub is_asleep: bool,
}

impl Client {
    pub(super) fn new(seed: u32, id: ClientId, clients: u8, nodes: u8, config: &ClientConfig) -> Self {
        let stream = |purpose| Stream::new(seed, purpose, Place(256 + u32::from(id.0), 0));
        let contact = match config.contact {
            Contact::Pinned(node) | Contact::Near(node) | Contact::ReadsNear(node) => node,
            Contact::Sticky | Contact::Any => NodeId(id.0 % nodes.max(1) + 1),
        };
        let generator = config.workload.clone().map(|workload| Generator::new(seed, id, clients, workload));
        Self {
            config: Arc::new(config.clone()),
            generator,
            run: 0,
            is_running: false,
            invoked: 0,
            line: Line::default(),
            contact,
            reads_at: contact,
            redirected: None,
            shunned: NodeSet::EMPTY,
            attempts: 0,
            contact_draws: stream(Purpose::Contact),
            backoffs: 0,
            backoff_draws: stream(Purpose::Backoff),
            sequence: 0,
            contexts: SharedMap::default(),
            past: Told::default(),
            seen: SharedMap::default(),
            tally: Tally::default(),
            last: None,
            own: None,
            last_read: None,
            clock: OwnClock::default(),
            locking: Locking::default(),
            missed: None,
        }
    }

    pub(super) fn view(&self) -> ClientView<'_> {
        ClientView {
            config: &self.config,
            contact: if self.parts_reads() { self.reads_at } else { self.contact },
            is_running: self.is_running,
            tally: self.tally,
            last: self.last.as_ref(),
            last_read: self.last_read.as_deref(),
            tenure: self.locking.tenure.as_ref(),
            clock: self.clock,
            is_asleep: self.missed.is_some(),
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
    /// [`Contact::Near`] and no hint, it is the nearest node that has not failed the client since the last answer. A
    /// client that is pinned, or that draws its nodes, is not affected.
    pub(super) fn move_on(&mut self, failed: NodeId, hint: Option<NodeId>, nodes: u8, is_read: bool) {
        let is_apart = is_read && self.parts_reads();
        if is_apart {
            self.redirected = hint;
        }
        let next = match (self.config.contact, hint) {
            (Contact::Pinned(_) | Contact::Any, _) => return,
            (_, Some(_)) if is_apart => return,
            (_, Some(leader)) => leader,
            (Contact::Sticky, None) => NodeId(failed.0 % nodes + 1),
            (Contact::Near(first) | Contact::ReadsNear(first), None) => {
                self.shunned.insert(failed);
                let next = around(first, nodes).find(|node| !self.shunned.contains(*node));
                next.unwrap_or_else(|| {
                    self.shunned = NodeSet::EMPTY;
                    first
                })
            }
        };
        *if is_apart { &mut self.reads_at } else { &mut self.contact } = next;
    }

    /// Whether its reads may go to another node than its writes.
    fn parts_reads(&self) -> bool {
        matches!(self.config.contact, Contact::ReadsNear(_))
    }

    /// A node has answered: the others may be back as well.
    pub(super) fn is_answered(&mut self) {
        self.shunned = NodeSet::EMPTY;
        self.redirected = None;
    }

    /// Draws the backoff before an attempt (2 is the first retry).
    pub(super) fn draw_backoff(&mut self, attempt: u16) -> SimDuration {
        let n = self.backoffs;
        self.backoffs += 1;
        let longest = self.config.retry.backoff_before(attempt).0;
        let shortest = match self.config.retry.jitter {
            Jitter::None => longest,
            Jitter::Equal => longest / 2,
            Jitter::Full => 0,
        };
        SimDuration(range(self.backoff_draws.at(n), shortest, longest))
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
fn around(first: NodeId, nodes: u8) -> impl Iterator<Item = NodeId> {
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
    fn reads_go_to_the_nearest_copy_and_writes_to_whoever_takes_them() {
        let config = ClientConfig { contact: Contact::ReadsNear(NodeId(3)), ..ClientConfig::default() };
        let mut client = Client::new(1, ClientId(0), 1, 5, &config);
        assert_eq!(client.choose_contact(5, false), NodeId(3));
        client.move_on(NodeId(3), Some(NodeId(1)), 5, false);
        assert_eq!([true, false].map(|is_read| client.choose_contact(5, is_read)), [NodeId(3), NodeId(1)]);
        client.move_on(NodeId(3), Some(NodeId(1)), 5, true);
        assert_eq!(client.choose_contact(5, true), NodeId(1), "this read was redirected");
        client.is_answered();
        assert_eq!(client.choose_contact(5, true), NodeId(3), "the next one tries the nearest again");
        client.move_on(NodeId(3), None, 5, true);
        assert_eq!(client.choose_contact(5, true), NodeId(4), "the nearest does not answer");
    }

    #[test]
    fn the_nearest_come_first() {
        let all = |first, nodes| around(NodeId(first), nodes).map(|node| node.0).collect::<Vec<u8>>();
        assert_eq!(all(4, 5), [4, 5, 3, 1, 2]);
        assert_eq!(all(1, 4), [1, 2, 4, 3]);
        assert_eq!(all(1, 1), [1]);
    }
}
