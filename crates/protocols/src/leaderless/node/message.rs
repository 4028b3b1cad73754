//! The messages between nodes.

use netsplit_sim::base::{NodeId, RequestId, Wall};
use netsplit_sim::data::{Branch, TextChange, VersionVector};
use netsplit_sim::protocol::{Key, Reply, Request};
use serde::{Deserialize, Serialize};

use super::gossip::Heartbeat;
use super::note::ArrivalPath;
use super::version::Versions;

/// A message between leaderless nodes. It always carries all versions of a key, never a single one, since a dot implies
/// all earlier ones of its node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LeaderlessMessage {
    /// Stores versions at a replica, or at its fallback node.
    Put {
        request: RequestId,
        key: Key,
        versions: Versions,
        /// The replica that the receiver is a fallback for, and keeps a hint for.
        hint_for: Option<NodeId>,
        /// Whether it is a write or a write-back.
        way: ArrivalPath,
    },
    /// The versions of a `Put` are durable.
    PutAck { request: RequestId },
    /// Requests the versions of a key.
    Get { request: RequestId, key: Key },
    GetReply {
        request: RequestId,
        /// None if the key is not there.
        versions: Option<Versions>,
    },
    /// Read repair: a read has found the receiver's versions stale.
    Repair {
        key: Key,
        /// The merged versions of the read.
        versions: Versions,
    },
    /// Hinted handoff: the versions of a key of which the receiver has missed a write.
    Handoff {
        key: Key,
        versions: Versions,
        /// The hint's generation.
        generation: u64,
    },
    /// The versions of a `Handoff` are durable.
    HandoffAck {
        key: Key,
        /// The generation of the hint that is acknowledged.
        generation: u64,
    },
    /// A client's request for the receiver to coordinate.
    Forward(Box<Request>),
    /// The reply to a forwarded request, for the client.
    Forwarded {
        request: RequestId,
        /// The reply to relay to the client.
        reply: Reply,
    },
    /// Anti-entropy: hashes of branches of the sender's Merkle tree, to be compared with the receiver's.
    Compare { hashes: Vec<(Branch, u64)> },
    /// The response to `Compare`.
    Differ {
        /// The branches that differ; none if all are equal.
        branches: Vec<Branch>,
    },
    /// Anti-entropy: everything that the sender holds in leaves that differ.
    Sync {
        leaves: Vec<u32>,
        /// The keys with their versions; in a response, only those the receiver lacks.
        cells: Vec<(Key, Versions)>,
        /// Whether it is the response to a `Sync`.
        is_answer: bool,
    },
    /// The latest heartbeats that the sender has heard of.
    Gossip { beats: Vec<(NodeId, Heartbeat)> },
    /// Text edits that the receiver is not known to have.
    Letters {
        key: Key,
        /// In causal order.
        changes: Vec<TextChange>,
    },
    /// Acknowledges the text edits that are durable at the sender.
    LettersAck {
        key: Key,
        /// Their dots.
        seen: VersionVector,
    },
    /// Requests missing causal dependencies: the versions of these keys.
    Lacks { keys: Vec<Key> },
    /// The response to `Lacks`: the requested dependencies that the sender holds.
    Causes {
        /// With all versions of each key.
        cells: Vec<(Key, Versions)>,
    },
    /// Requests everything that the receiver holds of the sender's keys, since the sender's disk was erased.
    CatchUp {
        /// When the sender began to catch up, by its wall clock. Distinguishes this attempt from earlier ones.
        since: Wall,
        /// The last key that was received; none at first.
        after: Option<Key>,
    },
    /// The response to `CatchUp`, as far as the byte budget allows.
    CatchUpPart {
        /// As in the request.
        since: Wall,
        /// As in the request: the part begins after this key.
        after: Option<Key>,
        cells: Vec<(Key, Versions)>,
        /// Whether this is the last part.
        is_last: bool,
        /// Whether the sender is not catching up itself.
        is_whole: bool,
    },
    /// Declines a request: the sender's disk was erased, and it is still catching up.
    NotYet { request: RequestId },
}
