//! What a chronicle lists: messages with their ends, operations, roles, terms, faults, losses, commits. Plain values in the
//! order of their records. Knows neither how they are derived nor how they are drawn.

use std::sync::Arc;

use netsplit_protocols::leaderless::{self, node::Way};
use netsplit_sim::base::{ClientId, Endpoint, NodeId, NodeSet, OpId, RecordId, RequestId, SimDuration, SimTime};
use netsplit_sim::data::MergeNote;
use netsplit_sim::protocol::{Key, Operation};
use netsplit_sim::sim::{AttemptEnd, DropReason, Outcome, Site};

use super::kinds::MessageKind;

/// A record and its time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Stamp {
    pub record: RecordId,
    pub at: SimTime,
}

/// One message or one duplicate of it, from its sending to its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Crossing {
    /// The record of its sending or duplication, which identifies it.
    pub message: RecordId,
    pub from: Endpoint,
    pub to: Endpoint,
    pub kind: MessageKind,
    /// Whether it was sent on behalf of a client, an election or a repair.
    pub is_sent_as_foreground: bool,
    /// Set if a routine message turned out to bring news: the record that followed from it.
    pub news: Option<Stamp>,
    pub sent_at: SimTime,
    /// How it arrived or was dropped; none while it is in flight.
    pub end: Option<CrossingEnd>,
    /// What became of a message that was held: it was handled, or dropped with its receiver.
    pub released: Option<CrossingEnd>,
    /// Its size.
    pub bytes: u32,
    /// The client's attempt that it belongs to, if any.
    pub request: Option<RequestId>,
    /// The change that it brings, if it brings one.
    pub brings: Option<OpId>,
    /// Whether it refuses a vote, or entries.
    pub is_refusal: bool,
    /// The record that led to its sending; for a duplicate, the original.
    pub cause: Option<RecordId>,
}

impl Crossing {
    /// Whether it belongs to a client's operation, an election or a repair. All others are background, such as heartbeats.
    #[must_use]
    pub fn is_foreground(&self) -> bool {
        self.is_sent_as_foreground || self.news.is_some()
    }
}

/// The end of a message's flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CrossingEnd {
    /// The record that shows it.
    pub record: RecordId,
    pub at: SimTime,
    pub how: Ending,
}

/// How a message ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// It was handled.
    Delivered,
    /// It arrived, and waits for a receiver that is frozen or busy.
    Held,
    /// It was dropped on the way or at its receiver.
    Dropped(DropReason),
}

/// One client operation from its invocation to its outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OperationBar {
    pub op: OpId,
    pub client: ClientId,
    pub operation: Operation,
    /// The record of its invocation.
    pub record: RecordId,
    pub invoked_at: SimTime,
    /// Its attempts, oldest first.
    pub attempts: Vec<Attempt>,
    /// Its outcome for the client; none while it is pending.
    pub ended: Option<(Stamp, Outcome)>,
    /// When its log entry was first known to be committed.
    pub committed: Option<Stamp>,
}

impl OperationBar {
    /// Whether its client was told ok.
    #[must_use]
    pub fn is_acknowledged(&self) -> bool {
        matches!(self.ended, Some((_, Outcome::Ok { .. })))
    }
}

/// A merge decision: versions came to a leaderless replica, and something had to be decided.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Merge {
    pub when: Stamp,
    /// The replica.
    pub node: NodeId,
    /// The sender of the versions.
    pub from: NodeId,
    pub way: Way,
    pub key: Key,
    /// The decisions.
    pub notes: Arc<[MergeNote<leaderless::node::Content>]>,
    /// Operations that it discards or undoes although they had not been seen. Their clients may be told ok before or after.
    pub undoes: Vec<OpId>,
    /// How long the message that brought the versions was in flight.
    pub flight: SimDuration,
}

/// Enough replicas had a write on disk, and its client was told ok.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Confirmed {
    pub when: Stamp,
    pub key: Key,
    pub acked: NodeSet,
}

/// One attempt at an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// The contacted node.
    pub to: NodeId,
    pub made: Stamp,
    /// How it ended for the client; none while it is pending.
    pub ended: Option<(Stamp, AttemptEnd)>,
}

/// The role that a node believes it has, other than follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Standing {
    /// It asks for pre-votes.
    PreCandidate,
    /// It stands for election.
    Candidate,
    /// It leads, or believes so.
    Leader,
}

/// A period in which a node believed itself to be leader or candidate. For a leader that is cut off, it goes on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reign {
    pub node: NodeId,
    /// The term; for a pre-candidate, the one that it would lead.
    pub term: u64,
    pub standing: Standing,
    pub from: Stamp,
    /// The end; none while it lasts.
    pub until: Option<Stamp>,
}

/// A node enters a term. After a restart, the term is only known from the node's first message or note.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TermChange {
    pub node: NodeId,
    pub term: u64,
    pub from: Stamp,
}

/// A fault for as long as it lasts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outage {
    pub what: Broken,
    /// The record that began it: a command, a flap, or the stop of a process.
    pub from: Stamp,
    /// The record that ended it; none while it lasts.
    pub until: Option<Stamp>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Broken {
    /// A process is down.
    Down(NodeId),
    /// A process is paused.
    Paused(NodeId),
    /// No message passes in this direction: the link is cut, or flapping and down.
    Link { from: Endpoint, to: Endpoint },
    /// A partition command, in effect until all its cuts are healed or another partition replaces it.
    Partition(Arc<[Vec<Endpoint>]>),
}

/// One entry of a log, as far as the trace shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    pub index: u64,
    pub term: u64,
    pub content: Content,
    /// The client's attempt that brought it.
    pub request: Option<RequestId>,
}

/// What an entry holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Content {
    /// A no-op that opens a leader's term.
    Opening,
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
    Expiry(ClientId),
    /// Letters typed at a server.
    Letters {
        /// The server.
        by: NodeId,
        /// How many letters were inserted.
        typed: u64,
        /// How many were deleted.
        struck: u64,
    },
}

/// Entries dropped from a node's log: overwritten by those of its leader, or lost in a crash. The latter are listed only if
/// an acknowledged write is lost with them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loss {
    /// Whether a crash or an erased disk lost them. Otherwise they were overwritten.
    pub by_crash: bool,
    pub when: Stamp,
    pub node: NodeId,
    /// The dropped entries, in the order of the log.
    pub cells: Vec<LostCell>,
}

/// One dropped entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostCell {
    pub cell: Arc<Cell>,
    /// Whether its client had been told ok.
    pub was_acknowledged: bool,
    /// Whether no log holds it any more, nor another committed entry of the same operation.
    pub is_gone: bool,
}

impl LostCell {
    /// Whether an acknowledged write is lost.
    #[must_use]
    pub fn is_broken_promise(&self) -> bool {
        self.was_acknowledged && self.is_gone
    }
}

/// An index is committed for the first time in the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Commit {
    /// When a node first knew it to be committed.
    pub when: Stamp,
    pub node: NodeId,
    pub index: u64,
    pub term: u64,
    /// The client's attempt that brought the entry.
    pub request: Option<RequestId>,
}

/// Where nodes and clients are on the map from a moment on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Whereabouts {
    pub from: Stamp,
    pub sites: Arc<[(Endpoint, Site)]>,
}

/// A membership takes effect, in the configuration of the leader of the latest term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Membership {
    pub from: Stamp,
    pub voters: NodeSet,
    /// Nodes that receive the log and have no vote.
    pub learners: NodeSet,
}
