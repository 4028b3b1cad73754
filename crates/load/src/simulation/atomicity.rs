//! The atomicity monitor. It outlives the coordinator's crashes, and requires that no transfer has two outcomes, and
//! that each account ends with exactly the transfers that were announced as committed.

use std::collections::BTreeSet;

use netsplit_sim::base::SharedMap;

use super::coordinator::{SIDES, Transfer};
use super::two_phase_commit::Account;

/// The bit in a transfer's outcomes that says that it was seen to commit.
const COMMITTED: u8 = 1;
/// The bit in a transfer's outcomes that says that it was seen to abort.
const ABORTED: u8 = 2;

/// An outside observer that records every transfer's outcomes, and the balances that should result from them.
#[derive(Clone, Debug, Default)]
pub(super) struct AtomicityMonitor {
    /// The outcomes seen for each transfer, as bits.
    outcomes: Vec<u8>,
    /// The balance that each account should have after the committed transfers, in cents.
    balances: SharedMap<u32, i64>,
}

impl AtomicityMonitor {
    /// Notes an outcome (`COMMITTED` or `ABORTED`) of a transfer. Returns false if that outcome was already known.
    fn record(&mut self, id: u32, outcome: u8) -> bool {
        self.outcomes.resize(self.outcomes.len().max(id as usize + 1), 0);
        let seen = &mut self.outcomes[id as usize];
        std::mem::replace(seen, *seen | outcome) & outcome == 0
    }

    /// Notes that a transfer has committed, and updates the expected balances. Returns false, and changes nothing, if
    /// that was already known.
    pub(super) fn committed(&mut self, id: u32, transfer: &Transfer) -> bool {
        let is_new = self.record(id, COMMITTED);
        if is_new {
            for side in SIDES {
                *self.balances.get_or_insert_with(transfer.keys[usize::from(side)], || 0) += transfer.change(side);
            }
        }
        is_new
    }

    /// Notes that a transfer has aborted. Returns false if that was already known.
    pub(super) fn aborted(&mut self, id: u32) -> bool {
        self.record(id, ABORTED)
    }

    /// Whether a transfer was seen to commit.
    pub(super) fn has_committed(&self, id: u32) -> bool {
        self.outcomes.get(id as usize).is_some_and(|seen| seen & COMMITTED != 0)
    }

    /// How many transfers have both committed and aborted.
    pub(super) fn conflicting_outcomes(&self) -> u32 {
        self.outcomes.iter().filter(|seen| **seen == COMMITTED | ABORTED).count() as u32
    }

    /// The balance in cents that an account should have after the transfers that have committed so far.
    pub(super) fn expected_balance(&self, key: u32) -> i64 {
        self.balances.get(&key).copied().unwrap_or(0)
    }

    /// How many cents the accounts in `keys` lack in total, compared with their expected balances. `account` looks up
    /// an account's actual state, and repeated keys count once.
    pub(super) fn money_in_transit(&self, keys: impl Iterator<Item = u32>, account: impl Fn(u32) -> Account) -> i64 {
        keys.collect::<BTreeSet<u32>>().into_iter().map(|key| self.expected_balance(key) - account(key).balance).sum()
    }
}
