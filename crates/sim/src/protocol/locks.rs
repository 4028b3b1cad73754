//! The words of locks, which all lock services share: what clients ask, and the terms on which they get it.

use serde::{Deserialize, Serialize};

use super::{Context, Reply, Value};
use crate::base::{NodeId, OpId, SimDuration};

/// What a client does with a lock, or with what the lock guards. A token of 0 stands for the last one that the client got.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LockAct {
    /// Takes the lock if it is free. The answer is a token.
    Acquire,
    /// Renews the lease, if the lock is still held with this token.
    KeepAlive(u64),
    /// Frees the lock, if it is still held with this token.
    Release(u64),
    /// Replaces a file on the storage, showing this token.
    Save(u64),
    /// Releases what an acquisition may have got although its client does not count on it.
    Withdraw(u64),
}

impl LockAct {
    /// The token that it shows.
    #[must_use]
    pub fn token(self) -> Option<u64> {
        match self {
            Self::Acquire => None,
            Self::KeepAlive(token) | Self::Release(token) | Self::Save(token) | Self::Withdraw(token) => Some(token),
        }
    }

    /// The same with the client's own token, unless it names one.
    #[must_use]
    pub fn showing(self, own: u64) -> Self {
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

/// Stands for the random value that a client of independent servers draws for an acquisition: three digits without an order, which 887
/// operations in a row do not share.
#[doc(hidden)]
pub fn random_value(of: OpId) -> u64 {
    100 + (u64::from(of.0) * 541 + 200) % 887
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

/// The answer of a lock service: the token if the lock is the client's. As with a compare-and-set, a no is an answer and no failure.
#[doc(hidden)]
pub fn answer(token: Option<u64>) -> Reply {
    Reply::Done {
        values: token.map(token_value).into_iter().collect(),
        context: Context::default(),
        swapped: token.is_some(),
    }
}

/// What clients know of a lock service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LockTerms {
    /// The time to live of a lease, on the service's clock.
    pub lease: SimDuration,
    /// How much faster than a client's clock the service's may run, in parts per million.
    pub drift_bound_ppm: u32,
    /// Whether the servers know nothing of each other. A client then asks all of them and needs a majority, leases go by their wall
    /// clocks, and a token is a random value.
    pub are_independent: bool,
    pub storage: StorageMode,
}

impl LockTerms {
    /// How long a client may count on a lease, from when it asked for it.
    #[must_use]
    pub fn trusted(&self) -> SimDuration {
        let length = u128::from(self.lease.0) * 1_000_000 / (1_000_000 + u128::from(self.drift_bound_ppm));
        SimDuration(length as u64)
    }

    /// The storage among the nodes with which a run starts.
    #[must_use]
    pub fn storage_of(&self, nodes: u8) -> Option<NodeId> {
        (self.storage != StorageMode::None && nodes > 1).then_some(NodeId(nodes))
    }
}

/// Whether the last node is a storage beside the lock service, and what it makes of tokens.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StorageMode {
    #[default]
    None,
    /// It takes every save.
    Trusts,
    /// It refuses a save whose token is lower than one that it has seen (fencing).
    Checks,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_client_stops_counting_on_a_lease_before_a_fast_service_ends_it() {
        let lease = SimDuration::from_secs(10);
        let terms = LockTerms { lease, drift_bound_ppm: 10_000, are_independent: false, storage: StorageMode::None };
        assert_eq!(terms.trusted(), SimDuration(9_900_990));
        assert_eq!(LockTerms { drift_bound_ppm: 0, ..terms }.trusted(), lease);
    }
}
