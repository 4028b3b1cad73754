//! A run that is probed with reads and writes. Each key is used for one experiment, and all clients access all of its
//! keys at once where that is enough.

mod partition;

pub(super) use partition::PartitionStats;

use netsplit_check::{Consistency, RecordedOp};
use netsplit_sim::base::{ClientId, Distribution, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{Element, Key, Operation, Refusal, Update, Value};
use netsplit_sim::sim::{Command, LinkPatch, LinkSpec, Outcome};

use super::PacelcError;
use crate::lesson::Scenario;
use crate::session::{AnyWorld, start_world};

/// How many keys an experiment uses: enough that, with three replicas per key among more nodes, every minority lacks
/// replicas of some keys.
const KEYS_PER_PROBE: usize = 24;

/// How long the cluster gets to elect leaders and detect failures before it is probed.
const SETTLE_TIME: SimDuration = SimDuration::from_secs(30);

/// How long a request may take, with all its retries.
const REQUEST_DEADLINE: SimDuration = SimDuration::from_secs(30);

/// The maximum number of read rounds during a write. Eight rounds fit into the delay of one slow message.
const READ_ROUNDS_MAX: usize = 16;

/// How many events are simulated between two calls of the callback that lets the page yield or cancel the measurement.
const EVENTS_PER_YIELD: u32 = 500;

/// A simulated cluster on which read and write experiments are run, to measure its PACELC class.
pub(super) struct Probe<'p, G> {
    cluster: Box<dyn AnyWorld>,
    nodes: u8,
    /// Builds the type of update that the system's keys accept.
    make_update: MakeUpdate,
    /// How many keys have been used.
    keys_used: usize,
    goes_on: &'p mut G,
    events: u32,
}

/// The latencies and stale reads observed when reading after acknowledged writes, without a partition.
#[derive(Default)]
pub(super) struct ReadAfterWriteStats {
    pub(super) writes: Vec<SimDuration>,
    pub(super) reads: Vec<SimDuration>,
    /// How many reads there were.
    pub(super) read_count: u32,
    pub(super) stale: u32,
}

impl<'p, G: AsyncFnMut() -> bool> Probe<'p, G> {
    /// Starts a cluster for the scenario. `goes_on` is called every few hundred events, and cancels by returning false.
    pub(super) fn new(scenario: &Scenario, goes_on: &'p mut G) -> Self {
        let cluster = start_world(scenario, scenario.seed);
        Self { cluster, nodes: scenario.world.nodes, make_update: UPDATE_TYPES[0], keys_used: 0, goes_on, events: 0 }
    }

    /// Forks the run, so that one experiment doesn't affect the next.
    pub(super) fn fork(&mut self) -> Probe<'_, G> {
        Probe { cluster: self.cluster.clone(), goes_on: &mut *self.goes_on, ..*self }
    }

    /// Lets the cluster settle, finds a type of update that its keys accept, and waits until all replicas have it.
    pub(super) async fn warm_up(&mut self) -> Result<(), PacelcError> {
        self.settle().await?;
        self.find_update_type().await?;
        self.settle().await
    }

    /// The clients take turns updating a key. As soon as an update is acknowledged, every client reads that key.
    pub(super) async fn read_after_write(&mut self) -> Result<ReadAfterWriteStats, PacelcError> {
        let before = self.cluster.history().operations().len();
        for key in self.next_keys() {
            let writer = ClientId(key as u8 % self.nodes);
            self.invoke(writer, None, key, (self.make_update)(base_value(key)));
            self.wait().await?;
            for client in self.readers() {
                self.invoke(client, None, key, Update::Read);
            }
            self.wait().await?;
        }
        let mut seen = ReadAfterWriteStats::default();
        for it in &self.cluster.history().operations()[before..] {
            let Some((ended, Outcome::Ok { values, .. })) = &it.end else { return Err(PacelcError::Unanswered) };
            let length = ended.since(it.invoked_at);
            if it.operation.update.is_read() {
                seen.reads.push(length);
                seen.read_count += 1;
                seen.stale += u32::from(!values.iter().any(|value| reflects_update(value, &it.operation.key)));
            } else {
                seen.writes.push(length);
            }
        }
        Ok(seen)
    }

    /// Runs `read_after_write` with one node that receives messages late. Returns the number of reads, the number of
    /// stale reads, and whether the history is linearizable.
    pub(super) async fn read_with_straggler(
        mut self,
        slow: NodeId,
        late: SimDuration,
    ) -> Result<(u32, u32, bool), PacelcError> {
        self.slow_down(self.others(slow), &[slow], late);
        match self.read_after_write().await {
            Ok(seen) => Ok((seen.read_count, seen.stale, self.is_linearizable())),
            // A system that doesn't respond over such links doesn't return stale values either.
            Err(PacelcError::Unanswered) => Ok((0, 0, true)),
            Err(other) => Err(other),
        }
    }

    /// Every client reads repeatedly during writes that reach one node late. Returns whether the history is
    /// linearizable.
    pub(super) async fn read_during_a_write(mut self, slow: NodeId, late: SimDuration) -> Result<bool, PacelcError> {
        self.slow_down(self.others(slow), &[slow], late);
        let keys = self.next_keys();
        let beside = NodeId(slow.0 % self.nodes + 1);
        self.write_all(&keys, beside);
        for _ in 0..READ_ROUNDS_MAX {
            if is_idle(&*self.cluster, self.writer()) {
                break;
            }
            self.read_all(&keys, self.readers()).await?;
            self.run(SimDuration(late.0 / 8)).await?;
        }
        self.wait().await?;
        Ok(self.is_linearizable())
    }

    /// Some nodes accept writes, and their replication messages are lost. Clients then read at those nodes, and after
    /// that at the others. Returns whether the history is linearizable.
    pub(super) async fn read_after_partial_write(
        mut self,
        at: &[NodeId],
        late: SimDuration,
    ) -> Result<bool, PacelcError> {
        let others: Vec<NodeId> = self.nodes().filter(|node| !at.contains(node)).collect();
        // Also delay these nodes' outgoing messages from now on. Otherwise a repair could arrive before the next read.
        for node in at {
            self.slow_down(vec![*node], &self.others(*node), late);
        }
        let keys = self.next_keys();
        for node in at {
            self.write_all(&keys, *node);
        }
        let until = self.cluster.now().time + REQUEST_DEADLINE;
        let shows =
            |cluster: &dyn AnyWorld, node: &NodeId| keys.iter().any(|key| node_has_update(cluster, *node, *key));
        self.run_while(until, |cluster| !at.iter().all(|node| shows(cluster, node))).await?;
        // Allow for small variations in when the other nodes reply about the keys.
        self.run(SimDuration(late.0 / 2)).await?;
        let links: Vec<LinkSpec> =
            at.iter().flat_map(|from| self.others(*from).into_iter().map(|to| LinkSpec::one_way(*from, to))).collect();
        self.apply(&Command::CutMany(links.clone()));
        self.apply(&Command::HealMany(links));
        self.read_all(&keys, at.iter().map(|node| local_client(*node)).collect()).await?;
        self.read_all(&keys, others.iter().map(|node| local_client(*node)).collect()).await?;
        Ok(self.is_linearizable())
    }

    /// Two nodes accept writes to a key in turn, and the second node's clock is behind. Returns whether the history is
    /// linearizable after clients read the key.
    pub(super) async fn write_with_clock_skew(mut self) -> Result<bool, PacelcError> {
        for node in self.nodes() {
            self.apply(&Command::StepWall { node, by_us: -1_000_000 * i64::from(node.0) });
        }
        let keys = self.next_keys();
        for turn in 0..2 {
            for key in keys.iter().copied() {
                let node = NodeId((key + turn) as u8 % self.nodes + 1);
                // For half of the keys, the second number is the smaller one.
                let number = base_value(key) + (key + turn) as i64 % 2 * VALUE_STRIDE;
                self.invoke(self.writer(), Some(node), key, (self.make_update)(number));
            }
            self.wait().await?;
        }
        self.read_all(&keys, self.readers()).await?;
        Ok(self.is_linearizable())
    }

    /// Whether the clients' history so far is linearizable.
    pub(super) fn is_linearizable(&self) -> bool {
        self.cluster.verdict(Consistency::Linearizable).is_satisfied()
    }

    /// Finds a type of update that the system's keys accept. As a side effect, each client learns which node accepts
    /// writes.
    async fn find_update_type(&mut self) -> Result<(), PacelcError> {
        let is_of_another_kind = |it: &RecordedOp| {
            let refusal = |end: &Outcome| matches!(end, Outcome::Failed(Refusal::Unsupported | Refusal::WrongType));
            it.end.as_ref().is_some_and(|(_, end)| refusal(end))
        };
        for change in UPDATE_TYPES {
            let (before, key) = (self.cluster.history().operations().len(), self.keys_used);
            self.keys_used += 1;
            for client in self.readers() {
                self.invoke(client, None, key, change(base_value(key)));
            }
            self.wait().await?;
            if !self.cluster.history().operations()[before..].iter().any(is_of_another_kind) {
                self.make_update = change;
                return Ok(());
            }
        }
        Err(PacelcError::NoWrites)
    }

    /// Runs the cluster long enough to elect leaders and detect failures.
    async fn settle(&mut self) -> Result<(), PacelcError> {
        self.run(SETTLE_TIME).await
    }

    /// Runs the cluster for this much simulated time.
    async fn run(&mut self, length: SimDuration) -> Result<(), PacelcError> {
        let until = self.cluster.now().time + length;
        self.run_while(until, |_| true).await
    }

    /// Runs the cluster while `wanted` holds, at most until `until`. Fails if the measurement is cancelled, or if
    /// the run has halted, because its unanswered requests would then be taken for unavailability.
    async fn run_while(&mut self, until: SimTime, wanted: impl Fn(&dyn AnyWorld) -> bool) -> Result<(), PacelcError> {
        while wanted(&*self.cluster) && self.cluster.step_until(until) {
            self.events += 1;
            if self.events.is_multiple_of(EVENTS_PER_YIELD) && !(self.goes_on)().await {
                return Err(PacelcError::Stopped);
            }
        }
        if self.cluster.halted().is_some() {
            return Err(PacelcError::Stopped);
        }
        if wanted(&*self.cluster) {
            self.cluster.advance(until);
        }
        Ok(())
    }

    /// Runs until every request has ended, or for `REQUEST_DEADLINE` at most.
    async fn wait(&mut self) -> Result<(), PacelcError> {
        self.wait_for(&(0..=self.nodes).map(ClientId).collect::<Vec<_>>()).await
    }

    /// Runs until these clients have no pending requests, or for `REQUEST_DEADLINE` at most.
    async fn wait_for(&mut self, clients: &[ClientId]) -> Result<(), PacelcError> {
        let until = self.cluster.now().time + REQUEST_DEADLINE;
        self.run_while(until, |cluster| !clients.iter().all(|client| is_idle(cluster, *client))).await
    }

    /// The nodes of the cluster.
    fn nodes(&self) -> impl Iterator<Item = NodeId> + use<G> {
        (1..=self.nodes).map(NodeId)
    }

    /// All nodes except `of`.
    fn others(&self, of: NodeId) -> Vec<NodeId> {
        self.nodes().filter(|node| *node != of).collect()
    }

    /// The clients that are co-located with the nodes.
    fn readers(&self) -> Vec<ClientId> {
        self.nodes().map(local_client).collect()
    }

    /// The client that is equally close to all nodes.
    fn writer(&self) -> ClientId {
        ClientId(self.nodes)
    }

    /// Reserves the numbers of a batch of unused keys for the next experiment.
    fn next_keys(&mut self) -> Vec<usize> {
        self.keys_used += KEYS_PER_PROBE;
        (self.keys_used - KEYS_PER_PROBE..self.keys_used).collect()
    }

    /// Has a client start an operation on the key with this number, through `contact` or a node of its own choice.
    fn invoke(&mut self, client: ClientId, contact: Option<NodeId>, key: usize, update: Update) {
        let operation = Operation { key: key_name(key), update };
        self.apply(&Command::Invoke { client, operation, contact });
    }

    /// Updates all these keys through one node.
    fn write_all(&mut self, keys: &[usize], at: NodeId) {
        for key in keys.iter().copied() {
            let change = (self.make_update)(base_value(key) + i64::from(at.0) * VALUE_STRIDE);
            self.invoke(self.writer(), Some(at), key, change);
        }
    }

    /// Has the clients read all keys at once, and waits for the responses.
    async fn read_all(&mut self, keys: &[usize], clients: Vec<ClientId>) -> Result<(), PacelcError> {
        for client in clients.iter().copied() {
            for key in keys.iter().copied() {
                self.invoke(client, None, key, Update::Read);
            }
        }
        self.wait_for(&clients).await
    }

    /// Carries out a simulator command, which must be valid.
    fn apply(&mut self, command: &Command) {
        let done = self.cluster.apply(&command.into());
        debug_assert!(done.is_ok() || self.cluster.halted().is_some(), "it names what exists");
    }

    /// Delays messages from some nodes to others.
    fn slow_down(&mut self, from: Vec<NodeId>, to: &[NodeId], delay: SimDuration) {
        let patch = LinkPatch { delay: Some(Distribution::Constant(delay)), ..LinkPatch::default() };
        for from in from {
            for to in to.iter().filter(|to| **to != from) {
                self.apply(&Command::SetLink { wire: LinkSpec::one_way(from, *to), patch: patch.clone() });
            }
        }
    }
}

/// The client that is co-located with a node.
fn local_client(node: NodeId) -> ClientId {
    ClientId(node.0 - 1)
}

/// Whether a client has no pending operations.
fn is_idle(cluster: &dyn AnyWorld, client: ClientId) -> bool {
    let all = cluster.tally(Some(client));
    all.ok + all.failed + all.unknown == all.invoked
}

/// The key that experiments refer to by this number.
fn key_name(key: usize) -> Key {
    format!("place-{key}").as_str().into()
}

/// The base of the numbers written to a key. Each update adds a multiple of `VALUE_STRIDE`, so a value identifies its
/// key.
fn base_value(key: usize) -> i64 {
    key as i64 + 1
}

/// The gap between the numbers written to one key. Larger than the number of keys, so that all updates are
/// distinguishable.
const VALUE_STRIDE: i64 = 10_000;

/// Builds an update that carries a number: a register write, a set insertion or a counter increment.
type MakeUpdate = fn(i64) -> Update;

/// The types of update to try: for a register, a set and a counter.
const UPDATE_TYPES: [MakeUpdate; 3] =
    [|number| Update::Write(Value::Int(number)), |number| Update::Include(Element::Int(number)), Update::Add];

/// Whether a value read from a key reflects one of the probe's updates.
fn reflects_update(value: &Value, key: &Key) -> bool {
    let is_own = |number: i64| key_name((number % VALUE_STRIDE - 1) as usize) == *key;
    match value {
        Value::Int(number) => is_own(*number),
        Value::List(all) => all.iter().any(|element| matches!(element, Element::Int(number) if is_own(*number))),
        Value::Text(_) | Value::Bytes(_) => false,
    }
}

/// Whether a node's value for a key reflects one of the probe's updates.
fn node_has_update(cluster: &dyn AnyWorld, node: NodeId, key: usize) -> bool {
    cluster
        .values(node, &key_name(key))
        .is_some_and(|values| values.iter().any(|value| reflects_update(value, &key_name(key))))
}
