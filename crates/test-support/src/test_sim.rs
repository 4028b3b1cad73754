//! A simulated cluster of gossip nodes with fixed, round delays, so that a test can state exactly when something
//! happens. A message takes 1 ms and a disk write 2 ms.

use netsplit_sim::base::{ClientId, Distribution, Endpoint, NodeId, OpId, RecordId, SimDuration, SimTime};
use netsplit_sim::protocol::{Operation, Update, Value};
use netsplit_sim::sim::{
    AttemptEnd, ClientConfig, Command, DiskSettings, DropReason, Jitter, Kind, LinkPatch, LinkSettings, LinkSpec,
    NetworkConfig, Outcome, Payload, TraceRecord, World, WorldConfig,
};

use crate::gossip::{Gossip, GossipNote, Rounds};

pub const N1: NodeId = NodeId(1);
pub const N2: NodeId = NodeId(2);
pub const N3: NodeId = NodeId(3);
pub const ALICE: ClientId = ClientId(0);
pub const BOB: ClientId = ClientId(1);

pub const fn ms(ms: u64) -> SimTime {
    SimTime::from_millis(ms)
}

pub const fn us(us: u64) -> SimTime {
    SimTime(us)
}

pub const fn constant_ms(ms: u64) -> Distribution {
    Distribution::Constant(SimDuration::from_millis(ms))
}

/// A world with `nodes` nodes and one client, Alice, who makes a single attempt with a 100 ms timeout.
pub fn world_config(nodes: u8) -> WorldConfig {
    let link = LinkSettings { delay: constant_ms(1), ..LinkSettings::default() };
    let mut alice = ClientConfig { timeout: SimDuration::from_millis(100), ..ClientConfig::default() };
    alice.retry.attempts = 1;
    alice.retry.jitter = Jitter::None;
    WorldConfig {
        nodes,
        network: NetworkConfig { between_nodes: link.clone(), to_clients: link, rules: Vec::new() },
        disk: DiskSettings { sync: constant_ms(2) },
        clients: vec![alice],
        ..WorldConfig::default()
    }
}

/// An operation that instructs a gossip node: the key selects the action and the number is its argument.
pub fn op(key: &str, number: i64) -> Operation {
    Operation { key: key.into(), update: Update::Write(Value::Int(number)) }
}

pub fn read(key: &str) -> Operation {
    Operation { key: key.into(), update: Update::Read }
}

/// A simulated gossip cluster, with helpers to drive it and to query its trace.
pub struct TestSim {
    pub world: World<Gossip>,
}

impl TestSim {
    pub fn new(config: &WorldConfig) -> Self {
        Self { world: World::new(config, &Rounds::default(), 1) }
    }

    /// Advances to `time`, including the events at that time.
    pub fn until(&mut self, time: SimTime) -> &mut Self {
        self.world.advance(time);
        self
    }

    pub fn apply(&mut self, command: Command) -> &mut Self {
        self.world.apply(&command).unwrap_or_else(|error| panic!("{command:?}: {error}"));
        self
    }

    /// Has Alice send an operation to `node` now.
    pub fn ask(&mut self, node: NodeId, operation: Operation) -> &mut Self {
        self.apply(Command::Invoke { client: ALICE, operation, contact: Some(node) })
    }

    /// Has Alice send an operation to the node that her contact policy picks.
    pub fn ask_anyone(&mut self, operation: Operation) -> &mut Self {
        self.apply(Command::Invoke { client: ALICE, operation, contact: None })
    }

    pub fn set_link(&mut self, from: NodeId, to: NodeId, patch: LinkPatch) -> &mut Self {
        self.apply(Command::SetLink { wire: LinkSpec::one_way(from, to), patch })
    }

    pub fn records(&self) -> Vec<TraceRecord<Gossip>> {
        self.world.trace().iter().collect()
    }

    pub fn record(&self, id: RecordId) -> TraceRecord<Gossip> {
        self.world.trace().get(id).expect("a record that another one names is there")
    }

    /// The trace notes of a node, with their times.
    pub fn notes(&self, node: NodeId) -> Vec<(SimTime, GossipNote)> {
        let noted = |record: TraceRecord<Gossip>| match record.kind {
            Kind::Note { node: at, note } if at == node => Some((record.moment.time, note)),
            _ => None,
        };
        self.world.trace().iter().filter_map(noted).collect()
    }

    /// The pings that a node handled, and when.
    pub fn pings(&self, node: NodeId) -> Vec<(SimTime, u64)> {
        let pings = self.notes(node).into_iter();
        pings
            .filter_map(|(time, fact)| if let GossipNote::Pinged(number) = fact { Some((time, number)) } else { None })
            .collect()
    }

    pub fn ping_numbers(&self, node: NodeId) -> Vec<u64> {
        self.pings(node).into_iter().map(|(_, number)| number).collect()
    }

    /// The true times at which a node's timers fired.
    pub fn timer_firings(&self, node: NodeId) -> Vec<SimTime> {
        self.notes(node)
            .into_iter()
            .filter(|(_, fact)| matches!(fact, GossipNote::Rang(..)))
            .map(|(time, _)| time)
            .collect()
    }

    /// The messages dropped on a directed link, with the time and the reason.
    pub fn drops(&self, from: impl Into<Endpoint>, to: impl Into<Endpoint>) -> Vec<(SimTime, DropReason)> {
        let (sender, receiver) = (from.into(), to.into());
        let dropped = |record: TraceRecord<Gossip>| match record.kind {
            Kind::Dropped { from, to, why } if (from, to) == (sender, receiver) => Some((record.moment.time, why)),
            _ => None,
        };
        self.world.trace().iter().filter_map(dropped).collect()
    }

    /// When each of Alice's operations ended, and how.
    pub fn ends(&self) -> Vec<(SimTime, OpId, Outcome)> {
        let ended = |record: TraceRecord<Gossip>| match record.kind {
            Kind::Ended { op, outcome } => Some((record.moment.time, op, outcome)),
            _ => None,
        };
        self.world.trace().iter().filter_map(ended).collect()
    }

    pub fn outcomes(&self) -> Vec<Outcome> {
        self.ends().into_iter().map(|(_, _, outcome)| outcome).collect()
    }

    /// When each attempt was made, and at which node.
    pub fn attempts(&self) -> Vec<(SimTime, NodeId)> {
        let tried = |record: TraceRecord<Gossip>| match record.kind {
            Kind::Attempted { to, .. } => Some((record.moment.time, to)),
            _ => None,
        };
        self.world.trace().iter().filter_map(tried).collect()
    }

    pub fn attempt_ends(&self) -> Vec<(SimTime, AttemptEnd)> {
        let ended = |record: TraceRecord<Gossip>| match record.kind {
            Kind::AttemptEnded { end, .. } => Some((record.moment.time, end)),
            _ => None,
        };
        self.world.trace().iter().filter_map(ended).collect()
    }

    /// Every message to a node that was handled, with when and what.
    pub fn handled(&self, node: NodeId) -> Vec<(SimTime, Payload<super::GossipMessage>)> {
        let arrived = |record: TraceRecord<Gossip>| match record.kind {
            Kind::Delivered { to, .. } if to == Endpoint::Node(node) => {
                Some((record.moment.time, self.payload(record.cause?)))
            }
            _ => None,
        };
        self.world.trace().iter().filter_map(arrived).collect()
    }

    /// The payload of a message. For a duplicate, that of its original.
    pub fn payload(&self, message: RecordId) -> Payload<super::GossipMessage> {
        let record = self.record(message);
        match record.kind {
            Kind::Sent { payload, .. } => payload,
            Kind::Duplicated { .. } => self.payload(record.cause.expect("a copy names its original")),
            other => panic!("{message} is no message: {other:?}"),
        }
    }

    /// The value that a node holds in memory, or `None` if it is down.
    pub fn greatest(&self, node: NodeId) -> Option<i64> {
        self.world.node(node)?.process().map(Gossip::greatest)
    }

    pub fn durable_value(&self, node: NodeId) -> i64 {
        self.world.node(node).expect("the node is there").disk().durable().greatest
    }
}

/// The outcome of an acknowledged write.
pub fn done() -> Outcome {
    Outcome::Ok { values: Vec::new(), swapped: true }
}

/// A crash that loses all unsynced writes.
pub fn crash(node: NodeId) -> Command {
    Command::Crash { node, keep_some: false }
}
