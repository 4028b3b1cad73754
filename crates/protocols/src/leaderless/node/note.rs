//! The decisions of a node and their reasons, as the trace records them. Their texts are in the family's `picture::words`.

use netsplit_sim::base::{NodeId, NodeSet, RequestId};
use netsplit_sim::data::{MergeNote, Stamp};
use netsplit_sim::protocol::Key;
use serde::{Deserialize, Serialize};

use super::version::Content;

/// How versions came to a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Way {
    /// A client's write.
    Write,
    /// A read writes its result back before it answers.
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

/// A decision of a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LeaderlessNote {
    /// A request is refused: too few replicas seem alive.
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
        /// The content written; none for a counter or a set, where the operation itself tells.
        content: Option<Content>,
        /// With last-writer-wins, the write's timestamp, and that of the version that the coordinator held before.
        stamps: Option<(Stamp, Option<Stamp>)>,
        /// Whether the coordinator has a copy of the key, or has asked for one. Otherwise it knew nothing of earlier versions.
        has_copy: bool,
    },
    /// A write has enough acknowledgements, and the client is answered.
    Enough {
        request: RequestId,
        acked: NodeSet,
        /// The key's own replicas. Any other node stands in for one of them.
        home: NodeSet,
    },
    /// Received versions were merged with those held, with a result worth noting.
    Merged {
        key: Key,
        from: NodeId,
        way: Way,
        /// How many versions are held now.
        held: u8,
        /// The results of the merge.
        notes: Vec<MergeNote<Content>>,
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
    /// A suspected node was heard of again.
    Trusts { node: NodeId },
    /// Text was typed at this node.
    Typed {
        key: Key,
        /// How many letters were typed.
        typed: u64,
        /// How many were deleted.
        struck: u64,
    },
    /// Typed text was refused: this node holds no such text.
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
    /// The replica's disk was erased. It answers no reads yet, and requests everything that the others hold of its keys.
    Erased,
    /// It has received enough from the others, and answers reads again.
    CaughtUp {
        /// The nodes that have sent everything.
        with: NodeSet,
    },
    /// Typed text was refused: the replica's disk was erased, and it is catching up.
    NotYet {
        /// The key of the text.
        key: Key,
    },
    /// A write is refused: the owner of its key seems dead, or does not know its latest write yet.
    OwnerAway { request: RequestId, key: Key, owner: NodeId },
}
