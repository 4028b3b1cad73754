//! Beats: the key moments of a run. Captions describe them, and playback holds at some.

use netsplit_protocols::raft::node::OrderRefusal;
use netsplit_sim::base::{ClientId, Endpoint, NodeId, NodeSet, OpId, RequestId, SimDuration};
use netsplit_sim::protocol::{Order, Refusal};
use netsplit_sim::sim::{AttemptEnd, Command, Halt, Outcome};

use super::locks::LockBeat;
use super::replica_beats::ReplicaBeat;
use super::spans::{Stamp, Standing};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Beat {
    /// The time, and the record that shows it.
    pub when: Stamp,
    pub what: BeatKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BeatKind {
    /// A command was carried out: an intervention, a fault, or a client's operation.
    Command(Command),
    /// A flapping link went up or down.
    Flapped {
        from: Endpoint,
        to: Endpoint,
        /// Whether messages pass now.
        is_up: bool,
    },
    /// The election timeout expired without word from a leader.
    TimedOut { node: NodeId },
    /// A node becomes a candidate or a pre-candidate.
    Stands {
        node: NodeId,
        term: u64,
        standing: Standing,
        /// Whether the leader asked it to stand, to transfer leadership.
        is_asked: bool,
    },
    /// A node is elected leader.
    Leads {
        node: NodeId,
        term: u64,
        votes: NodeSet,
        /// The number of voters.
        voters: u8,
        /// Another node that still believes itself to be leader, and its term.
        rival: Option<(NodeId, u64)>,
    },
    /// A node gives up leadership or candidacy.
    StepsDown {
        node: NodeId,
        was: Standing,
        was_term: u64,
        /// Its term now.
        term: u64,
        why: WhyDown,
    },
    /// The error of a server's clock has a consequence.
    Clock { node: NodeId, what: super::ClockBeat },
    /// A leader gives a vote to a learner that has caught up.
    CaughtUp {
        /// The leader.
        node: NodeId,
        learner: NodeId,
    },
    /// A node refuses an operator's order.
    OrderRefused {
        node: NodeId,
        order: Order,
        /// The reason.
        why: OrderRefusal,
    },
    /// All votes were received, refused or lost, and too few were granted.
    ShortOfVotes {
        /// The candidate.
        node: NodeId,
        term: u64,
        /// Whether it is a pre-vote.
        is_pre: bool,
        tally: TallyOf,
    },
    /// All acknowledgements of an entry were received, refused or lost, and too few came.
    ShortOfAcks {
        /// The leader.
        node: NodeId,
        index: u64,
        /// The client's attempt that brought the entry, if one did.
        request: Option<RequestId>,
        tally: TallyOf,
    },
    /// Entries are committed for the first time.
    Committed {
        node: NodeId,
        first: u64,
        last: u64,
        /// The client's attempt that brought the last one.
        request: Option<RequestId>,
        /// The acknowledgements of the last one, where they are known.
        tally: Option<TallyOf>,
    },
    /// An attempt was refused; the client may retry.
    Refused {
        /// The client's attempt.
        request: RequestId,
        node: NodeId,
        refusal: Refusal,
    },
    /// An attempt got no answer; the client may retry.
    Unanswered {
        request: RequestId,
        node: NodeId,
        /// How it ended: the client's timeout expired, the connection broke, or the coordinator gave up.
        end: AttemptEnd,
    },
    /// A client's request or its answer was dropped at a cut link. The client cannot know why it waits.
    Unheard {
        /// The first attempt of its operation that is left without an answer.
        request: RequestId,
        /// The node that it was sent to.
        node: NodeId,
        /// Whether the node had handled the request, so that the answer was dropped.
        is_answer: bool,
    },
    /// An operation ended for its client.
    Ended {
        op: OpId,
        client: ClientId,
        outcome: Outcome,
        /// Whether its last attempt timed out. False if that was answered, or if the connection broke.
        timed_out: bool,
    },
    /// No running node reaches a majority any more.
    QuorumLost {
        /// The most voters that a running node reaches, itself included.
        best: u8,
        of: u8,
    },
    /// A running node reaches a majority again.
    QuorumRegained {
        /// The most voters that a running node reaches, itself included.
        best: u8,
        of: u8,
    },
    /// Entries were dropped from a log: an index into `Chronicle::losses`.
    Lost(usize),
    /// An event at a leaderless replica.
    Replica(ReplicaBeat),
    /// An event of a lock, or of the storage beside it.
    Lock(LockBeat),
    /// The run halted.
    Halted(Halt),
}

/// A count of answers, and how many are needed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TallyOf {
    /// The answers that there are, the waiting node's own included.
    pub have: u8,
    /// The answers that there could be, the waiting node's own included.
    pub of: u8,
    pub need: u8,
}

/// Why a node gives up leadership or candidacy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WhyDown {
    /// It saw a newer term. If that was in a message, this is the sender.
    NewerTerm(Option<NodeId>),
    /// It heard from the leader of its term.
    HeardLeader(NodeId),
    /// No majority has answered it for this long.
    LostQuorum(SimDuration),
    /// It is no longer a voter.
    Removed,
}

impl BeatKind {
    /// Whether playback holds here for a moment. It does not for a beat that only explains what was already seen.
    #[must_use]
    pub fn is_key(&self) -> bool {
        match self {
            Self::Command(command) => !is_routine(command),
            Self::Replica(beat) => beat.is_key(),
            Self::Clock { what, .. } => !matches!(what, super::ClockBeat::Waits { .. }),
            Self::TimedOut { .. }
            | Self::Stands { .. }
            | Self::Leads { .. }
            | Self::StepsDown { .. }
            | Self::Committed { .. }
            | Self::Ended { .. }
            | Self::Lost(_)
            | Self::Lock(_)
            | Self::QuorumLost { .. }
            | Self::QuorumRegained { .. }
            | Self::Halted(_) => true,
            Self::Flapped { .. }
            | Self::CaughtUp { .. }
            | Self::OrderRefused { .. }
            | Self::ShortOfVotes { .. }
            | Self::ShortOfAcks { .. }
            | Self::Refused { .. }
            | Self::Unanswered { .. }
            | Self::Unheard { .. } => false,
        }
    }
}

/// Whether a command is a client's work and not a fault. The message that follows shows it well enough.
fn is_routine(command: &Command) -> bool {
    matches!(command, Command::Invoke { .. } | Command::SetWorkload { .. })
}
