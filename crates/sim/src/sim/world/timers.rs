//! Timers: set on a node's monotonic clock, due in true time. Each has at most one live event in the queue. Setting a
//! timer to a later time leaves that event where it is, since a follower resets its election timeout with every
//! heartbeat.

use super::{Event, Kind, NodeStatus, World};
use crate::base::{NodeId, SimDuration, SimTime, TimeSpan, TimerId, range};
use crate::protocol::{Input, Protocol, TimerKind};
use crate::sim::action::ActionError;
use crate::sim::node::{Deadline, NodeSlot, QueuedInput, Timer};

impl<P: Protocol> World<P> {
    /// Starts or resets a node's timer, to expire after a random duration within `span` on the node's own clock.
    pub(super) fn set_timer(&mut self, node: NodeId, id: TimerId, span: TimeSpan) {
        let (seed, now) = (self.seed, self.now.time);
        let sequence = self.queue.sequence();
        let slot = &mut self.nodes[node.slot()];
        let clock = slot.clock;
        let timer = slot.timer_mut(seed, node, id);
        let local = clock.read(now).monotonic + timer.draw(span);
        timer.deadline = Some(Deadline { local, at: clock.true_time_of(local).max(now), sequence, set_at: now });
        timer.is_fired_early = false;
        Self::forget_expired(slot, id);
        self.queue_timer(node, id);
    }

    /// A running node's timer of this kind, if it is set.
    #[doc(hidden)]
    #[must_use]
    pub fn running_timer(&self, node: NodeId, kind: TimerKind) -> Option<TimerId> {
        let slot = self.node(node).filter(|slot| slot.status == NodeStatus::Up)?;
        slot.process()?.timer_of_kind(kind).filter(|id| slot.timer(*id).is_some())
    }

    /// Moves a timer's deadline to the present. Its expiry is then an event like any other, which the monitors see.
    pub(super) fn fire_early(&mut self, node: NodeId, kind: TimerKind) -> Result<(), ActionError> {
        let id = self.running_timer(node, kind).ok_or(ActionError::NoTimer(node, kind))?;
        let (at, slot) = (self.now.time, &mut self.nodes[node.slot()]);
        let local = slot.clock.read(at);
        if kind != TimerKind::Retry && slot.process().is_some_and(|it| it.has_promised_to_wait(local)) {
            return Err(ActionError::PromisedToWait(node));
        }
        let (timer, sequence) = (slot.timer_mut(self.seed, node, id), self.queue.sequence());
        timer.deadline = timer.deadline.map(|it| Deadline { local: local.monotonic, at, sequence, ..it });
        timer.is_fired_early = true;
        self.queue_timer(node, id);
        Ok(())
    }

    pub(super) fn cancel_timer(&mut self, node: NodeId, id: TimerId) {
        let slot = &mut self.nodes[node.slot()];
        if let Some(timer) = slot.timers.iter_mut().find(|timer| timer.id == id) {
            timer.deadline = None;
        }
        Self::forget_expired(slot, id);
    }

    /// Removes a timer from the inbox that expired while the node was paused or busy: setting or cancelling the timer
    /// revokes it.
    fn forget_expired(slot: &mut NodeSlot<P>, id: TimerId) {
        if !slot.inbox.is_empty() {
            slot.inbox.retain(|waiting| !waiting.is_timer(id));
        }
    }

    /// Ensures that the event queue has an event for this timer no later than the timer's deadline.
    fn queue_timer(&mut self, node: NodeId, id: TimerId) {
        let timer = self.nodes[node.slot()].timer_mut(self.seed, node, id);
        let Some(Deadline { at, sequence, .. }) = timer.deadline else { return };
        if timer.queued.is_some_and(|queued| queued <= at) {
            return;
        }
        timer.generation += 1;
        timer.queued = Some(at);
        let generation = timer.generation;
        self.queue.push_with_sequence(at, sequence, Event::Timer { node, timer: id, generation });
    }

    /// Whether a queued timer event is the timer's actual expiry, rather than stale or early. `generation` is the
    /// event's, and `place` its due time and sequence number.
    pub(super) fn is_timer_due(&self, node: NodeId, id: TimerId, generation: u32, place: (SimTime, u64)) -> bool {
        let timer = self.nodes[node.slot()].timers.iter().find(|timer| timer.id == id);
        timer.is_some_and(|timer| {
            timer.generation == generation
                && timer.deadline.is_some_and(|deadline| (deadline.at, deadline.sequence) == place)
        })
    }

    /// The timer's event came up before its deadline, or after it was cancelled: moves the event to the deadline, or
    /// drops it.
    pub(super) fn requeue_timer(&mut self, node: NodeId, id: TimerId, generation: u32) {
        let timer = self.nodes[node.slot()].timer_mut(self.seed, node, id);
        if timer.generation == generation {
            timer.queued = None;
            self.queue_timer(node, id);
        }
    }

    /// Handles a timer's expiry: fires it, or queues it in the inbox if the node is paused or busy.
    pub(super) fn on_timer_due(&mut self, node: NodeId, id: TimerId) {
        let slot = &mut self.nodes[node.slot()];
        let timer = slot.timer_mut(self.seed, node, id);
        timer.deadline = None;
        timer.queued = None;
        if slot.must_queue() {
            self.enqueue_input(node, QueuedInput::Timer(id));
        } else {
            self.fire_timer(node, id);
        }
    }

    /// Records a timer's expiry in the trace and runs the node's handler for it.
    pub(super) fn fire_timer(&mut self, node: NodeId, timer: TimerId) {
        let fired = self.record(None, &Kind::TimerFired { node, timer });
        if self.nodes[node.slot()].timer_mut(self.seed, node, timer).is_fired_early {
            self.holds.note_fired_timer(fired);
        }
        self.handle(node, Input::Timer(timer), fired);
    }

    /// Recomputes when a node's timers expire in true time, after its clock's drift rate has changed.
    pub(super) fn reschedule_timers(&mut self, node: NodeId) {
        let now = self.now.time;
        let slot = &mut self.nodes[node.slot()];
        if slot.status == NodeStatus::Down {
            return;
        }
        let clock = slot.clock;
        let mut moved = Vec::new();
        for timer in &mut slot.timers {
            if let Some(deadline) = &mut timer.deadline {
                deadline.at = clock.true_time_of(deadline.local).max(now);
                moved.push(timer.id);
            }
        }
        for id in moved {
            self.queue_timer(node, id);
        }
    }
}

impl Timer {
    /// Draws the timer's next duration uniformly from `span`.
    fn draw(&mut self, span: TimeSpan) -> SimDuration {
        let n = self.sets;
        self.sets += 1;
        if span.min == span.max { span.min } else { SimDuration(range(self.draws.at(n), span.min.0, span.max.0)) }
    }
}
