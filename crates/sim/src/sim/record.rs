//! Trace records: everything that happens, typed, each with its cause. How they are worded, drawn and paced is up to
//! the views.

use serde::{Deserialize, Serialize};

use super::client::{AttemptEnd, Outcome};
use super::command::Command;
use super::world::Halt;
use crate::base::{
    ClientId, Endpoint, Moment, NodeId, NodeSet, OpId, PersistToken, RecordId, RequestId, TimerId, WaitId,
};
use crate::protocol::{Operation, Reply, Request};
use crate::words;

/// One entry of the trace, the log of all that happens in a run. `B` is the type of message payloads, and `N` that of
/// the decisions that nodes log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record<B, N> {
    pub id: RecordId,
    /// The record that led to it, if there is one.
    pub cause: Option<RecordId>,
    pub moment: Moment,
    pub kind: Kind<B, N>,
}

/// What a simulated message carries: a protocol message `M` between nodes, a client's request, or the response to one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Payload<M> {
    Node(M),
    /// A client's attempt.
    Request(Box<Request>),
    /// A node's reply to an attempt.
    Reply {
        /// The attempt that this replies to.
        request: RequestId,
        reply: Reply,
    },
    /// The receiver's process was gone when the attempt arrived: the connection broke, and the outcome is unknown.
    Reset {
        /// The attempt.
        request: RequestId,
    },
}

words! {
    /// Why a message did not arrive.
    DropReason {
        /// It was cut before the message was sent, or while it was on its way.
        Cut = "cut", "The link was cut.";
        Lost = "lost", "The link lost it.";
        Down = "down", "The receiver's process was down.";
        Full = "full", "Too many inputs waited there.";
    }
}

/// What a trace record says happened.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Kind<B, N> {
    /// A command was applied.
    Command(Command),
    /// A process started.
    Started {
        node: NodeId,
        /// How often the process has been started by now.
        incarnation: u32,
    },
    /// A process stopped.
    Stopped {
        node: NodeId,
        /// How many writes were lost, since the disk had not made them durable.
        lost_writes: u32,
    },
    /// A message was sent. This record identifies it.
    Sent {
        from: Endpoint,
        to: Endpoint,
        /// What it carries.
        payload: B,
    },
    /// A link duplicated a message. This record identifies the copy; the cause identifies the original.
    Duplicated {
        /// The sender of the original.
        from: Endpoint,
        to: Endpoint,
    },
    /// A message was dropped; the cause identifies it.
    Dropped {
        /// The sender.
        from: Endpoint,
        to: Endpoint,
        why: DropReason,
    },
    /// A message arrived and was queued, since the receiver is paused or busy; the cause identifies it.
    Held {
        /// The sender.
        from: Endpoint,
        /// The node that queued it, or the client that is asleep.
        to: Endpoint,
    },
    /// A message is processed; the cause identifies it.
    Delivered {
        /// The sender.
        from: Endpoint,
        /// The receiver.
        to: Endpoint,
    },
    /// A timer expired.
    TimerFired { node: NodeId, timer: TimerId },
    /// A node issued a disk write.
    Persisting {
        node: NodeId,
        /// Which write.
        token: PersistToken,
    },
    /// The disk has reported a write as durable, and the node knows it; the cause is the record of the write.
    Persisted {
        node: NodeId,
        /// Which write.
        token: PersistToken,
    },
    /// A node logged a decision.
    Note { node: NodeId, note: N },
    /// A node started to wait for other nodes.
    Awaits {
        node: NodeId,
        wait: WaitId,
        /// The client's attempt that is waiting, if there is one.
        request: Option<RequestId>,
        members: NodeSet,
        /// How many of them must respond.
        need: u8,
    },
    /// A wait is over; the cause is the record of its start.
    Settled { node: NodeId, wait: WaitId },
    /// Explains a timeout: which nodes have not responded, and which messages between them and the waiting party were
    /// dropped.
    WaitingFor {
        /// The client or node that waits.
        party: Endpoint,
        /// The nodes that have not responded.
        members: NodeSet,
        /// The records of the latest dropped messages, oldest first.
        drops: Vec<RecordId>,
    },
    /// A client invoked an operation.
    Invoked {
        /// Which operation.
        op: OpId,
        client: ClientId,
        operation: Operation,
    },
    /// A client made an attempt.
    Attempted {
        request: RequestId,
        /// The node that was contacted.
        to: NodeId,
    },
    /// An attempt ended, as seen by the client.
    AttemptEnded {
        /// Which attempt.
        request: RequestId,
        end: AttemptEnd,
    },
    /// An operation ended, as seen by the client.
    Ended {
        /// Which operation.
        op: OpId,
        outcome: Outcome,
    },
    /// A flapping link went up or down.
    Flapped {
        from: Endpoint,
        to: Endpoint,
        /// Whether messages pass now.
        is_up: bool,
    },
    /// The run reached a limit and was halted.
    Halted(Halt),
    /// A client noticed, by its own clock, that its lease on a lock has expired.
    LeaseOver { client: ClientId },
}

/// Where a trace record's event happened: at a node or client, on a link, or in a client operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Location {
    /// Nowhere in particular.
    World,
    /// At a node or client.
    At(Endpoint),
    /// On a directed link.
    Link(Endpoint, Endpoint),
    /// At an operation; its client is in the record of its invocation.
    Operation(OpId),
}

impl<B, N> Kind<B, N> {
    /// Where the recorded event happened: at a node or client, on a link, or in a client operation.
    pub fn location(&self) -> Location {
        match self {
            Self::Command(_) | Self::Halted(_) => Location::World,
            Self::Started { node, .. }
            | Self::Stopped { node, .. }
            | Self::TimerFired { node, .. }
            | Self::Persisting { node, .. }
            | Self::Persisted { node, .. }
            | Self::Note { node, .. }
            | Self::Awaits { node, .. }
            | Self::Settled { node, .. } => Location::At((*node).into()),
            Self::Sent { from, to, .. }
            | Self::Duplicated { from, to }
            | Self::Dropped { from, to, .. }
            | Self::Flapped { from, to, .. } => Location::Link(*from, *to),
            Self::Held { to, .. } | Self::Delivered { to, .. } => Location::At(*to),
            Self::WaitingFor { party, .. } => Location::At(*party),
            Self::Invoked { client, .. } | Self::LeaseOver { client } => Location::At((*client).into()),
            Self::Attempted { request, .. } | Self::AttemptEnded { request, .. } => Location::Operation(request.op),
            Self::Ended { op, .. } => Location::Operation(*op),
        }
    }
}

impl<B, N> Record<B, N> {
    /// The same record without the content of a message or a note, so that its type doesn't depend on the protocol.
    #[doc(hidden)]
    pub fn without_protocol_data(self) -> Record<(), ()> {
        let kind = match self.kind {
            Kind::Command(command) => Kind::Command(command),
            Kind::Started { node, incarnation } => Kind::Started { node, incarnation },
            Kind::Stopped { node, lost_writes } => Kind::Stopped { node, lost_writes },
            Kind::Sent { from, to, .. } => Kind::Sent { from, to, payload: () },
            Kind::Duplicated { from, to } => Kind::Duplicated { from, to },
            Kind::Dropped { from, to, why } => Kind::Dropped { from, to, why },
            Kind::Held { from, to } => Kind::Held { from, to },
            Kind::Delivered { from, to } => Kind::Delivered { from, to },
            Kind::TimerFired { node, timer } => Kind::TimerFired { node, timer },
            Kind::Persisting { node, token } => Kind::Persisting { node, token },
            Kind::Persisted { node, token } => Kind::Persisted { node, token },
            Kind::Note { node, .. } => Kind::Note { node, note: () },
            Kind::Awaits { node, wait, request, members, need } => Kind::Awaits { node, wait, request, members, need },
            Kind::Settled { node, wait } => Kind::Settled { node, wait },
            Kind::WaitingFor { party, members, drops } => Kind::WaitingFor { party, members, drops },
            Kind::Invoked { op, client, operation } => Kind::Invoked { op, client, operation },
            Kind::Attempted { request, to } => Kind::Attempted { request, to },
            Kind::AttemptEnded { request, end } => Kind::AttemptEnded { request, end },
            Kind::Ended { op, outcome } => Kind::Ended { op, outcome },
            Kind::Flapped { from, to, is_up } => Kind::Flapped { from, to, is_up },
            Kind::Halted(halt) => Kind::Halted(halt),
            Kind::LeaseOver { client } => Kind::LeaseOver { client },
        };
        Record { id: self.id, cause: self.cause, moment: self.moment, kind }
    }
}
