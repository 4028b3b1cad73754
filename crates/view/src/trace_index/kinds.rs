//! Message kinds, with the shape and the label of each in diagrams and legends. Knows no concrete message.

/// A protocol-independent classification of messages, for drawing and labeling them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MessageKind {
    /// Log entries for a follower: AppendEntries in Raft.
    Append,
    /// The reply to entries or to a snapshot.
    AppendAck,
    /// A sign of life from the leader: AppendEntries without entries in Raft.
    Heartbeat,
    /// The reply to a heartbeat.
    HeartbeatAck,
    /// RequestVote: a candidate asks for a vote.
    VoteRequest,
    /// The reply to a vote request: granted or rejected.
    Vote,
    /// Pre-vote: a node asks whether it would get a vote.
    PreVoteRequest,
    /// The reply to a pre-vote request.
    PreVote,
    /// InstallSnapshot: the state that replaces compacted entries.
    Snapshot,
    /// TimeoutNow: the leader asks its successor to stand for election at once.
    TimeoutNow,
    /// A follower asks for the read index, up to which it must have applied before it serves a read.
    ReadIndex,
    /// The reply with the read index.
    ReadIndexReply,
    /// A node forwards a client's request, or a local text edit, to the leader.
    Forward,
    /// Versions for a replica: a write, a hinted handoff, or a repair.
    Version,
    /// The acknowledgement of versions.
    VersionAck,
    /// A node asks another for data, for example a coordinator reading from a replica.
    Query,
    /// The reply to a query, with the data that the replica holds.
    QueryReply,
    /// Replicas compare the hashes of their Merkle trees.
    MerkleCompare,
    /// The reply to a Merkle tree comparison: which branches differ.
    MerkleDiff,
    /// Gossip: a node tells another which nodes it has heard of.
    Gossip,
    /// A client's request.
    Request,
    /// The reply to a client.
    Reply,
    /// A client's connection breaks.
    Reset,
}

/// How a message is drawn: requests filled, replies open.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct MessageShape {
    pub outline: Outline,
    pub is_filled: bool,
}

/// The outline of the symbol that a message is drawn as.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outline {
    /// Used for replication messages.
    Triangle,
    /// Used for elections and Merkle tree comparisons.
    Diamond,
    /// Used for pre-votes, which are not binding.
    Star,
    /// Used for snapshots.
    Square,
    /// Used for client messages, and for messages that nodes exchange on a client's behalf.
    Circle,
}

impl MessageKind {
    /// All kinds, in the order of the legend.
    pub const ALL: [Self; 23] = [
        Self::Request,
        Self::Reply,
        Self::Reset,
        Self::Append,
        Self::AppendAck,
        Self::Heartbeat,
        Self::HeartbeatAck,
        Self::Snapshot,
        Self::PreVoteRequest,
        Self::PreVote,
        Self::VoteRequest,
        Self::Vote,
        Self::TimeoutNow,
        Self::ReadIndex,
        Self::ReadIndexReply,
        Self::Forward,
        Self::Version,
        Self::VersionAck,
        Self::Query,
        Self::QueryReply,
        Self::MerkleCompare,
        Self::MerkleDiff,
        Self::Gossip,
    ];

    /// The symbol that messages of this kind are drawn as: its outline, filled for requests and open for replies.
    #[must_use]
    pub fn shape(self) -> MessageShape {
        let outline = match self {
            Self::Append
            | Self::AppendAck
            | Self::Heartbeat
            | Self::HeartbeatAck
            | Self::Version
            | Self::VersionAck
            | Self::Gossip => Outline::Triangle,
            Self::PreVoteRequest | Self::PreVote => Outline::Star,
            Self::Snapshot => Outline::Square,
            Self::VoteRequest | Self::Vote | Self::TimeoutNow | Self::MerkleCompare | Self::MerkleDiff => {
                Outline::Diamond
            }
            Self::ReadIndex
            | Self::ReadIndexReply
            | Self::Forward
            | Self::Query
            | Self::QueryReply
            | Self::Request
            | Self::Reply
            | Self::Reset => Outline::Circle,
        };
        MessageShape { outline, is_filled: !self.is_reply() }
    }

    /// Whether it is a reply.
    #[must_use]
    pub fn is_reply(self) -> bool {
        match self {
            Self::AppendAck
            | Self::HeartbeatAck
            | Self::Vote
            | Self::PreVote
            | Self::ReadIndexReply
            | Self::VersionAck
            | Self::QueryReply
            | Self::MerkleDiff
            | Self::Reply
            | Self::Reset => true,
            Self::Append
            | Self::Heartbeat
            | Self::VoteRequest
            | Self::PreVoteRequest
            | Self::Snapshot
            | Self::TimeoutNow
            | Self::ReadIndex
            | Self::Forward
            | Self::Version
            | Self::Query
            | Self::MerkleCompare
            | Self::Gossip
            | Self::Request => false,
        }
    }

    /// Its label in the legend.
    #[must_use]
    pub fn label(self) -> &'static str {
        match self {
            Self::Append => "append",
            Self::AppendAck => "ack",
            Self::Heartbeat => "heartbeat",
            Self::HeartbeatAck => "heartbeat ack",
            Self::VoteRequest => "vote request",
            Self::Vote => "vote",
            Self::PreVoteRequest => "pre-vote request",
            Self::PreVote => "pre-vote",
            Self::Snapshot => "snapshot",
            Self::TimeoutNow => "stand now",
            Self::ReadIndex => "read index",
            Self::ReadIndexReply => "read index answer",
            Self::Forward => "for the leader",
            Self::Version => "version",
            Self::VersionAck => "version ack",
            Self::Query => "question",
            Self::QueryReply => "what it holds",
            Self::MerkleCompare => "hashes",
            Self::MerkleDiff => "what differs",
            Self::Gossip => "gossip",
            Self::Request => "request",
            Self::Reply => "reply",
            Self::Reset => "broken connection",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn labels_are_unique_and_requests_and_replies_share_an_outline() {
        let words: BTreeSet<_> = MessageKind::ALL.iter().map(|kind| kind.label()).collect();
        assert_eq!(words.len(), MessageKind::ALL.len());
        // A snapshot is acknowledged like the entries that it replaces, so it has no reply of its own shape.
        for kind in MessageKind::ALL.into_iter().filter(|kind| *kind != MessageKind::Snapshot) {
            let shape = kind.shape();
            let other = MessageShape { is_filled: !shape.is_filled, ..shape };
            assert!(MessageKind::ALL.iter().any(|other_kind| other_kind.shape() == other), "{kind:?}");
        }
    }

    #[test]
    fn votes_pre_votes_appends_and_snapshots_have_distinct_shapes() {
        use MessageKind::{Append, PreVote, PreVoteRequest, Snapshot, Vote, VoteRequest};
        let shapes: BTreeSet<_> = [Append, Snapshot, PreVoteRequest, PreVote, VoteRequest, Vote]
            .into_iter()
            .map(MessageKind::shape)
            .collect();
        assert_eq!(shapes.len(), 6);
    }
}
