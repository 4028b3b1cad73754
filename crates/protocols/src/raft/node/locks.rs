//! Locks in the state machine, as in etcd, ZooKeeper and Consul: a lock is tied to its holder's lease and is released
//! with it. This code uses no clock, since all nodes must reach the same state; the leader decides when a lease expires
//! (`expiry`).

use netsplit_sim::base::ClientId;
use netsplit_sim::protocol::locks::lock_reply;
use netsplit_sim::protocol::{Key, LockOp, Reply};
use serde::{Deserialize, Serialize};

#[doc(hidden)]
pub use crate::compat::raft_node_locks::*;

/// The first fencing token. It is not 1, so that the service looks already in use and tokens are not mistaken for node
/// ids or terms.
const FIRST_TOKEN: u64 = 33;

/// The lock service's replicated state: the held locks, their holders' leases, and the fencing token counter.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LockTable {
    held: Vec<HeldLock>,
    leases: Vec<LeaseRenewal>,
    tokens: u64,
    renewals: u64,
}

/// A lock that a client holds, with the fencing token it was granted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HeldLock {
    pub lock: Key,
    pub holder: ClientId,
    pub token: u64,
}

/// A client's lease, as it was last renewed. One lease covers all of its locks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LeaseRenewal {
    pub client: ClientId,
    /// A sequence number over all clients' renewals, which makes each one unique.
    pub number: u64,
}

impl LockTable {
    #[must_use]
    pub fn get(&self, lock: &Key) -> Option<&HeldLock> {
        self.held.iter().find(|it| it.lock == *lock)
    }

    /// All locks that are currently held.
    #[must_use]
    pub fn held(&self) -> &[HeldLock] {
        &self.held
    }

    /// The latest renewal of each client's lease.
    #[must_use]
    pub fn leases(&self) -> &[LeaseRenewal] {
        &self.leases
    }

    /// Applies a committed lock operation. A holder that acquires its own lock again gets a new token, since it may
    /// never have received the previous one.
    pub fn apply(&mut self, client: ClientId, lock: &Key, act: LockOp) -> Reply {
        let own = self.get(lock).map(|it| (it.holder == client).then_some(it.token));
        match act {
            LockOp::Acquire if own != Some(None) => {
                let token = FIRST_TOKEN + self.tokens;
                self.tokens += 1;
                self.held.retain(|it| it.lock != *lock);
                self.held.push(HeldLock { lock: lock.clone(), holder: client, token });
                self.renew(client);
                lock_reply(Some(token))
            }
            LockOp::KeepAlive(token) if own == Some(Some(token)) => {
                self.renew(client);
                lock_reply(Some(token))
            }
            LockOp::Release(token) | LockOp::Withdraw(token) if own == Some(Some(token)) => {
                self.held.retain(|it| it.lock != *lock);
                self.leases.retain(|lease| self.held.iter().any(|it| it.holder == lease.client));
                lock_reply(Some(token))
            }
            _ => lock_reply(None),
        }
    }

    /// Renews a client's lease under a new sequence number, so that an expiry of the previous renewal has no effect.
    fn renew(&mut self, client: ClientId) {
        self.renewals += 1;
        self.leases.retain(|lease| lease.client != client);
        self.leases.push(LeaseRenewal { client, number: self.renewals });
    }

    /// Expires a lease and releases its locks, unless it was renewed while the expiry was being committed. Returns
    /// whether it expired.
    pub fn expire(&mut self, lease: LeaseRenewal) -> bool {
        let is_last = self.leases.contains(&lease);
        if is_last {
            self.leases.retain(|it| *it != lease);
            self.held.retain(|it| it.holder != lease.client);
        }
        is_last
    }

    /// Restarts the token counter once no lock is held, which a lock service must never do. Only for
    /// `Break::TokensStartAgain`.
    pub(super) fn reset_tokens_if_idle(&mut self) {
        if self.held.is_empty() {
            self.tokens = 0;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ALICE: ClientId = ClientId(0);
    const BOB: ClientId = ClientId(1);

    #[test]
    fn a_lock_accepts_only_its_holders_current_token() {
        let (mut locks, lock) = (LockTable::default(), Key::from("lock"));
        let mut ask = |client, act| locks.apply(client, &lock, act);
        assert_eq!(ask(ALICE, LockOp::Acquire), lock_reply(Some(33)));
        assert_eq!(ask(BOB, LockOp::Acquire), lock_reply(None));
        assert_eq!(ask(BOB, LockOp::Release(33)), lock_reply(None));
        assert_eq!(ask(ALICE, LockOp::Acquire), lock_reply(Some(34)));
        assert_eq!(
            [ask(ALICE, LockOp::KeepAlive(33)), ask(ALICE, LockOp::Release(33))],
            [lock_reply(None), lock_reply(None)]
        );
        assert_eq!(ask(ALICE, LockOp::Release(34)), lock_reply(Some(34)));
        assert_eq!(ask(BOB, LockOp::Acquire), lock_reply(Some(35)));
    }

    #[test]
    fn all_locks_vanish_with_their_lease_unless_it_was_renewed_meanwhile() {
        let mut locks = LockTable::default();
        for lock in ["a", "b"] {
            locks.apply(ALICE, &lock.into(), LockOp::Acquire);
        }
        let before = locks.leases()[0];
        locks.apply(ALICE, &"a".into(), LockOp::KeepAlive(33));
        assert!(!locks.expire(before));
        assert_eq!(locks.held().len(), 2);
        assert!(locks.expire(locks.leases()[0]));
        assert_eq!((locks.held(), locks.leases()), (&[][..], &[][..]));
    }
}
