//! The beats of leaderless replicas, which captions can describe. Whether a write was confirmed is decided when the record
//! is read, so a beat never depends on later records.

use netsplit_protocols::leaderless::node::{Content, Way};
use netsplit_sim::base::{NodeId, NodeSet, OpId, RequestId};
use netsplit_sim::data::MergeNote;
use netsplit_sim::protocol::{Element, Key};

/// An event at a leaderless replica.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReplicaBeat {
    /// A tombstone was written.
    Deleted {
        /// The coordinator.
        node: NodeId,
        key: Key,
    },
    /// Enough replicas have acknowledged a write.
    Enough {
        /// The client's attempt.
        request: RequestId,
        /// The nodes that acknowledged it, stand-ins included.
        acked: NodeSet,
        /// The replicas that the key belongs to.
        home: NodeSet,
        /// A write of the same key that was confirmed on another side of a cut. The cut has lasted since before
        /// that write was taken.
        rival: Option<OpId>,
    },
    /// A version was discarded for one with a later stamp, though neither the coordinator nor the client of that one had seen it.
    Thrown {
        /// The replica.
        node: NodeId,
        key: Key,
        /// The discarded write.
        op: OpId,
        /// Its content.
        dropped: Content,
        /// The content that stays.
        kept: Content,
        /// Whether the coordinator discarded the write at once, when it took it.
        is_at_once: bool,
        /// Whether its client had been told ok.
        is_confirmed: bool,
    },
    /// A confirmed write was part of a sum that was just discarded.
    PartLost {
        /// The write.
        op: OpId,
    },
    /// A client is told ok for a write that was already discarded.
    ConfirmedInVain {
        op: OpId,
        /// The content that stays.
        kept: Content,
    },
    /// A replica holds concurrent versions of a key (siblings).
    Siblings {
        node: NodeId,
        key: Key,
        held: u8,
        /// The versions that met.
        met: Vec<Content>,
        /// Whether the clients of all versions that met had been told ok.
        are_confirmed: bool,
        /// Whether these versions meet for the first time at any replica.
        is_first: bool,
    },
    /// An element whose removal was confirmed is back through a union of lists, and nobody has added it since.
    ElementBack {
        /// The replica that merged the lists.
        node: NodeId,
        key: Key,
        /// The removal.
        op: OpId,
        element: Element,
    },
    /// A replica that had purged a tombstone takes the deleted value from another replica.
    ValueBack {
        /// The replica.
        node: NodeId,
        from: NodeId,
        key: Key,
        content: Content,
        /// The deletion, if its client had been told ok.
        op: Option<OpId>,
    },
    /// A replica receives a version that it lacked.
    Got { node: NodeId, from: NodeId, key: Key, way: Way, content: Content },
    /// Another merge decision.
    Met {
        /// The replica.
        node: NodeId,
        key: Key,
        note: MergeNote<Content>,
    },
    /// The last copy of a confirmed write is gone, and no node holds a later one.
    CopyLost {
        /// The write.
        op: OpId,
    },
    /// Read repair: a read found replicas that are stale, and sends them what they lack.
    Repairs {
        /// The coordinator of the read.
        node: NodeId,
        key: Key,
        behind: NodeSet,
    },
    /// A hint is kept, delivered or dropped.
    Hint {
        /// The node that keeps it.
        node: NodeId,
        home: NodeId,
        key: Key,
        what: HintBeat,
    },
    /// Hints were lost with the memory or the disk of the node that kept them.
    HintsLost {
        node: NodeId,
        hints: u32,
        /// Whether the disk was erased.
        by_wipe: bool,
    },
    /// The Merkle trees of two replicas differ.
    TreesDiffer {
        /// The replica that found it.
        node: NodeId,
        /// The other replica.
        with: NodeId,
        leaves: u32,
        /// The keys that `node` sends.
        sent: Vec<Key>,
    },
    /// A tombstone was purged.
    Purged {
        /// The replica.
        node: NodeId,
        key: Key,
    },
    /// A node suspects another of being down, as the first to do so.
    Suspects { node: NodeId, whom: NodeId },
    /// A node trusts another again, as the last that had suspected it.
    Trusts { node: NodeId, whom: NodeId },
    /// A coordinator gives up: too few replicas replied before the timeout.
    GaveUp {
        node: NodeId,
        /// The client's attempt.
        request: RequestId,
        /// How many replies were needed.
        need: u8,
        replied: NodeSet,
    },
    /// A node refuses a write at once, since the owner of its key is away.
    OwnerAway {
        node: NodeId,
        /// The client's attempt.
        request: RequestId,
        key: Key,
        owner: NodeId,
    },
    /// A coordinator refuses a request at once, since too few replicas seem alive.
    TooFew {
        node: NodeId,
        /// The client's attempt.
        request: RequestId,
        /// How many replicas are needed.
        need: u8,
        /// The nodes that seem alive, of those that could be asked.
        alive: NodeSet,
    },
    /// Versions arrived and are held back, since versions that they causally depend on are missing.
    HeldBack {
        /// The replica.
        node: NodeId,
        key: Key,
        /// The keys whose versions are missing.
        lacks: Vec<Key>,
    },
    /// A request waits until the replica has what the client has seen elsewhere.
    Behind {
        /// The replica.
        node: NodeId,
        /// The client's attempt.
        request: RequestId,
        /// The keys whose versions are missing.
        lacks: Vec<Key>,
    },
    /// A replica starts with an erased disk, and answers no requests until it has caught up.
    CatchesUp { node: NodeId },
    /// It has caught up, and answers again.
    CaughtUp {
        node: NodeId,
        /// The replicas that it has heard from.
        with: NodeSet,
    },
    /// A stale read: it returned what a confirmed write had certainly replaced before the read began.
    Stale {
        op: OpId,
        /// The first write that it should have seen.
        missed: OpId,
    },
}

/// What happens to a hint.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HintBeat {
    Kept,
    /// The home replica has acknowledged the version.
    Delivered,
    /// It was too old.
    Expired,
    /// It was dropped as soon as it was sent, whether or not it arrives.
    Forgotten,
}

impl ReplicaBeat {
    /// Whether playback holds here for a moment.
    #[must_use]
    pub fn is_key(&self) -> bool {
        match self {
            Self::Enough { .. }
            | Self::Deleted { .. }
            | Self::Thrown { .. }
            | Self::PartLost { .. }
            | Self::ConfirmedInVain { .. }
            | Self::ElementBack { .. }
            | Self::ValueBack { .. }
            | Self::CopyLost { .. }
            | Self::Repairs { .. }
            | Self::HintsLost { .. }
            | Self::TreesDiffer { .. }
            | Self::GaveUp { .. }
            | Self::TooFew { .. }
            | Self::OwnerAway { .. }
            | Self::HeldBack { .. }
            | Self::Behind { .. }
            | Self::CatchesUp { .. }
            | Self::CaughtUp { .. }
            | Self::Stale { .. } => true,
            Self::Siblings { is_first, .. } => *is_first,
            Self::Hint { what, .. } => *what == HintBeat::Expired,
            Self::Got { .. } | Self::Met { .. } | Self::Purged { .. } | Self::Suspects { .. } | Self::Trusts { .. } => {
                false
            }
        }
    }
}
