//! A Raft node's decisions and their reasons, as recorded in the trace.

use netsplit_sim::base::{ClientId, NodeId, NodeSet, RequestId, SimDuration};
use netsplit_sim::protocol::storage::StorageNote;
use netsplit_sim::protocol::{AdminCommand, Key};
use serde::{Deserialize, Serialize};

use super::log::{Index, LogEnd, Term};
use super::membership::Configuration;
use super::vote::Ballot;

/// A decision or state change of a Raft node, recorded in the trace so that it can be explained and checked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RaftNote {
    /// Its election timeout has expired, and it requests pre-votes.
    BecamePreCandidate {
        /// The term of the election that would follow.
        term: Term,
    },
    /// It starts an election.
    BecameCandidate {
        /// The new term.
        term: Term,
    },
    /// It has won an election.
    BecameLeader {
        /// The term it leads.
        term: Term,
        votes: NodeSet,
    },
    /// It becomes a follower again, after leading or requesting votes.
    SteppedDown {
        /// The term it now is in.
        term: Term,
        why: StepDownReason,
    },
    /// It has heard the leader of its term for the first time.
    Follows { leader: NodeId, term: Term },
    /// It grants a vote.
    VoteGranted { candidate: NodeId, term: Term },
    /// It grants a pre-vote.
    PreVoteGranted {
        candidate: NodeId,
        /// The term of the election that would follow.
        term: Term,
    },
    /// It rejects a vote or pre-vote request.
    VoteRefused {
        candidate: NodeId,
        /// The requested term.
        term: Term,
        ballot: Ballot,
        why: VoteRefusal,
    },
    /// As leader, it has appended a new entry.
    Appended {
        index: Index,
        term: Term,
        /// The client's attempt that proposed it; none for a no-op or a configuration.
        request: Option<RequestId>,
    },
    /// As follower, it has appended entries of the leader.
    Accepted {
        /// The first new index.
        first: Index,
        /// The last new index.
        last: Index,
    },
    /// It has truncated its log, where the leader has other entries.
    Truncated {
        /// The first dropped index.
        first: Index,
        /// The last dropped index.
        last: Index,
    },
    /// It rejects an append of a leader.
    AppendRefused {
        /// The sender of the entries.
        leader: NodeId,
        why: AppendRefusal,
    },
    /// It has advanced its commit index.
    Committed {
        /// The new commit index.
        index: Index,
    },
    /// A committed request is a duplicate. It is not applied again, and gets the first reply.
    AppliedBefore {
        /// The index of the duplicate.
        index: Index,
        /// The client's attempt that repeated the request.
        request: RequestId,
    },
    /// It serves a read that did not go through the log.
    ReadServed {
        request: RequestId,
        /// Its applied index.
        index: Index,
        /// What guarantees that the result is up to date, if anything does.
        by: ReadGuarantee,
    },
    /// It rejects a read, since its lease has expired.
    ReadRefused {
        /// The client's attempt.
        request: RequestId,
    },
    /// It has taken a snapshot of its state machine, and discarded the log up to there.
    SnapshotTaken {
        /// The last entry that it covers.
        last: LogEnd,
    },
    /// It has installed the leader's snapshot.
    SnapshotInstalled {
        /// The last entry that it covers.
        last: LogEnd,
    },
    /// It uses another configuration from now on: a new one, or after a truncation an older one.
    Configured {
        /// The index of its entry; 0 for the initial one, or one that came with a snapshot.
        index: Index,
        configuration: Configuration,
    },
    /// A learner has caught up, and becomes a voter.
    CaughtUp { learner: NodeId },
    /// It begins a leadership transfer.
    TransferBegun { to: NodeId },
    /// The successor did not take over in time, so it continues to lead.
    TransferFailed {
        /// The intended successor.
        to: NodeId,
    },
    /// It rejects an operator's order.
    OrderRefused {
        order: AdminCommand,
        /// Why it is rejected.
        why: OrderRefusal,
    },
    /// A text edit was made at this node, and is not committed yet.
    Typed {
        key: Key,
        /// How many characters were inserted.
        typed: u64,
        /// How many characters were deleted.
        struck: u64,
    },
    /// It rejects a text edit, since it does not know yet what is committed.
    TypingRefused {
        /// The key of the text.
        key: Key,
    },
    /// As leader, it has appended a text edit.
    AppendedLetters {
        index: Index,
        term: Term,
        /// The node where the edit was made.
        by: NodeId,
        /// How many characters were inserted.
        typed: u64,
        /// How many characters were deleted.
        struck: u64,
    },
    /// As leader, it has appended the expiry of a client's lease.
    AppendedExpiry { index: Index, term: Term, client: ClientId },
    /// The expiry of a client's lease is committed, and its locks are released.
    LeaseEnded { client: ClientId },
    /// A decision of the fenced storage on this node.
    Storage(StorageNote),
}

/// Why a leader or candidate becomes a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StepDownReason {
    /// It has heard of a newer term.
    NewerTerm,
    /// It has heard from the leader of its term.
    HeardLeader {
        /// The leader of the term.
        leader: NodeId,
    },
    /// Check-quorum: no majority has responded for the minimum election timeout.
    LostQuorum {
        /// For how long, on its own clock.
        silent_for: SimDuration,
    },
    /// It is no longer a voter, and that is committed.
    Removed,
}

/// What guarantees that a read's result is up to date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReadGuarantee {
    /// A majority has acknowledged a heartbeat round that began after the read arrived, so the leader still led then.
    ReadIndex,
    /// The leader's lease: a majority has promised not to elect another node yet.
    Lease,
    /// No guarantee: a follower serves what it has applied.
    Follower,
    /// No guarantee: the node believes that it leads, but has not verified it.
    Nobody,
}

/// Why an operator's order is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum OrderRefusal {
    /// It is not the leader.
    NotLeader {
        /// The leader, if known.
        hint: Option<NodeId>,
    },
    /// A leadership transfer is in progress.
    Transferring,
    /// An earlier membership change is not committed yet.
    ChangeUnderWay {
        /// The index of its entry.
        index: Index,
    },
    /// No entry of its own term is committed yet (Ongaro's correction of 2015).
    NothingCommittedYet { term: Term },
    /// The configuration is already as ordered, or the successor leads already.
    ChangesNothing,
    /// The cluster would have no voter left.
    NobodyLeft,
    /// The successor is not a voter.
    NoVoter,
    /// The settings allow no failover.
    NoFailover,
}

/// Why a vote request is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum VoteRefusal {
    /// The candidate's term is stale.
    OldTerm {
        /// The voter's term.
        current: Term,
    },
    /// It has voted for another candidate in this term.
    AlreadyVoted { candidate: NodeId },
    /// It has heard from a leader within the minimum election timeout (thesis, 4.2.3).
    HeardLeader {
        /// How long ago, on its own clock.
        ago: SimDuration,
    },
    /// The candidate's log is less up to date than its own (section 5.4.1).
    LogBehind {
        /// Where the candidate's log ends.
        theirs: LogEnd,
        /// Where the voter's log ends.
        own: LogEnd,
    },
}

/// Why an append is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AppendRefusal {
    /// The sender's term is stale.
    OldTerm {
        /// The follower's term.
        current: Term,
    },
    /// The log ends before the previous index.
    Missing {
        previous: Index,
        /// The log's last index.
        last: Index,
    },
    /// The log holds an entry of another term there.
    Mismatch {
        /// The position at which the logs should match.
        previous: LogEnd,
        /// The term that this log holds there.
        term: Term,
    },
}
