//! The coordinator of transfers: one process with a log on its own disk. A crash loses everything that isn't logged,
//! and recovery finishes every transfer that is. A transfer has its call's id.

use std::collections::BTreeMap;

use netsplit_sim::base::Purpose;

use super::operations::{Answer, Failure, Owner};
use super::two_phase_commit::Account;
use super::{Event, Simulation};
use crate::details::{Progress, Vote};
use crate::draws::Draws;
use crate::settings::{CrashPoint, Writes};

/// The sides of a transfer: the sender's account, then the receiver's.
pub(super) const SIDES: [u8; 2] = [0, 1];

/// What the coordinator asks of a shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Step {
    /// Two-phase commit: return the account, before the transaction begins.
    Read,
    /// Two-phase commit: vote yes by locking the account, if it is still as it was read.
    Prepare,
    /// Two-phase commit: change the balance and unlock the account.
    Commit,
    /// Two-phase commit: unlock the account without changing its balance.
    Abort,
    /// Saga: take the amount from the sender.
    Debit,
    /// Saga: give the amount to the receiver.
    Credit,
    /// Saga: return the amount to the sender, to compensate for a declined credit.
    Refund,
}

/// A record about a transfer in the coordinator's durable log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum LogRecord {
    /// The transfer has begun. The record stands for its accounts, its amount and what was read.
    Begin,
    /// The decision of a two-phase commit to commit.
    Commit,
}

/// The coordinator's state for an unfinished money transfer between two accounts.
#[derive(Clone, Copy, Debug)]
pub(super) struct Transfer {
    /// The keys of the sender's account and of the receiver's.
    pub(super) keys: [u32; 2],
    /// In cents.
    pub(super) amount: i64,
    /// Whether the receiver's shard will decline it. The coordinator learns that only from the shard's reply.
    pub(super) is_declined: bool,
    /// The accounts as they were read.
    pub(super) accounts: [Account; 2],
    /// Its latest durable record.
    pub(super) logged: Option<LogRecord>,
    /// The step whose replies are awaited; `None` during a log write, and after a crash.
    pub(super) step: Option<Step>,
    /// How many of the two participants have completed the current phase of a two-phase commit.
    pub(super) replies: u8,
    /// What an observer has seen of it, which a crash doesn't erase. The coordinator never reads this.
    pub(super) progress: Progress,
}

impl Transfer {
    /// What the transfer adds to one account's balance, in cents: negative for the sender (side 0), and positive for
    /// the receiver (side 1).
    pub(super) fn change(&self, side: u8) -> i64 {
        if side == 0 { -self.amount } else { self.amount }
    }
}

/// The single process that drives all transfers, by two-phase commit or as sagas.
#[derive(Clone, Debug)]
pub(super) struct Coordinator {
    /// The unfinished transfers, by the id of their client call.
    pub(super) transfers: BTreeMap<u32, Transfer>,
    pub(super) is_down: bool,
    /// The point at which the next transfer to reach it makes the coordinator crash.
    crashes_at: Option<CrashPoint>,
    /// Counts its crashes, which cancel the log writes in progress.
    incarnation: u32,
    draws: Draws,
}

impl Coordinator {
    pub(super) fn new(seed: u32) -> Self {
        Self {
            transfers: BTreeMap::new(),
            is_down: false,
            crashes_at: None,
            incarnation: 0,
            draws: Draws::new(seed, Purpose::Operation, 1),
        }
    }

    /// How many unfinished transfers are in the first phase (up to the decision, or the debit), and how many in the
    /// second (commit or abort, or credit or refund).
    pub(super) fn transfers_by_phase(&self) -> [u32; 2] {
        let is_in_second = |it: &&Transfer| {
            it.logged == Some(LogRecord::Commit)
                || matches!(it.step, Some(Step::Commit | Step::Abort | Step::Credit | Step::Refund))
        };
        let second = self.transfers.values().filter(is_in_second).count();
        [(self.transfers.len() - second) as u32, second as u32]
    }

    /// The unfinished transfer with this id. Panics if there is none.
    pub(super) fn transfer(&mut self, id: u32) -> &mut Transfer {
        self.transfers.get_mut(&id).expect("the transfer is unfinished")
    }
}

impl Simulation {
    /// Starts the client call `id` as a transfer of a random amount from the account `sender` to a random other one.
    /// The call is rejected if the coordinator is down.
    pub(super) fn start_transfer(&mut self, id: u32, sender: u32) {
        let transfer = Transfer {
            keys: [sender, self.choose_receiver(sender)],
            amount: match self.settings.amount {
                0 => self.coordinator.draws.between(1, 10_000).into(),
                dollars => i64::from(dollars) * 100,
            },
            is_declined: self.coordinator.draws.chance(self.settings.declined),
            accounts: Default::default(),
            logged: None,
            step: None,
            replies: 0,
            progress: Progress { began_at: self.now, ..Progress::default() },
        };
        self.observe_transfer(id, transfer.keys, transfer.amount);
        if self.coordinator.is_down {
            return self.end_call(id, Err(Failure::Rejected));
        }
        self.coordinator.transfers.insert(id, transfer);
        self.schedule(self.settings.timeout, Event::CallTimeout { call: id });
        match self.settings.writes {
            Writes::Saga => self.log(id, LogRecord::Begin),
            _ => self.start_phase(id, Step::Read),
        }
    }

    /// Picks the receiving account: the first of 64 consecutive keys, from a random one, that is on a different shard
    /// than the sender's. If none is, it picks the key after the sender's.
    fn choose_receiver(&mut self, sender: u32) -> u32 {
        let (first, keys) = (self.clients.draw_key(), self.settings.keys);
        let shard_of = |key: u32| self.router.locations[key as usize].shard;
        let elsewhere = (first..first + 64).map(|key| key % keys).find(|key| shard_of(*key) != shard_of(sender));
        elsewhere.unwrap_or((sender + 1) % keys)
    }

    /// Starts writing a record to the coordinator's log, which takes `log_sync`. Replies to the transfer's previous
    /// step are ignored from here on.
    pub(super) fn log(&mut self, transfer: u32, record: LogRecord) {
        self.coordinator.transfer(transfer).step = None;
        let incarnation = self.coordinator.incarnation;
        self.schedule(self.settings.log_sync, Event::Logged { transfer, record, incarnation });
    }

    /// Marks a log record as durable, and starts the transfer's next step. Ignored if the coordinator has crashed since
    /// `incarnation`.
    pub(super) fn on_logged(&mut self, id: u32, record: LogRecord, incarnation: u32) {
        let is_current = incarnation == self.coordinator.incarnation;
        let Some(transfer) = self.coordinator.transfers.get_mut(&id).filter(|_| is_current) else { return };
        transfer.logged = Some(record);
        transfer.progress.is_commit_logged |= record == LogRecord::Commit;
        let has_gone_ahead = transfer.step.is_some();
        if record == LogRecord::Commit && self.crash_if_planned(CrashPoint::AfterDecision) {
            return;
        }
        match (self.settings.writes, record) {
            // A broken rule has gone ahead already.
            _ if has_gone_ahead => {}
            (Writes::Saga, _) => self.start_saga_step(id, Step::Debit),
            (_, LogRecord::Begin) => self.start_phase(id, Step::Prepare),
            (_, LogRecord::Commit) => self.start_phase(id, Step::Commit),
        }
    }

    /// Passes a shard's answer to the handler for that step of the transfer; `None` means that the request failed.
    /// Ignored if the transfer is no longer waiting for that step.
    pub(super) fn on_step_ended(&mut self, id: u32, side: u8, step: Step, answer: Option<Answer>) {
        let Some(transfer) = self.coordinator.transfers.get_mut(&id).filter(|it| it.step == Some(step)) else { return };
        if matches!(step, Step::Prepare | Step::Debit | Step::Credit) {
            let vote = answer.as_ref().map_or(Vote::Missing, |it| if it.swapped { Vote::Yes } else { Vote::No });
            transfer.progress.votes[usize::from(side)] = Some(vote);
        }
        match (step, answer) {
            (Step::Read, answer) => self.on_account_read(id, side, answer),
            (Step::Prepare, answer) => self.on_vote(id, side, answer.is_some_and(|answer| answer.swapped)),
            (Step::Commit | Step::Abort, Some(answer)) => self.on_decision_answered(id, side, step, &answer),
            (Step::Debit, Some(_)) if self.crash_if_planned(CrashPoint::BeforeDecision) => {}
            (Step::Credit, Some(answer)) if answer.swapped && self.crash_if_planned(CrashPoint::AfterDecision) => {}
            (_, answer) => self.on_saga_step_ended(id, step, answer.is_some_and(|answer| answer.swapped)),
        }
    }

    /// Records that a transfer has committed or aborted, and tells its client if that is still waiting.
    pub(super) fn announce(&mut self, id: u32, is_committed: bool) {
        self.coordinator.transfer(id).progress.decision = Some(is_committed);
        if is_committed {
            self.counts.commits += u32::from(self.atomicity.committed(id, self.coordinator.transfer(id)));
        } else {
            self.counts.aborts += u32::from(self.atomicity.aborted(id));
        }
        self.end_call(id, if is_committed { Ok(()) } else { Err(Failure::Rejected) });
    }

    /// Crashes the coordinator now, or once a transfer reaches the setting `crash_point`.
    pub(super) fn plan_coordinator_crash(&mut self) {
        self.coordinator.crashes_at = Some(self.settings.crash_point);
        self.crash_if_planned(CrashPoint::AtOnce);
    }

    /// Crashes the coordinator if that was planned for this point, and returns whether it was.
    pub(super) fn crash_if_planned(&mut self, point: CrashPoint) -> bool {
        self.coordinator.crashes_at.take_if(|planned| *planned == point).map(|_| self.crash_coordinator()).is_some()
    }

    /// Crashes the coordinator, which stops waiting for replies and forgets every transfer that isn't logged (or all of
    /// them, without `compensation`). The requests that it has sent stay on the network.
    pub(super) fn crash_coordinator(&mut self) {
        self.coordinator.is_down = true;
        self.coordinator.incarnation += 1;
        self.coordinator.transfers.retain(|_, transfer| {
            transfer.step = None;
            transfer.logged.is_some() && self.app.settings.compensation
        });
        self.operations.open.remove_where(|operation| matches!(operation.owner, Owner::Coordinator { .. }));
    }

    /// Restarts the coordinator if it is down, and recovers each logged transfer. A saga runs again from its debit, and
    /// a two-phase commit commits if that decision was logged and otherwise aborts.
    pub(super) fn restart_coordinator(&mut self) {
        self.coordinator.crashes_at = None;
        if !std::mem::take(&mut self.coordinator.is_down) {
            return;
        }
        for (id, transfer) in self.coordinator.transfers.clone() {
            match (self.settings.writes, transfer.logged) {
                (Writes::Saga, _) => self.start_saga_step(id, Step::Debit),
                (_, Some(LogRecord::Commit)) => self.start_phase(id, Step::Commit),
                _ => self.start_phase(id, Step::Abort),
            }
        }
    }
}
