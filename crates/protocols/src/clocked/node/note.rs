//! A node's decisions and their reasons, as recorded in the trace.

use netsplit_sim::base::{NodeSet, RequestId, SimDuration};
use netsplit_sim::protocol::{Key, Value};
use serde::{Deserialize, Serialize};

use super::message::{GroupId, SnapshotRead};
use super::time::Timestamp;
use crate::raft::node::{RaftNote, Term};

/// A node's decision about timestamps, leases, reads or Raft, recorded in the trace so that it can be explained and
/// checked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ClockedNote {
    /// A decision of one group's Raft.
    Raft { group: GroupId, note: RaftNote },
    /// The leader assigned a timestamp to a write.
    Stamped { request: RequestId, key: Key, term: Term, stamp: Timestamp },
    /// A majority has the write, and commit-wait will last for about `left` longer.
    Waits { request: RequestId, left: SimDuration },
    /// The leader acknowledged a write. From timestamp assignment, replication took `copying` and the whole write
    /// `took`.
    Confirmed { request: RequestId, key: Key, stamp: Timestamp, copying: SimDuration, took: SimDuration },
    /// The node served a read.
    Served {
        read: SnapshotRead,
        /// The timestamp of the version that the read returned.
        version: Timestamp,
        value: Option<Value>,
        /// The node's term, if it served the read as the leader.
        term: Option<Term>,
    },
    /// A read found a write in its uncertainty window, and restarts at that write's timestamp.
    Restarts { request: RequestId, from: Timestamp, to: Timestamp },
    /// This replica's safe time is below a read's timestamp, so it forwards the read to the leader.
    Behind { request: RequestId, stamp: Timestamp },
    /// The leader's lease was committed.
    Leased { group: GroupId, until: Timestamp },
    /// The leader rejected a request because it has no lease covering the timestamp.
    NoLease { request: RequestId },
    /// The node rejected a read from a clock that is ahead of its own by more than the bound.
    TooFarAhead { request: RequestId },
    /// The node synchronised with the time master. `before` and `after` are the widths of its uncertainty interval.
    Synchronised { before: Option<SimDuration>, after: SimDuration },
    /// The node stopped itself because the clocks of the nodes in `far` are too far from its own.
    Stops { far: NodeSet },
}
