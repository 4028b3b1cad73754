//! A client that sleeps, as in a long collection of garbage or under a closed lid: it does nothing and notices nothing. What it has
//! missed happens when it wakes, messages first.

use super::{Event, Kind, Payload, World};
use crate::base::{ClientId, Endpoint, RecordId};
use crate::protocol::Protocol;
use crate::sim::client::Missed;
use crate::sim::flight::Flight;

impl<P: Protocol> World<P> {
    pub(super) fn sleep(&mut self, client: ClientId, stops_clock: bool) {
        let state = &mut self.clients[client.slot()];
        state.missed.get_or_insert_default();
        if stops_clock {
            state.clock.stop(self.now.time);
        }
        self.plan_chore(client);
    }

    pub(super) fn wake(&mut self, client: ClientId) {
        let state = &mut self.clients[client.slot()];
        let Some(missed) = state.missed.take() else { return };
        state.clock.start(self.now.time);
        for it in missed {
            match it {
                Missed::Message { from, message, request, reply } => {
                    let payload = reply.map_or(Payload::Reset { request }, |reply| Payload::Reply { request, reply });
                    let delivered = self.record_handling(from, client.into(), message);
                    self.client_receives(from, payload, delivered);
                }
                Missed::Event(event) => self.queue.push(self.now.time, event),
                Missed::Invoke { operation, contact, cause } => self.invoke(client, operation, contact, false, cause),
            }
        }
        self.plan_chore(client);
    }

    /// Keeps an event for later if the client that it belongs to sleeps. Returns whether it did.
    pub(super) fn is_slept_through(&mut self, event: Event) -> bool {
        let client = match event {
            Event::Invoke { client, .. } | Event::Step { client, .. } => Some(client),
            Event::Timeout { op, .. } | Event::Retry { op, .. } => self.open.get(&op).map(|open| open.client),
            _ => None,
        };
        let missed = client.and_then(|client| self.clients[client.slot()].missed.as_mut());
        missed.map(|missed| missed.push(Missed::Event(event))).is_some()
    }

    /// A message arrives at a client, or waits there until it wakes.
    pub(super) fn arrive_at_client(&mut self, client: ClientId, flight: Flight<P::Message>) {
        let Flight { from, to, message, payload, .. } = flight;
        let (Some(missed), Some(request)) = (&mut self.clients[client.slot()].missed, payload.request()) else {
            return self.deliver_to_client((from, to), message, payload);
        };
        let reply = if let Payload::Reply { reply, .. } = payload { Some(reply) } else { None };
        missed.push(Missed::Message { from, message, request, reply });
        self.record(Some(message), &Kind::Held { from, to });
    }

    fn deliver_to_client(&mut self, (from, to): (Endpoint, Endpoint), message: RecordId, payload: Payload<P::Message>) {
        let delivered = self.record_handling(from, to, message);
        self.client_receives(from, payload, delivered);
    }
}
