//! What people do with a lock, and what they are told, in their own words.

use netsplit_sim::protocol::locks::token_in;
use netsplit_sim::protocol::{Key, LockAct};
use netsplit_sim::sim::Outcome;

use crate::chronicle::OperationBar;

/// "asks for the lock", "saves the file".
pub(crate) fn deed(act: LockAct, key: &Key) -> String {
    match act {
        LockAct::Acquire => format!("asks for the {key}"),
        LockAct::KeepAlive(_) => "renews the lease".to_owned(),
        LockAct::Release(_) | LockAct::Withdraw(_) => format!("releases the {key}"),
        LockAct::Save(token) => format!("saves with {token}"),
    }
}

/// An answer of a lock service or a storage: "gets 33", "not free".
pub(crate) fn told(act: LockAct, token: Option<u64>, is_yes: bool) -> String {
    match (act, token) {
        (LockAct::Acquire, Some(token)) => format!("gets {token}"),
        _ if is_yes => "ok".to_owned(),
        (LockAct::Acquire, _) => "not free".to_owned(),
        _ => "too late".to_owned(),
    }
}

/// The token that an acquisition has got, before a number of records.
pub(crate) fn granted(bar: &OperationBar, seen: u64) -> Option<u64> {
    let (_, outcome) = bar.ended.as_ref().filter(|(end, _)| end.record.0 < seen)?;
    let Outcome::Ok { values, .. } = outcome else { return None };
    token_in(values).filter(|_| bar.operation.update.lock() == Some(LockAct::Acquire))
}

/// Whether a request goes on in the background of what its client does.
pub(crate) fn is_background(bar: &OperationBar) -> bool {
    matches!(bar.operation.update.lock(), Some(LockAct::KeepAlive(_) | LockAct::Withdraw(_)))
}
