//! Key events of locks: lease expiry, and storage writes by clients that no longer hold the lock.

use netsplit_sim::base::{ClientId, NodeId};
use netsplit_sim::protocol::LockOp;
use netsplit_sim::protocol::locks::token_in;
use netsplit_sim::protocol::storage::{Saved, StorageNote};
use netsplit_sim::sim::Outcome;

use super::key_events::KeyEventKind;
use super::spans::TracePoint;
use super::tables::Tables;
use crate::trace::index::OperationSpan;

/// A key event at the lock service, at a lock holder, or at the storage that the lock protects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LockEvent {
    /// The lock service expired a client's lease.
    LeaseEnded { client: ClientId },
    /// One of Redlock's independent nodes expired the lease locally.
    ExpiredAtNode { node: NodeId, client: ClientId },
    /// A client sees on its own clock that its lease has expired.
    ExpiredAtClient { client: ClientId },
    /// The storage rejected the write `save`, because it has seen the higher fencing token `seen`.
    Fenced { save: Saved, seen: u64 },
    /// The storage accepted `save` from an earlier lock holder, overwriting `lost`, which a later holder wrote.
    Overwritten { save: Saved, lost: Saved },
}

/// Adds a key event if the lock-protected storage reports that it fenced off a write, or that it let a stale lock
/// holder overwrite a newer one.
pub(super) fn index_storage_note(note: StorageNote, when: TracePoint, tables: &mut Tables) {
    let event = match note {
        StorageNote::Refused { save, seen } => LockEvent::Fenced { save, seen },
        StorageNote::Took { save, over: Some(lost) } if acquired_lock_earlier(tables, save, lost) => {
            LockEvent::Overwritten { save, lost }
        }
        StorageNote::Took { .. } => return,
    };
    tables.push_event(when, KeyEventKind::Lock(event));
}

/// Whether the writer of `one` acquired the lock before the writer of `other`. Random tokens are unordered, so the
/// trace decides.
fn acquired_lock_earlier(tables: &Tables, one: Saved, other: Saved) -> bool {
    let acquired_at = |save: Saved| {
        let own = tables
            .operations
            .iter()
            .rev()
            .filter(|op_span| op_span.op < save.by.op && op_span.client == save.by.client);
        let mut acquisitions = own.filter(|op_span| op_span.operation.update.lock() == Some(LockOp::Acquire));
        acquisitions.find(|op_span| granted_token(op_span, u64::MAX) == Some(save.token)).map(|op_span| op_span.record)
    };
    one.by.client != other.by.client && acquired_at(one) < acquired_at(other)
}

/// The fencing token that an acquire request was granted within the first `seen` trace records, if any.
pub(crate) fn granted_token(op_span: &OperationSpan, seen: u64) -> Option<u64> {
    let (_, outcome) = op_span.ended.as_ref().filter(|(end, _)| end.record.0 < seen)?;
    let Outcome::Ok { values, .. } = outcome else { return None };
    token_in(values).filter(|_| op_span.operation.update.lock() == Some(LockOp::Acquire))
}

/// Whether a request is background work of its client: a lease renewal or the withdrawal of an acquire.
pub fn is_background(op_span: &OperationSpan) -> bool {
    matches!(op_span.operation.update.lock(), Some(LockOp::KeepAlive(_) | LockOp::Withdraw(_)))
}

/// Whether a request is drawn on the timeline, and counted beside it. A client that waits for a lock asks again and again.
#[must_use]
pub fn is_listed(op_span: &OperationSpan) -> bool {
    let is_failed_acquire = op_span.operation.update.lock() == Some(LockOp::Acquire)
        && matches!(op_span.ended, Some((_, Outcome::Ok { swapped: false, .. })));
    !is_background(op_span) && !is_failed_acquire
}
