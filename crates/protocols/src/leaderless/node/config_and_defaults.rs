//! The settings of leaderless replication.

use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::Key;
use serde::{Deserialize, Serialize};

use super::breaks::{Break, Breaks};

/// The settings of a leaderless cluster, shared by all its nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LeaderlessConfig {
    /// N: how many replicas a key has.
    pub n: u8,
    /// R: how many replies a read waits for.
    pub r: u8,
    /// W: how many acknowledgements a write waits for.
    pub w: u8,
    /// Sloppy quorums: whether fallback nodes replace suspected replicas, so that any N live nodes will do.
    pub sloppy: bool,
    /// Which node coordinates a request.
    pub coordinator: Coordinator,
    /// How many replicas a read asks.
    pub read_fanout: Fanout,
    /// The coordinator's timeout for a request, on its own clock.
    pub request_timeout: SimDuration,
    /// How conflicting versions are resolved.
    pub conflicts: Conflicts,
    /// Keys with a conflict rule of their own.
    pub rules: Vec<KeyRule>,
    /// Causal consistency across keys: whether a write carries its dependencies and is applied only where they are met.
    /// Serialized as part of the system's name (`lesson::System`) rather than here, so that older settings can still be
    /// read.
    #[serde(skip)]
    pub causal: bool,
    /// Read repair: whether a read updates stale replicas.
    pub read_repair: ReadRepair,
    /// Hinted handoff: whether other nodes keep the writes that a replica has missed.
    pub hinted_handoff: bool,
    /// How often a node tries to deliver its hints.
    pub handoff_interval: SimDuration,
    /// How long a hint is kept, by its holder's wall clock; forever if unset.
    pub hint_expiry: Option<SimDuration>,
    /// Anti-entropy; off if not set.
    pub anti_entropy: Option<AntiEntropy>,
    /// The grace period: how old a tombstone must be before it is purged, by the replica's wall clock.
    pub tombstone_grace: SimDuration,
    /// How often replicas purge such tombstones.
    pub compaction_interval: SimDuration,
    /// How often a node gossips heartbeats to another.
    pub gossip_interval: SimDuration,
    /// The failure detector: when a silent node is suspected.
    pub detector: Detector,
    /// Rules that are switched off.
    pub break_it: Breaks,
    /// How long a replica may be silent before no more hints are written for it; unlimited if unset.
    #[serde(default)]
    pub hint_window: Option<SimDuration>,
    /// Whether a write first queries R replicas for the key's latest timestamp and picks a later one, as in ABD. Only
    /// for last-writer-wins.
    #[serde(default)]
    pub ask_first: bool,
    /// Whether a key's first replica owns it and accepts all its writes. Only for last-writer-wins.
    #[serde(default)]
    pub one_owner: bool,
}

/// Overrides, for one key, how conflicting versions are resolved.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KeyRule {
    pub key: Key,
    pub conflicts: Conflicts,
}

/// Which node coordinates a request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Coordinator {
    /// A replica of the key, which counts itself towards the quorum. Any other node forwards the request to one.
    #[default]
    Replica,
    /// The node that the client contacts. If it is a replica of the key, it is treated like any other.
    Proxy,
}

/// How many replicas a read asks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Fanout {
    /// All N, using the first R replies (Dynamo).
    #[default]
    All,
    /// R only, those that seem alive first (Cassandra).
    Quorum,
}

/// How conflicting versions of a key are resolved.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Conflicts {
    /// The write with the later timestamp wins. Timestamps come from the coordinator's wall clock.
    #[default]
    LastWriterWins,
    /// Concurrent versions are all kept, and a read returns all of them.
    Siblings,
    /// As siblings; a read returns the union of their lists.
    Union,
    /// As siblings; a read returns the greatest value.
    Highest,
    /// A PN-counter: increments and decrements are counted for each replica.
    Counter,
    /// An observed-remove set: an addition wins over a removal that has not seen it.
    Set,
    /// A text CRDT (RGA) for concurrent editing: each character keeps its position, and deleted ones stay deleted.
    Text,
    /// A two-phase set: a removed element can never be added again.
    TwoPhaseSet,
    /// A last-writer-wins set: the later timestamp decides for each element, be it an addition or a removal.
    LwwSet,
}

impl Conflicts {
    /// Every way of resolving conflicting versions, in declaration order.
    pub const ALL: [Self; 9] = [
        Self::LastWriterWins,
        Self::Siblings,
        Self::Union,
        Self::Highest,
        Self::Counter,
        Self::Set,
        Self::Text,
        Self::TwoPhaseSet,
        Self::LwwSet,
    ];

    /// Whether versions carry a timestamp or version vector, which causal consistency across keys needs.
    #[must_use]
    pub fn supports_causal_deps(self) -> bool {
        matches!(self, Self::LastWriterWins | Self::Siblings | Self::Union | Self::Highest)
    }

    /// Whether the key is a set CRDT: observed-remove, two-phase or last-writer-wins.
    #[must_use]
    pub fn is_set(self) -> bool {
        matches!(self, Self::Set | Self::TwoPhaseSet | Self::LwwSet)
    }

    /// Whether the key is a counter, set or text CRDT, which is updated and never overwritten.
    #[must_use]
    pub fn is_crdt(self) -> bool {
        self.is_set() || matches!(self, Self::Counter | Self::Text)
    }
}

/// Read repair: whether a read updates stale replicas.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReadRepair {
    /// No read repair.
    Off,
    /// Asynchronously, after the reply to the read.
    #[default]
    Async,
    /// Before the reply to the read, until W replicas hold its result.
    Blocking,
}

/// How replicas compare their Merkle trees.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AntiEntropy {
    /// How often a replica compares with another, each in turn.
    pub interval: SimDuration,
    /// The most bytes of versions that a replica sends per second, to all others together. A leaf of the tree is sent whole even
    /// if it exceeds that.
    pub bytes_per_second: u32,
    /// The depth of the trees: the binary logarithm of their number of leaves.
    pub depth: u8,
}

impl AntiEntropy {
    /// The greatest depth of a Merkle tree: 1,024 leaves for each other node.
    pub const DEPTH_MAX: u8 = 10;
}

impl Default for AntiEntropy {
    fn default() -> Self {
        Self { interval: SimDuration::from_secs(1), bytes_per_second: 100_000, depth: 6 }
    }
}

/// The failure detector: when a silent node is suspected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Detector {
    /// Never: all nodes count as alive.
    Off,
    /// After this long without a new heartbeat.
    Timeout(SimDuration),
    /// Phi-accrual, with a thousand times phi: when a live node would be silent for so long with a probability of less than
    /// 10^-phi.
    PhiMilli(u32),
}

impl Default for LeaderlessConfig {
    /// N=3, R=2, W=2 as in the paper (section 6), with every kind of repair; a grace period of ten days as in Cassandra.
    fn default() -> Self {
        Self {
            n: 3,
            r: 2,
            w: 2,
            sloppy: false,
            coordinator: Coordinator::Replica,
            read_fanout: Fanout::All,
            request_timeout: SimDuration::from_millis(500),
            conflicts: Conflicts::LastWriterWins,
            rules: Vec::new(),
            causal: false,
            read_repair: ReadRepair::Async,
            hinted_handoff: true,
            handoff_interval: SimDuration::from_millis(100),
            hint_expiry: None,
            anti_entropy: Some(AntiEntropy::default()),
            tombstone_grace: SimDuration::from_secs(864_000),
            compaction_interval: SimDuration::from_secs(1),
            gossip_interval: SimDuration::from_millis(100),
            detector: Detector::Timeout(SimDuration::from_millis(600)),
            break_it: Breaks::NONE,
            hint_window: None,
            ask_first: false,
            one_owner: false,
        }
    }
}

impl LeaderlessConfig {
    /// Whether this safety rule is deliberately switched off, to show what goes wrong without it.
    #[must_use]
    pub fn breaks(&self, rule: Break) -> bool {
        self.break_it.contains(rule)
    }

    /// How conflicting versions of a key are resolved.
    #[must_use]
    pub fn conflicts_of(&self, key: &Key) -> Conflicts {
        self.rules.iter().find(|rule| rule.key == *key).map_or(self.conflicts, |rule| rule.conflicts)
    }

    /// Whether a write to a key first queries a read quorum for the latest timestamp.
    #[must_use]
    pub fn queries_timestamp(&self, key: &Key) -> bool {
        self.ask_first && self.conflicts_of(key) == Conflicts::LastWriterWins
    }

    /// Whether a key has an owner that accepts all its writes.
    #[must_use]
    pub fn has_owner(&self, key: &Key) -> bool {
        self.one_owner && self.conflicts_of(key) == Conflicts::LastWriterWins
    }

    /// Whether these settings give linearizability in the absence of partitions (Attiya, Bar-Noy and Dolev, 1995; Lynch
    /// and Shvartsman, 1997).
    ///
    /// Overlapping quorums are not enough. What one read returns must also be found by all later reads, and a later
    /// write must get a later timestamp whatever the clocks say, either by querying the latest timestamp first or
    /// because one node accepts all writes.
    #[must_use]
    pub fn is_linearizable(&self) -> bool {
        let is_found_again = self.read_repair == ReadRepair::Blocking || self.r == self.n;
        let has_one_clock = self.one_owner || self.n == 1 && self.coordinator == Coordinator::Replica;
        let is_in_order = self.conflicts == Conflicts::LastWriterWins && (self.ask_first || has_one_clock);
        self.quorums_overlap() && is_found_again && is_in_order
    }

    /// Whether read and write quorums always overlap: R + W > N.
    #[must_use]
    pub fn quorums_overlap(&self) -> bool {
        self.r + self.w > self.n
    }
}
