//! A replica's versions of one key, and its part in the pending request.

use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::{Key, Value};

use crate::text::values::short_value;
use crate::trace::lost::LostWrite;

/// One leaderless node's state for the key on display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaKeyState {
    pub key: Key,
    /// The versions; several if they are concurrent.
    pub versions: Vec<DisplayedVersion>,
    /// Its rank in the key's preference list, from 1; none if it is not one of the key's own replicas.
    pub replica_rank: Option<u8>,
    /// Whether it is the only node that accepts writes to the key.
    pub is_owner: bool,
    /// Whether concurrent versions are kept as siblings, so that each version's causal context is a version vector.
    pub keeps_siblings: bool,
    /// Its value of another key on which the replicas disagree: "plum = 1". Only the observer knows that they do.
    pub disputed_other: Option<String>,
    /// The nodes for which it keeps hints, for any key.
    pub hints_for: NodeSet,
    /// Its part in the pending request.
    pub participation: Option<Participation>,
    /// While the key is being read, whether this node was in the quorum of its last acknowledged write.
    pub in_write_quorum: bool,
}

impl ReplicaKeyState {
    /// Whether all that the replica has of the key is a tombstone.
    pub(crate) fn is_deleted(&self) -> bool {
        !self.versions.is_empty() && self.versions.iter().all(|version| version.is_deleted)
    }

    /// The version vector of each sibling: "n1:2 | n1:1 n2:2". `None` if there are none.
    pub(crate) fn version_vectors(&self) -> Option<String> {
        let vector = |version: &DisplayedVersion| {
            version.causal_context.iter().map(|entry| entry.text.as_str()).collect::<Vec<_>>().join(" ")
        };
        let all: Vec<String> = self.versions.iter().map(vector).collect();
        (self.keeps_siblings && !all.is_empty()).then(|| all.join(" | "))
    }

    /// The values in a few letters each: "5", or "3 | 4" for concurrent ones.
    pub(crate) fn short_value(&self) -> String {
        let short = |version: &DisplayedVersion| short_value(&Value::Text(version.text.as_str().into()));
        self.versions.iter().map(short).collect::<Vec<_>>().join(" | ")
    }

    /// The value, if there is only one version and it is a short integer.
    pub(crate) fn short_number(&self) -> Option<i64> {
        if let [only] = &self.versions[..] { only.number } else { None }
    }
}

/// One version of a key, formatted for display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DisplayedVersion {
    /// The value: "cup · lamp", "deleted".
    pub text: String,
    /// The value, if it is an integer short enough to be shown in full on a node.
    pub number: Option<i64>,
    /// Its causal context, with one entry per node. Empty if the data type has none.
    pub causal_context: Vec<VersionEntry>,
    /// The node that took the write, if that is known.
    pub writer: Option<NodeId>,
    /// Whether it is a tombstone.
    pub is_deleted: bool,
}

/// One entry of a version's metadata: a version vector entry "n1:3", a counter share "n1:+3", or a timestamp.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VersionEntry {
    /// The node; none for what belongs to no node.
    pub node: Option<NodeId>,
    /// The text, with the node's name.
    pub text: String,
    /// An explanation of the notation, for users who do not know it; none if the text needs none.
    pub legend: Option<&'static str>,
}

/// A node's part in a pending request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Participation {
    /// Whether the request is a write. Otherwise it is a read.
    pub is_write: bool,
    pub status: ParticipationStatus,
}

/// Whether a node has responded to a pending request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ParticipationStatus {
    /// The request was sent to the node, which hasn't responded yet.
    Asked,
    /// The node has responded, and counts towards the quorum.
    Responded,
}

/// What a node knows of the replicas of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyReplicas {
    pub all: NodeSet,
    /// Those that it considers alive.
    pub alive: NodeSet,
    /// Whether it serves the key itself, and isn't catching up after a wipe.
    pub is_ready: bool,
}

/// How far the replicas of a leaderless cluster agree, and which writes they lost.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReplicaConvergence {
    /// How many keys were compared.
    pub compared_keys: usize,
    pub total_keys: usize,
    /// The number of compared keys on which all replicas agree.
    pub converged_keys: usize,
    /// The key with the fewest replicas that are up to date.
    pub least_converged: Option<KeyConvergence>,
    /// The number of pending hints.
    pub hints: usize,
    /// The acknowledged writes that were lost or undone, oldest first.
    pub lost_writes: Vec<LostWrite>,
}

/// How far the replicas of a key agree.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyConvergence {
    pub key: Key,
    /// The number of replicas that hold every version of the key that any node has.
    pub up_to_date: usize,
    /// The number of its replicas.
    pub replica_count: usize,
    /// The number of concurrent versions across all nodes.
    pub version_count: usize,
}
