//! The messages between nodes: each group's Raft traffic, reads forwarded to a leader, and clock queries.

use netsplit_sim::base::{Monotonic, RequestId, Wall};
use netsplit_sim::protocol::{Key, Reply};
use serde::{Deserialize, Serialize};

use super::time::Timestamp;
use crate::raft::node::{Index, RaftMessage};

/// The number of a Raft group (a shard of the keys), from 1; 0 if it is the only one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct GroupId(pub u8);

impl GroupId {
    /// The group's zero-based index.
    #[must_use]
    pub fn slot(self) -> usize {
        usize::from(self.0.saturating_sub(1))
    }

    /// Whether this is the cluster's only group.
    #[must_use]
    pub fn is_only(self) -> bool {
        self.0 == 0
    }
}

/// A message between two nodes: its payload and, with hybrid logical clocks, the sender's clock reading.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClockedMessage {
    /// The sender's hybrid clock, if clocks are hybrid.
    pub clock: Option<Timestamp>,
    pub body: ClockedBody,
}

/// The payload of a message between clocked nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ClockedBody {
    /// A message of one group's Raft instance, with the leader's closed timestamp piggybacked.
    Raft { group: GroupId, message: RaftMessage, closed: Option<ClosedTimestamp> },
    /// A read forwarded to the leader by the node that the client contacted.
    Read(SnapshotRead),
    /// The leader found a value in the uncertainty window, so the read must restart with this new timestamp.
    Uncertain(SnapshotRead),
    /// The reply to relay to the client.
    Answer { request: RequestId, reply: Reply },
    /// Asks for the receiver's wall clock.
    AskTime { asked_at: Monotonic },
    /// The response to `AskTime`.
    Time { asked_at: Monotonic, wall: Wall },
}

/// A closed timestamp: the leader's promise that every write at or below `stamp` is in the log up to `index`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClosedTimestamp {
    pub index: Index,
    pub stamp: Timestamp,
}

/// A read of one key at one timestamp.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SnapshotRead {
    pub request: RequestId,
    pub key: Key,
    pub stamp: Timestamp,
    /// The end of the uncertainty window: a version above `stamp` and up to here may have been written before the read
    /// began. Equal to `stamp` if there is no window.
    pub limit: Timestamp,
    /// Whether it is a strong read, which must see every write acknowledged before it began.
    pub is_now: bool,
}
