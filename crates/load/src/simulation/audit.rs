//! The audit after a run. On a copy, it stops the load, repairs every fault, lets all work finish, and reads every key
//! through the router to compare it with what the clients were told.

use netsplit_sim::base::SimDuration;
use serde::{Deserialize, Serialize};

use super::Simulation;
use super::operations::{Operation, Owner, ordered_read};
use super::two_phase_commit::Account;
use crate::{Action, Measure, SAMPLE_INTERVAL, Setting};

/// How long the audit waits for outstanding work to finish. It exceeds the longest stall, timeout and backoff together.
const SETTLE_MAX: SimDuration = SimDuration::from_secs(600);
/// How many keys the audit reads in each batch.
const READS_AT_ONCE: usize = 5_000;

/// Settings under which any backlog is worked off quickly.
const CATCH_UP: [(Setting, u64); 12] = [
    (Setting::Rate, 0),
    (Setting::Retries, 0),
    (Setting::Timeout, 10_000_000),
    (Setting::HealthCheck, 100_000),
    (Setting::ServiceTime, 20),
    (Setting::Stragglers, 0),
    (Setting::QueueLimit, 0),
    (Setting::ReplicationCost, 0),
    (Setting::SharedQueue, 0),
    (Setting::WorkTime, 0),
    (Setting::VisibilityTimeout, 10_000_000),
    (Setting::Workers, 1_000),
];

/// The result of checking the store's final data against what the clients were told.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Audit {
    /// Acknowledged writes that are missing from the final values. With counters, this is a lower bound.
    pub lost_writes: u32,
    /// How many times writes were applied again. With counters, this is a lower bound.
    pub duplicate_writes: u32,
    /// Transfers that both committed and aborted, plus accounts with a wrong balance.
    pub atomicity_violations: u32,
    /// Locks that no transaction will ever release.
    pub orphaned_locks: u32,
    /// Whether some work never finished, so that nothing could be checked.
    pub is_stuck: bool,
}

impl Audit {
    /// The value of a metric that comes from the audit. `None` for any other metric, or if the audit couldn't finish.
    #[must_use]
    pub fn measure(&self, measure: Measure) -> Option<f64> {
        match measure {
            _ if self.is_stuck => None,
            Measure::LostWrites => Some(self.lost_writes.into()),
            Measure::DuplicateWrites => Some(self.duplicate_writes.into()),
            Measure::AtomicityViolations => Some(self.atomicity_violations.into()),
            _ => None,
        }
    }

    /// Describes the first guarantee that was broken, or returns `None` if all held. Duplicates don't count, since
    /// retries promise only at-least-once.
    #[must_use]
    pub fn violation(&self) -> Option<&'static str> {
        let all = [
            (self.is_stuck, "some work never finished after all faults were repaired"),
            (self.lost_writes > 0, "an acknowledged write was lost"),
            (self.atomicity_violations > 0, "a transfer wasn't atomic"),
            (self.orphaned_locks > 0, "an account stays locked for ever"),
        ];
        all.into_iter().find_map(|(is_broken, text)| is_broken.then_some(text))
    }
}

impl Simulation {
    /// Checks the data on a copy of the run, after repairing every fault and letting all work finish. `None` for a
    /// halted run, and for leaderless shards, whose replicas need not agree on a final value.
    #[must_use]
    pub fn audit(&self) -> Option<Audit> {
        (self.scenario.has_leaders() && self.halted.is_none()).then(|| {
            let mut copy = self.clone();
            if copy.read_final_values() {
                copy.judge_final_values()
            } else {
                Audit { is_stuck: true, ..Audit::default() }
            }
        })
    }

    /// Stops the load, repairs every fault, lets all work finish, and reads each key that may have been written into
    /// `ledger.final_values`. Returns false if some work never finished.
    fn read_final_values(&mut self) -> bool {
        CATCH_UP.into_iter().for_each(|(setting, value)| self.apply(Action::Set(setting, value)));
        for shard in 0..self.shards.len() as u8 {
            self.apply(Action::Heal(shard));
            self.apply(Action::Restart(shard));
        }
        self.restart_coordinator();
        if !self.settle() {
            return false;
        }
        let is_used = |key: &u32| self.settings.writes.are_transfers() || self.ledger.possible(*key) > 0;
        let keys: Vec<u32> = (0..self.settings.keys).filter(is_used).collect();
        keys.chunks(READS_AT_ONCE).all(|batch| {
            batch.iter().for_each(|key| self.start_operation(Operation::new(Owner::Audit, *key, ordered_read())));
            self.settle()
        })
    }

    /// Runs until no work is left and every shard has exactly one leader. Returns false if that takes longer than
    /// `SETTLE_MAX`.
    fn settle(&mut self) -> bool {
        (0..SETTLE_MAX.0 / SAMPLE_INTERVAL.0).any(|_| {
            self.advance(self.now + SAMPLE_INTERVAL);
            let unfinished = self.queued() + self.operations.open.span() + self.router.span();
            let is_calm = |shard: &super::shard::Shard| {
                shard.leaders(shard.nodes).count() == 1 && !shard.group.has_requests_in_flight()
            };
            unfinished == 0
                && self.work_queue.busy_workers + self.resharding.keys_left() == 0
                && self.shards.iter().all(is_calm)
        })
    }

    /// Counts the lost and duplicate writes in the values that the audit has read or, for transfers, the atomicity
    /// violations and leftover locks.
    fn judge_final_values(&self) -> Audit {
        let mut audit = Audit { atomicity_violations: self.atomicity.conflicting_outcomes(), ..Audit::default() };
        for (key, value) in &self.ledger.final_values {
            if self.settings.writes.are_transfers() {
                let account = Account::of(value.as_ref());
                audit.atomicity_violations += u32::from(account.balance != self.atomicity.expected_balance(*key));
                audit.orphaned_locks += u32::from(account.is_locked());
            } else {
                audit.lost_writes += self.ledger.missing(*key, self.ledger.acknowledged(*key), value.as_ref());
                audit.duplicate_writes += self.ledger.duplicates(*key, value.as_ref());
            }
        }
        audit
    }
}
