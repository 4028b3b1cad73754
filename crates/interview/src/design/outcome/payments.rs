//! What became of a payment whose worker crashed before it recorded the sale, or whose sale was recorded twice.

use netsplit_load::application::{Fault, Harm, RecordEventKind};

use super::Side;
use super::causes::spelled;
use crate::design::words::plural;

impl Side {
    /// A small number of records in words: "two tickets".
    pub(super) fn several_records(&self, count: usize) -> String {
        format!("{} {}", spelled(count), plural(&self.run.words().record, count as u32))
    }

    /// A sentence to append to the explanation of a duplicate, if a payment key kept it from being charged. Otherwise
    /// empty.
    pub(super) fn despite_the_key(&self) -> String {
        match self.run.has_unpaid_duplicates() {
            true => format!(" The payment key prevents a second charge, not a second {}.", self.run.words().claim),
            false => String::new(),
        }
    }

    /// Explains what a worker's crash led to: a payment for nothing, a second charge, or neither. `None` if there was no
    /// crash, or the card is about something else.
    pub(super) fn after_the_crash(&self) -> Option<String> {
        if !matches!(self.harm, Harm::Duplicated | Harm::Lost) || !self.has_fault(|it| *it == Fault::CrashWorker) {
            return None;
        }
        let (app, words) = (self.run.app(), self.run.words());
        let has_paid_again =
            self.run.report.events.iter().any(|it| matches!(it.kind, RecordEventKind::PaidAgain { .. }));
        let (claim, record) = (&words.claim, &words.record);
        Some(match self.harm {
            Harm::Lost if !app.load.work_queue => format!(
                "The web server crashed between the payment and the {claim}. The request existed nowhere else, so nothing finished or refunded it."
            ),
            Harm::Lost if !app.settings.redelivery => format!(
                "The worker had acknowledged the job on receipt, so the queue never delivered it again. Nothing recorded the {claim} or refunded the payment."
            ),
            _ if app.settings.payment_keys && has_paid_again => {
                let text = "The queue delivered the job again. Its payment had the same idempotency key, so the provider returned the first result instead of charging again.";
                return (self.run.harms()[self.harm] == 0).then(|| text.to_owned());
            }
            _ if self.run.harms()[self.harm] == 0 => return None,
            Harm::Lost => format!(
                "The queue delivered the job again, but it ended without a {record}, and the new worker didn’t know of the first payment."
            ),
            _ if has_paid_again => {
                "The queue delivered the job again, and the new worker made the payment again. No key tied it to the first, so the provider charged both."
                    .to_owned()
            }
            _ => return None,
        })
    }
}
