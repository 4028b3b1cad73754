//! Summarizes the clocked family's messages and notes for the trace index. The index models one log and one term per
//! node, so it gets those only when there is a single Raft group; with several groups it gets the messages, and
//! what it takes to count the acknowledgements of a write.

use netsplit_protocols::clocked::node::{
    Clocked, ClockedBody, ClockedConfig, ClockedMessage, ClockedNote, GroupCommand, TIMERS_PER_GROUP, WAIT_TIMER,
};
use netsplit_protocols::raft::node::{ELECTION_TIMER, Raft, RaftMessage, RaftNote};
use netsplit_sim::base::{TimerId, WaitId};

use crate::trace::index::summary::{Indexable, MessageContent, MessageSummary, NoteSummary, WaitFor};
use crate::trace::index::{ClockEvent, MessageKind, TracedCommand};

impl Indexable for Clocked {
    fn summarize_message(message: &ClockedMessage) -> MessageSummary {
        let (kind, content) = match &message.body {
            ClockedBody::Raft { group, message, .. } => {
                let mut summary = summarize_raft_message(message);
                if let MessageContent::AppendReply(_, own) = &mut summary.content {
                    *own = group.0;
                }
                return if group.is_only() { summary } else { MessageSummary { term: None, ..summary } };
            }
            ClockedBody::Read(_) => (MessageKind::Query, MessageContent::Other),
            ClockedBody::Uncertain(_) | ClockedBody::Answer { .. } => (MessageKind::QueryReply, MessageContent::Other),
            ClockedBody::AskTime { .. } | ClockedBody::Time { .. } => (MessageKind::Gossip, MessageContent::Routine),
        };
        MessageSummary { kind, term: None, content }
    }

    fn summarize_note(note: &ClockedNote) -> NoteSummary {
        match note {
            ClockedNote::Raft { group, note } if group.is_only() => Raft::summarize_note(note),
            ClockedNote::Raft { group, note: RaftNote::Appended { index, request, .. } } => {
                NoteSummary::GroupAppended { group: group.0, index: index.0, request: *request }
            }
            ClockedNote::Raft { group, note: RaftNote::Committed { index } } => {
                NoteSummary::GroupCommitted { group: group.0, index: index.0 }
            }
            ClockedNote::Raft { group, note: RaftNote::SteppedDown { .. } } => {
                NoteSummary::GroupStepsDown { group: group.0 }
            }
            ClockedNote::Waits { request, left } => {
                NoteSummary::Clock(ClockEvent::CommitWait { request: *request, left: *left })
            }
            ClockedNote::Restarts { request, .. } => NoteSummary::Clock(ClockEvent::ReadRestart { request: *request }),
            ClockedNote::Stops { .. } => NoteSummary::Clock(ClockEvent::SelfShutdown),
            _ => NoteSummary::Other,
        }
    }

    fn is_election_timer(timer: TimerId) -> bool {
        timer.0 < WAIT_TIMER.0 && timer.0 % TIMERS_PER_GROUP == ELECTION_TIMER.0
    }

    fn needs_majority(_: &ClockedConfig) -> bool {
        true
    }

    fn classify_wait(wait: WaitId) -> WaitFor {
        Raft::classify_wait(wait)
    }
}

/// Summarizes a Raft message, decoding the writes and leases in its entries.
fn summarize_raft_message(message: &RaftMessage) -> MessageSummary {
    let mut summary = Raft::summarize_message(message);
    if let (RaftMessage::Append(append), MessageContent::Entries(cells)) = (message, &mut summary.content) {
        for (cell, entry) in cells.iter_mut().zip(append.entries.iter()) {
            (cell.content, cell.request) = match GroupCommand::from_entry(entry) {
                Some(GroupCommand::Write { request, operation, .. }) => {
                    (TracedCommand::Operation(operation), Some(request))
                }
                Some(GroupCommand::Lease { .. }) | None => (TracedCommand::Noop, None),
            };
        }
    }
    summary
}
