//! The commands in a group's log. They are opaque to Raft, which sees each as bytes written to the empty key.

use netsplit_sim::base::{ClientId, OpId, RequestId};
use netsplit_sim::protocol::{Context, Operation, Request, Update, Value};
use serde::{Deserialize, Serialize};

use super::time::Timestamp;
use crate::raft::node::{Command, Entry};

/// The request id of an entry that no client asked for. Real attempts count from 1.
pub(super) const NO_REQUEST: RequestId = RequestId { client: ClientId(0), op: OpId(0), attempt: 0 };

/// A command in a group's Raft log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum GroupCommand {
    /// A client's write, with its commit timestamp.
    Write { request: RequestId, stamp: Timestamp, operation: Operation },
    /// The leader of this entry's term may use timestamps below `until`, and later leaders only those above. Replaces
    /// the previous lease.
    Lease { until: Timestamp },
}

impl GroupCommand {
    /// Decodes the command in a Raft entry. `None` for the no-op that opens a term.
    #[must_use]
    pub fn from_entry(entry: &Entry) -> Option<Self> {
        let Command::Operation(proposal) = &entry.command else { return None };
        let Update::Write(Value::Bytes(bytes)) = &proposal.operation.update else { return None };
        postcard::from_bytes(bytes).ok()
    }

    /// Encodes this command as a client request, so that the group's Raft instance appends it to its log.
    pub(super) fn to_request(&self) -> Request {
        let bytes = postcard::to_vec(self).expect("an item has no part without bytes");
        let id = if let Self::Write { request, .. } = self { *request } else { NO_REQUEST };
        let operation = Operation { key: "".into(), update: Update::Write(Value::Bytes(bytes.into())) };
        Request { id, operation, session: None, context: Context::default() }
    }
}
