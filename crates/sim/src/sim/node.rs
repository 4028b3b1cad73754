//! The world's side of a node: whether its process runs, its clocks, timers, disk and inbox.

use std::collections::VecDeque;

use super::clock::Clock;
use super::disk::Disk;
use super::record::Payload;
use super::waits::PendingWaits;
use crate::base::{
    Distribution, Endpoint, LocalTime, Monotonic, NodeId, PersistToken, Purpose, RecordId, SimDuration, SimTime,
    Stream, StreamId, TimerId,
};
use crate::protocol::{AdminCommand, Protocol, Typing};

/// Whether a simulated node's process is running, paused or crashed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeStatus {
    Up,
    /// The process is frozen: it keeps its state and processes no input.
    Paused,
    /// There is no process.
    Down,
}

/// The simulator's state for one node: its process, clocks, disk, timers and inbox.
#[derive(Clone, Debug)]
pub struct NodeSlot<P: Protocol> {
    pub(super) status: NodeStatus,
    /// `None` while the node is down.
    pub(super) process: Option<P>,
    /// Counts process starts. Events of an earlier process are stale.
    pub(super) incarnation: u32,
    pub(super) clock: Clock,
    pub(super) disk: Disk<P>,
    pub(super) sync_draws: Stream,
    pub(super) timers: Vec<Timer>,
    /// Messages and replies that wait for a write to become durable.
    pub(super) gated: VecDeque<(PersistToken, Gated<P>)>,
    /// The latest write that the process knows to be durable.
    pub(super) durable_through: PersistToken,
    /// Inputs that are queued because the process is paused or busy.
    pub(super) inbox: VecDeque<QueuedInput<P>>,
    /// The ticket of the event at which the next queued input is processed, if one is scheduled.
    pub(super) draining: Option<u64>,
    pub(super) service_time: Distribution,
    /// How many service times have been drawn: the index of the next draw.
    pub(super) service_count: u64,
    pub(super) service_draws: Stream,
    /// How many crashes have kept some unsynced writes: the index of the next draw.
    pub(super) crashes: u64,
    pub(super) crash_draws: Stream,
    pub(super) waits: PendingWaits,
}

/// An outgoing message or reply, with its receiver, that is held back until a disk write is durable.
pub(super) type Gated<P> = (Endpoint, Payload<<P as Protocol>::Message>);

/// An input that waits in a node's inbox because the process is paused or busy.
#[derive(Clone, Debug)]
pub(super) enum QueuedInput<P: Protocol> {
    /// A message that has arrived.
    Message { from: Endpoint, message: RecordId, payload: Payload<P::Message> },
    /// A timer that has expired.
    Timer(TimerId),
    /// An operator's command.
    Order { order: AdminCommand, record: RecordId },
    /// A user's edit of a text.
    Typed { typing: Typing, record: RecordId },
    /// A write that has become durable.
    Persisted { token: PersistToken, record: RecordId },
}

/// One of a node's timers. It has at most one live event in the event queue, which is rescheduled only if it comes up
/// before the deadline.
#[derive(Clone, Debug)]
pub(super) struct Timer {
    pub(super) id: TimerId,
    pub(super) deadline: Option<Deadline>,
    /// When the queued event is due.
    pub(super) queued: Option<SimTime>,
    /// Incremented whenever an event is queued for the timer: an event of an earlier generation is stale.
    pub(super) generation: u32,
    /// How often the timer has been set: the index of the next draw.
    pub(super) sets: u64,
    /// Whether it has been fired by hand since it was last set.
    pub(super) is_fired_early: bool,
    pub(super) draws: Stream,
}

/// When a timer expires, on the node's monotonic clock and in true time.
#[derive(Clone, Copy, Debug)]
pub(super) struct Deadline {
    pub(super) local: Monotonic,
    pub(super) at: SimTime,
    /// The queue's sequence number, which orders this expiry among simultaneous events.
    pub(super) sequence: u64,
    pub(super) set_at: SimTime,
}

impl<P: Protocol> NodeSlot<P> {
    /// A node that is down until its process is started. `seed` is the run's seed, for the node's random streams.
    pub(super) fn new(seed: u32, id: NodeId, disk: Disk<P>) -> Self {
        let stream = |purpose| Stream::new(seed, purpose, StreamId(u32::from(id.0), 0));
        Self {
            status: NodeStatus::Down,
            process: None,
            incarnation: 0,
            clock: Clock::default(),
            disk,
            sync_draws: stream(Purpose::Sync),
            timers: Vec::new(),
            gated: VecDeque::new(),
            durable_through: PersistToken(0),
            inbox: VecDeque::new(),
            draining: None,
            service_time: Distribution::Constant(SimDuration::ZERO),
            service_count: 0,
            service_draws: stream(Purpose::Service),
            crashes: 0,
            crash_draws: stream(Purpose::CrashKeeps),
            waits: PendingWaits::default(),
        }
    }

    #[must_use]
    pub fn status(&self) -> NodeStatus {
        self.status
    }

    /// The node's protocol state machine, for observers to inspect. `None` while the node is down.
    #[must_use]
    pub fn process(&self) -> Option<&P> {
        self.process.as_ref()
    }

    #[must_use]
    pub fn disk(&self) -> &Disk<P> {
        &self.disk
    }

    /// What the node's monotonic and wall clocks read at the true simulated time `now`.
    #[must_use]
    pub fn clock(&self, now: SimTime) -> LocalTime {
        self.clock.read(now)
    }

    /// How long the node takes to process one input.
    #[must_use]
    pub fn service(&self) -> &Distribution {
        &self.service_time
    }

    /// How often the process has been started.
    #[must_use]
    pub fn incarnation(&self) -> u32 {
        self.incarnation
    }

    /// How many inputs are queued because the process is paused or busy.
    #[must_use]
    pub fn inbox_len(&self) -> usize {
        self.inbox.len()
    }

    /// When a running timer was set and when it expires, in true time.
    #[must_use]
    pub fn timer(&self, id: TimerId) -> Option<(SimTime, SimTime)> {
        let timer = self.timers.iter().find(|timer| timer.id == id)?;
        timer.deadline.map(|deadline| (deadline.set_at, deadline.at))
    }

    /// The timer with this id, created on first use. `seed` and `node` select the random stream for its durations.
    pub(super) fn timer_mut(&mut self, seed: u32, node: NodeId, id: TimerId) -> &mut Timer {
        let at = self.timers.iter().position(|timer| timer.id == id).unwrap_or_else(|| {
            let draws = Stream::new(seed, Purpose::Timer, StreamId(u32::from(node.0), u32::from(id.0)));
            let (deadline, queued) = (None, None);
            self.timers.push(Timer { id, deadline, queued, generation: 0, sets: 0, is_fired_early: false, draws });
            self.timers.len() - 1
        });
        &mut self.timers[at]
    }

    /// Whether an input that arrives now must wait in the inbox, because the node is paused, busy or slow.
    pub(super) fn must_queue(&self) -> bool {
        self.status == NodeStatus::Paused || self.draining.is_some() || !self.is_instant()
    }

    /// Whether the node takes no time to process an input.
    pub(super) fn is_instant(&self) -> bool {
        self.service_time.constant().is_some_and(|service| service.is_zero())
    }

    /// Drops everything that a crash loses, apart from the disk. Returns the queued inputs.
    pub(super) fn lose_process(&mut self, now: SimTime) -> VecDeque<QueuedInput<P>> {
        self.status = NodeStatus::Down;
        self.process = None;
        self.clock.stop(now);
        for timer in &mut self.timers {
            timer.deadline = None;
        }
        self.gated.clear();
        self.draining = None;
        self.waits = PendingWaits::default();
        std::mem::take(&mut self.inbox)
    }
}

impl<P: Protocol> QueuedInput<P> {
    /// Whether this input is the expiry of the given timer.
    pub(super) fn is_timer(&self, id: TimerId) -> bool {
        matches!(self, Self::Timer(timer) if *timer == id)
    }
}
