//! A client that is asleep, as in a long garbage collection pause or on a suspended laptop: it does nothing and notices
//! nothing. What it missed is processed when it wakes, messages first.

use super::{Event, Kind, Payload, World};
use crate::base::{ClientId, Endpoint, RecordId};
use crate::protocol::Protocol;
use crate::sim::client::Deferred;
use crate::sim::flight::Flight;

impl<P: Protocol> World<P> {
    /// Suspends a client, as in a long garbage collection pause. With `stops_clock`, its clock stands still too.
    pub(super) fn sleep(&mut self, client: ClientId, stops_clock: bool) {
        let state = &mut self.clients[client.slot()];
        state.deferred.get_or_insert_default();
        if stops_clock {
            state.clock.stop(self.now.time);
        }
        self.schedule_lock_timer(client);
    }

    /// Resumes a suspended client, and processes the messages, events and invocations that it missed.
    pub(super) fn wake(&mut self, client: ClientId) {
        let state = &mut self.clients[client.slot()];
        let Some(deferred) = state.deferred.take() else { return };
        state.clock.start(self.now.time);
        for it in deferred {
            match it {
                Deferred::Message { from, message, request, reply } => {
                    let payload = reply.map_or(Payload::Reset { request }, |reply| Payload::Reply { request, reply });
                    let delivered = self.record_handling(from, client.into(), message);
                    self.client_receives(from, payload, delivered);
                }
                Deferred::Event(event) => self.queue.push(self.now.time, event),
                Deferred::Invoke { operation, contact, cause } => self.invoke(client, operation, contact, false, cause),
            }
        }
        self.schedule_lock_timer(client);
    }

    /// Defers an event if the client that it belongs to is asleep. Returns whether it did.
    pub(super) fn defer_if_asleep(&mut self, event: Event) -> bool {
        let client = match event {
            Event::Invoke { client, .. } | Event::UserStep { client, .. } => Some(client),
            Event::Timeout { op, .. } | Event::Retry { op, .. } => self.open.get(&op).map(|open| open.client),
            _ => None,
        };
        let deferred = client.and_then(|client| self.clients[client.slot()].deferred.as_mut());
        deferred.map(|deferred| deferred.push(Deferred::Event(event))).is_some()
    }

    /// A message arrives at a client, or waits there until it wakes.
    pub(super) fn arrive_at_client(&mut self, client: ClientId, flight: Flight<P::Message>) {
        let Flight { from, to, message, payload, .. } = flight;
        let (Some(deferred), Some(request)) = (&mut self.clients[client.slot()].deferred, payload.request()) else {
            return self.deliver_to_client((from, to), message, payload);
        };
        let reply = if let Payload::Reply { reply, .. } = payload { Some(reply) } else { None };
        deferred.push(Deferred::Message { from, message, request, reply });
        self.record(Some(message), &Kind::Held { from, to });
    }

    /// Records the delivery of a message and lets the client handle it. `message` is the trace record of its sending.
    fn deliver_to_client(&mut self, (from, to): (Endpoint, Endpoint), message: RecordId, payload: Payload<P::Message>) {
        let delivered = self.record_handling(from, to, message);
        self.client_receives(from, payload, delivered);
    }
}
