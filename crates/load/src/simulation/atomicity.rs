//! The atomicity monitor. It outlives the coordinator's crashes, and requires that no transfer has two outcomes, and
//! that each account ends with exactly the transfers that were announced as committed.

use std::collections::BTreeSet;

use netsplit_sim::base::SharedMap;

use super::coordinator::{SIDES, Transfer};
use super::two_phase_commit::Account;

const COMMITTED: u8 = 1;
const ABORTED: u8 = 2;

#[derive(Clone, Debug, Default)]
pub(super) struct AtomicityMonitor {
    /// The outcomes seen for each transfer, as bits.
    outcomes: Vec<u8>,
    balances: SharedMap<u32, i64>,
}

impl AtomicityMonitor {
    /// Returns whether the outcome is new.
    fn record(&mut self, id: u32, outcome: u8) -> bool {
        self.outcomes.resize(self.outcomes.len().max(id as usize + 1), 0);
        let seen = &mut self.outcomes[id as usize];
        std::mem::replace(seen, *seen | outcome) & outcome == 0
    }

    pub(super) fn committed(&mut self, id: u32, transfer: &Transfer) -> bool {
        let is_new = self.record(id, COMMITTED);
        if is_new {
            for side in SIDES {
                *self.balances.get_or_insert_with(transfer.keys[usize::from(side)], || 0) += transfer.change(side);
            }
        }
        is_new
    }

    pub(super) fn aborted(&mut self, id: u32) -> bool {
        self.record(id, ABORTED)
    }

    pub(super) fn conflicting_outcomes(&self) -> u32 {
        self.outcomes.iter().filter(|seen| **seen == COMMITTED | ABORTED).count() as u32
    }

    pub(super) fn expected_balance(&self, key: u32) -> i64 {
        self.balances.get(&key).copied().unwrap_or(0)
    }

    /// How much less some accounts hold in total than the finished transfers have left in them.
    pub(super) fn money_in_transit(&self, keys: impl Iterator<Item = u32>, account: impl Fn(u32) -> Account) -> i64 {
        keys.collect::<BTreeSet<u32>>().into_iter().map(|key| self.expected_balance(key) - account(key).balance).sum()
    }
}
