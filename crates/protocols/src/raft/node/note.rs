//! The decisions of a Raft server and their reasons, as the trace records them.

use netsplit_sim::base::{ClientId, NodeId, NodeSet, RequestId, SimDuration};
use netsplit_sim::protocol::storage::StorageNote;
use netsplit_sim::protocol::{Key, Order};
use serde::{Deserialize, Serialize};

use super::log::{Index, LogEnd, Term};
use super::membership::Configuration;
use super::vote::Ballot;

/// One decision of a server.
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
        why: StepDown,
    },
    /// It has heard the leader of its term for the first time.
    Follows {
        leader: NodeId,
        term: Term,
    },
    /// It grants a vote.
    VoteGranted {
        candidate: NodeId,
        term: Term,
    },
    /// It grants a pre-vote.
    PreVoteGranted {
        candidate: NodeId,
        /// The term of the election that would follow.
        term: Term,
    },
    /// It refuses a vote or a pre-vote.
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
    /// It answers a read that did not go through the log.
    ReadServed {
        request: RequestId,
        /// Its applied index.
        index: Index,
        /// What makes the answer safe, if anything does.
        by: ReadBy,
    },
    /// It refuses a read, since its lease has expired.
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
    CaughtUp {
        learner: NodeId,
    },
    /// It begins a leadership transfer.
    TransferBegun {
        to: NodeId,
    },
    /// The successor did not take over in time, so it continues to lead.
    TransferFailed {
        /// The intended successor.
        to: NodeId,
    },
    /// It refuses an operator's order.
    OrderRefused {
        order: Order,
        /// Why it is refused.
        why: OrderRefusal,
    },
    /// Text was typed at it, and is not committed yet.
    Typed {
        key: Key,
        /// How many letters were typed.
        typed: u64,
        /// How many were deleted.
        struck: u64,
    },
    /// It refuses typed text, since it does not know yet what is committed.
    TypingRefused {
        /// The key of the text.
        key: Key,
    },
    /// As leader, it has appended text that was typed at a server.
    AppendedLetters {
        index: Index,
        term: Term,
        /// The server at which it was typed.
        by: NodeId,
        /// How many letters were typed.
        typed: u64,
        /// How many were deleted.
        struck: u64,
    },
    /// A leader has appended the end of a client's lease.
    AppendedExpiry {
        index: Index,
        term: Term,
        client: ClientId,
    },
    /// The end of a client's lease is committed, and its locks are free.
    LeaseEnded {
        client: ClientId,
    },
    Storage(StorageNote),
}

/// Why a leader or candidate becomes a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StepDown {
    /// It has heard of a newer term.
    NewerTerm,
    /// It has heard from the leader of its term.
    HeardLeader {
        /// The leader of the term.
        leader: NodeId,
    },
    /// Check-quorum: no majority has answered for the minimum election timeout.
    LostQuorum {
        /// For how long, on its own clock.
        silent_for: SimDuration,
    },
    /// It is no longer a voter, and that is committed.
    Removed,
}

/// What makes sure that an answer to a read is up to date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReadBy {
    /// A majority has answered a round that began after the read arrived, so the leader still led then.
    ReadIndex,
    /// The leader's lease: a majority has promised not to elect another server yet.
    Lease,
    /// Nothing: a follower answers with what it has applied.
    Follower,
    /// Nothing: the server believes that it leads, and has not confirmed it.
    Nobody,
}

/// Why an order is refused.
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

/// Why a vote is refused.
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

/// Why an append is refused.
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
