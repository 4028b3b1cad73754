//! Reports: read-only transactions that read one account, pause, read the other and add them up. One runs at a time.
//!
//! Every read waits for a prepared transfer, so it sees only committed balances. The total can still be wrong, because a
//! whole transfer can commit between the two reads. With `read_locks`, the report locks each account as it reads it, and
//! releases both at the end, which is two-phase locking. Transfers never wait for a lock, so there are no deadlocks.

use netsplit_sim::protocol::Update;

use super::clients::LOCK_POLL;
use super::operations::{Answer, Operation, Owner, ordered_read};
use super::two_phase_commit::{Account, READ_LOCK};
use super::{Event, Simulation};
use crate::details::{OPENING_BALANCE, Report};

/// What a report asks of an account's shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Step {
    Read,
    /// Lock the account, if it is still as it was read.
    Lock,
    Unlock,
}

/// The process that runs the reports.
#[derive(Clone, Debug, Default)]
pub(super) struct Reporter {
    pub(super) latest: Option<Report>,
    /// The accounts as they were read, by key.
    accounts: [Account; 2],
    /// How many read locks it holds.
    locks: u8,
    /// Whether a report has begun, and hasn't yet released its locks.
    pub(super) is_busy: bool,
}

impl Simulation {
    /// Schedules the next report, if the run has reports.
    pub(super) fn schedule_report(&mut self) {
        self.reporter.is_busy = false;
        if !self.settings.report_every.is_zero() {
            self.schedule(self.settings.report_every, Event::ReportBegins);
        }
    }

    /// Begins a report, unless the audit has switched them off.
    pub(super) fn begin_report(&mut self) {
        if !self.settings.report_every.is_zero() {
            let report = Report { began_at: self.now, balances: [None; 2], takes_locks: self.settings.read_locks };
            (self.reporter.latest, self.reporter.is_busy) = (Some(report), true);
            self.read_for_report(0);
        }
    }

    /// Reads an account through its shard's log, so that a stale replica can't be what makes a total wrong.
    pub(super) fn read_for_report(&mut self, key: u32) {
        self.ask_for_report(key, Step::Read, ordered_read());
    }

    fn ask_for_report(&mut self, key: u32, step: Step, update: Update) {
        self.start_operation(Operation::new(Owner::Report(step), key, update));
    }

    /// Handles a shard's answer to one step of the report.
    pub(super) fn on_report_answered(&mut self, key: u32, step: Step, answer: &Answer) {
        let current = Account::of(answer.value.as_ref());
        let takes_locks = self.reporter.latest.is_some_and(|report| report.takes_locks);
        match step {
            Step::Read if current.is_locked() => self.schedule(LOCK_POLL, Event::ReportReads { key }),
            Step::Read => {
                self.reporter.accounts[key as usize] = current;
                match takes_locks {
                    true => self.ask_for_report(key, Step::Lock, current.change_to(current.locked_by(READ_LOCK))),
                    false => self.add_to_report(key),
                }
            }
            // An earlier attempt may have taken the lock, and then timed out.
            Step::Lock if answer.swapped || current.lock == READ_LOCK => {
                self.reporter.locks += 1;
                self.add_to_report(key);
            }
            Step::Lock => self.read_for_report(key),
            Step::Unlock => {
                self.reporter.locks -= 1;
                if self.reporter.locks == 0 {
                    self.schedule_report();
                }
            }
        }
    }

    /// Adds a balance to the report, and goes on to the other account or ends it.
    fn add_to_report(&mut self, key: u32) {
        let accounts = self.reporter.accounts;
        let report = self.reporter.latest.as_mut().expect("a report has begun");
        report.balances[key as usize] = Some(OPENING_BALANCE + accounts[key as usize].balance);
        let Some(total) = report.total() else {
            return self.schedule(self.settings.report_pause, Event::ReportReads { key: 1 });
        };
        self.counts.reports += 1;
        self.counts.wrong_totals += u32::from(total != Report::RIGHT_TOTAL);
        if !report.takes_locks {
            return self.schedule_report();
        }
        for (key, account) in (0..).zip(accounts) {
            self.ask_for_report(key, Step::Unlock, account.locked_by(READ_LOCK).release(0));
        }
    }
}
