//! Summaries of the messages in flight between nodes. A delivery record only refers to its message, so the content is
//! kept until then.

use std::collections::BTreeMap;

use netsplit_sim::base::{NodeId, RecordId};
use netsplit_sim::sim::{Kind, Payload, TraceRecord};

use crate::raft::node::log::LogEnd;
use crate::raft::node::{Ballot, Index, Raft, RaftMessage, Term};

/// The content of a message, as far as monitors need it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RpcSummary {
    /// A request for a vote, or a pre-vote.
    RequestVote { last: LogEnd, ballot: Ballot },
    /// Entries, a heartbeat or a snapshot from a leader, with its commit index if the message carries one.
    FromLeader { term: Term, commit: Option<Index> },
    /// A follower's response to entries, a heartbeat or a snapshot.
    AppendReply { term: Term },
}

/// A message that its receiver has handled.
#[derive(Clone, Copy, Debug)]
pub(super) struct HandledMessage {
    /// The record of its delivery, which is the cause of what the receiver did.
    pub(super) record: RecordId,
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    pub(super) summary: RpcSummary,
}

/// Summaries of the Raft messages that were sent but not yet delivered or dropped, by the trace record of their
/// sending.
#[derive(Clone, Debug, Default)]
pub(super) struct InFlightMessages {
    by_record: BTreeMap<RecordId, RpcSummary>,
}

impl InFlightMessages {
    /// Updates the messages in flight from one trace record. If it reports a delivery, adds that message to `handled`.
    pub(super) fn read(&mut self, record: &TraceRecord<Raft>, handled: &mut Vec<HandledMessage>) {
        match &record.kind {
            Kind::Sent { payload: Payload::Node(message), .. } => {
                if let Some(summary) = summarize(message) {
                    self.by_record.insert(record.id, summary);
                }
            }
            Kind::Duplicated { .. } => {
                if let Some(&summary) = record.cause.and_then(|original| self.by_record.get(&original)) {
                    self.by_record.insert(record.id, summary);
                }
            }
            Kind::Dropped { .. } => {
                record.cause.and_then(|message| self.by_record.remove(&message));
            }
            Kind::Delivered { from, to } => {
                let summary = record.cause.and_then(|message| self.by_record.remove(&message));
                if let (Some(summary), Some(from), Some(to)) = (summary, from.node(), to.node()) {
                    handled.push(HandledMessage { record: record.id, from, to, summary });
                }
            }
            _ => {}
        }
    }
}

/// The parts of a message that the invariant checks need; `None` for the kinds they ignore.
fn summarize(message: &RaftMessage) -> Option<RpcSummary> {
    match message {
        RaftMessage::RequestVote { last, ballot, .. } => Some(RpcSummary::RequestVote { last: *last, ballot: *ballot }),
        RaftMessage::Append(append) => Some(RpcSummary::FromLeader { term: append.term, commit: Some(append.commit) }),
        RaftMessage::InstallSnapshot(install) => Some(RpcSummary::FromLeader { term: install.term, commit: None }),
        RaftMessage::AppendReply { term, .. } => Some(RpcSummary::AppendReply { term: *term }),
        RaftMessage::Vote { .. }
        | RaftMessage::TimeoutNow { .. }
        | RaftMessage::ReadIndex { .. }
        | RaftMessage::ReadIndexReply { .. }
        | RaftMessage::Forward { .. } => None,
    }
}
