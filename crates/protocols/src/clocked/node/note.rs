//! The decisions of a server and their reasons, as the trace records them.

use netsplit_sim::base::{NodeSet, RequestId, SimDuration};
use netsplit_sim::protocol::{Key, Value};
use serde::{Deserialize, Serialize};

use super::message::{GroupId, Read};
use super::time::Stamp;
use crate::raft::node::{RaftNote, Term};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ClockedNote {
    /// A decision of one group's Raft.
    Raft { group: GroupId, note: RaftNote },
    /// As a leader, it has given a write its stamp.
    Stamped { request: RequestId, key: Key, term: Term, stamp: Stamp },
    /// A majority has the write, and its stamp may not have passed for so long.
    Waits { request: RequestId, left: SimDuration },
    /// It has told the client that the write is done.
    Confirmed { request: RequestId, key: Key, stamp: Stamp, copying: SimDuration, took: SimDuration },
    /// It has answered a read.
    Served {
        read: Read,
        /// The stamp of the last write that the read has seen.
        version: Stamp,
        value: Option<Value>,
        /// Its term, if it has answered as the leader.
        term: Option<Term>,
    },
    /// A read has met a write inside its uncertainty window.
    Restarts { request: RequestId, from: Stamp, to: Stamp },
    /// It has not reached the moment of a read, which it leaves to the leader.
    Behind { request: RequestId, stamp: Stamp },
    /// Its lease is committed.
    Leased { group: GroupId, until: Stamp },
    /// It has refused a request as a leader without a lease for its stamp.
    NoLease { request: RequestId },
    /// It has refused a read from a clock that is ahead of its own by more than the bound.
    TooFarAhead { request: RequestId },
    /// The time master has answered. These are the widths of its interval.
    Synchronised { before: Option<SimDuration>, after: SimDuration },
    /// It has stopped, since the clocks of these servers are far from its own.
    Stops { far: NodeSet },
}
