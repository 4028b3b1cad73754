//! What the narration can say, as typed values. Each is made anew for every frame, and only while the condition in its
//! comment holds. Events are told in the past tense instead. `wording` turns them into text last.

use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_sim::base::{ClientId, NodeId, NodeSet, OpId, SimDuration};
use netsplit_sim::protocol::{Class, Element};
use netsplit_view::facts::Obstacle;
use netsplit_view::playback::caption::{Caption, Rank};
use netsplit_view::stage::mechanisms::{Rivalry, Tally};
use netsplit_view::stage::partition_preview::Forecast;
use netsplit_view::trace::index::LossKind;

use super::state::ClusterState;
use crate::read_costs::ReadResult;

/// One thing that the headline or the line under it says about a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Statement {
    /// A scenario has nothing to report, so its title and summary stand.
    Title,
    /// The playground has no fault, and nothing to report.
    Invitation,
    /// So many of the nodes hold a replica, and these clients send requests by themselves.
    Cluster { replicas: usize, nodes: usize, clients: Vec<(ClientId, Activity)> },
    /// After a wipe, these replicas hold no value.
    EmptyReplicas(NodeSet),
    /// The most serious fault, or that there is none.
    State(ClusterState),
    /// Half of a Raft cluster's nodes or more are down.
    NoMajorityRunning,
    /// All nodes are running and connected, and all are backups.
    NoPrimary,
    /// The newest leader or primary is running, but can't acknowledge new writes.
    LeaderBlocked(NodeId, Obstacle),
    /// Links are cut, but the running nodes still reach each other.
    HowToPartition,
    /// Cutting this one link would partition the network.
    LastLink(NodeId, NodeId),
    /// This link isn't cut, but it is slow, loses many messages or flaps.
    UnreliableLink(NodeId, NodeId),
    /// A change of Raft's members has reached only some of them.
    MembersDisagree,
    /// This client's links to all nodes are cut.
    ClientCutOff(ClientId),
    /// A client's link to this node on its own side is cut. That link isn't drawn.
    ClientLinkCut(ClientId, NodeId),
    /// A client's link to this node is slow, loses many messages or flaps.
    ClientLinkUnreliable(ClientId, NodeId),
    /// These Raft nodes have restarted with their disks, and have yet to learn how much of their logs is committed.
    LogsNotApplied(NodeSet),
    /// After a wipe or through a deliberate bug, Raft nodes have disagreed on what was committed.
    LogsForked,
    /// This node has a long queue, or several nodes have. The flag says whether it is the leader.
    Overloaded(Option<(NodeId, bool)>),
    /// Several clients believe that they hold the lock. The text names them.
    LockHeldTwice(String),
    /// A node is counting, or has counted, a quorum for this client's request.
    Quorum { tally: Tally, client: ClientId, is_at_leader: bool },
    /// There is no fault, and the cluster on the map has this PACELC class.
    TradeOff { class: Class, lag: Option<ReplicationLag> },
    /// The same, and the second client reads `gap` after each add of the first. `places` says where the two are.
    AddThenRead { class: Class, route: Route, gap: SimDuration, places: [String; 2] },
    /// The latest such read, which followed this add, has returned.
    ReadCost { class: Class, add: OpId, result: ReadResult, freshness: Freshness },

    /// What the sides of the partition can do.
    Forecast(Forecast),
    /// A system that needs a majority is partitioned, and no leader with a quorum has answered since. With a
    /// primary, it is only a failover that needs the majority.
    JustSplit { state: ClusterState, quorum: u8, voters: u8, has_primary: bool },
    /// These nodes of the majority have no leader, and wait for their timers of this name to expire.
    TimersRunDown { nodes: NodeSet, timer: &'static str },
    /// The first node of a majority whose timer ran out asks for votes, or a node has just won them.
    Campaigns { node: NodeId, has_won: bool },
    /// No node reaches a quorum, which every write needs.
    NoSideHasQuorum { quorum: u8, voters: u8 },
    /// No node reaches the majority that elects a primary. Writes may need fewer nodes.
    NoSideCanElect { quorum: u8, voters: u8 },
    /// A leader reaches a quorum in a partition. Unless `minority_waits`, the other side serves reads or rejects requests.
    MajorityCommits { minority_waits: bool },
    /// An add to the shared counter commits once a majority has stored it.
    AddNeedsQuorum,
    /// A primary commits an add to the shared counter once enough backups have stored it, which need not be a majority.
    AddNeedsBackups,
    /// `leader` reaches a quorum, and `minority` doesn't. One of its nodes may be a zombie leader.
    MinorityCommitsNothing { leader: NodeId, minority: NodeSet, zombie: Option<NodeId>, quorum: u8 },
    /// Every side has a running replica, and one replica is enough to read or write.
    EverySideAnswers(Conflicts),
    /// `writing` of the `sides` have acknowledged a write since they were cut off.
    SidesDiverge { writing: usize, sides: usize, w: u8, conflicts: Conflicts },
    /// The counter has gone up on a side that can't acknowledge an add.
    UnacknowledgedAddStored,
    /// This client's latest read has no answer on a side with enough replicas, and it asked one that can't reply.
    ReadAskedCutOffReplica(ClientId),
    /// This client's latest add has no answer on a side that can write, because it was forwarded to a replica on another.
    AddForwardedAcross(ClientId, NodeId),
    /// What the cluster's PACELC class does in this partition.
    ClassInPartition(Class, InPartition),
    /// A side without a quorum has a follower that reads locally.
    FollowersServeReads,
    /// Two nodes believe that they lead.
    Rivals(Rivals),

    /// What the merge card shows.
    Merge(Merge),
    /// A replica holds this many versions of the counter, and none holds more.
    SiblingsHeld(usize),
    /// This client's read has just returned several values.
    SiblingsRead { client: ClientId, values: usize },
    /// Since the heal, this client has replaced siblings by a value that lacks these acknowledged adds.
    ClientMerged { client: ClientId, dropped: Vec<OpId> },
    /// `node` has just learned that `leader` leads a later term.
    SteppedDown { node: NodeId, leader: NodeId, term: u64, log: DeposedLog },

    /// All links have been healed, and it is too early to say what was lost, or earlier losses or a wipe leave that open.
    /// `replicas_differ` isn't set for the moment that each new write takes to spread.
    Healed { replicas_differ: bool },
    /// All links have been healed, but nodes have stopped. They may hold a write's only copy, so no verdict is given.
    HealedWithFault(ClusterState),
    /// No acknowledged write has been lost since the heal.
    NothingLost { has_earlier_losses: bool, recovery: Recovery },
    /// No node has held this acknowledged write since the heal. Its client may have had another acknowledged since.
    /// It is the latest of `count`, and `earlier` more were lost before the heal.
    LostAfterHeal { write: OpId, has_later_write: bool, cause: Option<LossCause>, count: usize, earlier: usize },
    /// These adds were committed after their clients had stopped waiting, the latest of them in the last few seconds.
    CommittedAfterTimeout(Vec<OpId>),

    /// The latest turning point or bad outcome.
    Event(Caption),
    /// The partition has just healed, and replicas hold both of these values.
    ValuesMeet([String; 2]),
    /// This node is no longer a member, which leaves so many voters.
    Removed { node: NodeId, voters: usize },
    /// This acknowledged write was lost, although a replica may not have heard of that yet. `total` counts all that a
    /// shared counter has lost, and is 0 in other runs.
    WriteLost { write: OpId, how: LossKind, is_still_served: bool, total: usize },
    /// The shared counter has lost this many acknowledged writes, which are too many to name.
    WritesLost(usize),
    /// Last-writer-wins has just lost a write, and this node's clock differs from that of another.
    ClockSkewed(NodeId),
    /// The client's last `count` requests all timed out, or were all rejected.
    RequestsFailed { client: ClientId, count: usize, timed_out: bool },
    /// This is its client's latest read, and the last of `count` stale ones.
    StaleRead { read: OpId, count: usize },
}

/// What the narration says while there is a merge card.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Merge {
    /// A version is about to arrive at this node, which holds a concurrent one. The `values` are those of the merge card.
    Working { node: NodeId, values: [String; 2], conflicts: Conflicts, is_for_read: bool },
    /// Two versions have just met, and the later timestamp has won.
    Lww(LwwMerge),
    /// Two versions of a CRDT counter have just met. A wiped disk may have lost other adds before that, and a stopped
    /// node may hold some that neither version has.
    Counter { has_losses: bool, has_stopped_node: bool },
    /// Two versions of a CRDT set have just met.
    Set,
    /// Two lists have just become their union, which may have brought back a removed item.
    Union(Option<Element>),
    /// Two versions have just met, and reads return this higher one.
    HighestWins(String),
    /// These values have just met, and all are kept. With `is_everywhere`, every running replica holds just these.
    Siblings { values: Vec<String>, is_everywhere: bool },
}

/// What a client does by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Activity {
    Adds(u32),
    Writes,
    Reads,
}

/// The least time that a commit takes from the leader to the replica that a client reads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicationLag {
    pub client: ClientId,
    pub lag: SimDuration,
    /// The replica, which is the nearest one unless that has failed the client.
    pub replica: NodeId,
    /// Whether that replica is in another region than the client.
    pub is_remote: bool,
    /// Whether it serves writes that aren't committed yet.
    pub serves_uncommitted: bool,
    /// The leader's location.
    pub site: String,
}

/// How a cluster on the map serves an add and a read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Route {
    /// The node that a client contacts answers alone. After a move, another node may be nearer.
    OneReplica {
        is_nearest: bool,
    },
    /// The add needs a quorum, and a follower answers the read alone.
    LocalRead,
    /// The leader, which is in this place, needs a quorum for both.
    ThroughLeader(String),
    ThroughPrimary,
}

/// Whether a read has seen the add that was sent just before it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Freshness {
    Fresh,
    /// It hasn't, but the add wasn't acknowledged yet when the read began.
    Concurrent,
    /// It has missed the acknowledged add at a replica in this place. If the add was in flight, it had come so far.
    Stale {
        place: String,
        percent_travelled: Option<u64>,
    },
}

/// What a cluster on the map does in a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InPartition {
    /// There are two sides, and both have acknowledged a write.
    BothDiverge,
    EverySideAnswers,
    MayLoseWrites,
    /// The primary is down or has lost its lease, and the majority has yet to replace it.
    AwaitsPrimary,
    /// No client reaches a node that can acknowledge a write.
    WritersOutOfReach,
    OneSideWrites,
    NoQuorum,
    MinorityWaits,
    /// The minority still serves reads.
    OnlyMajorityCommits,
}

/// An old and a new leader. In split brain, the old one will discard what it has acknowledged when it hears of the new one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rivals {
    pub rivalry: Rivalry,
    /// The write that it will discard, if there is only one.
    pub doomed: Option<OpId>,
    /// Whether no link is cut.
    pub is_healed: bool,
    /// How many nodes are drawn as leaders.
    pub crowns: usize,
    /// Whether an acknowledged write has been lost, or a wiped disk may have doomed one.
    pub may_have_losses: bool,
    /// Whether both were elected in one term, because a wiped node forgot its vote.
    pub has_voted_twice: bool,
    /// Whether the old one is a zombie, and the new one lacks writes that were acknowledged earlier.
    pub has_writes_at_risk: bool,
}

/// The outcome of a last-writer-wins merge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LwwMerge {
    pub value: String,
    /// The client whose write has won, if it isn't also the loser.
    pub winner: Option<ClientId>,
    /// Whether the winning write had been acknowledged before the losing one began, which only clock skew explains.
    pub is_skewed: bool,
    /// Whether the timestamps are equal.
    pub is_tie: bool,
    /// Whether every replica holds the value.
    pub is_everywhere: bool,
    /// The acknowledged writes that the merge has lost, the losing version's own last.
    pub lost: Vec<OpId>,
    /// Whether other writes were lost before.
    pub has_earlier_losses: bool,
    /// What the counter would be with them, if they are all that the run has lost.
    pub correct_total: Option<i64>,
}

/// What becomes of a deposed leader's log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DeposedLog {
    /// None of its entries conflicts with the new leader's.
    Agrees,
    /// Some do, but the new leader's haven't arrived yet.
    Conflicts,
    /// The entries of these writes are replaced. With `may_have_losses`, one was acknowledged, or another may be lost.
    Replaced { requests: Vec<OpId>, may_have_losses: bool },
}

/// Why an acknowledged write is gone, if the trace shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LossCause {
    /// A version that lacks it has won by its timestamp. With skewed clocks, that need not be a concurrent one.
    LaterTimestamp,
    /// Its log entry was replaced by those of another leader.
    Overwritten,
}

/// What a heal has done to the logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Recovery {
    /// This leader saw that term, and its uncommitted entries were overwritten.
    Deposed(NodeId, u64),
    /// Uncommitted entries of followers were overwritten.
    Overwritten,
    Nothing,
}

impl Statement {
    /// Whether it reports a lost write or another violated guarantee.
    pub(super) fn is_violation(&self) -> bool {
        match self {
            Self::Merge(Merge::Lww(merge)) => !merge.lost.is_empty(),
            Self::Merge(Merge::Union(undone)) => undone.is_some(),
            Self::Event(caption) => caption.rank >= Rank::LostWrite,
            Self::ClientMerged { .. } | Self::LostAfterHeal { .. } | Self::WriteLost { .. } | Self::WritesLost(_) => {
                true
            }
            _ => false,
        }
    }

    /// Whether it takes the line under the headline for itself, because the picture would be puzzling without it.
    pub(super) fn is_urgent(&self) -> bool {
        matches!(
            self,
            Self::LastLink(..)
                | Self::TimersRunDown { .. }
                | Self::CommittedAfterTimeout(_)
                | Self::ReadAskedCutOffReplica(_)
                | Self::AddForwardedAcross(..)
                | Self::ClientCutOff(_)
                | Self::ClientLinkCut(..)
                | Self::ClientLinkUnreliable(..)
                | Self::LogsNotApplied(_)
                | Self::LogsForked
                | Self::ClockSkewed(_)
                | Self::LeaderBlocked(_, Obstacle::DiskErased | Obstacle::PreviousLease)
        )
    }
}
