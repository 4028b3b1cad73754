//! Message kinds, with the shape and the label of each in diagrams and legends. Knows no concrete message.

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
    /// The reply to it: a vote, granted or refused.
    Vote,
    /// Pre-vote: a server asks whether it would get a vote.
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
    /// A server forwards to the leader what a client asked, or what was typed at it.
    Forward,
    /// Versions for a replica: a write, a hinted handoff, or a repair.
    Version,
    /// The acknowledgement of versions.
    VersionAck,
    /// A replica is asked for what it holds.
    Ask,
    /// The reply: what the replica holds.
    Held,
    /// Replicas compare the hashes of their Merkle trees.
    Compare,
    /// The reply: which branches differ.
    Compared,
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
pub struct Shape {
    pub outline: Outline,
    pub is_filled: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outline {
    /// Replication.
    Triangle,
    /// Elections, and comparisons of Merkle trees.
    Diamond,
    /// Pre-votes, which are not binding.
    Star,
    /// A snapshot: the whole state in one piece.
    Square,
    /// Clients, and what servers ask each other on their behalf.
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
        Self::Ask,
        Self::Held,
        Self::Compare,
        Self::Compared,
        Self::Gossip,
    ];

    #[must_use]
    pub fn shape(self) -> Shape {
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
            Self::VoteRequest | Self::Vote | Self::TimeoutNow | Self::Compare | Self::Compared => Outline::Diamond,
            Self::ReadIndex
            | Self::ReadIndexReply
            | Self::Forward
            | Self::Ask
            | Self::Held
            | Self::Request
            | Self::Reply
            | Self::Reset => Outline::Circle,
        };
        Shape { outline, is_filled: !self.is_answer() }
    }

    /// Whether it is a reply.
    #[must_use]
    pub fn is_answer(self) -> bool {
        match self {
            Self::AppendAck
            | Self::HeartbeatAck
            | Self::Vote
            | Self::PreVote
            | Self::ReadIndexReply
            | Self::VersionAck
            | Self::Held
            | Self::Compared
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
            | Self::Ask
            | Self::Compare
            | Self::Gossip
            | Self::Request => false,
        }
    }

    /// Its label in the legend.
    #[must_use]
    pub fn word(self) -> &'static str {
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
            Self::Ask => "question",
            Self::Held => "what it holds",
            Self::Compare => "hashes",
            Self::Compared => "what differs",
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
    fn each_kind_has_a_word_of_its_own_and_every_answer_a_question_of_its_shape() {
        let words: BTreeSet<_> = MessageKind::ALL.iter().map(|kind| kind.word()).collect();
        assert_eq!(words.len(), MessageKind::ALL.len());
        // A snapshot is acknowledged like the entries that it replaces, so it has no reply of its own shape.
        for kind in MessageKind::ALL.into_iter().filter(|kind| *kind != MessageKind::Snapshot) {
            let shape = kind.shape();
            let other = Shape { is_filled: !shape.is_filled, ..shape };
            assert!(MessageKind::ALL.iter().any(|other_kind| other_kind.shape() == other), "{kind:?}");
        }
    }

    #[test]
    fn what_binds_and_what_does_not_are_told_apart_by_their_form() {
        use MessageKind::{Append, PreVote, PreVoteRequest, Snapshot, Vote, VoteRequest};
        let shapes: BTreeSet<_> = [Append, Snapshot, PreVoteRequest, PreVote, VoteRequest, Vote]
            .into_iter()
            .map(MessageKind::shape)
            .collect();
        assert_eq!(shapes.len(), 6);
    }
}
