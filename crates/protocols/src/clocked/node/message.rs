//! The messages between servers: those of each group's Raft, reads on their way to a leader, and questions for the time.

use netsplit_sim::base::{Monotonic, RequestId, Wall};
use netsplit_sim::protocol::{Key, Reply};
use serde::{Deserialize, Serialize};

use super::time::Stamp;
use crate::raft::node::{Index, RaftMessage};

/// The number of a group, from 1; 0 if it is the only one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct GroupId(pub u8);

impl GroupId {
    /// Its place among the groups, from 0.
    #[must_use]
    pub fn slot(self) -> usize {
        usize::from(self.0.saturating_sub(1))
    }

    #[must_use]
    pub fn is_only(self) -> bool {
        self.0 == 0
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClockedMessage {
    /// The sender's hybrid clock, if clocks are hybrid.
    pub clock: Option<Stamp>,
    pub body: Body,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Body {
    Raft {
        group: GroupId,
        message: RaftMessage,
        closed: Option<Closed>,
    },
    /// To the leader, from the server that a client has asked.
    Read(Read),
    /// The leader has met a value inside the window: the read must start again, as it is given here.
    Uncertain(Read),
    /// What the client is to be told.
    Answer {
        request: RequestId,
        reply: Reply,
    },
    AskTime {
        asked_at: Monotonic,
    },
    Time {
        asked_at: Monotonic,
        wall: Wall,
    },
}

/// A leader's promise: every write with a stamp up to `stamp` is in the log up to `index`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Closed {
    pub index: Index,
    pub stamp: Stamp,
}

/// A read of one moment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Read {
    pub request: RequestId,
    pub key: Key,
    pub stamp: Stamp,
    /// The end of its uncertainty window: a value above `stamp` and up to here may be older than the read. Without one, `stamp`.
    pub limit: Stamp,
    /// Whether it must see everything that was confirmed before it began.
    pub is_now: bool,
}
