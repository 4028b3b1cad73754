//! The messages between nodes.

use netsplit_sim::base::Monotonic;
use serde::{Deserialize, Serialize};

use super::{Entry, InSyncSet, LogPosition};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum BackupMessage {
    /// Replicates entries of the primary's log. With no entries it is a heartbeat that asks for the backup's log
    /// length.
    Copy(EntryBatch),
    /// A backup's acknowledgement of replicated entries.
    Have {
        epoch: u64,
        /// How many entries of the primary's log are durable on its disk.
        through: u64,
        /// The send time of the latest batch it received, on the primary's clock. The lease counts from then.
        sent_at: Monotonic,
    },
    /// A backup rejects a batch: its log differs from the primary's at the preceding index, or does not reach it.
    Differs {
        epoch: u64,
        /// The primary should resend the entries after this index.
        after: u64,
        sent_at: Monotonic,
    },
    /// Rejects a batch from a stale epoch, and names the newer epoch that the sender knows.
    Newer { epoch: u64 },
    /// A candidate requests an epoch, like Raft's `RequestVote`.
    Stand(EpochRequest),
    /// A voter's response to an epoch request.
    Grant {
        /// The epoch that was asked for.
        epoch: u64,
        is_granted: bool,
        /// The candidate's last log position, echoed from the request.
        end: LogPosition,
        /// The latest epoch that the voter knows.
        known: u64,
    },
    /// In a switchover, the primary tells its successor to campaign. It never leads this epoch again.
    TakeOver { epoch: u64 },
    /// Asks the current primary to hand over to the sender, which an operator is promoting.
    HandOver { epoch: u64 },
    /// Wraps another message with the sender's latest in-sync set: durable if the sender is a backup, possibly only
    /// proposed if it is the primary.
    Knowing { set: InSyncSet, message: Box<BackupMessage> },
}

/// A batch of log entries from the primary, like Raft's `AppendEntries`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EntryBatch {
    /// The primary's epoch.
    pub epoch: u64,
    /// The index of the entry just before the batch.
    pub after: u64,
    /// The epoch of the entry just before the batch.
    pub previous: u64,
    pub entries: Vec<Entry>,
    /// The primary's commit index.
    pub confirmed: u64,
    /// When it was sent, on the primary's clock.
    pub sent_at: Monotonic,
}

/// A candidate's request to become the primary of an epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EpochRequest {
    pub epoch: u64,
    /// Where the candidate's log ends.
    pub end: LogPosition,
    /// In a switchover: the epoch whose primary has given up its lease for this candidate.
    pub released: Option<u64>,
}
