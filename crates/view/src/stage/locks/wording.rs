//! Display text for lock requests and their responses.

use netsplit_sim::protocol::locks::token_in;
use netsplit_sim::protocol::{Key, LockOp};
use netsplit_sim::sim::Outcome;

use crate::trace::index::OperationSpan;

/// Describes a lock request: "asks for the lock", "renews the lease".
pub(crate) fn describe_lock_request(act: LockOp, key: &Key) -> String {
    match act {
        LockOp::Acquire => format!("asks for the {key}"),
        LockOp::KeepAlive(_) => "renews the lease".to_owned(),
        LockOp::Release(_) | LockOp::Withdraw(_) => format!("releases the {key}"),
        LockOp::Save(token) => format!("saves with {token}"),
    }
}

/// Describes a response from the lock service or storage server: "gets 33", "not free". `is_yes` says whether the
/// request succeeded.
pub(crate) fn describe_lock_response(act: LockOp, token: Option<u64>, is_yes: bool) -> String {
    match (act, token) {
        (LockOp::Acquire, Some(token)) => format!("gets {token}"),
        _ if is_yes => "ok".to_owned(),
        (LockOp::Acquire, _) => "not free".to_owned(),
        _ => "too late".to_owned(),
    }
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
