//! Two-phase commit, with the shards as participants. Each of their steps is a compare-and-set in the shard's
//! replicated log, so a prepared participant stays prepared through crashes and failovers.
//!
//! The coordinator reads both accounts and logs the transaction. A participant votes yes by locking its account, if
//! that is still as it was read. After two yes votes the coordinator logs the commit; anything else aborts. Only the
//! coordinator's decision releases a lock, so participants are blocked while it is down.

use netsplit_sim::protocol::{Element, Update, Value};

use super::coordinator::{LogRecord, SIDES, Step};
use super::operations::{Answer, Operation, Owner, ordered_read};
use super::{Event, Simulation};
use crate::Break;
use crate::settings::CrashPoint;

/// What an account's lock holds while a report has locked it. No transfer has this id.
pub(super) const READ_LOCK: u32 = u32::MAX;

/// A bank account as a shard stores it under one key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Account {
    /// The difference from the opening balance, in cents.
    pub(super) balance: i64,
    /// Grows with every commit and abort, so that no state comes back and a delayed message can't match.
    version: i64,
    /// The id of the transaction that has prepared and so locked it, `READ_LOCK`, or 0 if it is unlocked.
    pub(super) lock: u32,
}

impl Account {
    /// Decodes a stored value. A missing one is an unlocked account with a zero balance.
    pub(super) fn of(value: Option<&Value>) -> Self {
        match value {
            Some(Value::List(fields)) => match fields[..] {
                [Element::Int(balance), Element::Int(version), Element::Int(lock)] => {
                    Self { balance, version, lock: lock as u32 }
                }
                _ => unreachable!("an account has three numbers"),
            },
            // A saga needs only the balance.
            Some(&Value::Int(balance)) => Self { balance, ..Self::default() },
            _ => Self::default(),
        }
    }

    /// Whether a transfer or a report has locked the account.
    pub(super) fn is_locked(self) -> bool {
        self.lock != 0
    }

    /// Whether a prepared transfer has locked it. Only that keeps other readers out.
    pub(super) fn is_prepared(self) -> bool {
        self.is_locked() && self.lock != READ_LOCK
    }

    /// The same account, locked by the transaction with this id.
    pub(super) fn locked_by(self, lock: u32) -> Self {
        Self { lock, ..self }
    }

    /// A compare-and-set that replaces the stored account with `new`, if it still equals `self`.
    pub(super) fn change_to(self, new: Self) -> Update {
        let value = |it: Self| Value::List([it.balance, it.version, it.lock.into()].map(Element::Int).to_vec());
        Update::CompareAndSet { expect: (self != Self::default()).then(|| value(self)), value: value(new) }
    }

    /// A compare-and-set that unlocks the account, adds `change` cents to its balance and increments its version, if it
    /// still equals `self`.
    pub(super) fn release(self, change: i64) -> Update {
        self.change_to(Self { balance: self.balance + change, version: self.version + 1, lock: 0 })
    }
}

impl Simulation {
    /// Sends a two-phase commit's read, prepare, commit or abort to both participants. A commit or abort is also
    /// reported to the client, without waiting for them.
    pub(super) fn start_phase(&mut self, id: u32, step: Step) {
        let transfer = self.coordinator.transfer(id);
        (transfer.step, transfer.replies) = (Some(step), 0);
        if step == Step::Prepare {
            transfer.progress.asked = [true; 2];
        }
        let transfer = *transfer;
        if matches!(step, Step::Commit | Step::Abort) {
            self.announce(id, step == Step::Commit);
        }
        for side in SIDES {
            let account = transfer.accounts[usize::from(side)];
            let update = match step {
                Step::Read => Update::Read,
                // Its condition fails, which is a vote against.
                Step::Prepare if side == 1 && transfer.is_declined => ordered_read(),
                Step::Prepare => account.change_to(account.locked_by(id)),
                Step::Commit => account.locked_by(id).release(transfer.change(side)),
                _ => account.locked_by(id).release(0),
            };
            self.ask_participant(id, side, step, update);
        }
    }

    /// Sends `update` to one account of a transfer, as the coordinator's `step`. Side 0 is the sender, and side 1 the
    /// receiver.
    fn ask_participant(&mut self, transfer: u32, side: u8, step: Step, update: Update) {
        let key = self.coordinator.transfer(transfer).keys[usize::from(side)];
        self.start_operation(Operation::new(Owner::Coordinator { transfer, side, step }, key, update));
    }

    /// Counts a reply, and returns whether both participants have replied.
    fn count_reply(&mut self, id: u32) -> bool {
        let transfer = self.coordinator.transfer(id);
        transfer.replies += 1;
        usize::from(transfer.replies) == SIDES.len()
    }

    /// Handles the read of one account before a two-phase commit, and logs the transaction once both are read. It
    /// aborts if the read failed (`None`) or the account is locked.
    pub(super) fn on_account_read(&mut self, id: u32, side: u8, answer: Option<Answer>) {
        let account = answer.map(|answer| Account::of(answer.value.as_ref()));
        // A transaction that finds a lock aborts instead of waiting, so there are no deadlocks.
        let Some(account) = account.filter(|it| !it.is_locked() || self.breaks(Break::IgnoreLocks)) else {
            self.announce(id, false);
            return self.finish_transfer(id);
        };
        self.coordinator.transfer(id).accounts[usize::from(side)] = account;
        match self.count_reply(id) {
            true if self.breaks(Break::PrepareBeforeLogging) => self.start_phase(id, Step::Prepare),
            true => self.log(id, LogRecord::Begin),
            false => {}
        }
    }

    /// Handles a participant's vote: aborts on a no, which includes a failed request, and logs the commit after two yes
    /// votes.
    pub(super) fn on_vote(&mut self, id: u32, side: u8, is_yes: bool) {
        if !is_yes {
            // An abort needs no log record, because recovery aborts whatever has no commit record.
            return self.start_phase(id, Step::Abort);
        }
        if self.breaks(Break::ParticipantTimesOut) {
            self.schedule(self.settings.timeout, Event::ParticipantTimeout { transfer: id, side });
        }
        let is_decided = self.count_reply(id) || self.breaks(Break::CommitOnFirstVote);
        if is_decided && !self.crash_if_planned(CrashPoint::BeforeDecision) {
            self.log(id, LogRecord::Commit);
            if self.breaks(Break::CommitBeforeLogging) {
                self.start_phase(id, Step::Commit);
            }
        }
    }

    /// Handles a participant's answer to a commit or abort, and forgets the transfer once both have answered. An abort
    /// that didn't apply is sent again if the account is, or could still become, locked by this transfer.
    pub(super) fn on_decision_answered(&mut self, id: u32, side: u8, step: Step, answer: &Answer) {
        let (read, current) =
            (self.coordinator.transfer(id).accounts[usize::from(side)], Account::of(answer.value.as_ref()));
        // If the abort has overtaken the prepare, a new version makes sure that the prepare fails when it arrives.
        let can_be_prepared = current == read && !self.breaks(Break::PrepareAfterAbort);
        if step == Step::Abort && !answer.swapped && (can_be_prepared || current.lock == id) {
            self.ask_participant(id, side, step, current.release(0));
        } else if self.count_reply(id) {
            self.finish_transfer(id);
        }
    }

    /// Makes a prepared participant abort by itself, if the transfer is unfinished and still has its lock. This is
    /// unsafe, and happens only with `Break::ParticipantTimesOut`.
    pub(super) fn on_participant_timeout(&mut self, id: u32, side: u8) {
        let Some(transfer) = self.coordinator.transfers.get(&id) else { return };
        let (key, account) = (transfer.keys[usize::from(side)], transfer.accounts[usize::from(side)]);
        self.start_operation(Operation::new(
            Owner::Participant { transfer: id },
            key,
            account.locked_by(id).release(0),
        ));
    }
}
