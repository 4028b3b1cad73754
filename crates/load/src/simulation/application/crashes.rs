//! A worker that crashes between a payment and the write of its claim.
//!
//! The payment provider is outside the store, so no transaction covers both. Only a redelivery can finish the job, and
//! only an idempotency key tells the provider that it has seen the payment before. A new worker starts at once.

use super::{Ending, Event};
use crate::application::{Fault, Frame, Harm, Pick, RecordEventKind};
use crate::simulation::Simulation;

/// The crashes of workers, planned and past.
#[derive(Clone, Debug, Default)]
pub(super) struct Crashes {
    /// How many of the next payments are followed by a crash.
    pub(super) planned: u32,
    /// For each payment that a crash left without a claim, its user request. Those that the queue lost aren't listed.
    unrecorded: Vec<u32>,
}

impl Simulation {
    /// Whether the worker that has just completed a payment is to crash.
    pub(super) fn is_worker_doomed(&self) -> bool {
        self.app.crashes.planned > 0
    }

    /// Crashes whatever is handling a user's request, just after the payment. Without a queue the user gets an error.
    /// With one, the job is either delivered again or gone.
    pub(super) fn crash_worker(&mut self, visit: u32) {
        self.app.crashes.planned -= 1;
        self.app.faults.struck.push((self.now, Fault::CrashWorker));
        self.note(visit, RecordEventKind::WorkerCrashed);
        // Only the worker knew of the payment, and of the record that it had picked.
        let it = self.app.visit(visit);
        (it.has_paid, it.work_began_at) = (false, None);
        let (site, record) = (it.site, it.record);
        if self.app.settings.pick == Pick::Next {
            self.app.stock.set_taken(site, record, false);
        }
        if !self.settings.work_queue {
            self.app.crashes.unrecorded.push(visit);
            self.end_visit(visit, Ending::Error);
        } else if self.app.settings.redelivery {
            self.app.crashes.unrecorded.push(visit);
            self.take_from_worker(visit);
            self.after(self.settings.visibility_timeout, Event::Redeliver { visit });
            self.deliver_jobs();
        } else {
            self.drop_visit(visit);
            self.free_worker(visit);
        }
    }

    /// Adds a payment to its record's history, if a crashed worker has made one for the same request.
    pub(super) fn note_repeated_payment(&mut self, visit: u32) {
        if self.app.crashes.unrecorded.contains(&visit) {
            self.note(visit, RecordEventKind::PaidAgain { is_charged: !self.app.settings.payment_keys });
        }
    }

    /// Adds the payments of crashed workers to a snapshot's harms, once their requests have ended: as duplicates if the
    /// user paid again for a record, and as lost if they got none.
    pub(super) fn observe_payments(&self, frame: &mut Frame) {
        for visit in self.app.crashes.unrecorded.iter().map(|it| &self.app.visits[*it as usize]) {
            // A worker that pays with the same key gets the first payment back, and then uses or refunds it.
            let is_recovered = self.app.settings.payment_keys && visit.has_paid;
            if visit.is_done && !is_recovered {
                frame.harms[if visit.is_served { Harm::Duplicated } else { Harm::Lost }] += 1;
            }
        }
    }
}
