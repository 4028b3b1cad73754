//! Holds: a record is reserved while its user pays, and is then confirmed, abandoned or freed on expiry.

use super::Event;
use super::arrivals::Visit;
use super::store::{Entry, Purpose};
use crate::application::{HoldExpiry, RecordEvent, RecordEventKind};
use crate::simulation::Simulation;
use crate::simulation::operations::Answer;

impl Simulation {
    /// Tries to reserve a user's current record for `hold_time` with a conditional write, and schedules the expiry if
    /// reservations expire.
    pub(super) fn hold(&mut self, visit: u32) {
        let Visit { user, seen, .. } = *self.app.visit(visit);
        let hold = Entry::Held { user, until: self.now + self.app.settings.hold_time };
        self.ask_for(visit, Purpose::Hold { visit, hold }, hold.replacing(seen));
        // The hold may be stored although its reply never comes, and it must expire then too.
        let Visit { site, record, .. } = *self.app.visit(visit);
        if self.app.settings.hold_expiry != HoldExpiry::Never {
            self.after(self.app.settings.hold_time, Event::HoldExpires { site, record, hold });
        }
    }

    /// Handles the result of reserving a record: on success, the user gets a response and starts to pay. `None` means
    /// that the write failed.
    pub(super) fn on_hold_answered(&mut self, visit: u32, hold: Entry, answer: Option<Answer>) {
        let Some(answer) = answer else { return self.fail(visit) };
        let is_recognized = self.app.settings.request_ids && Entry::of(answer.value.as_ref()) == hold;
        if !answer.swapped && !is_recognized {
            return self.on_conflict(visit, &answer);
        }
        let it = self.app.visit(visit);
        it.seen = hold;
        let Visit { site, record, .. } = *it;
        self.app.stock.set_taken(site, record, true);
        self.note(visit, RecordEventKind::Held);
        self.respond(visit);
        self.pay(visit);
    }

    /// Sends the write that turns a user's reservation into a claim. With `checks_hold`, it succeeds only if the
    /// reservation is still there.
    pub(super) fn confirm(&mut self, visit: u32) {
        let Visit { user, seen, .. } = *self.app.visit(visit);
        let claim = Entry::Claimed { user };
        let update = if self.app.settings.checks_hold { claim.replacing(seen) } else { claim.write() };
        self.ask_for(visit, Purpose::Confirm { visit }, update);
    }

    /// Ends a user's request with the result of confirming their reservation: served, rejected because the reservation
    /// is gone, or failed if `answer` is `None`.
    pub(super) fn on_confirmation_answered(&mut self, visit: u32, answer: Option<Answer>) {
        match answer {
            Some(answer) if self.is_own_claim(visit, &answer) => self.succeed(visit, &answer),
            Some(_) => {
                self.note(visit, RecordEventKind::Rejected);
                self.reject(visit);
            }
            None => self.fail(visit),
        }
    }

    /// Frees a record whose reservation has expired, if a node still stores that: through the sweeper's write, unless
    /// the sweeper is dead, or by offering it to users again. The query for expired reservations isn't simulated, only
    /// the writes that follow it.
    pub(super) fn on_hold_expires(&mut self, site: u8, record: u32, hold: Entry) {
        let shard = self.app.stock.home(site, record);
        let Entry::Held { user, .. } = hold else { return };
        let is_swept = self.app.settings.hold_expiry == HoldExpiry::Sweeper;
        if !self.is_stored_anywhere(shard, record, hold) || is_swept && self.app.faults.is_sweeper_dead {
            return;
        }
        // A replica that lags may still have a hold that has been confirmed.
        if !matches!(self.stored(shard, record), Some(Entry::Claimed { .. })) {
            self.app.events.push(RecordEvent { at: self.now, record, user, kind: RecordEventKind::Expired });
        }
        if is_swept {
            self.ask(Purpose::Sweep { record }, site, self.location(shard, record), Entry::Free.replacing(hold));
        } else {
            self.app.stock.release(record);
        }
    }

    /// Whether any node of a shard has exactly this entry for a record. It bypasses the network.
    fn is_stored_anywhere(&self, shard: u8, record: u32, entry: Entry) -> bool {
        let (state, name) = (&self.shards[usize::from(shard)], &self.app.stock.names[record as usize]);
        state.nodes.iter().any(|node| Entry::of(state.group.value(node, name).as_ref()) == entry)
    }

    /// Offers a record to users again, if the sweeper's write has cleared its expired reservation.
    pub(super) fn on_swept(&mut self, record: u32, answer: Option<Answer>) {
        if answer.is_some_and(|it| it.swapped) {
            self.app.stock.release(record);
        }
    }
}
