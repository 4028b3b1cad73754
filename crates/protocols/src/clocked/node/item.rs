//! What a group's log holds. Raft orders and copies an item without knowing it: there, it is bytes that are written to a key without a
//! name.

use netsplit_sim::base::{ClientId, OpId, RequestId};
use netsplit_sim::protocol::{Context, Operation, Request, Update, Value};
use serde::{Deserialize, Serialize};

use super::time::Stamp;
use crate::raft::node::{Command, Entry};

/// Stands for the client of an entry that no client has asked for. Attempts count from 1.
pub(super) const NOBODY: RequestId = RequestId { client: ClientId(0), op: OpId(0), attempt: 0 };

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Item {
    /// A client's change.
    Write { request: RequestId, stamp: Stamp, operation: Operation },
    /// The leader of this entry's term may use stamps below `until`, and later leaders only those above. It replaces the lease before.
    Lease { until: Stamp },
}

impl Item {
    /// The item of an entry; none for the one that opens a term.
    #[must_use]
    pub fn of(entry: &Entry) -> Option<Self> {
        let Command::Operation(proposal) = &entry.command else { return None };
        let Update::Write(Value::Bytes(bytes)) = &proposal.operation.update else { return None };
        postcard::from_bytes(bytes).ok()
    }

    /// The request that makes Raft append it.
    pub(super) fn request(&self) -> Request {
        let bytes = postcard::to_allocvec(self).expect("an item has no part without bytes");
        let id = if let Self::Write { request, .. } = self { *request } else { NOBODY };
        let operation = Operation { key: "".into(), update: Update::Write(Value::Bytes(bytes.into())) };
        Request { id, operation, session: None, context: Context::default() }
    }
}
