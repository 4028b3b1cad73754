//! The audit after a run. On a copy, it stops the load, repairs every fault, lets all work finish, and reads every key
//! through the router to compare it with what the clients were told.

use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::{Element, Value};
use serde::{Deserialize, Serialize};

use super::Simulation;
use super::increments::CounterEntries;
use super::operations::{Answer, Operation, Owner, ordered_read};
use super::two_phase_commit::Account;
use crate::{Action, Measure, SAMPLE_INTERVAL, Setting};

/// How long the audit waits for outstanding work to finish. It exceeds the longest stall, timeout and backoff together.
const SETTLE_MAX: SimDuration = SimDuration::from_secs(600);
/// How many keys the audit reads in each batch.
const READS_AT_ONCE: usize = 5_000;

/// Settings under which any backlog is worked off quickly.
const CATCH_UP: [(Setting, u64); 15] = [
    (Setting::ReportEvery, 0),
    (Setting::ReportPause, 0),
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
    (Setting::JobExpiry, 0),
];

/// The result of checking the store's final data against what the clients were told.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Audit {
    /// Acknowledged writes that are missing from the final values, other than jobs that expired.
    pub lost_writes: u32,
    /// How many times writes were applied again.
    pub duplicate_writes: u32,
    /// Transfers that both committed and aborted, plus accounts with a wrong balance.
    pub atomicity_violations: u32,
    /// Locks that no transaction will ever release.
    pub orphaned_locks: u32,
    /// Whether some work never finished, so that nothing could be checked.
    pub is_stuck: bool,
    /// Whether some counter had a value that no log explains, so that more writes may be lost or duplicated.
    pub is_lower_bound: bool,
    /// How many unfinished transfers the audit had to recover, if the coordinator was down at the end of the run.
    pub recovered_transfers: Option<u32>,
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
            let recovered_transfers = self.coordinator.is_down.then_some(self.coordinator.transfers.len() as u32);
            let audit = match copy.read_final_values() {
                false => Audit { is_stuck: true, ..Audit::default() },
                true if self.settings.writes.are_transfers() => copy.judge_accounts(),
                true => copy.judge_writes(),
            };
            Audit { recovered_transfers, ..audit }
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
                && !self.reporter.is_busy
                && self.work_queue.busy_workers + self.resharding.keys_left() == 0
                && self.shards.iter().all(is_calm)
        })
    }

    /// Counts the atomicity violations and leftover locks in the accounts that the audit has read.
    fn judge_accounts(&self) -> Audit {
        let mut audit = Audit { atomicity_violations: self.atomicity.conflicting_outcomes(), ..Audit::default() };
        for (key, answer) in &self.ledger.final_values {
            let account = Account::of(answer.value.as_ref());
            audit.atomicity_violations += u32::from(account.balance != self.atomicity.expected_balance(*key));
            audit.orphaned_locks += u32::from(account.is_locked());
        }
        audit
    }

    /// Counts the lost and duplicate writes in the values that the audit has read.
    fn judge_writes(&self) -> Audit {
        let (mut audit, entries) = (Audit::default(), self.counter_entries());
        let mut expected = vec![Vec::new(); self.settings.keys as usize];
        for (key, call) in self.ledger.acknowledged_calls.iter().filter(|(_, call)| !self.work_queue.has_expired(*call))
        {
            expected[*key as usize].push(*call);
        }
        for (key, answer) in &self.ledger.final_values {
            let expected = &expected[*key as usize];
            if let Some(mut calls) = self.calls_applied(*key, answer, &entries) {
                let applications = calls.len();
                netsplit_sim::base::sort(&mut calls);
                calls.dedup();
                audit.duplicate_writes += (applications - calls.len()) as u32;
                audit.lost_writes += expected.iter().filter(|call| calls.binary_search(call).is_err()).count() as u32;
            } else if let Some(Value::Int(count)) = answer.value {
                audit.is_lower_bound = true;
                audit.duplicate_writes += (count as u32).saturating_sub(self.ledger.possible(*key));
                audit.lost_writes += (expected.len() as u32).saturating_sub(count as u32);
            }
        }
        audit
    }

    /// The calls whose writes led to a key's final value, each as often as it was applied.
    fn calls_applied(&self, key: u32, answer: &Answer, entries: &CounterEntries) -> Option<Vec<u32>> {
        let call = |element: &Element| if let Element::Int(call) = element { Some(*call as u32) } else { None };
        match &answer.value {
            Some(Value::List(list)) => list.iter().map(call).collect(),
            _ => self.calls_counted(&self.counter_read(key, answer), entries),
        }
    }
}
