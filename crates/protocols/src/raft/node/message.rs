//! The messages between Raft nodes (figure 2).

use std::sync::Arc;

use netsplit_sim::base::RequestId;
use serde::{Deserialize, Serialize};

use super::log::{Command, Entries, Index, LogEnd, Term};
use super::snapshot::Snapshot;
use super::vote::Ballot;

/// A message: a request or a response.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RaftMessage {
    /// A candidate requests a vote or a pre-vote.
    RequestVote {
        /// The candidate's term; for a pre-vote, the next one.
        term: Term,
        last: LogEnd,
        ballot: Ballot,
    },
    /// The response to `RequestVote`.
    Vote {
        /// The voter's term; for a granted pre-vote, the requested one.
        term: Term,
        granted: bool,
        ballot: Ballot,
    },
    /// AppendEntries: new entries, or a heartbeat.
    Append(Append),
    /// The response to `Append` and `InstallSnapshot`.
    AppendReply {
        /// The follower's term.
        term: Term,
        /// Whether the logs match.
        outcome: AppendOutcome,
        /// The round of the message that this responds to.
        round: u64,
    },
    /// A leader sends its snapshot, since it has compacted entries that the follower needs.
    InstallSnapshot(InstallSnapshot),
    /// A leadership transfer: the leader asks its successor to start an election at once.
    TimeoutNow {
        /// The leader's term.
        term: Term,
    },
    /// A follower requests a read index: how much it must have applied to serve a read.
    ReadIndex {
        /// The follower's term.
        term: Term,
        request: RequestId,
    },
    /// The response to `ReadIndex`.
    ReadIndexReply {
        /// The sender's term.
        term: Term,
        request: RequestId,
        /// The read index; none if the sender is not the leader.
        index: Option<Index>,
    },
    /// A node forwards client requests or text edits to the leader.
    Forward {
        /// The sender's term.
        term: Term,
        /// The commands to append to the log.
        commands: Vec<Command>,
    },
}

/// A snapshot in flight (section 7), sent in one piece.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InstallSnapshot {
    /// The leader's term.
    pub term: Term,
    /// Shared between messages, disks and nodes.
    pub snapshot: Arc<Snapshot>,
    /// The leader's round.
    pub round: u64,
}

/// AppendEntries: the leader's entries, or a heartbeat.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Append {
    /// The leader's term.
    pub term: Term,
    /// The position before the first entry sent (prevLogTerm and prevLogIndex). The follower must hold the entry there.
    pub previous: LogEnd,
    /// Empty in a heartbeat to a follower that has them all.
    pub entries: Entries,
    /// The leader's commit index.
    pub commit: Index,
    /// The leader's round. A response shows that the sender still led when the round began.
    pub round: u64,
}

/// The result of an append at the follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AppendOutcome {
    /// The logs agree up to this index, and the follower's disk holds it.
    Matched(Index),
    /// The follower does not hold the previous entry.
    Conflict {
        /// The previous index that did not match.
        previous: Index,
        /// The index to retry from: the end of the log, or the start of the conflicting term (section 5.3).
        retry_from: Index,
    },
    /// The sender's term is stale.
    OldTerm,
}

impl RaftMessage {
    /// The sender's term, which every message carries.
    #[must_use]
    pub fn term(&self) -> Term {
        match self {
            Self::RequestVote { term, .. }
            | Self::Vote { term, .. }
            | Self::AppendReply { term, .. }
            | Self::TimeoutNow { term }
            | Self::ReadIndex { term, .. }
            | Self::ReadIndexReply { term, .. }
            | Self::Forward { term, .. } => *term,
            Self::Append(append) => append.term,
            Self::InstallSnapshot(install) => install.term,
        }
    }

    /// Whether it concerns a term that has not begun, which the receiver must not adopt.
    #[must_use]
    pub fn is_about_next_term(&self) -> bool {
        matches!(
            self,
            Self::RequestVote { ballot: Ballot::Pre, .. } | Self::Vote { ballot: Ballot::Pre, granted: true, .. }
        )
    }

    /// Whether it is a heartbeat: an append without entries. Responses to heartbeats look like all others.
    #[must_use]
    pub fn is_heartbeat(&self) -> bool {
        matches!(self, Self::Append(append) if append.entries.is_empty())
    }
}
