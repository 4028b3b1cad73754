//! Summarizes Raft's messages and notes for the trace index.

use netsplit_protocols::raft::node::{
    Append, AppendOutcome, Ballot, Command, ELECTION_TIMER, Entry, PRE_VOTES_WAIT, Raft, RaftConfig, RaftMessage,
    RaftNote, StepDownReason, VOTES_WAIT, VoteRefusal,
};
use netsplit_sim::base::{TimerId, WaitId};

use crate::trace::index::summary::{Indexable, MessageContent, MessageSummary, NoteSummary, StepDownSummary, WaitFor};
use crate::trace::index::{LeadershipRole, MessageKind, TracedCommand, TracedEntry};

impl Indexable for Raft {
    fn summarize_message(message: &RaftMessage) -> MessageSummary {
        let (kind, content) = match message {
            RaftMessage::RequestVote { term, ballot: Ballot::Pre, .. } => {
                (MessageKind::PreVoteRequest, MessageContent::VoteRequest(WaitFor::PreVotes(term.0)))
            }
            RaftMessage::RequestVote { term, ballot: Ballot::Real | Ballot::Transfer, .. } => {
                (MessageKind::VoteRequest, MessageContent::VoteRequest(WaitFor::Votes(term.0)))
            }
            RaftMessage::Vote { term, granted, ballot: Ballot::Pre } => {
                (MessageKind::PreVote, MessageContent::Vote(WaitFor::PreVotes(term.0), *granted))
            }
            RaftMessage::Vote { term, granted, ballot: Ballot::Real | Ballot::Transfer } => {
                (MessageKind::Vote, MessageContent::Vote(WaitFor::Votes(term.0), *granted))
            }
            RaftMessage::Append(append) if append.entries.is_empty() => {
                (MessageKind::Heartbeat, MessageContent::Entries(Vec::new()))
            }
            RaftMessage::Append(append) => (MessageKind::Append, MessageContent::Entries(traced_entries(append))),
            RaftMessage::AppendReply { outcome: AppendOutcome::Matched(index), .. } => {
                (MessageKind::AppendAck, MessageContent::AppendReply(Some(index.0), 0))
            }
            RaftMessage::AppendReply { .. } => (MessageKind::AppendAck, MessageContent::AppendReply(None, 0)),
            RaftMessage::InstallSnapshot(_) => (MessageKind::Snapshot, MessageContent::Snapshot),
            RaftMessage::TimeoutNow { .. } => (MessageKind::TimeoutNow, MessageContent::Other),
            RaftMessage::ReadIndex { request, .. } => (MessageKind::ReadIndex, MessageContent::About(*request)),
            RaftMessage::ReadIndexReply { .. } => (MessageKind::ReadIndexReply, MessageContent::Other),
            RaftMessage::Forward { .. } => (MessageKind::Forward, MessageContent::Other),
        };
        let term = (!message.is_about_next_term()).then(|| message.term().0);
        MessageSummary { kind, term, content }
    }

    fn summarize_note(note: &RaftNote) -> NoteSummary {
        match note {
            RaftNote::BecamePreCandidate { term } => {
                NoteSummary::Campaigns { term: term.0, role: LeadershipRole::PreCandidate }
            }
            RaftNote::BecameCandidate { term } => {
                NoteSummary::Campaigns { term: term.0, role: LeadershipRole::Candidate }
            }
            RaftNote::BecameLeader { term, votes } => NoteSummary::Elected { term: term.0, votes: *votes },
            RaftNote::SteppedDown { term, why } => {
                NoteSummary::StepsDown { term: term.0, why: summarize_step_down(*why) }
            }
            RaftNote::Follows { term, .. } => NoteSummary::Follows { term: term.0 },
            RaftNote::VoteGranted { term, .. } => NoteSummary::InTerm(term.0),
            RaftNote::VoteRefused { ballot: Ballot::Pre, .. }
            | RaftNote::VoteRefused { why: VoteRefusal::HeardLeader { .. } | VoteRefusal::OldTerm { .. }, .. } => {
                NoteSummary::Other
            }
            RaftNote::VoteRefused { term, .. } => NoteSummary::HeardTerm(term.0),
            RaftNote::Appended { index, term, request } => {
                NoteSummary::Appended { index: index.0, term: term.0, request: *request }
            }
            RaftNote::Accepted { first, last } => NoteSummary::Accepted { first: first.0, last: last.0 },
            RaftNote::Truncated { first, .. } => NoteSummary::Truncated { first: first.0 },
            RaftNote::AppendRefused { .. } => NoteSummary::Rejected,
            RaftNote::Committed { index } => NoteSummary::Committed { index: index.0 },
            RaftNote::AppliedBefore { index, .. } => NoteSummary::Skipped { index: index.0 },
            RaftNote::SnapshotTaken { last } => NoteSummary::SnapshotTaken { index: last.index.0, term: last.term.0 },
            RaftNote::SnapshotInstalled { last } => {
                NoteSummary::SnapshotInstalled { index: last.index.0, term: last.term.0 }
            }
            RaftNote::Configured { index, configuration } => NoteSummary::Configured {
                index: index.0,
                voters: configuration.voters,
                learners: configuration.learners,
            },
            RaftNote::PreVoteGranted { .. }
            | RaftNote::ReadServed { .. }
            | RaftNote::ReadRefused { .. }
            | RaftNote::TransferBegun { .. }
            | RaftNote::TransferFailed { .. }
            | RaftNote::Typed { .. }
            | RaftNote::TypingRefused { .. } => NoteSummary::Other,
            RaftNote::AppendedLetters { index, term, by, typed, struck } => {
                let content = TracedCommand::TextEdit { by: *by, typed: *typed, deleted: *struck };
                NoteSummary::AppendedOwn { index: index.0, term: term.0, content }
            }
            RaftNote::AppendedExpiry { index, term, client } => {
                NoteSummary::AppendedOwn { index: index.0, term: term.0, content: TracedCommand::LeaseExpiry(*client) }
            }
            RaftNote::LeaseEnded { client } => NoteSummary::LeaseEnded { client: *client },
            RaftNote::Storage(note) => NoteSummary::Storage(*note),
            RaftNote::CaughtUp { learner } => NoteSummary::LearnerPromoted { learner: *learner },
            RaftNote::OrderRefused { order, why } => NoteSummary::AdminRequestRejected { order: *order, why: *why },
        }
    }

    fn is_election_timer(timer: TimerId) -> bool {
        timer == ELECTION_TIMER
    }

    fn needs_majority(_: &RaftConfig) -> bool {
        true
    }

    fn classify_wait(wait: WaitId) -> WaitFor {
        match wait.kind {
            VOTES_WAIT => WaitFor::Votes(wait.number),
            PRE_VOTES_WAIT => WaitFor::PreVotes(wait.number),
            _ => WaitFor::Acks(wait.number),
        }
    }
}

/// Converts Raft's reason for stepping down to the protocol-independent form that the views use.
fn summarize_step_down(why: StepDownReason) -> StepDownSummary {
    match why {
        StepDownReason::NewerTerm => StepDownSummary::NewerTerm,
        StepDownReason::HeardLeader { leader } => StepDownSummary::HeardLeader(leader),
        StepDownReason::LostQuorum { silent_for } => StepDownSummary::LostQuorum(silent_for),
        StepDownReason::Removed => StepDownSummary::Removed,
    }
}

/// Converts the entries of an AppendEntries message to the protocol-independent form that the views use.
fn traced_entries(append: &Append) -> Vec<TracedEntry> {
    let first = append.previous.index.next().0;
    append.entries.iter().enumerate().map(|(at, entry)| traced_entry(first + at as u64, entry)).collect()
}

/// Converts the Raft log entry at `index` to the protocol-independent form that the views use.
pub(super) fn traced_entry(index: u64, entry: &Entry) -> TracedEntry {
    let (content, request) = match &entry.command {
        Command::Noop => (TracedCommand::Noop, None),
        Command::Operation(proposal) => (TracedCommand::Operation(proposal.operation.clone()), Some(proposal.request)),
        Command::Configure(next) => (TracedCommand::Membership { voters: next.voters, learners: next.learners }, None),
        Command::Expire(lease) => (TracedCommand::LeaseExpiry(lease.client), None),
        Command::Letters(letters) => {
            let (typed, struck) = letters.counts();
            (TracedCommand::TextEdit { by: letters.change.dot.actor, typed, deleted: struck }, None)
        }
    };
    TracedEntry { index, term: entry.term.0, content, request }
}
