//! The rows of the trace index's tables: messages, operations, roles, terms, faults, lost entries and commits. These
//! are plain values, independent of how they are derived and drawn.

use std::sync::Arc;

use netsplit_protocols::raft::node::Proposal;
use netsplit_sim::base::{ClientId, Endpoint, NodeId, NodeSet, OpId, RecordId, RequestId, SimTime};
use netsplit_sim::protocol::Operation;
use netsplit_sim::sim::{AttemptEnd, DropReason, Outcome, Site};

use super::kinds::MessageKind;
use super::purposes::ArrivalEffect;

/// A point in the trace: a record and its simulated time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TracePoint {
    pub record: RecordId,
    pub at: SimTime,
}

/// The lifetime of one message, or of one duplicate, from sending to delivery or loss.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageSpan {
    /// The record of its sending or duplication, which identifies it.
    pub message: RecordId,
    pub from: Endpoint,
    pub to: Endpoint,
    pub kind: MessageKind,
    /// Whether it was sent on behalf of a client, an election or a repair.
    pub is_sent_as_foreground: bool,
    /// Set if a background message turned out to have an effect: the record of that effect.
    pub promoted_at: Option<TracePoint>,
    pub sent_at: SimTime,
    /// How it arrived or was dropped; `None` while it is in flight.
    pub end: Option<MessageEnd>,
    /// What happened to a queued message in the end: it was handled, or dropped when its receiver stopped.
    pub dequeued: Option<MessageEnd>,
    /// Its size.
    pub bytes: u32,
    /// The client's attempt that it belongs to, if any.
    pub request: Option<RequestId>,
    /// The client's write that it carries, if any.
    pub carried_write: Option<OpId>,
    /// How many writes of clients it carries.
    pub write_count: u8,
    /// The client's operation for which it was sent, if any.
    pub serves: Option<OpId>,
    pub effect: ArrivalEffect,
    /// Whether it rejects a vote request or an append.
    pub is_rejection: bool,
    /// The record that led to its sending; for a duplicate, the original.
    pub cause: Option<RecordId>,
}

impl MessageSpan {
    /// Whether it belongs to a client's operation, an election or a repair. All others are background, such as heartbeats.
    #[must_use]
    pub fn is_foreground(&self) -> bool {
        self.is_sent_as_foreground || self.promoted_at.is_some()
    }
}

/// When and how a message stopped being in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageEnd {
    /// The record that shows it.
    pub record: RecordId,
    pub at: SimTime,
    pub how: MessageOutcome,
}

/// Whether a message was delivered, queued or dropped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageOutcome {
    /// The receiver handled the message.
    Delivered,
    /// The message arrived, and waits in the inbox of a paused or busy receiver.
    Queued,
    /// It was dropped on the way or at its receiver.
    Dropped(DropReason),
}

/// One client operation from its invocation to its outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OperationSpan {
    pub op: OpId,
    pub client: ClientId,
    pub operation: Operation,
    /// The record of its invocation.
    pub record: RecordId,
    pub invoked_at: SimTime,
    /// Whether a command invoked it, made by hand or scheduled by a scenario. Otherwise it is automatic traffic.
    pub is_scheduled: bool,
    /// Whether it proposes a value for a key that can only be set once.
    pub is_proposal: bool,
    /// Its attempts, oldest first.
    pub attempts: Vec<Attempt>,
    /// When it ended for the client, and its outcome; `None` while it is pending.
    pub ended: Option<(TracePoint, Outcome)>,
    /// When its log entry was first known to be committed.
    pub committed: Option<TracePoint>,
    /// Whether its outcome is unknown without a timeout: its node crashed, or the leader changed.
    pub is_interrupted: bool,
}

impl OperationSpan {
    /// Whether the operation was acknowledged to its client as successful.
    #[must_use]
    pub fn is_acknowledged(&self) -> bool {
        matches!(self.ended, Some((_, Outcome::Ok { .. })))
    }
}

/// One attempt by a client at an operation: the node that it contacted, when, and how it ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// The contacted node.
    pub to: NodeId,
    pub started: TracePoint,
    /// How it ended for the client; `None` while it is pending.
    pub ended: Option<(TracePoint, AttemptEnd)>,
}

/// The role that a node believes it has, other than follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LeadershipRole {
    /// It asks for pre-votes.
    PreCandidate,
    /// It stands for election.
    Candidate,
    /// It believes that it is the leader.
    Leader,
}

/// A period in which a node believed itself to be leader, candidate or pre-candidate. It continues while a stale leader
/// is partitioned away.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeadershipSpan {
    pub node: NodeId,
    /// The term; for a pre-candidate, the one that it would lead.
    pub term: u64,
    pub role: LeadershipRole,
    pub from: TracePoint,
    /// The end; `None` while the span is open.
    pub until: Option<TracePoint>,
}

/// A node enters a term. After a restart, the term is only known from the node's first message or note.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TermChange {
    pub node: NodeId,
    pub term: u64,
    pub from: TracePoint,
}

/// A fault and the period for which it lasts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outage {
    pub fault: OutageKind,
    /// The record that began it: a command, a flap, or the stop of a process.
    pub from: TracePoint,
    /// The record that ended it; `None` while it lasts.
    pub until: Option<TracePoint>,
    /// Whether it is the time before a node's late start.
    pub is_late_start: bool,
}

/// The kind of fault behind an outage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OutageKind {
    /// A process is down.
    Down(NodeId),
    /// A process is paused.
    Paused(NodeId),
    /// No message passes in this direction: the link is cut, or flapping and down.
    Link { from: Endpoint, to: Endpoint },
    /// A partition command, in effect until all its cuts are healed or another partition replaces it.
    Partition(Arc<[Vec<Endpoint>]>),
}

/// A log entry, reconstructed from the trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TracedEntry {
    pub index: u64,
    pub term: u64,
    pub content: TracedCommand,
    /// The client request that proposed it.
    pub request: Option<RequestId>,
}

impl TracedEntry {
    /// The entry with a client's request, or else a no-op.
    #[must_use]
    pub fn new(index: u64, term: u64, proposal: Option<&Proposal>) -> Self {
        let content = proposal.map_or(TracedCommand::Noop, |it| TracedCommand::Operation(it.operation.clone()));
        Self { index, term, content, request: proposal.map(|it| it.request) }
    }

    pub(crate) fn hole(index: u64) -> Self {
        Self { index, term: 0, content: TracedCommand::Hole, request: None }
    }
}

/// The command in a log entry, in protocol-independent terms.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TracedCommand {
    /// A no-op that opens a leader's term.
    Noop,
    /// Nothing: the node has a later entry, but none at this index.
    Hole,
    /// A client's operation.
    Operation(Operation),
    /// A new membership.
    Membership {
        /// Nodes that vote.
        voters: NodeSet,
        /// Nodes that receive the log and have no vote.
        learners: NodeSet,
    },
    /// The end of a client's lease.
    LeaseExpiry(ClientId),
    /// An edit of the collaborative text.
    TextEdit {
        /// The node at which the edit was typed.
        by: NodeId,
        /// The number of characters inserted.
        typed: u64,
        /// The number of characters deleted.
        deleted: u64,
    },
}

/// Entries dropped from a node's log: overwritten by those of its leader, or lost in a crash. The latter are listed only if
/// an acknowledged write is lost with them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogLoss {
    /// Whether a crash or an erased disk lost them. Otherwise they were overwritten.
    pub by_crash: bool,
    pub when: TracePoint,
    pub node: NodeId,
    /// The dropped entries, in the order of the log.
    pub entries: Vec<LostEntry>,
}

/// A log entry that a node dropped, with whether it was acknowledged and whether it survives elsewhere.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostEntry {
    pub entry: Arc<TracedEntry>,
    /// Whether its operation had been acknowledged to the client.
    pub was_acknowledged: bool,
    /// Whether no log holds this entry any more, or any other committed entry for the same operation.
    pub is_gone: bool,
}

impl LostEntry {
    /// Whether an acknowledged write is lost.
    #[must_use]
    pub fn is_lost_acked_write(&self) -> bool {
        self.was_acknowledged && self.is_gone
    }
}

/// The first time in the run that a log index is committed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Commit {
    /// When a node first knew it to be committed.
    pub when: TracePoint,
    pub node: NodeId,
    pub index: u64,
    pub term: u64,
    /// The client request that proposed the entry.
    pub request: Option<RequestId>,
    /// Whether it has no effect, because it repeats an earlier entry or its client had given up on it.
    pub is_skipped: bool,
}

/// Where nodes and clients are on the map from a moment on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Locations {
    pub from: TracePoint,
    pub sites: Arc<[(Endpoint, Site)]>,
}

/// A membership that takes effect at a point in the trace, according to the leader of the latest term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MembershipChange {
    pub from: TracePoint,
    pub voters: NodeSet,
    /// Nodes that receive the log and have no vote.
    pub learners: NodeSet,
}
