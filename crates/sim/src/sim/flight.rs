//! Messages in flight, each with the delivery outcome that was drawn when it was sent.

use super::record::{DropReason, Payload};
use crate::base::{Endpoint, RecordId, SimTime, sort_by_key};

/// A message in flight.
#[derive(Clone, Debug)]
pub struct Flight<M> {
    /// The record of its sending or duplication, which identifies it.
    pub message: RecordId,
    pub from: Endpoint,
    pub to: Endpoint,
    pub sent_at: SimTime,
    /// When it arrives, unless it is dropped.
    pub arrives_at: SimTime,
    /// Whether it arrives, as far as is known by now.
    pub fate: DeliveryOutcome,
    /// Whether the receiver's process was down when the message was sent: nothing was listening, so the sender's
    /// connection is refused.
    pub refused: bool,
    pub payload: Payload<M>,
}

/// Whether a message in flight will be delivered or dropped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeliveryOutcome {
    Arrives,
    /// It is dropped on the way.
    Dies {
        at: SimTime,
        why: DropReason,
    },
}

impl<M> Flight<M> {
    /// When it arrives or is dropped.
    #[must_use]
    pub fn ends_at(&self) -> SimTime {
        match self.fate {
            DeliveryOutcome::Arrives => self.arrives_at,
            DeliveryOutcome::Dies { at, .. } => at,
        }
    }
}

/// All messages in flight. Slots are reused, so each has a ticket (a generation count) that distinguishes events for
/// the current message from those for an earlier one.
#[derive(Clone, Debug)]
pub(super) struct Flights<M> {
    slots: Vec<FlightSlot<M>>,
    free: Vec<u32>,
}

/// A reusable slot for one message in flight, with a generation count to detect stale events.
#[derive(Clone, Debug)]
struct FlightSlot<M> {
    /// A generation count, incremented each time the slot is reused.
    ticket: u32,
    flight: Option<Flight<M>>,
}

impl<M> Default for Flights<M> {
    fn default() -> Self {
        Self { slots: Vec::new(), free: Vec::new() }
    }
}

impl<M> Flights<M> {
    pub(super) fn len(&self) -> usize {
        self.slots.len() - self.free.len()
    }

    /// Adds a message. Returns its slot and ticket.
    pub(super) fn insert(&mut self, flight: Flight<M>) -> (u32, u32) {
        if let Some(at) = self.free.pop() {
            let slot = &mut self.slots[at as usize];
            slot.ticket = slot.ticket.wrapping_add(1);
            slot.flight = Some(flight);
            return (at, slot.ticket);
        }
        self.slots.push(FlightSlot { ticket: 0, flight: Some(flight) });
        (self.slots.len() as u32 - 1, 0)
    }

    /// Whether the slot still holds the message that got this ticket (generation count), so that its event is not
    /// stale.
    pub(super) fn is_current(&self, slot: u32, ticket: u32) -> bool {
        let slot = &self.slots[slot as usize];
        slot.ticket == ticket && slot.flight.is_some()
    }

    /// Removes and returns the message in flight in a slot, and frees the slot.
    pub(super) fn take(&mut self, slot: u32) -> Flight<M> {
        self.free.push(slot);
        self.slots[slot as usize].flight.take().expect("the event for this flight is current")
    }

    /// Removes and returns all messages on one directed link, in the order in which they were sent.
    pub(super) fn take_all_on_link(&mut self, from: Endpoint, to: Endpoint) -> Vec<Flight<M>> {
        let mut taken = Vec::new();
        for (at, slot) in self.slots.iter_mut().enumerate() {
            if slot.flight.as_ref().is_some_and(|flight| flight.from == from && flight.to == to) {
                taken.extend(slot.flight.take());
                self.free.push(at as u32);
            }
        }
        sort_by_key(&mut taken, |flight| flight.message);
        taken
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Flight<M>> {
        self.slots.iter().filter_map(|slot| slot.flight.as_ref())
    }
}
