//! The world: owns true time, randomness, network, disks, clocks and clients, and processes one event at a time. Each
//! concern has a file of its own: `delivery`, `timers`, `inputs` (a node processes an input), `interventions`
//! (commands), `operations` (clients), `lock_clients` and `sleep` (clients that hold locks), `limits`,
//! `holding` (links that hold their messages), `drawing` (space-time diagrams) and `hosting` (the world as part of a larger simulation).

mod client_pool;
mod counter_clients;
mod delivery;
mod drawing;
mod holding;
mod hosting;
mod inputs;
mod interventions;
mod limits;
mod lock_clients;
mod memo;
mod operations;
mod quorum_requests;
mod retries;
mod sleep;
mod timers;

use std::collections::{BTreeMap, VecDeque};
use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use self::drawing::Drawing;
use self::holding::Holds;
use self::limits::MemoryWatch;
use self::memo::{FoldCache, IncrementalSum, MemoizedU32};
use super::client::{Client, ClientView, OpenOperation};
use super::command::{Command, CommandError};
use super::config::WorldConfig;
use super::disk::Disk;
use super::flight::{Flight, Flights};
use super::memory::Footprint;
use super::network::{Link, Network};
use super::node::{NodeSlot, NodeStatus};
use super::queue::{Event, Queue};
use super::record::{Kind, Payload};
use super::site::Site;
use super::trace::Trace;
use crate::base::{ClientId, Endpoint, Moment, NodeId, NodeSet, OpId, RecordId, SimTime};
use crate::protocol::{Effects, Protocol};

pub use self::{drawing::APPLICATION_TIMER, holding::ManualHistory, memo::TraceFold};

/// The whole simulation of one protocol at one moment: nodes, clients, network, event queue and trace. A clone is a
/// checkpoint: it continues exactly as the original does.
#[derive(Clone, Debug)]
pub struct World<P: Protocol> {
    seed: u32,
    config: Arc<WorldConfig>,
    protocol: P::Config,
    now: Moment,
    queue: Queue<Event>,
    nodes: Vec<NodeSlot<P>>,
    /// The initial members: all nodes that the run began with, except a storage server.
    members: NodeSet,
    network: Network,
    flights: Flights<P::Message>,
    holds: Holds<P::Message>,
    drawing: Option<Arc<Drawing>>,
    clients: Vec<Client>,
    /// The pending operations. Boxed, since the map moves its values.
    open: BTreeMap<OpId, Box<OpenOperation>>,
    next_op: u32,
    trace: Trace<P>,
    counters: Counters,
    halted: Option<Halt>,
    memory: MemoryWatch,
    events_at_this_instant: u32,
    /// Where nodes and clients were moved to, the latest last.
    sites: Vec<(Endpoint, Site)>,
    /// Whether the world is part of a larger simulation: see `hosting`.
    is_hosted: bool,
    /// The message that arrived in the last event of a hosted world.
    arrival: Option<Flight<P::Message>>,
    /// The notes of a hosted world's nodes that the host hasn't taken yet.
    notes: VecDeque<(NodeId, P::Note)>,
    buffer: EffectsBuffer<P>,
    history_memo: MemoizedU32,
    verdict_memo: MemoizedU32,
    trace_sum: IncrementalSum,
    fold: FoldCache,
}

/// Collects the effects (sends, timers, disk writes) that a node's handler requests. It is kept between events to reuse
/// its memory, and is always empty between them.
#[derive(Debug)]
struct EffectsBuffer<P: Protocol>(Effects<P>);

impl<P: Protocol> Default for EffectsBuffer<P> {
    fn default() -> Self {
        Self(Effects::default())
    }
}

impl<P: Protocol> Clone for EffectsBuffer<P> {
    fn clone(&self) -> Self {
        Self::default()
    }
}

/// Running counts of a run's messages, client operations and commands, so that readers need not scan the trace.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Counters {
    /// Messages sent, without duplicates.
    pub sent: u64,
    /// Messages processed, with duplicates.
    pub delivered: u64,
    pub dropped: u64,
    pub invoked: u64,
    /// Operations that succeeded.
    pub ok: u64,
    /// Operations that were definitely not applied.
    pub failed: u64,
    /// Operations whose outcome the client does not know.
    pub unknown: u64,
    pub commands: u64,
}

/// The resource limit at which a simulation run was halted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Halt {
    MessagesInFlight,
    OpenOperations,
    /// The run is too large: it has reached `limits.trace_bytes`, or the memory limit that every run has.
    TraceBytes,
    Events,
    Nodes,
    /// Too many events at one instant: something repeats without taking any time.
    Standstill,
}

impl fmt::Display for Halt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::MessagesInFlight => "too many messages in flight (limits.messages_in_flight)",
            Self::OpenOperations => "too many open operations (limits.open_operations)",
            Self::TraceBytes => "the run is too large",
            Self::Events => "too many events (limits.events)",
            Self::Nodes => "too many nodes",
            Self::Standstill => "time isn't advancing: events keep repeating with no delay",
        })
    }
}

impl<P: Protocol> World<P> {
    /// A world at time 0. All processes have been started, and no event has been processed.
    #[must_use]
    pub fn new(config: &WorldConfig, protocol: &P::Config, seed: u32) -> Self {
        Self::with_late_nodes(config, protocol, seed, NodeSet::EMPTY)
    }

    /// The same, but the `late` nodes are down until a command starts them. The trace has a stop without a cause for each.
    #[doc(hidden)]
    #[must_use]
    pub fn with_late_nodes(config: &WorldConfig, protocol: &P::Config, seed: u32, late: NodeSet) -> Self {
        let clients = config.clients.len() as u8;
        let make_client = |(at, client)| Client::new(seed, ClientId(at as u8), clients, config.nodes, client);
        let storage = P::locks(protocol).and_then(|policy| policy.storage_node(config.nodes));
        let mut world = Self {
            seed,
            config: Arc::new(config.clone()),
            protocol: protocol.clone(),
            now: Moment::default(),
            queue: Queue::default(),
            nodes: Vec::new(),
            members: NodeSet::first(config.nodes - u8::from(storage.is_some())),
            network: Network::new(seed, config.clients.len(), config.nodes, &config.network),
            flights: Flights::default(),
            holds: Holds::new(),
            drawing: if P::IS_DRAWN { Some(Arc::default()) } else { None },
            clients: config.clients.iter().enumerate().map(make_client).collect(),
            open: BTreeMap::new(),
            next_op: 1,
            trace: Trace::default(),
            counters: Counters::default(),
            halted: None,
            memory: MemoryWatch::new(Footprint::new(config)),
            events_at_this_instant: 0,
            sites: Vec::new(),
            is_hosted: false,
            arrival: None,
            notes: VecDeque::new(),
            buffer: EffectsBuffer::default(),
            history_memo: MemoizedU32::default(),
            verdict_memo: MemoizedU32::default(),
            trace_sum: IncrementalSum::default(),
            fold: FoldCache::default(),
        };
        for node in NodeSet::first(config.nodes).iter() {
            let mut disk = Disk::new(config.disk.sync);
            if Some(node) != storage {
                disk.preload(world.members, &config.data);
            }
            world.nodes.push(NodeSlot::new(seed, node, disk));
        }
        for (index, (time, _)) in config.schedule.iter().enumerate() {
            world.queue.push(*time, Event::Scheduled { index: index as u32 });
        }
        for node in NodeSet::first(config.nodes).iter() {
            match late.contains(node) {
                true => _ = world.record(None, &Kind::Stopped { node, lost_writes: 0 }),
                false => world.start_process(node, None),
            }
        }
        for client in 0..clients {
            world.start_workload(ClientId(client));
        }
        world
    }

    /// Memoizes a number that depends only on the clients' operations. `compute` is called only if an operation has
    /// begun or ended since the last call. There is one cache slot, so every caller must compute the same number.
    #[doc(hidden)]
    pub fn memoized(&self, compute: impl FnOnce() -> u32) -> u32 {
        let Counters { invoked, ok, failed, unknown, .. } = self.counters;
        self.history_memo.get(invoked + ok + failed + unknown, compute)
    }

    /// Memoizes the encoded verdict of the consistency checker numbered `checker`. `compute` is called only if the
    /// checker differs, or an operation has begun or ended, since the last call.
    #[doc(hidden)]
    pub fn memoized_verdict(&self, checker: u8, compute: impl FnOnce() -> u32) -> u32 {
        let Counters { invoked, ok, failed, unknown, .. } = self.counters;
        self.verdict_memo.get((invoked + ok + failed + unknown) << 8 | u64::from(checker), compute)
    }

    /// An incremental sum over the trace. `add_up` sums the records from the given one on. There is one cache slot, so
    /// every caller must sum the same thing.
    #[doc(hidden)]
    pub fn memoized_sum(&self, add_up: impl FnOnce(RecordId) -> u64) -> u64 {
        self.trace_sum.get(self.trace.len(), |first| add_up(RecordId(first)))
    }

    /// What `T` makes of the whole trace. Only the records since the last call are read, as long as every caller asks for
    /// the same `T`.
    #[doc(hidden)]
    #[must_use]
    pub fn folded<T: TraceFold<P>>(&self) -> Arc<T> {
        self.fold.get(&self.trace)
    }

    /// The current simulated time, with the number of events processed so far.
    #[must_use]
    pub fn now(&self) -> Moment {
        self.now
    }

    #[must_use]
    pub fn seed(&self) -> u32 {
        self.seed
    }

    #[must_use]
    pub fn config(&self) -> &WorldConfig {
        &self.config
    }

    /// The settings of the protocol that the nodes run.
    #[must_use]
    pub fn protocol(&self) -> &P::Config {
        &self.protocol
    }

    /// The log of everything that has happened in the run so far.
    #[must_use]
    pub fn trace(&self) -> &Trace<P> {
        &self.trace
    }

    /// The counts of messages, client operations and commands so far.
    #[must_use]
    pub fn counters(&self) -> &Counters {
        &self.counters
    }

    /// The cluster's initial members: all nodes that the run began with, except a storage server guarded by locks.
    #[must_use]
    pub fn initial_members(&self) -> NodeSet {
        self.members
    }

    /// The storage server that a lock service guards, if there is one.
    #[must_use]
    pub fn storage(&self) -> Option<NodeId> {
        P::locks(&self.protocol)?.storage_node(self.config.nodes)
    }

    /// Why the run was halted, if it was.
    #[must_use]
    pub fn halted(&self) -> Option<Halt> {
        self.halted
    }

    /// The nodes in the order of their ids.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, &NodeSlot<P>)> {
        self.nodes.iter().enumerate().map(|(slot, node)| (NodeId::from_slot(slot), node))
    }

    #[must_use]
    pub fn node(&self, node: NodeId) -> Option<&NodeSlot<P>> {
        self.nodes.get(node.0.checked_sub(1)? as usize)
    }

    /// The clients in the order of their ids.
    pub fn clients(&self) -> impl Iterator<Item = (ClientId, ClientView<'_>)> {
        self.clients.iter().enumerate().map(|(at, client)| (ClientId(at as u8), client.view()))
    }

    /// The operations that are still pending, oldest first.
    pub fn open_operations(&self) -> impl Iterator<Item = &OpenOperation> {
        self.open.values().map(Box::as_ref)
    }

    /// The messages in flight, in no particular order.
    pub fn flights(&self) -> impl Iterator<Item = &Flight<P::Message>> {
        self.flights.iter()
    }

    /// All directed links, with their ends.
    pub fn links(&self) -> impl Iterator<Item = (Endpoint, Endpoint, &Link)> {
        self.network.iter()
    }

    /// The nodes and clients that were moved to another geographic location, and where each is now. All others are
    /// where the configuration puts them.
    #[must_use]
    pub fn moved(&self) -> &[(Endpoint, Site)] {
        &self.sites
    }

    /// When the next event is due; `None` if there is none, or if the run is halted.
    pub fn next_event_at(&mut self) -> Option<SimTime> {
        let (time, _) = self.peek_live_event()?;
        self.halted.is_none().then_some(time)
    }

    /// Processes the next event if it is due by `until`. Returns whether it did.
    pub fn step_until(&mut self, until: SimTime) -> bool {
        let Some((time, event)) = self.peek_live_event() else { return false };
        if time > until || self.halted.is_some() {
            return false;
        }
        self.queue.pop();
        self.events_at_this_instant = if time > self.now.time { 0 } else { self.events_at_this_instant + 1 };
        self.now = Moment { time, events: self.now.events + 1 };
        self.dispatch(event);
        self.check_limits();
        true
    }

    /// Processes all events up to and including a time, and advances the clock to that time.
    pub fn advance(&mut self, until: SimTime) {
        while self.step_until(until) {}
        if self.halted.is_none() {
            self.now.time = self.now.time.max(until);
        }
    }

    /// Advances to a later moment: first to its number of events, then to its time.
    pub fn advance_to(&mut self, moment: Moment) {
        while self.now.events < moment.events && self.step_until(moment.time) {}
        if self.halted.is_none() {
            self.now.time = self.now.time.max(moment.time);
        }
    }

    /// Applies a command at the current time.
    ///
    /// # Errors
    /// When the command is invalid in this world, or the run is halted. Nothing has changed then.
    pub fn apply(&mut self, command: &Command) -> Result<(), CommandError> {
        if let Some(halt) = self.halted {
            return Err(CommandError::Halted(halt));
        }
        command.check(self.node_count(), self.clients.len() as u8)?;
        self.execute_command(command);
        self.check_limits();
        Ok(())
    }

    /// Runs the handler for an event that is due, or defers the event if its client is asleep.
    fn dispatch(&mut self, event: Event) {
        match event {
            _ if self.defer_if_asleep(event) => {}
            Event::LockTimer { client, .. } => self.on_lock_timer(client),
            Event::Flight { slot, .. } => self.end_flight(slot),
            Event::Timer { node, timer, .. } => self.on_timer_due(node, timer),
            Event::Synced { node, .. } => self.on_synced(node),
            Event::Flushed { node, .. } => self.nodes[node.slot()].disk.flush_due(self.now.time),
            Event::NodeReady { node, .. } => self.on_node_ready(node),
            Event::Invoke { client, .. } => self.on_invoke_due(client),
            Event::UserStep { client, step, cause } => self.take_step(client, step, Some(cause)),
            Event::Timeout { op, .. } => self.on_timeout(op),
            Event::Retry { op, .. } => self.on_retry_due(op),
            Event::Scheduled { index } => self.on_scheduled(index),
            Event::ScheduledExtra { index } => self.on_scheduled_extra(index),
            Event::Drawn { number, .. } => self.on_drawn(number),
            Event::Flap { link, generation } => self.on_flap(link, generation),
        }
    }

    /// The next event. Removes stale events before it, which do not count as events of the run.
    fn peek_live_event(&mut self) -> Option<(SimTime, Event)> {
        loop {
            let (time, sequence, event) = self.queue.peek()?;
            if self.is_current(time, sequence, event) {
                return Some((time, event));
            }
            self.queue.pop();
            if let Event::Timer { node, timer, generation } = event {
                self.requeue_timer(node, timer, generation);
            }
        }
    }

    /// Whether a queued event still applies, rather than being stale, as after a crash or a timer reset. `time` and
    /// `sequence` are its position in the queue.
    fn is_current(&self, time: SimTime, sequence: u64, event: Event) -> bool {
        let lives = |node: NodeId, incarnation: u32| {
            let slot = &self.nodes[node.slot()];
            slot.incarnation == incarnation && slot.status != NodeStatus::Down
        };
        match event {
            Event::Flight { slot, ticket } => self.flights.is_current(slot, ticket),
            Event::Timer { node, timer, generation } => self.is_timer_due(node, timer, generation, (time, sequence)),
            Event::Synced { node, incarnation } | Event::Flushed { node, incarnation } => lives(node, incarnation),
            Event::NodeReady { node, ticket } => self.nodes[node.slot()].draining == Some(ticket),
            Event::Invoke { client, generation: run } => {
                let client = &self.clients[client.slot()];
                client.is_running && client.workload_generation == run
            }
            Event::Timeout { op, attempt } => {
                self.open.get(&op).is_some_and(|open| open.attempt == attempt && open.is_waiting)
            }
            Event::Retry { op, attempt } => self.open.get(&op).is_some_and(|open| open.attempt + 1 == attempt),
            Event::LockTimer { client, generation } => self.clients[client.slot()].lock_state.generation == generation,
            Event::Drawn { number, edit } => self.is_still_drawn(number, edit),
            Event::Scheduled { .. } | Event::ScheduledExtra { .. } | Event::UserStep { .. } => true,
            Event::Flap { link, generation } => {
                let (from, to) = self.network.endpoints(link);
                self.network.link(from, to).is_current_flap(generation)
            }
        }
    }

    /// Appends a record to the trace at the current moment and returns its id. `cause` is the record that led to it.
    fn record(&mut self, cause: Option<RecordId>, kind: &Kind<&Payload<P::Message>, &P::Note>) -> RecordId {
        if self.is_hosted {
            return RecordId(0);
        }
        let before = self.trace.bytes();
        let id = self.trace.push(self.now, cause, kind);
        self.memory.footprint.add(kind, self.trace.bytes() - before);
        id
    }

    /// How many nodes a client may send requests to: all, except a lock-guarded storage server that is the last node.
    fn contact_count(&self) -> u8 {
        self.node_count() - u8::from(self.storage() == Some(NodeId(self.node_count())))
    }

    fn node_count(&self) -> u8 {
        self.nodes.len() as u8
    }
}
