//! Message kinds, with the label of each. Knows no concrete message.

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
    /// Any message of a family from the registry.
    Other,
}

impl MessageKind {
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
            | Self::Other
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
            Self::Other => "message",
            Self::Request => "request",
            Self::Reply => "reply",
            Self::Reset => "broken connection",
        }
    }
}
