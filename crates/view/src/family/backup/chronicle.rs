//! Translates the messages and notes of a primary and its backups into the chronicle's terms, which all protocols share. An epoch is
//! a term there, and a grant a vote.

use netsplit_protocols::backup::node::{
    Backup, BackupConfig, BackupMessage, BackupNote, COPY_WAIT, Content as Held, Entry, STAND_TIMER,
};
use netsplit_sim::base::{TimerId, WaitId};
use netsplit_sim::protocol::{Operation, Update};

use crate::chronicle::said::{About, Chronicled, News, Said, WaitFor, Why};
use crate::chronicle::{Cell, Content, MessageKind, Standing};

impl Chronicled for Backup {
    const ERA: &'static str = "epoch";

    fn said(message: &BackupMessage) -> Said {
        let (epoch, kind, about) = match message {
            BackupMessage::Copy(copy) if copy.entries.is_empty() => {
                (copy.epoch, MessageKind::Heartbeat, About::Entries(Vec::new()))
            }
            BackupMessage::Copy(copy) => {
                let cell = |(at, entry): (usize, &Entry)| cell(copy.after + 1 + at as u64, entry);
                (copy.epoch, MessageKind::Append, About::Entries(copy.entries.iter().enumerate().map(cell).collect()))
            }
            BackupMessage::Have { epoch, through, .. } => {
                (*epoch, MessageKind::AppendAck, About::Answer(Some(*through)))
            }
            BackupMessage::Differs { epoch, .. } | BackupMessage::Newer { epoch } => {
                (*epoch, MessageKind::AppendAck, About::Answer(None))
            }
            // Whoever asks for an epoch is not in it yet.
            BackupMessage::Stand(ask) => (0, MessageKind::VoteRequest, About::Ask(WaitFor::Votes(ask.epoch))),
            BackupMessage::Grant { epoch, is_granted, .. } => {
                (0, MessageKind::Vote, About::Vote(WaitFor::Votes(*epoch), *is_granted))
            }
            BackupMessage::TakeOver { epoch } => (*epoch, MessageKind::TimeoutNow, About::Other),
            BackupMessage::HandOver { epoch } => (*epoch, MessageKind::Forward, About::Other),
            BackupMessage::Knowing { message, .. } => return Self::said(message),
        };
        Said { kind, term: (epoch > 0).then_some(epoch), about }
    }

    fn news(note: &BackupNote) -> News {
        match note {
            BackupNote::Took { index, epoch, request } => {
                News::Appended { index: *index, term: *epoch, request: Some(*request) }
            }
            BackupNote::Opened { index, epoch } => News::Appended { index: *index, term: *epoch, request: None },
            BackupNote::Copied { first, last } => News::Accepted { first: *first, last: *last },
            BackupNote::Cut { first, .. } => News::Truncated { first: *first },
            BackupNote::Confirmed { index } => News::Committed { index: *index },
            BackupNote::Stands { epoch } => News::Stands { term: *epoch, standing: Standing::Candidate },
            BackupNote::Leads { epoch, by } => News::Leads { term: *epoch, votes: *by },
            BackupNote::SteppedDown { epoch, primary } => {
                News::StepsDown { term: *epoch, why: primary.map_or(Why::NewerTerm, Why::HeardLeader) }
            }
            BackupNote::Follows { epoch, .. } => News::Follows { term: *epoch },
            BackupNote::Granted { epoch, .. } => News::InTerm(*epoch),
            BackupNote::OrderRefused { order, why } => News::OrderRefused { order: *order, why: *why },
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
            | BackupNote::StartedEmpty => News::Other,
        }
    }

    fn is_election_timer(timer: TimerId) -> bool {
        timer == STAND_TIMER
    }

    fn has_majorities(config: &BackupConfig) -> bool {
        super::majority_grants(config)
    }

    /// A write is on the primary's own disk too.
    fn counts_itself(wait: WaitId) -> bool {
        wait.kind == COPY_WAIT
    }

    fn wait(wait: WaitId) -> WaitFor {
        if wait.kind == COPY_WAIT { WaitFor::Acks(wait.number) } else { WaitFor::Votes(wait.number) }
    }
}

fn cell(index: u64, entry: &Entry) -> Cell {
    let content = match &entry.content {
        Held::Operation(operation) => Content::Operation(operation.clone()),
        Held::Data(data) => data.first().map_or(Content::Opening, |(key, value)| {
            Content::Operation(Operation { key: key.clone(), update: Update::Write(value.clone()) })
        }),
        Held::Opening => Content::Opening,
    };
    Cell { index, term: entry.epoch, content, request: entry.request }
}
