//! The decisions of a server, as the trace records them.

use netsplit_sim::base::{NodeId, NodeSet, RequestId};
use netsplit_sim::protocol::Order;
use serde::{Deserialize, Serialize};

use super::Position;
use super::grant::GrantRefusal;
use crate::raft::node::OrderRefusal;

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
    /// The disk was erased: the server neither answers nor votes until it has followed a primary; without failover, the primary
    /// refuses all requests from now on.
    Erased,
    /// Enough backups have all entries up to this one.
    Confirmed {
        index: u64,
    },
    /// The primary has waited too long for its backups, and confirms alone.
    GoesOnAlone {
        index: u64,
    },
    /// Enough backups have caught up: writes wait for them again.
    WaitsAgain,
    /// The primary refuses a request, since it has no lease.
    NoLease {
        request: RequestId,
    },
    /// A copy lacks what a client has seen.
    LacksSeen {
        request: RequestId,
        seen: Position,
    },
    /// The server asks for an epoch.
    Stands {
        epoch: u64,
    },
    /// The server leads an epoch, granted by these.
    Leads {
        epoch: u64,
        by: NodeSet,
    },
    /// A new primary has opened its epoch with an entry of its own.
    Opened {
        index: u64,
        epoch: u64,
    },
    /// The server gives up leading an epoch, or asking for one.
    SteppedDown {
        /// The newer epoch.
        epoch: u64,
        /// Its primary, if it is known.
        primary: Option<NodeId>,
    },
    /// A backup has heard the primary of a newer epoch.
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
    /// The server drops entries that the new primary does not have.
    Cut {
        first: u64,
        last: u64,
        /// How many of them, from the first on, it knows to have been confirmed.
        confirmed: u64,
    },
    /// The primary takes no writes any more, and hands over as soon as its successor has everything.
    HandsOver {
        to: NodeId,
    },
    HandOverFailed {
        to: NodeId,
    },
    OrderRefused {
        order: Order,
        why: OrderRefusal,
    },
    /// The primary refuses a write, since too few backups have answered lately.
    OutOfTouch {
        request: RequestId,
    },
    /// From now on, writes wait for these servers.
    InSync {
        nodes: NodeSet,
    },
    /// The server has kept no data through a restart.
    StartedEmpty,
}
