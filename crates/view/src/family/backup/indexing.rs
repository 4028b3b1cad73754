//! Summarizes primary/backup messages and notes for the trace index, which treats an epoch as a term and a grant as a
//! vote.

use netsplit_protocols::backup::node::{
    Backup, BackupConfig, BackupMessage, BackupNote, Entry, EntryContent as Held, FAILOVER_TIMER, REPLICATION_WAIT,
};
use netsplit_sim::base::{TimerId, WaitId};
use netsplit_sim::protocol::{Operation, Update};

use crate::trace::index::summary::{Indexable, MessageContent, MessageSummary, NoteSummary, StepDownSummary, WaitFor};
use crate::trace::index::{LeadershipRole, MessageKind, TracedCommand, TracedEntry};

impl Indexable for Backup {
    const IS_PRIMARY_BACKUP: bool = true;

    fn summarize_message(message: &BackupMessage) -> MessageSummary {
        let (epoch, kind, content) = match message {
            BackupMessage::Copy(copy) if copy.entries.is_empty() => {
                (copy.epoch, MessageKind::Heartbeat, MessageContent::Entries(Vec::new()))
            }
            BackupMessage::Copy(copy) => {
                let cell = |(at, entry): (usize, &Entry)| traced_entry(copy.after + 1 + at as u64, entry);
                (
                    copy.epoch,
                    MessageKind::Append,
                    MessageContent::Entries(copy.entries.iter().enumerate().map(cell).collect()),
                )
            }
            BackupMessage::Have { epoch, through, .. } => {
                (*epoch, MessageKind::AppendAck, MessageContent::AppendReply(Some(*through), 0))
            }
            BackupMessage::Differs { epoch, .. } | BackupMessage::Newer { epoch } => {
                (*epoch, MessageKind::AppendAck, MessageContent::AppendReply(None, 0))
            }
            // A candidate has not entered the epoch that it asks for.
            BackupMessage::Stand(ask) => {
                (0, MessageKind::VoteRequest, MessageContent::VoteRequest(WaitFor::Votes(ask.epoch)))
            }
            BackupMessage::Grant { epoch, is_granted, .. } => {
                (0, MessageKind::Vote, MessageContent::Vote(WaitFor::Votes(*epoch), *is_granted))
            }
            BackupMessage::TakeOver { epoch } => (*epoch, MessageKind::TimeoutNow, MessageContent::Other),
            BackupMessage::HandOver { epoch } => (*epoch, MessageKind::Forward, MessageContent::Other),
            BackupMessage::Knowing { message, .. } => return Self::summarize_message(message),
        };
        MessageSummary { kind, term: (epoch > 0).then_some(epoch), content }
    }

    fn summarize_note(note: &BackupNote) -> NoteSummary {
        match note {
            BackupNote::Took { index, epoch, request } => {
                NoteSummary::Appended { index: *index, term: *epoch, request: Some(*request) }
            }
            BackupNote::Opened { index, epoch } => NoteSummary::Appended { index: *index, term: *epoch, request: None },
            BackupNote::Copied { first, last } => NoteSummary::Accepted { first: *first, last: *last },
            BackupNote::Cut { first, .. } => NoteSummary::Truncated { first: *first },
            BackupNote::Confirmed { index } => NoteSummary::Committed { index: *index },
            BackupNote::Stands { epoch } => NoteSummary::Campaigns { term: *epoch, role: LeadershipRole::Candidate },
            BackupNote::Leads { epoch, by } => NoteSummary::Elected { term: *epoch, votes: *by },
            BackupNote::SteppedDown { epoch, primary } => NoteSummary::StepsDown {
                term: *epoch,
                why: primary.map_or(StepDownSummary::NewerTerm, StepDownSummary::HeardLeader),
            },
            BackupNote::Follows { epoch, .. } => NoteSummary::Follows { term: *epoch },
            BackupNote::Granted { epoch, .. } => NoteSummary::InTerm(*epoch),
            BackupNote::OrderRefused { order, why } => NoteSummary::AdminRequestRejected { order: *order, why: *why },
            BackupNote::Erased
            | BackupNote::GoesOnAlone { .. }
            | BackupNote::WaitsAgain
            | BackupNote::NoLease { .. }
            | BackupNote::LacksSeen { .. }
            | BackupNote::GrantRefused { .. }
            | BackupNote::HandsOver { .. }
            | BackupNote::HandOverFailed { .. }
            | BackupNote::OutOfTouch { .. }
            | BackupNote::InSync { .. }
            | BackupNote::StartedEmpty => NoteSummary::Other,
        }
    }

    fn is_election_timer(timer: TimerId) -> bool {
        timer == FAILOVER_TIMER
    }

    fn needs_majority(config: &BackupConfig) -> bool {
        super::elects_by_majority(config)
    }

    /// The primary's own disk counts as a replica of a write.
    fn counts_itself(wait: WaitId) -> bool {
        wait.kind == REPLICATION_WAIT
    }

    fn classify_wait(wait: WaitId) -> WaitFor {
        if wait.kind == REPLICATION_WAIT { WaitFor::Acks(wait.number) } else { WaitFor::Votes(wait.number) }
    }
}

/// Converts the primary/backup log entry at `index` to the protocol-independent form that the views use.
pub(super) fn traced_entry(index: u64, entry: &Entry) -> TracedEntry {
    let content = match &entry.content {
        Held::Operation(operation) => TracedCommand::Operation(operation.clone()),
        Held::Data(data) => data.first().map_or(TracedCommand::Noop, |(key, value)| {
            TracedCommand::Operation(Operation { key: key.clone(), update: Update::Write(value.clone()) })
        }),
        Held::Opening => TracedCommand::Noop,
    };
    TracedEntry { index, term: entry.epoch, content, request: entry.request }
}
