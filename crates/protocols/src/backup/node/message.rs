//! The messages between servers.

use netsplit_sim::base::Monotonic;
use serde::{Deserialize, Serialize};

use super::{Entry, InSync, Position};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum BackupMessage {
    /// Entries of the primary's log. Without entries, the message asks how many the backup has, and shows that the primary lives.
    Copy(Copy),
    /// A backup's acknowledgement.
    Have {
        epoch: u64,
        /// How many entries of the primary's log are durable on its disk.
        through: u64,
        /// When the latest copy was sent that it has received, on the primary's clock: a lease runs from then on.
        sent_at: Monotonic,
    },
    /// A backup's log is not the primary's at the place after which the copies belong, or does not reach it.
    Differs {
        epoch: u64,
        /// The primary should go on after this entry.
        after: u64,
        sent_at: Monotonic,
    },
    /// The sender knows a newer epoch than that of a copy, and does not take it.
    Newer { epoch: u64 },
    /// A server asks for an epoch.
    Stand(Stand),
    /// The answer to that.
    Grant {
        /// The epoch that was asked for.
        epoch: u64,
        is_granted: bool,
        /// Where the log of the asking server ended.
        end: Position,
        /// The latest epoch that the answering server knows.
        known: u64,
    },
    /// A primary that hands over asks its successor to stand. It never leads this epoch again.
    TakeOver { epoch: u64 },
    /// An operator wants the sender to be the primary. The present one should hand over.
    HandOver { epoch: u64 },
    /// Another message, with the latest in-sync set that the sender has on disk; of a primary, that it wants to have there.
    Knowing { set: InSync, message: Box<BackupMessage> },
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Copy {
    /// The primary's epoch.
    pub epoch: u64,
    /// How many entries come before these.
    pub after: u64,
    /// The epoch of the last of those.
    pub previous: u64,
    pub entries: Vec<Entry>,
    /// How many entries of its log the primary knows to be confirmed.
    pub confirmed: u64,
    /// When it was sent, on the primary's clock.
    pub sent_at: Monotonic,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stand {
    pub epoch: u64,
    /// Where the candidate's log ends.
    pub end: Position,
    /// The epoch whose primary has handed over, and given up its lease.
    pub released: Option<u64>,
}
