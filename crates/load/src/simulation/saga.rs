//! A transfer as a saga: a debit, then a credit, and a refund if the credit is declined. Nothing is locked, so readers
//! can see money that has left one account and not reached the other. Every step has an idempotency key, which lets
//! recovery simply run the saga again.

use netsplit_sim::base::ClientId;
use netsplit_sim::protocol::{SessionStamp, Update};

use super::Simulation;
use super::coordinator::Step;
use super::operations::{Operation, Owner, ordered_read};

/// Each saga takes this many sequence numbers of the coordinator's session.
const STEPS: u32 = 3;

impl Simulation {
    /// Sends a saga's debit, credit or refund to the account's shard, and retries until it is answered. It carries an
    /// idempotency key, unless an application has switched those off.
    pub(super) fn start_saga_step(&mut self, id: u32, step: Step) {
        let oldest = self.coordinator.transfers.keys().next().copied().unwrap_or(id);
        let transfer = self.coordinator.transfer(id);
        transfer.step = Some(step);
        let (number, side, update) = match step {
            Step::Debit => (0, 0, Update::Add(-transfer.amount)),
            // Its condition fails, so the shard changes nothing.
            Step::Credit if transfer.is_declined => (1, 1, ordered_read()),
            Step::Credit => (1, 1, Update::Add(transfer.amount)),
            _ => (2, 0, Update::Add(transfer.amount)),
        };
        match step {
            Step::Refund => transfer.progress.decision = Some(false),
            _ => transfer.progress.asked[usize::from(side)] = true,
        }
        let session =
            SessionStamp { client: ClientId(0), sequence: id * STEPS + number, outstanding_from: oldest * STEPS };
        let operation =
            Operation::new(Owner::Coordinator { transfer: id, side, step }, transfer.keys[usize::from(side)], update);
        self.start_operation(Operation { session: self.app.has_idempotent_steps().then_some(session), ..operation });
    }

    /// Continues a saga: the credit follows the debit, and a refund follows a declined credit if `compensation` is on.
    /// Otherwise the saga ends, as committed only if its credit was applied.
    pub(super) fn on_saga_step_ended(&mut self, id: u32, step: Step, was_applied: bool) {
        match step {
            Step::Debit => self.start_saga_step(id, Step::Credit),
            Step::Credit if !was_applied && self.app.settings.compensation => self.start_saga_step(id, Step::Refund),
            _ => {
                self.announce(id, step == Step::Credit && was_applied);
                self.finish_transfer(id);
            }
        }
    }

    /// The cents that unfinished sagas have taken from one account and not yet added to another, going by the shards'
    /// own state.
    pub(super) fn money_in_transit(&self) -> i64 {
        self.atomicity
            .money_in_transit(self.coordinator.transfers.values().flat_map(|it| it.keys), |key| self.account(key))
    }
}
