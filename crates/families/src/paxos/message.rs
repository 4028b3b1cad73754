//! What the nodes send each other, and the decisions that they record in the trace.

use netsplit_sim::base::{ClientId, NodeId, OpId};
use netsplit_sim::protocol::Value;
use serde::{Deserialize, Serialize};

/// A ballot number. Of P proposers, the k-th uses k, k + P, k + 2P and so on, so no two share one. 0 stands for none.
pub(super) type Ballot = u32;

/// A client's value. It names its operation, so that two clients with equal values can't both be told that they won.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(super) struct Proposal {
    pub(super) value: Value,
    pub(super) client: ClientId,
    pub(super) op: OpId,
}

/// A value in a ballot.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(super) struct Vote {
    pub(super) ballot: Ballot,
    pub(super) proposal: Proposal,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(super) enum Message {
    /// Phase 1a.
    Prepare(Ballot),
    /// Phase 1b, with the acceptor's latest vote.
    Promise { ballot: Ballot, accepted: Option<Vote> },
    /// Phase 2a.
    Accept(Vote),
    /// Phase 2b.
    Accepted(Vote),
    /// The acceptor has promised a higher ballot. Safety doesn't need this message, but it saves the proposer a timeout.
    Reject { ballot: Ballot, promised: Ballot },
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Note {
    Prepares(Ballot),
    Promises {
        ballot: Ballot,
        accepted: Option<Vote>,
    },
    /// A proposer has its promises. `wanted` is its own client's value, if it has one.
    Proposes {
        vote: Vote,
        wanted: Option<Proposal>,
    },
    /// A proposer has its promises, none of them reports a value, and its clients only want to read.
    FindsNothing(Ballot),
    /// A vote is on the acceptor's disk. Only then does it count, since a crash would have erased it without trace.
    Accepts(Vote),
    /// The vote that a restarted acceptor finds on its disk.
    Recovers(Option<Vote>),
    Rejects {
        ballot: Ballot,
        promised: Ballot,
    },
    GivesUp {
        ballot: Ballot,
        rejected_by: NodeId,
    },
    Learns(Proposal),
}
