//! Summaries of the messages in flight between servers. The record of a delivery only refers to the message, so its content is
//! kept until then.

use std::collections::BTreeMap;

use netsplit_sim::base::{NodeId, RecordId};
use netsplit_sim::sim::{Kind, Payload, TraceRecord};

use crate::raft::node::log::LogEnd;
use crate::raft::node::{Ballot, Index, Raft, RaftMessage, Term};

/// The content of a message, as far as monitors need it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Letter {
    /// A request for a vote, or a pre-vote.
    Ask { last: LogEnd, ballot: Ballot },
    /// Entries, a heartbeat or a snapshot from a leader, and how much it had committed, if the message says so.
    Lead { term: Term, commit: Option<Index> },
    /// A follower's response to that.
    Answer { term: Term },
}

/// A message that its receiver has handled.
#[derive(Clone, Copy, Debug)]
pub(super) struct Handled {
    /// The record of its delivery, which is the cause of what the receiver did.
    pub(super) record: RecordId,
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    pub(super) letter: Letter,
}

/// The messages in flight.
#[derive(Clone, Debug, Default)]
pub(super) struct Mail {
    on_its_way: BTreeMap<RecordId, Letter>,
}

impl Mail {
    /// Reads one record. If it says that a message was handled, adds that to the list.
    pub(super) fn read(&mut self, record: &TraceRecord<Raft>, handled: &mut Vec<Handled>) {
        match &record.kind {
            Kind::Sent { payload: Payload::Node(message), .. } => {
                if let Some(letter) = letter(message) {
                    self.on_its_way.insert(record.id, letter);
                }
            }
            Kind::Duplicated { .. } => {
                if let Some(&letter) = record.cause.and_then(|original| self.on_its_way.get(&original)) {
                    self.on_its_way.insert(record.id, letter);
                }
            }
            Kind::Dropped { .. } => {
                record.cause.and_then(|message| self.on_its_way.remove(&message));
            }
            Kind::Delivered { from, to } => {
                let letter = record.cause.and_then(|message| self.on_its_way.remove(&message));
                if let (Some(letter), Some(from), Some(to)) = (letter, from.node(), to.node()) {
                    handled.push(Handled { record: record.id, from, to, letter });
                }
            }
            _ => {}
        }
    }
}

fn letter(message: &RaftMessage) -> Option<Letter> {
    match message {
        RaftMessage::RequestVote { last, ballot, .. } => Some(Letter::Ask { last: *last, ballot: *ballot }),
        RaftMessage::Append(append) => Some(Letter::Lead { term: append.term, commit: Some(append.commit) }),
        RaftMessage::InstallSnapshot(install) => Some(Letter::Lead { term: install.term, commit: None }),
        RaftMessage::AppendReply { term, .. } => Some(Letter::Answer { term: *term }),
        RaftMessage::Vote { .. }
        | RaftMessage::TimeoutNow { .. }
        | RaftMessage::ReadIndex { .. }
        | RaftMessage::ReadIndexReply { .. }
        | RaftMessage::Forward { .. } => None,
    }
}
