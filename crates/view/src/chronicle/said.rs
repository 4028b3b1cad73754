//! What a chronicle needs to know of a protocol's messages and notes, in terms that protocols share.

use netsplit_protocols::leaderless::node::{LeaderlessConfig, LeaderlessNote};
use netsplit_protocols::raft::node::OrderRefusal;
use netsplit_sim::base::{ClientId, NodeId, NodeSet, RequestId, SimDuration, TimerId, WaitId};
use netsplit_sim::data::Stamp;
use netsplit_sim::protocol::storage::StorageNote;
use netsplit_sim::protocol::{Key, Order, Protocol};

use super::beats::WhyDown;
use super::kinds::MessageKind;
use super::spans::{Cell, Content, Standing};

/// A protocol whose runs can be chronicled.
pub(crate) trait Chronicled: Protocol {
    /// What it calls the time of one leader.
    const ERA: &'static str = "term";

    /// Classifies a message.
    fn said(message: &Self::Message) -> Said;

    /// Classifies a note.
    fn news(note: &Self::Note) -> News;

    /// Whether this is the election timer, which expires when no leader was heard.
    fn is_election_timer(_: TimerId) -> bool {
        false
    }

    /// Whether a majority of all nodes decides, so that it matters whether one is reachable.
    fn has_majorities(config: &Self::Config) -> bool;

    /// Whether a node that waits counts itself too, although no majority decides.
    fn counts_itself(_: WaitId) -> bool {
        false
    }

    /// The configuration, if this is leaderless replication.
    fn leaderless(_: &Self::Config) -> Option<&LeaderlessConfig> {
        None
    }

    /// The note, if it is one of a leaderless replica.
    fn as_replicas(_: &Self::Note) -> Option<&LeaderlessNote> {
        None
    }

    /// The stamps of the versions in a message, under last-writer-wins. A stamp without a key belongs to the key of
    /// the message's request.
    fn stamps(_: &Self::Message) -> Vec<(Option<Key>, Stamp)> {
        Vec::new()
    }

    /// The write that a coordinator sends to a replica in a message.
    fn write_in(_: &Self::Message) -> Option<RequestId> {
        None
    }

    fn wait(wait: WaitId) -> WaitFor;
}

/// What a message says, in shared terms.
#[derive(Clone, Debug)]
pub(crate) struct Said {
    pub(crate) kind: MessageKind,
    /// The sender's term, if the message shows it.
    pub(crate) term: Option<u64>,
    pub(crate) about: About,
}

/// The content of a message, as far as waits and logs depend on it.
#[derive(Clone, Debug)]
pub(crate) enum About {
    /// Nothing that is waited for.
    Other,
    /// Routine traffic, such as gossip.
    Routine,
    /// Log entries, perhaps none.
    Entries(Vec<Cell>),
    /// A snapshot. Its reply is like one to entries.
    Snapshot,
    /// The reply to entries: the index up to which the logs match. `None` is a refusal.
    Answer(Option<u64>),
    /// A request for a vote.
    Ask(WaitFor),
    /// A vote: whether it is granted.
    Vote(WaitFor, bool),
}

/// What a node waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum WaitFor {
    /// Acknowledgements of an entry.
    Acks(u64),
    /// Votes in a term.
    Votes(u64),
    /// Pre-votes for a term.
    PreVotes(u64),
    /// Replies of replicas to one request, by kind and number of the wait.
    Replicas(u8, u64),
}

/// What a note says, in shared terms.
#[derive(Clone, Debug)]
pub(crate) enum News {
    /// Nothing to record.
    Other,
    /// Nothing to record, but the message that led to it was more than routine.
    Refusal,
    Stands {
        term: u64,
        standing: Standing,
    },
    Leads {
        term: u64,
        votes: NodeSet,
    },
    StepsDown {
        term: u64,
        why: Why,
    },
    Follows {
        term: u64,
    },
    /// The node is in this term now.
    InTerm(u64),
    /// The node has heard of this term, which may be its own.
    HeardTerm(u64),
    Appended {
        index: u64,
        term: u64,
        request: Option<RequestId>,
    },
    /// An entry that no request has brought.
    AppendedOwn {
        index: u64,
        term: u64,
        content: Content,
    },
    Accepted {
        first: u64,
        last: u64,
    },
    Truncated {
        first: u64,
    },
    Committed {
        index: u64,
    },
    SnapshotTaken {
        index: u64,
        term: u64,
    },
    SnapshotInstalled {
        index: u64,
        term: u64,
    },
    Configured {
        index: u64,
        voters: NodeSet,
        learners: NodeSet,
    },
    Clock(super::ClockBeat),
    CaughtUp {
        learner: NodeId,
    },
    OrderRefused {
        order: Order,
        why: OrderRefusal,
    },
    /// The service has ended a client's lease.
    LeaseEnded {
        client: ClientId,
    },
    /// This server has, for itself alone.
    LockForgotten {
        client: ClientId,
    },
    Storage(StorageNote),
}

/// Why a node steps down, without the sender of the message that led to it.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Why {
    NewerTerm,
    HeardLeader(NodeId),
    LostQuorum(SimDuration),
    Removed,
}

impl Why {
    /// Adds the sender of the message that is being handled.
    pub(crate) fn by(self, sender: Option<NodeId>) -> WhyDown {
        match self {
            Self::NewerTerm => WhyDown::NewerTerm(sender),
            Self::HeardLeader(leader) => WhyDown::HeardLeader(leader),
            Self::LostQuorum(length) => WhyDown::LostQuorum(length),
            Self::Removed => WhyDown::Removed,
        }
    }
}
