//! The key events of a run. Captions describe them, and playback pauses briefly at some.

use netsplit_protocols::raft::node::OrderRefusal;
use netsplit_sim::base::{ClientId, Endpoint, NodeId, NodeSet, OpId, RequestId, SimDuration};
use netsplit_sim::protocol::{AdminCommand, Refusal};
use netsplit_sim::sim::{AttemptEnd, Command, Halt, Outcome};

use super::locks::LockEvent;
use super::replica_events::ReplicaEvent;
use super::spans::{LeadershipRole, TracePoint};

/// A notable event in a run, such as an election, a commit or a fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyEvent {
    /// The trace record of the event, and its time.
    pub when: TracePoint,
    pub kind: KeyEventKind,
}

/// What happened in a key event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum KeyEventKind {
    /// A command was carried out: an intervention, a fault, or a client's operation.
    Command(Command),
    /// A flapping link went up or down.
    LinkFlapped {
        from: Endpoint,
        to: Endpoint,
        /// Whether the link is now up.
        is_up: bool,
    },
    /// A node's election timeout expired without a message from a leader.
    ElectionTimeout { node: NodeId },
    /// A node becomes a candidate or a pre-candidate.
    Campaigns {
        node: NodeId,
        term: u64,
        role: LeadershipRole,
        /// Whether the leader asked it to campaign, as part of a leadership transfer.
        is_transfer: bool,
    },
    /// A node is elected leader.
    Elected {
        node: NodeId,
        term: u64,
        /// The nodes that voted for it.
        votes: NodeSet,
        /// The number of voters.
        voters: u8,
        /// Another node that still believes itself to be leader, and its term.
        rival: Option<(NodeId, u64)>,
    },
    /// A node gives up leadership or candidacy.
    StepsDown {
        node: NodeId,
        /// The role that it gives up.
        was: LeadershipRole,
        /// The term in which it held that role.
        was_term: u64,
        /// Its term now.
        term: u64,
        why: StepDownCause,
    },
    /// Clock uncertainty or skew had a visible effect at a node.
    Clock { node: NodeId, what: super::ClockEvent },
    /// A leader promotes a learner that has caught up to voter.
    LearnerPromoted {
        /// The leader.
        node: NodeId,
        learner: NodeId,
    },
    /// A node rejects an operator's request, such as a membership change or a leadership transfer.
    AdminRequestRejected {
        node: NodeId,
        order: AdminCommand,
        /// The reason.
        why: OrderRefusal,
    },
    /// Every vote request was answered or lost, and too few votes were granted.
    TooFewVotes {
        /// The candidate.
        node: NodeId,
        term: u64,
        /// Whether it is a pre-vote.
        is_pre: bool,
        tally: QuorumTally,
    },
    /// Every follower has replied about a log entry or its messages were lost, and too few acknowledged it.
    TooFewAcks {
        /// The leader.
        node: NodeId,
        index: u64,
        /// The client request that proposed the entry, if any.
        request: Option<RequestId>,
        tally: QuorumTally,
    },
    /// Entries are committed for the first time.
    Committed {
        /// The first node to learn of the commit.
        node: NodeId,
        /// The index of the first newly committed entry.
        first: u64,
        /// The index of the last newly committed entry.
        last: u64,
        /// The client request that proposed the last entry.
        request: Option<RequestId>,
        /// The acknowledgement count of the last entry, if known.
        tally: Option<QuorumTally>,
    },
    /// A node rejected a client's attempt; the client may retry.
    AttemptRejected {
        /// The client's attempt.
        request: RequestId,
        node: NodeId,
        refusal: Refusal,
    },
    /// A client's attempt got no response; the client may retry.
    AttemptUnanswered {
        request: RequestId,
        node: NodeId,
        /// How it ended: the client's timeout expired, the connection broke, or the coordinator gave up.
        end: AttemptEnd,
    },
    /// A client's request, or the response to it, was dropped on a cut link. The client cannot tell why it is waiting.
    ClientMessageDropped {
        /// The operation's first attempt to go unanswered.
        request: RequestId,
        /// The node that it was sent to.
        node: NodeId,
        /// Whether it was the response that was dropped, so the node did handle the request.
        is_response: bool,
    },
    /// An operation ended, from its client's point of view.
    OperationEnded {
        op: OpId,
        client: ClientId,
        outcome: Outcome,
        /// Whether its last attempt timed out. False if that attempt got a response or the connection broke.
        timed_out: bool,
    },
    /// No running node reaches a majority any more.
    QuorumLost {
        /// The most voters that a running node reaches, itself included.
        best: u8,
        /// The total number of voters.
        of: u8,
    },
    /// A running node reaches a majority again.
    QuorumRegained {
        /// The most voters that a running node reaches, itself included.
        best: u8,
        /// The total number of voters.
        of: u8,
    },
    /// Entries were dropped from a log. Holds an index into `TraceIndex::losses`.
    EntriesLost(usize),
    /// An event at a leaderless replica.
    Replica(ReplicaEvent),
    /// An event at the lock service, or at the storage that the lock protects.
    Lock(LockEvent),
    /// The run halted.
    Halted(Halt),
}

/// Progress toward a quorum: how many votes or acknowledgements a node has, and how many it needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuorumTally {
    /// The votes or acknowledgements received, including the node's own.
    pub have: u8,
    /// The most that it could receive, including its own.
    pub of: u8,
    /// The quorum size.
    pub need: u8,
}

/// Why a node gives up leadership or candidacy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepDownCause {
    /// It saw a newer term. If that was in a message, this is the sender.
    NewerTerm(Option<NodeId>),
    /// It heard from the leader of its term.
    HeardLeader(NodeId),
    /// It has not heard from a majority for this long.
    LostQuorum(SimDuration),
    /// It is no longer a voter.
    Removed,
}

impl KeyEventKind {
    /// Whether playback pauses briefly at this event. It does not for events that only explain what was already shown.
    #[must_use]
    pub fn pauses_playback(&self) -> bool {
        match self {
            Self::Command(command) => !is_client_activity(command),
            Self::Replica(event) => event.pauses_playback(),
            Self::Clock { what, .. } => !matches!(what, super::ClockEvent::CommitWait { .. }),
            Self::ElectionTimeout { .. }
            | Self::Campaigns { .. }
            | Self::Elected { .. }
            | Self::StepsDown { .. }
            | Self::Committed { .. }
            | Self::OperationEnded { .. }
            | Self::EntriesLost(_)
            | Self::Lock(_)
            | Self::QuorumLost { .. }
            | Self::QuorumRegained { .. }
            | Self::Halted(_) => true,
            Self::LinkFlapped { .. }
            | Self::LearnerPromoted { .. }
            | Self::AdminRequestRejected { .. }
            | Self::TooFewVotes { .. }
            | Self::TooFewAcks { .. }
            | Self::AttemptRejected { .. }
            | Self::AttemptUnanswered { .. }
            | Self::ClientMessageDropped { .. } => false,
        }
    }
}

/// Whether a command is client activity rather than a fault. The message that follows makes it visible enough.
fn is_client_activity(command: &Command) -> bool {
    matches!(command, Command::Invoke { .. } | Command::SetWorkload { .. })
}
