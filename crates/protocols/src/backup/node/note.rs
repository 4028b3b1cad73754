//! A node's decisions, as recorded in the trace.

use netsplit_sim::base::{NodeId, NodeSet, RequestId};
use netsplit_sim::protocol::AdminCommand;
use serde::{Deserialize, Serialize};

use super::LogPosition;
use super::grant::GrantRefusal;
use crate::raft::node::OrderRefusal;

/// A decision or state change of a primary/backup node, recorded in the trace so that it can be explained and checked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum BackupNote {
    /// The primary has appended a write to its log.
    Took {
        /// Its index in the log, from 1.
        index: u64,
        epoch: u64,
        /// The client's attempt that proposed it.
        request: RequestId,
    },
    /// A backup has appended entries of the primary.
    Copied {
        first: u64,
        last: u64,
    },
    /// The disk was erased. The node neither serves requests nor votes until it has followed a primary; without
    /// failover, the primary rejects all requests from now on.
    Erased,
    /// The commit index advanced: enough backups have every entry up to `index`.
    Confirmed {
        index: u64,
    },
    /// The primary timed out waiting for backups and fell back to asynchronous replication.
    GoesOnAlone {
        index: u64,
    },
    /// Enough backups have caught up: writes wait for them again.
    WaitsAgain,
    /// The primary rejected a request because it has no lease.
    NoLease {
        request: RequestId,
    },
    /// This replica is behind the session token of a read.
    LacksSeen {
        request: RequestId,
        /// The log position in the client's session token.
        seen: LogPosition,
    },
    /// The node started campaigning for an epoch.
    Stands {
        epoch: u64,
    },
    /// The node became the primary of an epoch.
    Leads {
        epoch: u64,
        /// The voters that granted the epoch.
        by: NodeSet,
    },
    /// A new primary appended the no-op that opens its epoch.
    Opened {
        index: u64,
        epoch: u64,
    },
    /// The node stopped leading or campaigning.
    SteppedDown {
        /// The newer epoch.
        epoch: u64,
        /// Its primary, if it is known.
        primary: Option<NodeId>,
    },
    /// A backup started following the primary of an epoch.
    Follows {
        epoch: u64,
        primary: NodeId,
    },
    Granted {
        candidate: NodeId,
        epoch: u64,
    },
    GrantRefused {
        candidate: NodeId,
        epoch: u64,
        why: GrantRefusal,
    },
    /// The node truncated its log, dropping entries that the new primary does not have.
    Cut {
        first: u64,
        last: u64,
        /// How many of the dropped entries, counting from `first`, it knew to be committed.
        confirmed: u64,
    },
    /// A switchover began: the primary stops accepting writes, and hands over once its successor has caught up.
    HandsOver {
        to: NodeId,
    },
    HandOverFailed {
        to: NodeId,
    },
    OrderRefused {
        order: AdminCommand,
        why: OrderRefusal,
    },
    /// The primary rejected a write because too few backups have responded recently or are in sync.
    OutOfTouch {
        request: RequestId,
    },
    /// The primary proposed a new in-sync replica set.
    InSync {
        nodes: NodeSet,
    },
    /// The node restarted without its data, because persistence is off.
    StartedEmpty,
}
