//! Types shared by all lock services: the operations that clients request, and the lease policy that applies.

use serde::{Deserialize, Serialize};

use super::{Context, Reply, Value};
use crate::base::{NodeId, OpId, SimDuration};

#[doc(hidden)]
pub use crate::compat::protocol_locks::*;

/// An operation on a lock, or on the file that the lock guards. A token of 0 stands for the last one that the client
/// got.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LockOp {
    /// Takes the lock if it is free. The reply carries a token.
    Acquire,
    /// Renews the lease, if the lock is still held with this token.
    KeepAlive(u64),
    /// Frees the lock, if it is still held with this token.
    Release(u64),
    /// Overwrites a file on the storage server, presenting this fencing token.
    Save(u64),
    /// Releases a lock that a late or partial acquisition may have obtained, although the client doesn't rely on it.
    Withdraw(u64),
}

impl LockOp {
    /// The token that the operation presents.
    #[must_use]
    pub fn token(self) -> Option<u64> {
        match self {
            Self::Acquire => None,
            Self::KeepAlive(token) | Self::Release(token) | Self::Save(token) | Self::Withdraw(token) => Some(token),
        }
    }

    /// Replaces the placeholder token 0 with the client's own token.
    #[must_use]
    pub fn with_token(self, own: u64) -> Self {
        match self {
            Self::KeepAlive(0) => Self::KeepAlive(own),
            Self::Release(0) => Self::Release(own),
            Self::Save(0) => Self::Save(own),
            named => named,
        }
    }

    /// The name in scenario files and histories.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Self::Acquire => "acquire",
            Self::KeepAlive(_) => "keep_alive",
            Self::Release(_) | Self::Withdraw(_) => "release",
            Self::Save(_) => "save",
        }
    }
}

/// The stand-in for the random value that a Redlock client generates for an acquisition: three digits in no apparent
/// order, distinct for any 887 consecutive operations.
#[doc(hidden)]
pub fn random_value(op: OpId) -> u64 {
    100 + (u64::from(op.0) * 541 + 200) % 887
}

/// A token as the value of a reply.
#[must_use]
pub fn token_value(token: u64) -> Value {
    Value::Int(token.cast_signed())
}

/// The token among the values of a reply.
#[must_use]
pub fn token_in(values: &[Value]) -> Option<u64> {
    if let [Value::Int(token)] = values { Some(token.cast_unsigned()) } else { None }
}

/// A lock service's reply, with the token if the client holds the lock. As with a compare-and-set, a denial is a
/// successful reply, not a failure.
#[doc(hidden)]
pub fn lock_reply(token: Option<u64>) -> Reply {
    Reply::Done {
        values: token.map(token_value).into_iter().collect(),
        context: Context::default(),
        swapped: token.is_some(),
    }
}

/// What clients know about a lock service: its lease duration, its clock assumptions and its storage server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LockPolicy {
    /// The time to live of a lease, on the service's clock.
    pub lease: SimDuration,
    /// How much faster than a client's clock the service's may run, in parts per million.
    pub drift_bound_ppm: u32,
    /// Whether the nodes run independently of each other, as in Redlock. A client then asks all of them and needs a
    /// majority, leases expire by their wall clocks, and a token is a random value.
    pub are_independent: bool,
    pub storage: StorageMode,
}

impl LockPolicy {
    /// How long a client may rely on a lease, counted from when it sent the request: the lease minus the allowance for
    /// clock drift.
    #[must_use]
    pub fn safe_duration(&self) -> SimDuration {
        let length = u128::from(self.lease.0) * 1_000_000 / (1_000_000 + u128::from(self.drift_bound_ppm));
        SimDuration(length as u64)
    }

    /// The storage server, if there is one: the last of the `nodes` that a run starts with.
    #[must_use]
    pub fn storage_node(&self, nodes: u8) -> Option<NodeId> {
        (self.storage != StorageMode::None && nodes > 1).then_some(NodeId(nodes))
    }
}

/// Whether the last node is a storage server next to the lock service, and whether it checks fencing tokens.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StorageMode {
    /// There is no storage server.
    #[default]
    None,
    /// The storage server accepts every save.
    Trusts,
    /// The storage server rejects a save whose token is lower than one that it has seen (fencing).
    Checks,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_client_stops_counting_on_a_lease_before_a_fast_service_ends_it() {
        let lease = SimDuration::from_secs(10);
        let policy = LockPolicy { lease, drift_bound_ppm: 10_000, are_independent: false, storage: StorageMode::None };
        assert_eq!(policy.safe_duration(), SimDuration(9_900_990));
        assert_eq!(LockPolicy { drift_bound_ppm: 0, ..policy }.safe_duration(), lease);
    }
}
