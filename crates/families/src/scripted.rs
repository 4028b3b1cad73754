//! A cluster of three nodes that a test steers: Alice writes the key `x`, which starts at 0, and Bob reads it.

use netsplit_check::Consistency;
use netsplit_session::lesson::{Scenario, System};
use netsplit_session::session::{Session, run_with};
use netsplit_sim::base::{ClientId, Distribution, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{Operation, Protocol, Role, Update, Value};
use netsplit_sim::sim::{ClientConfig, Command, LinkSettings, LinkSpec, NodeSlot, Outcome, Retry, World, WorldConfig};

pub(crate) const NODES: [NodeId; 3] = [NodeId(1), NodeId(2), NodeId(3)];
pub(crate) const ALICE: ClientId = ClientId(0);
pub(crate) const BOB: ClientId = ClientId(1);

pub(crate) struct Cluster(Session);

fn millis(length: u64) -> SimDuration {
    SimDuration::from_millis(length)
}

impl Cluster {
    /// Messages take 10 ms between nodes and 1 ms to a client, and a disk write takes 1 ms.
    pub(crate) fn new(system: impl Into<System>, seed: u32) -> Self {
        Self::with_nodes(3, system, seed)
    }

    /// A cluster of another size. `leader`, `settle` and `isolate` still only know the first three nodes.
    pub(crate) fn with_nodes(nodes: u8, system: impl Into<System>, seed: u32) -> Self {
        crate::install();
        let client = |name: &str| ClientConfig {
            name: name.to_owned(),
            timeout: SimDuration::from_secs(5),
            retry: Retry { attempts: 1, ..Retry::default() },
            ..ClientConfig::default()
        };
        let link = |delay| LinkSettings { delay: Distribution::Constant(millis(delay)), ..LinkSettings::default() };
        let (clients, data) = (vec![client("Alice"), client("Bob")], vec![("x".into(), Value::Int(0))]);
        let mut world = WorldConfig { nodes, clients, data, ..WorldConfig::default() };
        (world.network.between_nodes, world.network.to_clients) = (link(10), link(1));
        world.disk.sync = Distribution::Constant(millis(1));
        let scenario = Scenario { system: system.into(), world, until: SimTime::from_secs(600), ..Scenario::default() };
        Self(Session::new(&scenario, seed).expect("it can run"))
    }

    pub(crate) fn apply(&mut self, command: Command) -> &mut Self {
        self.0.apply(command).expect("it is valid");
        self
    }

    pub(crate) fn wait(&mut self, length: u64) -> &mut Self {
        self.0.advance(self.0.now().time + millis(length));
        self
    }

    /// Runs event by event until something holds, but for at most this many milliseconds. Returns whether it holds.
    pub(crate) fn wait_for(&mut self, limit: u64, holds: impl Fn(&Self) -> bool) -> bool {
        let end = self.0.now().time + millis(limit);
        while !holds(self) && self.0.step_until(end) {}
        holds(self)
    }

    pub(crate) fn world<P: Protocol>(&self) -> &World<P> {
        self.0.cluster().downcast().expect("it runs this protocol")
    }

    pub(crate) fn slot<P: Protocol>(&self, node: NodeId) -> &NodeSlot<P> {
        self.world().node(node).expect("it has this node")
    }

    pub(crate) fn role(&self, node: NodeId) -> Option<Role> {
        self.0.cluster().observation(node).map(|it| it.role)
    }

    /// The leader of the latest ballot or epoch.
    pub(crate) fn leader(&self) -> Option<NodeId> {
        let leaders = NODES.into_iter().filter(|node| self.role(*node) == Some(Role::Leader));
        leaders.max_by_key(|node| self.0.cluster().observation(*node).map(|it| it.epoch))
    }

    /// Waits until a leader has settled in, and returns it and then the other two nodes.
    pub(crate) fn settle(&mut self) -> [NodeId; 3] {
        let leader = self.wait(3_000).leader().expect("there is a leader");
        let mut nodes = NODES;
        nodes.sort_by_key(|node| *node != leader);
        nodes
    }

    /// Cuts a node off from the other nodes, but not from the clients.
    pub(crate) fn isolate(&mut self, node: NodeId) -> &mut Self {
        let others = NODES.into_iter().filter(|other| *other != node);
        self.apply(Command::CutMany(others.map(|other| LinkSpec::both(node, other)).collect()))
    }

    pub(crate) fn heal(&mut self) -> &mut Self {
        self.apply(Command::HealAll)
    }

    pub(crate) fn crash(&mut self, node: NodeId) -> &mut Self {
        self.apply(Command::Crash { node, keep_some: false })
    }

    pub(crate) fn restart(&mut self, node: NodeId) -> &mut Self {
        self.apply(Command::Restart(node))
    }

    pub(crate) fn set_disk(&mut self, node: NodeId, length: u64) -> &mut Self {
        self.apply(Command::SetSync { node, sync: Distribution::Constant(millis(length)) })
    }

    pub(crate) fn invoke(&mut self, client: ClientId, node: NodeId, update: Update) -> &mut Self {
        self.apply(Command::Invoke { client, operation: Operation { key: "x".into(), update }, contact: Some(node) })
    }

    /// Sends Alice's write, without waiting.
    pub(crate) fn write(&mut self, node: NodeId, value: i64) -> &mut Self {
        self.invoke(ALICE, node, Update::Write(Value::Int(value)))
    }

    /// Sends a request, and waits for it. Returns the values of the reply, if it succeeds.
    pub(crate) fn ask(&mut self, client: ClientId, node: NodeId, update: Update) -> Option<Vec<Value>> {
        self.invoke(client, node, update);
        let latest = |it: &Self| it.0.cluster().history().operations().last().and_then(|op| op.end.clone());
        self.wait_for(6_000, |it| latest(it).is_some());
        if let (_, Outcome::Ok { values, .. }) = latest(self)? { Some(values.to_vec()) } else { None }
    }

    /// Whether Alice's write is acknowledged.
    pub(crate) fn commit(&mut self, node: NodeId, value: i64) -> bool {
        self.ask(ALICE, node, Update::Write(Value::Int(value))).is_some()
    }

    /// What Bob reads, if he gets a number.
    pub(crate) fn read(&mut self, node: NodeId) -> Option<i64> {
        if let [Value::Int(value)] = self.ask(BOB, node, Update::Read)?[..] { Some(value) } else { None }
    }

    pub(crate) fn measure(&self, name: &str, node: NodeId) -> u64 {
        self.0.cluster().measure(name, Some(node)).expect("it has this measure")
    }

    /// Whether the history is known to violate a consistency model.
    pub(crate) fn violates(&self, consistency: Consistency) -> bool {
        self.0.cluster().satisfies(consistency) == Some(false)
    }

    /// The ids of the invariants that the run has violated.
    pub(crate) fn violated(&self) -> Vec<&'static str> {
        let report =
            run_with(self.0.scenario(), self.0.seed(), self.0.active_branch().commands(), self.0.now(), |_| true);
        report.broken.iter().map(|broken| broken.invariant.id).collect()
    }
}
