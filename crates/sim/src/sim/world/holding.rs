//! Links that hold their messages, so that the user decides which of them arrive, and in what order.

use std::sync::Arc;

use super::{Event, Flight, Kind, World};
use crate::base::{Endpoint, RecordId, SimTime, sort_by_key};
use crate::protocol::Protocol;
use crate::sim::action::{Action, ActionError, Extra, HeldMessage};
use crate::sim::command::CommandError;
use crate::sim::record::DropReason;

/// When links held their messages, and which timers were fired by hand. The trace shows neither, but playback must not wait
/// for a held message to arrive, and a caption must not blame a silent leader for a timer that the user has fired.
#[doc(hidden)]
#[derive(Clone, Debug, Default)]
pub struct ManualHistory {
    periods: Vec<HoldPeriod>,
    handled_at: Vec<SimTime>,
    fired_timers: Vec<RecordId>,
}

/// A period in which a directed link held its messages, from one trace record up to another.
#[derive(Clone, Copy, Debug)]
struct HoldPeriod {
    link: (Endpoint, Endpoint),
    since: RecordId,
    until: Option<RecordId>,
}

impl ManualHistory {
    /// Whether a link held the message that was sent at the record `sent`, and arrived or was dropped at `ended`.
    #[must_use]
    pub fn has_held(&self, link: (Endpoint, Endpoint), sent: RecordId, ended: Option<RecordId>) -> bool {
        self.periods.iter().any(|period| {
            period.link == link
                && ended.is_none_or(|ended| period.since <= ended)
                && period.until.is_none_or(|until| sent < until)
        })
    }

    /// The times at which held messages were delivered or dropped, in order.
    #[must_use]
    pub fn handled_at(&self) -> &[SimTime] {
        &self.handled_at
    }

    /// Whether the timer that expired at this record was fired by hand.
    #[must_use]
    pub fn was_fired(&self, expiry: RecordId) -> bool {
        self.fired_timers.contains(&expiry)
    }
}

/// The directed links that hold their messages, and those messages.
#[derive(Clone, Debug)]
pub(super) struct Holds<M> {
    links: Vec<(Endpoint, Endpoint)>,
    /// In the order in which they were sent.
    messages: Vec<Flight<M>>,
    scheduled: Option<Arc<[(SimTime, Extra)]>>,
    history: Option<Arc<ManualHistory>>,
}

impl<M> Holds<M> {
    pub(super) fn new() -> Self {
        Self { links: Vec::new(), messages: Vec::new(), scheduled: None, history: None }
    }

    pub(super) fn len(&self) -> usize {
        self.messages.len()
    }

    pub(super) fn has_link(&self, from: Endpoint, to: Endpoint) -> bool {
        self.links.contains(&(from, to))
    }

    pub(super) fn insert(&mut self, flight: Flight<M>) {
        let at = self.messages.partition_point(|held| held.message < flight.message);
        self.messages.insert(at, flight);
    }

    /// Removes and returns the messages on the links that `is_meant` selects, oldest first.
    pub(super) fn take_all(&mut self, is_meant: impl Fn(Endpoint, Endpoint) -> bool) -> Vec<Flight<M>> {
        self.messages.extract_if(.., |flight| is_meant(flight.from, flight.to)).collect()
    }

    /// Notes in the history which links hold their messages from the record `next` on.
    fn note_links(&mut self, next: RecordId) {
        let periods = &mut Arc::make_mut(self.history.get_or_insert_default()).periods;
        let mut begun = self.links.clone();
        for period in periods.iter_mut().filter(|period| period.until.is_none()) {
            begun.retain(|link| *link != period.link);
            period.until = (!self.links.contains(&period.link)).then_some(next);
        }
        periods.extend(begun.into_iter().map(|link| HoldPeriod { link, since: next, until: None }));
    }

    /// Notes in the history that the timer which expired at this record was fired by hand.
    pub(super) fn note_fired_timer(&mut self, expiry: RecordId) {
        Arc::make_mut(self.history.get_or_insert_default()).fired_timers.push(expiry);
    }

    fn position(&self, message: HeldMessage) -> Result<usize, ActionError> {
        let is_on_link = |(_, flight): &(usize, &Flight<M>)| (flight.from, flight.to) == (message.from, message.to);
        let found = self.messages.iter().enumerate().filter(is_on_link).nth(message.older as usize);
        found.map(|(at, _)| at).ok_or(ActionError::NotHeld(message))
    }

    fn take(&mut self, message: HeldMessage) -> Result<Flight<M>, ActionError> {
        Ok(self.messages.remove(self.position(message)?))
    }
}

#[doc(hidden)]
impl<P: Protocol> World<P> {
    /// Carries out an action at the current time.
    ///
    /// # Errors
    /// When it is invalid in this world, or the run is halted. Nothing has changed then.
    pub fn apply_action(&mut self, action: &Action) -> Result<(), ActionError> {
        match (action, self.halted) {
            (Action::Command(command), _) => Ok(self.apply(command)?),
            (Action::Extra(_), Some(halt)) => Err(CommandError::Halted(halt).into()),
            (Action::Extra(extra), None) => self.execute_extra(extra),
        }
    }

    /// Schedules extras, before the first event. At the same instant, they follow the configuration's commands. Edits
    /// of a diagram are made at once, so that the user's come after them.
    pub fn schedule_extras(&mut self, extras: &[(SimTime, Extra)]) {
        for (index, (time, extra)) in extras.iter().enumerate() {
            match extra {
                // Scenarios are checked before they run.
                Extra::Draw(edit) => _ = self.draw(edit),
                Extra::StartLate(_) => {}
                _ => self.queue.push(*time, Event::ScheduledExtra { index: index as u32 }),
            }
        }
        self.holds.scheduled = (!extras.is_empty()).then(|| extras.into());
    }

    /// The directed links that hold their messages.
    #[must_use]
    pub fn held_links(&self) -> &[(Endpoint, Endpoint)] {
        &self.holds.links
    }

    /// The messages that links hold, oldest first. They aren't among [`World::flights`].
    #[must_use]
    pub fn held_messages(&self) -> &[Flight<P::Message>] {
        &self.holds.messages
    }

    /// What the user has done to messages and timers, if anything.
    #[must_use]
    pub fn manual_history(&self) -> Option<&Arc<ManualHistory>> {
        self.holds.history.as_ref()
    }
}

impl<P: Protocol> World<P> {
    pub(super) fn on_scheduled_extra(&mut self, index: u32) {
        if let Some(scheduled) = self.holds.scheduled.clone() {
            // With other settings or after an intervention, its message may not exist. It then has no effect.
            let _ = self.execute_extra(&scheduled[index as usize].1);
        }
    }

    fn execute_extra(&mut self, extra: &Extra) -> Result<(), ActionError> {
        extra.check(self.node_count(), self.clients.len() as u8)?;
        let held_before = self.holds.len();
        match *extra {
            Extra::Hold { link, on: true } => self.hold(link.directed().collect()),
            Extra::Hold { link, on: false } => self.holds.links.retain(|held| link.directed().all(|it| it != *held)),
            Extra::HoldAll(true) => {
                let links = self.network.iter().map(|(from, to, _)| (from, to));
                self.hold(links.filter(|(from, to)| from.node().and(to.node()).is_some()).collect());
            }
            Extra::HoldAll(false) => self.holds.links.clear(),
            Extra::Deliver(message) => {
                let flight = self.holds.take(message)?;
                self.release(flight);
            }
            Extra::Drop(message) => {
                let flight = self.holds.take(message)?;
                self.drop_message(&flight, DropReason::Lost);
            }
            Extra::DeliverAll => {}
            Extra::Duplicate(message) => return self.duplicate(message),
            Extra::FireTimer { node, timer } => return self.fire_early(node, timer),
            Extra::StartLate(node) => return Err(ActionError::AlreadyStarted(node)),
            Extra::Draw(ref edit) => return self.draw(edit).map_err(ActionError::CannotDraw),
            Extra::UnderLoad(_) => return Err(ActionError::NotUnderLoad),
        }
        let still_held = if *extra == Extra::DeliverAll { Vec::new() } else { self.holds.links.clone() };
        for flight in self.holds.take_all(|from, to| !still_held.contains(&(from, to))) {
            self.release(flight);
        }
        self.holds.note_links(RecordId(self.trace().len()));
        if self.holds.len() < held_before {
            Arc::make_mut(self.holds.history.get_or_insert_default()).handled_at.push(self.now.time);
        }
        Ok(())
    }

    fn duplicate(&mut self, message: HeldMessage) -> Result<(), ActionError> {
        let original = self.holds.messages[self.holds.position(message)?].clone();
        if !Self::may_duplicate(&original.payload) {
            return Err(ActionError::DuplicateRequest);
        }
        let copy = self.record(Some(original.message), &Kind::Duplicated { from: original.from, to: original.to });
        self.holds.insert(Flight { message: copy, sent_at: self.now.time, ..original });
        self.check_limits();
        Ok(())
    }

    /// Makes these directed links hold their messages, beginning with those in flight.
    fn hold(&mut self, mut links: Vec<(Endpoint, Endpoint)>) {
        links.retain(|&(from, to)| !self.holds.has_link(from, to));
        self.holds.links.extend(&links);
        let mut caught: Vec<_> = links.iter().flat_map(|&(from, to)| self.flights.take_all_on_link(from, to)).collect();
        sort_by_key(&mut caught, |flight| flight.message);
        caught.into_iter().for_each(|flight| self.schedule_flight(flight));
    }

    /// Lets a held message arrive now. That is an event like any other, so monitors see every delivery on its own.
    fn release(&mut self, flight: Flight<P::Message>) {
        self.launch(Flight { arrives_at: self.now.time, ..flight });
    }
}
