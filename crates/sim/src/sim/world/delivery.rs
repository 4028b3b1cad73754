//! Messages: sent over a link, delivered, queued or dropped.

use super::{Event, Flight, Kind, NodeStatus, Payload, World};
use crate::base::{Endpoint, NodeId, RecordId, RequestId};
use crate::protocol::{Protocol, Refusal, Reply};
use crate::sim::flight::DeliveryOutcome;
use crate::sim::node::QueuedInput;
use crate::sim::record::DropReason;

impl<P: Protocol> World<P> {
    /// Sends a message. Its outcome on the link is drawn now, but a later change of the link can still drop it.
    pub(super) fn send(&mut self, from: Endpoint, to: Endpoint, payload: Payload<P::Message>, cause: RecordId) {
        if to.node().is_some_and(|node| self.node(node).is_none()) {
            // A protocol may send to a member that was never started: the message goes nowhere.
            return;
        }
        let message = self.record(Some(cause), &Kind::Sent { from, to, payload: &payload });
        self.counters.sent += 1;
        let transmission = self.network.link_mut(from, to).transmit(self.now.time, Self::may_duplicate(&payload));
        let refused = to.node().is_some_and(|node| self.nodes[node.slot()].status == NodeStatus::Down);
        let fate = transmission.dropped.map_or(DeliveryOutcome::Arrives, |(at, why)| DeliveryOutcome::Dies { at, why });
        let mut flight = Flight {
            message,
            from,
            to,
            sent_at: self.now.time,
            arrives_at: transmission.arrives_at,
            fate,
            refused,
            payload,
        };
        let copy = transmission.copy_arrives_at.map(|arrives_at| Flight { arrives_at, ..flight.clone() });
        if P::IS_DRAWN {
            self.time_as_drawn(&mut flight);
        }
        self.schedule_flight(flight);
        if let Some(mut copy) = copy {
            copy.message = self.record(Some(message), &Kind::Duplicated { from, to });
            self.schedule_flight(copy);
        }
    }

    /// Whether a message can arrive twice. A client's attempt is sent over a connection, which delivers at most once, and
    /// so is an attempt that a node forwards. Otherwise a node could reject the original and apply the duplicate, although
    /// the client was told that nothing happened; or an addition could count twice.
    #[doc(hidden)]
    #[must_use]
    pub fn may_duplicate(payload: &Payload<P::Message>) -> bool {
        match payload {
            Payload::Request(_) => false,
            Payload::Node(message) => !P::is_request(message),
            Payload::Reply { .. } | Payload::Reset { .. } => true,
        }
    }

    /// Puts a message on its link, which may hold it. One that the link loses is never held.
    pub(super) fn schedule_flight(&mut self, flight: Flight<P::Message>) {
        if self.holds.has_link(flight.from, flight.to) && flight.fate == DeliveryOutcome::Arrives {
            self.holds.insert(flight);
        } else {
            self.launch(flight);
        }
    }

    /// Stores a message as in flight, and schedules the event at which it arrives or is dropped.
    pub(super) fn launch(&mut self, flight: Flight<P::Message>) {
        let ends_at = flight.ends_at();
        let (slot, ticket) = self.flights.insert(flight);
        self.queue.push(ends_at, Event::Flight { slot, ticket });
    }

    /// Delivers or drops the in-flight message stored at index `slot`, now that its time on the link is over.
    pub(super) fn end_flight(&mut self, slot: u32) {
        let flight = self.flights.take(slot);
        match flight.fate {
            DeliveryOutcome::Dies { why, .. } => self.drop_message(&flight, why),
            DeliveryOutcome::Arrives if self.is_hosted => self.arrival = Some(flight),
            DeliveryOutcome::Arrives => self.arrive(flight),
        }
    }

    /// Drops all messages in flight or held on a directed link that has just gone down.
    pub(super) fn drop_flights(&mut self, from: Endpoint, to: Endpoint) {
        let held = self.holds.take_all(|sender, receiver| (sender, receiver) == (from, to));
        for flight in held.into_iter().chain(self.flights.take_all_on_link(from, to)) {
            self.drop_message(&flight, DropReason::Cut);
        }
    }

    /// Records that an in-flight message was dropped, and why.
    pub(super) fn drop_message(&mut self, flight: &Flight<P::Message>, why: DropReason) {
        self.record_drop(flight.from, flight.to, flight.message, &flight.payload, why);
    }

    /// Drops a message that was queued at a process which has stopped. A client's connection is reset.
    pub(super) fn drop_queued(
        &mut self,
        node: NodeId,
        from: Endpoint,
        message: RecordId,
        payload: &Payload<P::Message>,
    ) {
        self.record_drop(from, node.into(), message, payload, DropReason::Down);
        if let Payload::Request(request) = payload {
            self.send(node.into(), from, Payload::Reset { request: request.id }, message);
        }
    }

    /// Counts and records a dropped message, and remembers it to explain later timeouts. `message` is the trace record
    /// of its sending.
    fn record_drop(
        &mut self,
        from: Endpoint,
        to: Endpoint,
        message: RecordId,
        payload: &Payload<P::Message>,
        why: DropReason,
    ) {
        let drop = self.record(Some(message), &Kind::Dropped { from, to, why });
        self.counters.dropped += 1;
        match (from, to) {
            (Endpoint::Node(a), Endpoint::Node(b)) => {
                self.nodes[a.slot()].waits.record_drop(b, drop);
                self.nodes[b.slot()].waits.record_drop(a, drop);
            }
            (Endpoint::Client(_), _) | (_, Endpoint::Client(_)) => {
                if let Some(request) = payload.request() {
                    self.note_drop_for(request, drop);
                }
            }
        }
    }

    /// Attaches a dropped message's trace record to the request's pending operation, to explain a later timeout.
    fn note_drop_for(&mut self, request: RequestId, drop: RecordId) {
        if let Some(open) = self.open.get_mut(&request.op) {
            open.drops.add(drop);
        }
    }

    /// Hands a message that has crossed its link to the receiving node or client.
    pub(super) fn arrive(&mut self, flight: Flight<P::Message>) {
        match flight.to {
            Endpoint::Client(client) => self.arrive_at_client(client, flight),
            Endpoint::Node(node) => self.arrive_at_node(node, flight),
        }
    }

    /// Delivers a message to a node, queues it if the node is paused or busy, or drops it if the node is down or its
    /// inbox is full.
    fn arrive_at_node(&mut self, node: NodeId, flight: Flight<P::Message>) {
        let slot = &self.nodes[node.slot()];
        if slot.status == NodeStatus::Down {
            return self.arrive_at_down_node(node, &flight);
        }
        if !slot.must_queue() {
            let delivered = self.record_delivery(&flight);
            return self.node_receives(node, flight.from, flight.payload, delivered);
        }
        if slot.inbox.len() >= self.config.limits.inbox as usize {
            return self.drop_message(&flight, DropReason::Full);
        }
        let Flight { from, to, message, payload, .. } = flight;
        self.record(Some(message), &Kind::Held { from, to });
        self.enqueue_input(node, QueuedInput::Message { from, message, payload });
    }

    /// Drops a message that reaches a crashed node. If it is a client's request, the connection is refused if the node
    /// was down before the request was sent, and reset otherwise.
    fn arrive_at_down_node(&mut self, node: NodeId, flight: &Flight<P::Message>) {
        self.drop_message(flight, DropReason::Down);
        if let Payload::Request(request) = &flight.payload {
            let response = if flight.refused {
                Payload::Reply { request: request.id, reply: Reply::Refused(Refusal::Down) }
            } else {
                Payload::Reset { request: request.id }
            };
            self.send(node.into(), flight.from, response, flight.message);
        }
    }

    /// Counts and records the delivery of an in-flight message, and returns the new trace record's id.
    fn record_delivery(&mut self, flight: &Flight<P::Message>) -> RecordId {
        let &Flight { from, to, message, .. } = flight;
        self.record_handling(from, to, message)
    }

    /// Counts and records that a message is delivered to its receiver's handler.
    pub(super) fn record_handling(&mut self, from: Endpoint, to: Endpoint, message: RecordId) -> RecordId {
        self.counters.delivered += 1;
        self.record(Some(message), &Kind::Delivered { from, to })
    }

    /// Toggles a flapping link between up and down, and schedules the next toggle. Does nothing if `generation` belongs
    /// to an earlier period of flapping.
    pub(super) fn on_flap(&mut self, link: u32, generation: u32) {
        let (from, to) = self.network.endpoints(link);
        let Some((is_up, next)) = self.network.link_mut(from, to).flip(self.now.time, generation) else { return };
        self.queue.push(next, Event::Flap { link, generation });
        self.record(None, &Kind::Flapped { from, to, is_up });
        if !is_up {
            self.drop_flights(from, to);
        }
    }
}

impl<M> Payload<M> {
    /// The id of the client request that this payload carries or responds to. `None` for messages between nodes.
    #[must_use]
    pub fn request(&self) -> Option<RequestId> {
        match self {
            Self::Node(_) => None,
            Self::Request(request) => Some(request.id),
            Self::Reply { request, .. } | Self::Reset { request } => Some(*request),
        }
    }
}
