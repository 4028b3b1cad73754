//! Chooses the transfer that the picture follows, and records it with its accounts.

use netsplit_sim::base::{SimDuration, SimTime};

use super::Simulation;
use super::coordinator::Transfer;
use super::two_phase_commit::{Account, READ_LOCK};
use crate::details::{AccountState, Bank, FollowedTransfer, Lock, OPENING_BALANCE};
use crate::settings::Writes;

/// How long a finished transfer stays in the picture, so that its outcome can be read.
const LINGER: SimDuration = SimDuration::from_millis(1_200);

/// The transfer that is being followed, and what is needed to choose the next.
#[derive(Clone, Debug, Default)]
pub(super) struct Following {
    current: Option<(u32, Transfer)>,
    /// When a sample first showed it as finished.
    finished_at: Option<SimTime>,
    /// The latest transfer to finish since the last sample. Most take less than one.
    latest_finished: Option<(u32, Transfer)>,
}

impl Simulation {
    /// Removes a transfer that the coordinator is done with.
    pub(super) fn finish_transfer(&mut self, id: u32) {
        let finished = self.coordinator.transfers.remove(&id).map(|transfer| (id, transfer));
        let following = &mut self.following;
        if following.current.is_some_and(|(current, _)| current == id) {
            following.current = finished;
        } else if finished.is_some_and(|(_, transfer)| transfer.progress.asked[0]) {
            following.latest_finished = finished;
        }
    }

    /// Whether a transfer holds a lock, or is a saga whose debit has no credit yet.
    fn is_halfway(&self, id: u32, transfer: &Transfer) -> bool {
        match self.settings.writes {
            Writes::Saga => self.atomicity.money_in_transit(transfer.keys.into_iter(), |key| self.account(key)) > 0,
            _ => transfer.keys.iter().any(|key| self.account(*key).lock == id),
        }
    }

    /// Stays with a transfer until its outcome has been shown, and then takes the oldest unfinished one. While the
    /// coordinator is down, one that is halfway comes first. It always does in a run with reports, whose totals only
    /// make sense if no commit is left out.
    fn follow(&mut self) {
        let unfinished = || self.coordinator.transfers.iter().map(|(id, transfer)| (*id, *transfer));
        let Following { current, finished_at, latest_finished } = self.following;
        let open = current.and_then(|(id, _)| Some((id, *self.coordinator.transfers.get(&id)?)));
        // One without a decision was lost in a crash, before anything was logged.
        let finished = current.filter(|(_, transfer)| open.is_none() && transfer.progress.decision.is_some());
        // A commit beside a read lock would look as if it had ignored that lock.
        let has_read_lock = |transfer: &Transfer| transfer.keys.iter().any(|key| self.account(*key).lock == READ_LOCK);
        let finished = finished.filter(|(_, it)| it.progress.decision == Some(false) || !has_read_lock(it));
        let has_reports = !self.settings.report_every.is_zero();
        let is_lingering = finished_at.is_none_or(|time| self.now < time + LINGER);
        let stuck = || open.into_iter().chain(unfinished()).find(|(id, transfer)| self.is_halfway(*id, transfer));
        let next = ((self.coordinator.is_down || has_reports).then(stuck).flatten())
            .or(latest_finished.filter(|(_, it)| has_reports && it.progress.decision == Some(true)))
            .or(open)
            .or(finished.filter(|_| is_lingering))
            .or_else(|| unfinished().next())
            .or(latest_finished)
            .or(finished);
        let is_same = next.map(|it| it.0) == current.map(|it| it.0);
        let is_finished = next.is_some_and(|(id, _)| !self.coordinator.transfers.contains_key(&id));
        let finished_at = is_finished.then(|| finished_at.filter(|_| is_same).unwrap_or(self.now));
        self.following = Following { current: next, finished_at, latest_finished: None };
    }

    /// The followed transfer, its accounts and the latest report.
    pub(super) fn record_bank(&mut self) -> Bank {
        self.follow();
        let earlier = self.samples.last().and_then(|sample| sample.details.bank.as_ref());
        let earlier = earlier.map_or([0, 1], |bank| bank.accounts.map(|account| account.key));
        let keys = self.following.current.map_or(earlier, |(_, transfer)| transfer.keys);
        let mut accounts = keys.map(|key| self.account_state(key));
        if (accounts[0].shard, accounts[0].key) > (accounts[1].shard, accounts[1].key) {
            accounts.swap(0, 1);
        }
        let transfer = self.following.current.map(|(id, transfer)| FollowedTransfer {
            id,
            amount: transfer.amount,
            sender: usize::from(accounts[1].key == transfer.keys[0]),
            progress: transfer.progress,
            is_client_waiting: self.clients.calls.get(id).is_some(),
            is_finished: self.following.finished_at.is_some(),
        });
        Bank { transfer, accounts, waiting_reads: self.clients.blocked().count() as u32, report: self.reporter.latest }
    }

    fn account_state(&self, key: u32) -> AccountState {
        let (account, location) = (self.account(key), &self.router.locations[key as usize]);
        let shard = &self.shards[usize::from(location.shard)];
        let has_lock = |node: &_| Account::of(shard.group.value(*node, &location.name).as_ref()).lock == account.lock;
        let up = || shard.nodes.iter().filter(|node| shard.group.observe(*node).is_some());
        let lock = match account.lock {
            0 => None,
            READ_LOCK => Some(Lock::Report),
            id => Some(Lock::Transfer(id)),
        };
        // A leader can acknowledge a decision and crash before another node has applied it. The lock is then gone, although
        // those nodes still show it.
        let is_finished = matches!(lock, Some(Lock::Transfer(id)) if !self.coordinator.transfers.contains_key(&id));
        let is_current = !is_finished || !self.scenario.breaks.is_empty();
        AccountState {
            key,
            shard: location.shard,
            balance: up().next().filter(|_| is_current).map(|_| OPENING_BALANCE + account.balance),
            lock: lock.filter(|_| is_current),
            nodes_with_lock: if account.is_locked() && is_current { up().filter(has_lock).count() as u8 } else { 0 },
            waiting_reads: self.clients.blocked().filter(|blocked| *blocked == key).count() as u32,
        }
    }
}
