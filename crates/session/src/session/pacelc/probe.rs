//! One run that is asked questions. Each key is used for one question, and everybody asks about all keys at once where that is enough.

mod cut;

pub(super) use cut::Parted;

use netsplit_check::{Consistency, Facts, Recorded};
use netsplit_sim::base::{ClientId, Distribution, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{Element, Key, Operation, Refusal, Update, Value};
use netsplit_sim::sim::{Command, LinkPatch, Outcome, Wire};

use super::PlaceError;
use crate::lesson::Scenario;
use crate::session::Cluster;

/// How many keys are read and written: enough that, with three replicas of a key among more nodes, each minority has keys without any.
const KEYS: usize = 24;

/// How long the cluster gets to elect leaders and to notice who is gone, before anything is asked.
const SETTLES: SimDuration = SimDuration::from_secs(30);

/// How long a request may take, with all its retries.
const PATIENCE: SimDuration = SimDuration::from_secs(30);

/// How often everybody reads while a write is under way, at most. Eight rounds fit into the time in which a slow message is on its way.
const ROUNDS: usize = 16;

/// How many events are processed between two calls of `goes_on`.
const EVENTS: u32 = 500;

pub(super) struct Probe<'p, G> {
    cluster: Cluster,
    nodes: u8,
    /// What the system's keys accept.
    change: Change,
    /// How many keys have been used.
    used: usize,
    goes_on: &'p mut G,
    events: u32,
}

/// What was seen after confirmed writes while the network was whole.
#[derive(Default)]
pub(super) struct Seen {
    pub(super) writes: Vec<SimDuration>,
    pub(super) reads: Vec<SimDuration>,
    /// How many reads there were.
    pub(super) asked: u32,
    pub(super) stale: u32,
}

impl<'p, G: AsyncFnMut() -> bool> Probe<'p, G> {
    pub(super) fn new(scenario: &Scenario, goes_on: &'p mut G) -> Self {
        let cluster = Cluster::new(scenario, scenario.seed);
        Self { cluster, nodes: scenario.world.nodes, change: CHANGES[0], used: 0, goes_on, events: 0 }
    }

    /// The same run once more from here, so that a question leaves no trace for the next one.
    pub(super) fn fork(&mut self) -> Probe<'_, G> {
        Probe { cluster: self.cluster.clone(), goes_on: &mut *self.goes_on, ..*self }
    }

    /// Lets the cluster settle, and finds a change that its keys accept. All copies have it in the end.
    pub(super) async fn get_ready(&mut self) -> Result<(), PlaceError> {
        self.settle().await?;
        self.find_change().await?;
        self.settle().await
    }

    /// One client after another changes a key, and as soon as it is told ok, everybody reads that key.
    pub(super) async fn ask_in_turns(&mut self) -> Result<Seen, PlaceError> {
        let before = self.cluster.history().operations().len();
        for key in self.next_keys() {
            let writer = ClientId(key as u8 % self.nodes);
            self.ask(writer, None, key, (self.change)(number_of(key)));
            self.wait().await?;
            for client in self.readers() {
                self.ask(client, None, key, Update::Read);
            }
            self.wait().await?;
        }
        let mut seen = Seen::default();
        for it in &self.cluster.history().operations()[before..] {
            let Some((ended, Outcome::Ok { values, .. })) = &it.end else { return Err(PlaceError::Unanswered) };
            let length = ended.since(it.invoked_at);
            if it.operation.update.is_read() {
                seen.reads.push(length);
                seen.asked += 1;
                seen.stale += u32::from(!values.iter().any(|value| has_change(value, &it.operation.key)));
            } else {
                seen.writes.push(length);
            }
        }
        Ok(seen)
    }

    /// The same with one node that hears from the others only after a while. Returns the number of reads and of stale ones, and
    /// whether a single copy could have answered so.
    pub(super) async fn ask_with_a_straggler(
        mut self,
        slow: NodeId,
        late: SimDuration,
    ) -> Result<(u32, u32, bool), PlaceError> {
        self.slow_down(self.others(slow), &[slow], late);
        match self.ask_in_turns().await {
            Ok(seen) => Ok((seen.asked, seen.stale, self.could_be_one_copy())),
            // What a system does not answer over such links, it does not answer with an old value either.
            Err(PlaceError::Unanswered) => Ok((0, 0, true)),
            Err(other) => Err(other),
        }
    }

    /// Everybody reads again and again while writes are under way that one node hears of late. Returns whether a single copy could have
    /// answered so.
    pub(super) async fn read_during_a_write(mut self, slow: NodeId, late: SimDuration) -> Result<bool, PlaceError> {
        self.slow_down(self.others(slow), &[slow], late);
        let keys = self.next_keys();
        let beside = NodeId(slow.0 % self.nodes + 1);
        self.write_all(&keys, beside);
        for _ in 0..ROUNDS {
            if has_ended(&self.cluster, self.writer()) {
                break;
            }
            self.read_all(&keys, self.readers()).await?;
            self.run(SimDuration(late.0 / 8)).await?;
        }
        self.wait().await?;
        Ok(self.could_be_one_copy())
    }

    /// Some nodes take writes, and what they send to the others about them is lost. Then people read there, and after that everywhere.
    /// Returns whether a single copy could have answered so.
    pub(super) async fn read_after_breaking_off(
        mut self,
        at: &[NodeId],
        late: SimDuration,
    ) -> Result<bool, PlaceError> {
        let others: Vec<NodeId> = self.nodes().filter(|node| !at.contains(node)).collect();
        // These nodes are also heard late from now on. Otherwise a repair could outrun the next reader.
        for node in at {
            self.slow_down(vec![*node], &self.others(*node), late);
        }
        let keys = self.next_keys();
        for node in at {
            self.write_all(&keys, *node);
        }
        let until = self.cluster.now().time + PATIENCE;
        let shows = |cluster: &Cluster, node: &NodeId| keys.iter().any(|key| shows_any(cluster, *node, *key));
        self.run_while(until, |cluster| !at.iter().all(|node| shows(cluster, node))).await?;
        // The others' answers to questions about the keys vary by a little.
        self.run(SimDuration(late.0 / 2)).await?;
        let wires: Vec<Wire> =
            at.iter().flat_map(|from| self.others(*from).into_iter().map(|to| Wire::one_way(*from, to))).collect();
        self.order(&Command::CutMany(wires.clone()));
        self.order(&Command::HealMany(wires));
        self.read_all(&keys, at.iter().map(|node| beside(*node)).collect()).await?;
        self.read_all(&keys, others.iter().map(|node| beside(*node)).collect()).await?;
        Ok(self.could_be_one_copy())
    }

    /// Two nodes take writes of a key in turn, and the clock of the second is behind. Returns whether a single copy could have answered
    /// what people read then.
    pub(super) async fn write_in_turn(mut self) -> Result<bool, PlaceError> {
        for node in self.nodes() {
            self.order(&Command::StepWall { node, by_us: -1_000_000 * i64::from(node.0) });
        }
        let keys = self.next_keys();
        for turn in 0..2 {
            for key in keys.iter().copied() {
                let node = NodeId((key + turn) as u8 % self.nodes + 1);
                // For half of the keys, the second number is the smaller one.
                let number = number_of(key) + (key + turn) as i64 % 2 * APART;
                self.ask(self.writer(), Some(node), key, (self.change)(number));
            }
            self.wait().await?;
        }
        self.read_all(&keys, self.readers()).await?;
        Ok(self.could_be_one_copy())
    }

    pub(super) fn could_be_one_copy(&self) -> bool {
        self.cluster.verdict(Consistency::Linearizable).is_satisfied()
    }

    /// Finds a change that the system's keys accept. On the way, each client finds out who takes writes.
    async fn find_change(&mut self) -> Result<(), PlaceError> {
        let is_of_another_kind = |it: &Recorded| {
            let refusal = |end: &Outcome| matches!(end, Outcome::Failed(Refusal::Unsupported | Refusal::WrongType));
            it.end.as_ref().is_some_and(|(_, end)| refusal(end))
        };
        for change in CHANGES {
            let (before, key) = (self.cluster.history().operations().len(), self.used);
            self.used += 1;
            for client in self.readers() {
                self.ask(client, None, key, change(number_of(key)));
            }
            self.wait().await?;
            if !self.cluster.history().operations()[before..].iter().any(is_of_another_kind) {
                self.change = change;
                return Ok(());
            }
        }
        Err(PlaceError::NoWrites)
    }

    async fn settle(&mut self) -> Result<(), PlaceError> {
        self.run(SETTLES).await
    }

    async fn run(&mut self, length: SimDuration) -> Result<(), PlaceError> {
        let until = self.cluster.now().time + length;
        self.run_while(until, |_| true).await
    }

    async fn run_while(&mut self, until: SimTime, wanted: impl Fn(&Cluster) -> bool) -> Result<(), PlaceError> {
        while wanted(&self.cluster) && self.cluster.step_until(until) {
            self.events += 1;
            if self.events.is_multiple_of(EVENTS) && !(self.goes_on)().await {
                return Err(PlaceError::Stopped);
            }
        }
        if wanted(&self.cluster) {
            self.cluster.advance(until);
        }
        Ok(())
    }

    /// Runs until every request has ended, but not longer than a client is patient.
    async fn wait(&mut self) -> Result<(), PlaceError> {
        self.wait_for(&(0..=self.nodes).map(ClientId).collect::<Vec<_>>()).await
    }

    async fn wait_for(&mut self, clients: &[ClientId]) -> Result<(), PlaceError> {
        let until = self.cluster.now().time + PATIENCE;
        self.run_while(until, |cluster| !clients.iter().all(|client| has_ended(cluster, *client))).await
    }

    /// The nodes of the cluster.
    fn nodes(&self) -> impl Iterator<Item = NodeId> + use<G> {
        (1..=self.nodes).map(NodeId)
    }

    fn others(&self, of: NodeId) -> Vec<NodeId> {
        self.nodes().filter(|node| *node != of).collect()
    }

    /// The clients beside the nodes.
    fn readers(&self) -> Vec<ClientId> {
        self.nodes().map(beside).collect()
    }

    /// The client that is as near to all nodes.
    fn writer(&self) -> ClientId {
        ClientId(self.nodes)
    }

    fn next_keys(&mut self) -> Vec<usize> {
        self.used += KEYS;
        (self.used - KEYS..self.used).collect()
    }

    fn ask(&mut self, client: ClientId, contact: Option<NodeId>, key: usize, update: Update) {
        let operation = Operation { key: name(key), update };
        self.order(&Command::Invoke { client, operation, contact });
    }

    /// Changes all keys at a node.
    fn write_all(&mut self, keys: &[usize], at: NodeId) {
        for key in keys.iter().copied() {
            let change = (self.change)(number_of(key) + i64::from(at.0) * APART);
            self.ask(self.writer(), Some(at), key, change);
        }
    }

    /// Lets clients read all keys at once, and waits for the answers.
    async fn read_all(&mut self, keys: &[usize], clients: Vec<ClientId>) -> Result<(), PlaceError> {
        for client in clients.iter().copied() {
            for key in keys.iter().copied() {
                self.ask(client, None, key, Update::Read);
            }
        }
        self.wait_for(&clients).await
    }

    fn order(&mut self, command: &Command) {
        let done = self.cluster.apply(command);
        debug_assert!(done.is_ok(), "it names what exists");
    }

    /// Makes messages from some nodes to others take long.
    fn slow_down(&mut self, from: Vec<NodeId>, to: &[NodeId], delay: SimDuration) {
        let patch = LinkPatch { delay: Some(Distribution::Constant(delay)), ..LinkPatch::default() };
        for from in from {
            for to in to.iter().filter(|to| **to != from) {
                self.order(&Command::SetLink { wire: Wire::one_way(from, *to), patch: patch.clone() });
            }
        }
    }
}

/// The client that stands beside a node.
fn beside(node: NodeId) -> ClientId {
    ClientId(node.0 - 1)
}

fn has_ended(cluster: &Cluster, client: ClientId) -> bool {
    let all = cluster.tally(Some(client));
    all.ok + all.failed + all.unknown == all.invoked
}

fn name(key: usize) -> Key {
    format!("place-{key}").as_str().into()
}

/// What a key is changed by, or a multiple of [`APART`] more.
fn number_of(key: usize) -> i64 {
    key as i64 + 1
}

/// More than there are keys, so that each change of a key can be told from the others.
const APART: i64 = 10_000;

/// Makes an update from a number.
type Change = fn(i64) -> Update;

/// The changes that are tried: of a register, of a set and of a counter.
const CHANGES: [Change; 3] =
    [|number| Update::Write(Value::Int(number)), |number| Update::Include(Element::Int(number)), Update::Add];

/// Whether a value that was read from a key shows a change of it.
fn has_change(value: &Value, key: &Key) -> bool {
    let is_own = |number: i64| name((number % APART - 1) as usize) == *key;
    match value {
        Value::Int(number) => is_own(*number),
        Value::List(all) => all.iter().any(|element| matches!(element, Element::Int(number) if is_own(*number))),
        Value::Text(_) | Value::Bytes(_) => false,
    }
}

/// Whether a node would return a change of a key.
fn shows_any(cluster: &Cluster, node: NodeId, key: usize) -> bool {
    cluster.values(node, &name(key)).is_some_and(|values| values.iter().any(|value| has_change(value, &name(key))))
}
