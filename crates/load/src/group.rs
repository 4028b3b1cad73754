//! A shard's replica group: a hosted world of any protocol, behind one interface. Its clients are the routers, one per site.

use std::fmt::Debug;

use netsplit_protocols::backup::node::{Backup, BackupMessage};
use netsplit_protocols::leaderless::node::{Leaderless, LeaderlessMessage};
use netsplit_protocols::raft::node::{Raft, RaftMessage};
use netsplit_session::lesson::System;
use netsplit_sim::base::{ClientId, Distribution, Endpoint, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{Key, Observation, Protocol, Refusal, Reply, Request, Role, Value};
use netsplit_sim::sim::{ClientConfig, Command, Flight, LinkSettings, NetworkConfig, Payload, World, WorldConfig};

use crate::Settings;
use crate::layout::Layout;

/// The router of the first site, which is the only one unless an application has several.
pub(crate) const ROUTER: Endpoint = router(0);
pub(crate) const NEVER: SimTime = SimTime(u64::MAX);

const WARM_UP_STEP: SimDuration = SimDuration::from_millis(100);
const WARM_UP_MAX: SimTime = SimTime::from_secs(120);

pub(crate) const fn router(site: u8) -> Endpoint {
    Endpoint::Client(ClientId(site))
}

/// What a message asks of the node that receives it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Work {
    Request {
        id: u32,
        is_read: bool,
    },
    /// A request that another node has passed on.
    Forwarded,
    /// This many log entries. A heartbeat has none, but must stay behind the entries that were sent before it.
    Replication(u32),
    /// This many keys.
    Repair(u32),
    Control,
}

/// A message that the simulation has to deal with.
pub(crate) enum Arrival {
    /// It is held under this ticket until it is released.
    AtNode {
        node: NodeId,
        ticket: u32,
        work: Work,
    },
    AtRouter {
        request: u32,
        reply: Reply,
    },
}

/// What becomes of a held message.
#[derive(Clone, Copy)]
pub(crate) enum Release {
    Process,
    Reject,
    Drop,
}

pub(crate) trait Group: Debug + Send + Sync {
    fn boxed_clone(&self) -> Box<dyn Group>;
    fn next_event_at(&mut self) -> SimTime;
    /// Processes the next event. Messages between nodes are held only if `holds_all`.
    fn step(&mut self, holds_all: bool) -> Option<Arrival>;
    fn send(&mut self, now: SimTime, to: NodeId, request: Request);
    fn release(&mut self, now: SimTime, ticket: u32, how: Release);
    fn apply(&mut self, now: SimTime, command: &Command);
    /// `None` while the node is down.
    fn observe(&self, node: NodeId) -> Option<Observation>;
    fn value(&self, node: NodeId, key: &Key) -> Option<Value>;
    fn is_link_up(&self, from: Endpoint, to: Endpoint) -> bool;
    fn has_requests_in_flight(&self) -> bool;
    fn is_halted(&self) -> bool;
}

impl Clone for Box<dyn Group> {
    fn clone(&self) -> Self {
        self.boxed_clone()
    }
}

/// Starts a group that has already elected its leader at the time `now`.
pub(crate) fn start(layout: &Layout, settings: &Settings, seed: u32, now: SimTime) -> Box<dyn Group> {
    let link = LinkSettings { delay: Distribution::Constant(settings.network_delay), ..LinkSettings::default() };
    let world = WorldConfig {
        nodes: settings.nodes as u8,
        network: NetworkConfig { between_nodes: link.clone(), to_clients: link, rules: layout.links.clone() },
        clients: vec![ClientConfig::default(); layout.sites],
        ..WorldConfig::default()
    };
    let settle = layout.settle;
    match &layout.system {
        System::Raft(config) => Hosted::<Raft>::warm_up(World::new(&world, config, seed), raft_work, settle, now),
        System::Backup(config) => Hosted::<Backup>::warm_up(World::new(&world, config, seed), backup_work, settle, now),
        System::Leaderless(config) => {
            Hosted::<Leaderless>::warm_up(World::new(&world, config, seed), leaderless_work, settle, now)
        }
        System::Redlock(_) | System::Clocked(_) => unreachable!("a valid scenario has no such shards"),
    }
}

fn raft_work(message: &RaftMessage) -> Work {
    match message {
        RaftMessage::Append(append) => Work::Replication(append.entries.len() as u32),
        RaftMessage::InstallSnapshot(_) => Work::Replication(1),
        RaftMessage::Forward { .. } => Work::Forwarded,
        _ => Work::Control,
    }
}

fn backup_work(message: &BackupMessage) -> Work {
    match message {
        BackupMessage::Copy(batch) => Work::Replication(batch.entries.len() as u32),
        BackupMessage::Knowing { message, .. } => backup_work(message),
        _ => Work::Control,
    }
}

fn leaderless_work(message: &LeaderlessMessage) -> Work {
    match message {
        LeaderlessMessage::Put { .. } | LeaderlessMessage::Get { .. } => Work::Replication(1),
        LeaderlessMessage::Repair { .. } | LeaderlessMessage::Handoff { .. } => Work::Repair(1),
        LeaderlessMessage::Sync { cells, .. } if !cells.is_empty() => Work::Repair(cells.len() as u32),
        LeaderlessMessage::Forward(_) => Work::Forwarded,
        _ => Work::Control,
    }
}

#[derive(Clone, Debug)]
struct Hosted<P: Protocol> {
    world: World<P>,
    work_of: fn(&P::Message) -> Work,
    /// The world's time minus the simulation's, in wrapping arithmetic, since either may be ahead.
    offset: u64,
    held: Vec<Option<Flight<P::Message>>>,
    free_tickets: Vec<u32>,
}

impl<P: Protocol> Hosted<P>
where
    Self: Send + Sync,
{
    fn warm_up(
        mut world: World<P>,
        work_of: fn(&P::Message) -> Work,
        settle: SimDuration,
        now: SimTime,
    ) -> Box<dyn Group> {
        world.start_hosting();
        let mut group = Self { world, work_of, offset: 0, held: Vec::new(), free_tickets: Vec::new() };
        let (mut time, mut was_ready) = (SimTime::ZERO, false);
        // One more step after the election lets the leader commit its first entry.
        while !was_ready && time < WARM_UP_MAX {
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

    fn world_at(&mut self, now: SimTime) -> &mut World<P> {
        self.world.set_time(SimTime(now.0.wrapping_add(self.offset)));
        &mut self.world
    }
}

impl<P: Protocol> Group for Hosted<P>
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
        let flight = self.world.take_arrival()?;
        let work = match flight.payload {
            Payload::Reply { request, reply } => return Some(Arrival::AtRouter { request: request.op.0, reply }),
            Payload::Reset { request } => {
                return Some(Arrival::AtRouter { request: request.op.0, reply: Reply::GaveUp });
            }
            Payload::Request(ref it) => Work::Request { id: it.id.op.0, is_read: it.operation.update.is_read() },
            Payload::Node(ref message) => (self.work_of)(message),
        };
        if !holds_all && !matches!(work, Work::Request { .. } | Work::Forwarded) {
            self.world.deliver(flight);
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
    }

    fn apply(&mut self, now: SimTime, command: &Command) {
        let result = self.world_at(now).apply(command);
        debug_assert!(result.is_ok() || self.is_halted(), "{command:?}: {result:?}");
    }

    fn observe(&self, node: NodeId) -> Option<Observation> {
        Some(self.world.node(node)?.process()?.observe())
    }

    fn value(&self, node: NodeId, key: &Key) -> Option<Value> {
        self.world.node(node)?.process()?.values(key).pop()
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
