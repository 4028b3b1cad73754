//! The decisions of a node and their reasons, as the trace records them. Their texts are in the family's `picture::words`.

use netsplit_sim::base::{NodeId, NodeSet, RequestId};
use netsplit_sim::data::{LwwTimestamp, MergeNote};
use netsplit_sim::protocol::Key;
use serde::{Deserialize, Serialize};

use super::version::VersionContent;

/// The mechanism by which versions reached a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ArrivalPath {
    /// A client's write.
    Write,
    /// A read wrote its result back before replying.
    WriteBack,
    /// A read has found the replica stale.
    ReadRepair,
    /// Hinted handoff.
    Handoff,
    /// Two replicas have compared their Merkle trees.
    AntiEntropy,
    /// Text was typed at another replica.
    Typing,
    /// Requested as a missing dependency.
    Causes,
    /// Requested after the replica's disk was erased.
    CatchingUp,
}

/// A decision or state change of a leaderless node, recorded in the trace so that it can be explained and checked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LeaderlessNote {
    /// A request was rejected because too few replicas seem alive.
    TooFewAlive {
        request: RequestId,
        key: Key,
        /// How many are needed.
        need: u8,
        /// The participants that seem alive.
        alive: NodeSet,
    },
    /// A request has failed: too few replicas have replied. Those that have stored its write keep it.
    GaveUp {
        request: RequestId,
        /// How many were needed.
        need: u8,
        replied: NodeSet,
    },
    /// The coordinator has applied a write, and sends it to the other participants.
    Wrote {
        request: RequestId,
        key: Key,
        /// The content written; `None` for a counter or a set, where the operation itself describes the change.
        content: Option<VersionContent>,
        /// With last-writer-wins, the write's timestamp, and that of the version that the coordinator held before.
        stamps: Option<(LwwTimestamp, Option<LwwTimestamp>)>,
        /// Whether the coordinator stores the key or has queried its versions. Otherwise it knew nothing of earlier
        /// versions.
        has_copy: bool,
    },
    /// A write reached its quorum, and is acknowledged to the client.
    Enough {
        request: RequestId,
        acked: NodeSet,
        /// The key's preference list. Any other node in `acked` is a fallback.
        home: NodeSet,
    },
    /// Received versions were merged with those held, with a result worth noting.
    Merged {
        key: Key,
        from: NodeId,
        way: ArrivalPath,
        /// How many versions are held now.
        held: u8,
        /// The results of the merge.
        notes: Vec<MergeNote<VersionContent>>,
    },
    /// Read repair: a read has found stale replicas, and sends them the merged versions.
    Repairs { key: Key, behind: NodeSet },
    /// The node keeps a hint for a replica that has missed a write.
    HintKept { home: NodeId, key: Key },
    /// The replica has the versions on disk, so the hint has ended.
    HintDelivered { home: NodeId, key: Key },
    /// The hint was too old, and was dropped undelivered.
    HintExpired { home: NodeId, key: Key },
    /// The hint was dropped as soon as it was sent, whether or not it arrives: the rule to wait for an acknowledgement is
    /// switched off.
    HintForgotten { home: NodeId, key: Key },
    /// The Merkle trees of two replicas differ.
    TreesDiffer {
        with: NodeId,
        leaves: u32,
        /// The keys that are sent: all that are held in these leaves, as far as the byte budget allows.
        sent: Vec<Key>,
    },
    /// A tombstone was purged after its grace period.
    Purged { key: Key },
    /// The failure detector suspects a node that was silent for too long.
    Suspects { node: NodeId },
    /// A suspected node is considered alive again.
    Trusts { node: NodeId },
    /// Text was typed at this node.
    Typed {
        key: Key,
        /// How many characters were inserted.
        typed: u64,
        /// How many characters were deleted.
        struck: u64,
    },
    /// A text edit was rejected: this node holds no such text.
    NoText { key: Key },
    /// Received versions are held back, since dependencies are missing here.
    HeldBack {
        key: Key,
        from: NodeId,
        /// The keys with missing dependencies.
        lacks: Vec<Key>,
    },
    /// A request waits for versions that its client has seen elsewhere.
    Behind {
        request: RequestId,
        /// The keys with missing dependencies.
        lacks: Vec<Key>,
    },
    /// The replica's disk was erased. It serves no reads yet, and requests everything that the others hold of its keys.
    Erased,
    /// The replica has caught up after its disk was erased, and serves reads again.
    CaughtUp {
        /// The nodes that have sent everything.
        with: NodeSet,
    },
    /// A text edit was rejected: the replica's disk was erased, and it is catching up.
    NotYet {
        /// The key of the text.
        key: Key,
    },
    /// A write was rejected: the key's owner seems dead, or is still catching up.
    OwnerAway { request: RequestId, key: Key, owner: NodeId },
}
