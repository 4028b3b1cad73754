//! A shard's replica group: a hosted world of any protocol, behind one interface. Its clients are the routers, one per
//! site.

mod protocols;

use std::fmt::Debug;

use netsplit_protocols::backup::node::Backup;
use netsplit_protocols::leaderless::node::Leaderless;
use netsplit_protocols::raft::node::Raft;
use netsplit_session::lesson::System;
use netsplit_sim::base::{ClientId, Distribution, Endpoint, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{Key, Observation, Protocol, Refusal, Reply, Request, Role, Value};
use netsplit_sim::sim::{ClientConfig, Command, Flight, LinkSettings, NetworkConfig, Payload, World, WorldConfig};

use self::protocols::ShardProtocol;
use crate::Settings;
use crate::layout::Layout;
use crate::log_history::LogHistory;

/// The router of the first site, which is the only one unless an application has several.
pub(crate) const ROUTER: Endpoint = router(0);
/// A time after every event, which stands for "no event" or "no deadline".
pub(crate) const NEVER: SimTime = SimTime(u64::MAX);

/// How long a new replica group runs between checks for whether it has elected a leader.
const WARM_UP_STEP: SimDuration = SimDuration::from_millis(100);
/// The time at which a new replica group stops waiting for its first leader.
const WARM_UP_MAX: SimTime = SimTime::from_secs(120);
/// Nor does it last more election timeouts than this. A file's are at least 1 ms, but a link's could take hours to simulate.
const WARM_UP_TIMEOUTS_MAX: u64 = 120_000;

/// The network endpoint of a site's router, which the nodes see as a client.
pub(crate) const fn router(site: u8) -> Endpoint {
    Endpoint::Client(ClientId(site))
}

/// The kind of work that a message gives the node that receives it, which decides whether it queues and how long it
/// takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Work {
    /// A request from a router, with the router's id for it.
    Request { id: u32, is_read: bool },
    /// A request that another node has passed on.
    Forwarded,
    /// Replication of this many log entries, or 1 for a snapshot or a replica's part in a quorum read or write. A
    /// heartbeat has 0, but must stay behind the entries that were sent before it.
    Replication(u32),
    /// Repair of this many keys, by hinted handoff, read repair or anti-entropy.
    Repair(u32),
    /// Any other protocol message, such as a vote or an acknowledgement. It has no service time.
    Control,
}

/// A message that has crossed its link inside a shard, and that the surrounding simulation must handle.
pub(crate) enum Arrival {
    /// A message has reached a node. The protocol doesn't see it until `Group::release` is called with this ticket.
    AtNode { node: NodeId, ticket: u32, work: Work },
    /// The reply to a request has reached a router. A connection reset arrives as `Reply::GaveUp`.
    AtRouter { request: u32, reply: Reply },
}

/// What to do with a message that has been held back at a node.
#[derive(Clone, Copy)]
pub(crate) enum Release {
    /// Delivers it to the node's protocol.
    Process,
    /// Answers a request with "unavailable" without processing it, and discards any other message.
    Reject,
    /// Discards it without a reply.
    Drop,
}

/// A shard's replica group (its nodes and their network), whatever protocol it runs. All times are on the surrounding
/// simulation's clock.
pub(crate) trait Group: Debug + Send + Sync {
    /// Clones the group behind a trait object.
    fn boxed_clone(&self) -> Box<dyn Group>;
    /// When the group's next event is due, or `NEVER` if it has none.
    fn next_event_at(&mut self) -> SimTime;
    /// Processes the next event, and returns the message that arrived in it if the caller must handle one. Requests are
    /// always held back for the caller, but other messages to nodes only if `holds_all`.
    fn step(&mut self, holds_all: bool) -> Option<Arrival>;
    /// Puts a request on the network, from the router that its id names to a node.
    fn send(&mut self, now: SimTime, to: NodeId, request: Request);
    /// Delivers, rejects or drops the message that is held back under `ticket`, and frees the ticket for reuse.
    fn release(&mut self, now: SimTime, ticket: u32, how: Release);
    /// Executes a simulator command, such as a crash or a change to a link.
    fn apply(&mut self, now: SimTime, command: &Command);
    /// A node's role, term and log positions, or `None` while it is down.
    fn observe(&self, node: NodeId) -> Option<Observation>;
    /// A key's value in a node's local state, read without any messages. `None` if the node is down or lacks the key.
    fn value(&self, node: NodeId, key: &Key) -> Option<Value>;
    /// Every entry that its leaders have appended.
    fn log_history(&self) -> &LogHistory;
    /// Whether the link in this direction isn't cut.
    fn is_link_up(&self, from: Endpoint, to: Endpoint) -> bool;
    /// Whether a request from the first site's router is still on the network.
    fn has_requests_in_flight(&self) -> bool;
    /// Whether the group's simulator has stopped at one of its own resource limits.
    fn is_halted(&self) -> bool;
}

impl Clone for Box<dyn Group> {
    fn clone(&self) -> Self {
        self.boxed_clone()
    }
}

/// Creates a replica group that is ready to serve at the time `now`, with its leader, if it has one, already elected.
pub(crate) fn start(layout: &Layout, settings: &Settings, seed: u32, now: SimTime) -> Box<dyn Group> {
    let link = LinkSettings { delay: Distribution::Constant(settings.network_delay), ..LinkSettings::default() };
    let world = WorldConfig {
        nodes: settings.nodes as u8,
        network: NetworkConfig { between_nodes: link.clone(), to_clients: link, rules: layout.links.clone() },
        clients: vec![ClientConfig::default(); layout.sites],
        ..WorldConfig::default()
    };
    let timeouts = layout.system.as_raft().map(|it| it.election_timeout.max.0.saturating_mul(WARM_UP_TIMEOUTS_MAX));
    let plan = WarmUp { deadline: timeouts.map_or(WARM_UP_MAX, SimTime).min(WARM_UP_MAX), settle: layout.settle };
    match &layout.system {
        System::Raft(it) => Hosted::<Raft>::warm_up(World::new(&world, &it.clone().into(), seed), plan, now),
        System::Backup(it) => Hosted::<Backup>::warm_up(World::new(&world, &it.clone().into(), seed), plan, now),
        System::Leaderless(config) => Hosted::<Leaderless>::warm_up(World::new(&world, config, seed), plan, now),
        System::Redlock(_) | System::Clocked(_) | System::Other(_) => {
            unreachable!("a valid scenario has no such shards")
        }
    }
}

/// How long a new group runs before the simulation uses it.
#[derive(Clone, Copy)]
struct WarmUp {
    /// When it stops waiting for a node that can serve requests.
    deadline: SimTime,
    /// How long it goes on once there is such a node.
    settle: SimDuration,
}

/// The `Group` for protocol `P`: a simulator (`World`) that hands arriving messages to the load simulation instead of
/// delivering them itself.
#[derive(Clone, Debug)]
struct Hosted<P: Protocol> {
    world: World<P>,
    log_history: LogHistory,
    /// The world's time minus the simulation's, in microseconds. It uses wrapping arithmetic, since either may be
    /// ahead.
    offset: u64,
    /// The messages that have reached a node but haven't been released to it, indexed by ticket.
    held: Vec<Option<Flight<P::Message>>>,
    /// The unused indexes of `held`.
    free_tickets: Vec<u32>,
}

impl<P: ShardProtocol> Hosted<P>
where
    Self: Send + Sync,
{
    /// Runs a new world until a node can serve requests. Returns it as a group whose clock then reads `now`.
    fn warm_up(mut world: World<P>, WarmUp { deadline, settle }: WarmUp, now: SimTime) -> Box<dyn Group> {
        world.start_hosting();
        let mut group =
            Self { world, log_history: LogHistory::default(), offset: 0, held: Vec::new(), free_tickets: Vec::new() };
        let (mut time, mut was_ready) = (SimTime::ZERO, false);
        // One more step after the election lets the leader commit its first entry.
        while !was_ready && time < deadline {
            let can_serve = |seen: Observation| matches!(seen.role, Role::Leader | Role::Replica);
            was_ready = group.world.nodes().filter_map(|(node, _)| group.observe(node)).any(can_serve);
            time += WARM_UP_STEP + if was_ready { settle } else { SimDuration::ZERO };
            while group.next_event_at() <= time {
                group.step(false);
            }
        }
        group.offset = time.0.wrapping_sub(now.0);
        Box::new(group)
    }

    /// Moves the world's clock forward to the simulation's time `now`, and returns the world.
    fn world_at(&mut self, now: SimTime) -> &mut World<P> {
        self.world.set_time(SimTime(now.0.wrapping_add(self.offset)));
        &mut self.world
    }

    /// Adds what the nodes have just done to the history of their logs.
    fn read_notes(&mut self) {
        while let Some((node, note)) = self.world.take_note() {
            if let Some(event) = self.world.node(node).and_then(|slot| slot.process()?.log_event(&note)) {
                self.log_history.record(node, event);
            }
        }
    }
}

impl<P: ShardProtocol> Group for Hosted<P>
where
    Self: Send + Sync,
{
    fn boxed_clone(&self) -> Box<dyn Group> {
        Box::new(self.clone())
    }

    fn next_event_at(&mut self) -> SimTime {
        self.world.next_event_at().map_or(NEVER, |time| SimTime(time.0.wrapping_sub(self.offset)))
    }

    fn step(&mut self, holds_all: bool) -> Option<Arrival> {
        self.world.step_until(NEVER);
        self.read_notes();
        let flight = self.world.take_arrival()?;
        let work = match flight.payload {
            Payload::Reply { request, reply } => return Some(Arrival::AtRouter { request: request.op.0, reply }),
            Payload::Reset { request } => {
                return Some(Arrival::AtRouter { request: request.op.0, reply: Reply::GaveUp });
            }
            Payload::Request(ref it) => Work::Request { id: it.id.op.0, is_read: it.operation.update.is_read() },
            Payload::Node(ref message) => P::work(message),
        };
        if !holds_all && !matches!(work, Work::Request { .. } | Work::Forwarded) {
            self.world.deliver(flight);
            self.read_notes();
            return None;
        }
        let node = flight.to.node()?;
        let ticket = self.free_tickets.pop().unwrap_or_else(|| {
            self.held.push(None);
            self.held.len() as u32 - 1
        });
        self.held[ticket as usize] = Some(flight);
        Some(Arrival::AtNode { node, ticket, work })
    }

    fn send(&mut self, now: SimTime, to: NodeId, request: Request) {
        self.world_at(now).send_for_host(request.id.client.into(), to.into(), Payload::Request(Box::new(request)));
    }

    fn release(&mut self, now: SimTime, ticket: u32, how: Release) {
        let flight = self.held[ticket as usize].take().expect("a ticket is released once");
        self.free_tickets.push(ticket);
        match (how, flight.payload.request()) {
            (Release::Process, _) => self.world_at(now).deliver(flight),
            (Release::Reject, Some(request)) => {
                let reply = Reply::Refused(Refusal::Unavailable);
                self.world_at(now).send_for_host(flight.to, request.client.into(), Payload::Reply { request, reply });
            }
            (Release::Reject | Release::Drop, _) => {}
        }
        self.read_notes();
    }

    fn apply(&mut self, now: SimTime, command: &Command) {
        let result = self.world_at(now).apply(command);
        self.read_notes();
        debug_assert!(result.is_ok() || self.is_halted(), "{command:?}: {result:?}");
    }

    fn observe(&self, node: NodeId) -> Option<Observation> {
        Some(self.world.node(node)?.process()?.observe())
    }

    fn value(&self, node: NodeId, key: &Key) -> Option<Value> {
        self.world.node(node)?.process()?.values(key).pop()
    }

    fn log_history(&self) -> &LogHistory {
        &self.log_history
    }

    fn is_link_up(&self, from: Endpoint, to: Endpoint) -> bool {
        self.world.is_link_up(from, to)
    }

    fn has_requests_in_flight(&self) -> bool {
        self.world.flights().any(|flight| flight.from == ROUTER)
    }

    fn is_halted(&self) -> bool {
        self.world.halted().is_some()
    }
}
