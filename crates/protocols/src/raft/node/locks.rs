//! Locks in the state machine, as etcd, ZooKeeper and Consul have them: a lock belongs to its holder's lease and vanishes with it.
//! Knows no time, since all servers must come to the same: when a lease is over is the leader's decision (`expiry`).

use netsplit_sim::base::ClientId;
use netsplit_sim::protocol::locks::answer;
use netsplit_sim::protocol::{Key, LockAct, Reply};
use serde::{Deserialize, Serialize};

/// A service that is in use has handed out tokens before. These cannot be taken for servers or terms.
const FIRST_TOKEN: u64 = 33;

/// All locks and leases.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Locks {
    held: Vec<HeldLock>,
    leases: Vec<Renewal>,
    tokens: u64,
    renewals: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HeldLock {
    pub lock: Key,
    pub holder: ClientId,
    pub token: u64,
}

/// A client's lease, as it was last renewed. One lease covers all of its locks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Renewal {
    pub client: ClientId,
    /// Counts the renewals of all clients, so that none is taken for another.
    pub number: u64,
}

impl Locks {
    #[must_use]
    pub fn get(&self, lock: &Key) -> Option<&HeldLock> {
        self.held.iter().find(|it| it.lock == *lock)
    }

    #[must_use]
    pub fn held(&self) -> &[HeldLock] {
        &self.held
    }

    #[must_use]
    pub fn leases(&self) -> &[Renewal] {
        &self.leases
    }

    /// Applies a committed operation. A holder that acquires its own lock again gets a new token: it may never have heard of the old.
    pub fn apply(&mut self, client: ClientId, lock: &Key, act: LockAct) -> Reply {
        let own = self.get(lock).map(|it| (it.holder == client).then_some(it.token));
        match act {
            LockAct::Acquire if own != Some(None) => {
                let token = FIRST_TOKEN + self.tokens;
                self.tokens += 1;
                self.held.retain(|it| it.lock != *lock);
                self.held.push(HeldLock { lock: lock.clone(), holder: client, token });
                self.renew(client);
                answer(Some(token))
            }
            LockAct::KeepAlive(token) if own == Some(Some(token)) => {
                self.renew(client);
                answer(Some(token))
            }
            LockAct::Release(token) | LockAct::Withdraw(token) if own == Some(Some(token)) => {
                self.held.retain(|it| it.lock != *lock);
                self.leases.retain(|lease| self.held.iter().any(|it| it.holder == lease.client));
                answer(Some(token))
            }
            _ => answer(None),
        }
    }

    fn renew(&mut self, client: ClientId) {
        self.renewals += 1;
        self.leases.retain(|lease| lease.client != client);
        self.leases.push(Renewal { client, number: self.renewals });
    }

    /// Ends a lease with all its locks, unless it was renewed while this was on its way through the log. Returns whether it did.
    pub fn expire(&mut self, lease: Renewal) -> bool {
        let is_last = self.leases.contains(&lease);
        if is_last {
            self.leases.retain(|it| *it != lease);
            self.held.retain(|it| it.holder != lease.client);
        }
        is_last
    }

    /// Counts from the beginning once no lock is held, which a service must never do: only for `Break::TokensStartAgain`.
    pub(super) fn start_tokens_again(&mut self) {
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
    fn a_lock_answers_to_its_holder_s_present_token_alone() {
        let (mut locks, lock) = (Locks::default(), Key::from("lock"));
        let mut ask = |client, act| locks.apply(client, &lock, act);
        assert_eq!(ask(ALICE, LockAct::Acquire), answer(Some(33)));
        assert_eq!(ask(BOB, LockAct::Acquire), answer(None));
        assert_eq!(ask(BOB, LockAct::Release(33)), answer(None));
        assert_eq!(ask(ALICE, LockAct::Acquire), answer(Some(34)));
        assert_eq!(
            [ask(ALICE, LockAct::KeepAlive(33)), ask(ALICE, LockAct::Release(33))],
            [answer(None), answer(None)]
        );
        assert_eq!(ask(ALICE, LockAct::Release(34)), answer(Some(34)));
        assert_eq!(ask(BOB, LockAct::Acquire), answer(Some(35)));
    }

    #[test]
    fn all_locks_vanish_with_their_lease_unless_it_was_renewed_meanwhile() {
        let mut locks = Locks::default();
        for lock in ["a", "b"] {
            locks.apply(ALICE, &lock.into(), LockAct::Acquire);
        }
        let before = locks.leases()[0];
        locks.apply(ALICE, &"a".into(), LockAct::KeepAlive(33));
        assert!(!locks.expire(before));
        assert_eq!(locks.held().len(), 2);
        assert!(locks.expire(locks.leases()[0]));
        assert_eq!((locks.held(), locks.leases()), (&[][..], &[][..]));
    }
}
