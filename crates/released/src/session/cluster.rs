//! A world of one of the five released protocols.

use std::any::Any;

use netsplit_check::{Consistency, Facts, History, Verdict};
use netsplit_protocols::Invariants;
use netsplit_protocols::backup::node::Backup;
use netsplit_protocols::clocked::node::Clocked;
use netsplit_protocols::leaderless::node::Leaderless;
use netsplit_protocols::raft::node::Raft;
use netsplit_protocols::redlock::node::Redlock;
use netsplit_session as engine;
use netsplit_session::session::{AnyWorld, CheckpointLimit, Run, SessionOptions};
use netsplit_sim::base::{ClientId, Endpoint, Moment, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{Key, Observation, Protocol, Value};
use netsplit_sim::sim::{
    Action, ActionError, Command, CommandError, Counters, Halt, MemoryLimit, NodeStatus, Outcome, Tally, World,
    WorldConfig,
};

use crate::frozen::Frozen;
use crate::lesson::Scenario;
use crate::session::Difference;

/// A world of some protocol.
#[derive(Clone, Debug)]
pub enum Cluster {
    /// `raft`.
    Raft(World<Raft>),
    /// `leaderless`.
    Leaderless(World<Leaderless>),
    /// `backup`.
    Backup(World<Backup>),
    /// `redlock`.
    Redlock(World<Redlock>),
    /// `clocked`.
    Clocked(World<Clocked>),
}

/// Evaluates one expression on a cluster's world, whatever its protocol.
macro_rules! with_world {
    ($cluster:expr, $world:ident => $call:expr) => {
        match $cluster {
            Cluster::Raft($world) => $call,
            Cluster::Leaderless($world) => $call,
            Cluster::Backup($world) => $call,
            Cluster::Redlock($world) => $call,
            Cluster::Clocked($world) => $call,
        }
    };
}

impl Cluster {
    /// The world of a scenario's run with a seed, before its first event.
    #[must_use]
    pub fn new(scenario: &Scenario, seed: u32) -> Self {
        Self::from_world(engine::session::start_world(&scenario.up(), seed))
    }

    pub(crate) fn from_world(world: Box<dyn AnyWorld>) -> Self {
        let world: Box<dyn Any> = world;
        let cluster = world
            .downcast()
            .map(|world| Self::Raft(*world))
            .or_else(|world| world.downcast().map(|world| Self::Leaderless(*world)))
            .or_else(|world| world.downcast().map(|world| Self::Backup(*world)))
            .or_else(|world| world.downcast().map(|world| Self::Redlock(*world)))
            .or_else(|world| world.downcast().map(|world| Self::Clocked(*world)));
        cluster.expect("a released scenario runs a released protocol")
    }

    /// The options with which the engine's session runs a `Cluster`, so that it can lend one without copying.
    pub(crate) fn session_options() -> SessionOptions {
        let start = |scenario: &engine::lesson::Scenario, seed| -> Box<dyn Run> {
            Box::new(ClusterRun(Self::from_world(engine::session::start_world(scenario, seed))))
        };
        SessionOptions { start, ..SessionOptions::default() }
    }

    /// The cluster of a session that was started with `session_options`.
    pub(crate) fn of_session(run: &dyn Run) -> &Self {
        &(run as &dyn Any).downcast_ref::<ClusterRun>().expect("a released session runs a released cluster").0
    }

    fn any_world(&self) -> &dyn AnyWorld {
        with_world!(self, world => world)
    }
}

impl Cluster {
    /// The simulated world with its concrete type, if the protocol is Raft.
    #[must_use]
    pub fn as_raft(&self) -> Option<&World<Raft>> {
        match self {
            Self::Raft(world) => Some(world),
            _ => None,
        }
    }

    /// The simulated world with its concrete type, if the protocol is leaderless replication.
    #[must_use]
    pub fn as_leaderless(&self) -> Option<&World<Leaderless>> {
        match self {
            Self::Leaderless(world) => Some(world),
            _ => None,
        }
    }

    /// The current moment of the run.
    #[must_use]
    pub fn now(&self) -> Moment {
        with_world!(self, world => world.now())
    }

    /// The running hash of the trace.
    #[must_use]
    pub fn trace_hash(&self) -> u64 {
        with_world!(self, world => world.trace().hash())
    }

    /// The history of the clients' operations and their outcomes.
    #[must_use]
    pub fn history(&self) -> History {
        self.any_world().history()
    }

    /// Whether a client is paused.
    #[must_use]
    pub fn is_asleep(&self, client: ClientId) -> bool {
        self.any_world().is_asleep(client)
    }

    /// How many records the trace has.
    #[must_use]
    pub fn records(&self) -> u64 {
        with_world!(self, world => world.trace().len())
    }

    /// The size of the trace in bytes.
    #[must_use]
    pub fn trace_bytes(&self) -> u64 {
        with_world!(self, world => world.trace().bytes())
    }

    /// The configuration of the world.
    #[must_use]
    pub fn config(&self) -> &WorldConfig {
        with_world!(self, world => world.config())
    }

    /// The simulation's running totals so far, such as the number of operations invoked.
    #[must_use]
    pub fn counters(&self) -> &Counters {
        with_world!(self, world => world.counters())
    }

    /// Why the run has halted, if it has.
    #[must_use]
    pub fn halted(&self) -> Option<Halt> {
        with_world!(self, world => world.halted())
    }

    /// Processes the next event if it is due by a time. Returns whether it was.
    pub fn step_until(&mut self, until: SimTime) -> bool {
        with_world!(self, world => world.step_until(until))
    }

    /// Processes all events up to a time, including those at that time.
    pub fn advance(&mut self, until: SimTime) {
        with_world!(self, world => world.advance(until));
    }

    /// Advances to a later moment.
    pub fn advance_to(&mut self, moment: Moment) {
        with_world!(self, world => world.advance_to(moment));
    }

    /// Carries out a command now.
    ///
    /// # Errors
    /// When the command names something that does not exist. Nothing has changed then.
    pub fn apply(&mut self, command: &Command) -> Result<(), CommandError> {
        with_world!(self, world => world.apply(command))
    }

    /// When the next event is due.
    pub fn next_event_at(&mut self) -> Option<SimTime> {
        with_world!(self, world => world.next_event_at())
    }

    /// Runs the protocol's invariant monitors on the state after an event.
    pub fn check_invariants(&self, invariants: &mut Invariants) {
        with_world!(self, world => invariants.check(world))
    }
}

/// A visitor that is generic over the protocol, so that it can inspect the simulated world inside any `Cluster`.
pub trait Visit {
    /// What the visitor returns.
    type Out;

    /// Inspects the simulated world, whichever protocol it runs.
    fn visit<P: Protocol>(self, world: &World<P>) -> Self::Out;
}

impl Cluster {
    /// Applies a visitor to the world.
    pub fn visit<V: Visit>(&self, visitor: V) -> V::Out {
        with_world!(self, world => visitor.visit(world))
    }

    /// The first record in which this run differs from another; the end of the shorter trace is a difference too. Runs of two
    /// protocols differ from the first record on.
    #[must_use]
    pub fn first_difference(&self, other: &Self) -> Option<Difference> {
        self.any_world().first_difference(other.any_world())
    }
}

impl Facts for Cluster {
    fn nodes(&self) -> Vec<NodeId> {
        with_world!(self, world => Facts::nodes(world))
    }

    fn status(&self, node: NodeId) -> Option<NodeStatus> {
        with_world!(self, world => world.status(node))
    }

    fn observation(&self, node: NodeId) -> Option<Observation> {
        with_world!(self, world => world.observation(node))
    }

    fn values(&self, node: NodeId, key: &Key) -> Option<Vec<Value>> {
        with_world!(self, world => Facts::values(world, node, key))
    }

    fn hints(&self, node: NodeId) -> Option<u64> {
        with_world!(self, world => Facts::hints(world, node))
    }

    fn tally(&self, client: Option<ClientId>) -> Tally {
        with_world!(self, world => world.tally(client))
    }

    fn believers(&self) -> Vec<ClientId> {
        with_world!(self, world => world.believers())
    }

    fn last_outcome(&self, client: ClientId) -> Option<&Outcome> {
        with_world!(self, world => world.last_outcome(client))
    }

    fn verdict(&self, consistency: Consistency) -> Verdict {
        with_world!(self, world => world.verdict(consistency))
    }

    fn satisfies(&self, consistency: Consistency) -> Option<bool> {
        with_world!(self, world => world.satisfies(consistency))
    }

    fn stale_reads(&self) -> u64 {
        with_world!(self, world => world.stale_reads())
    }

    fn bytes_sent(&self) -> u64 {
        with_world!(self, world => world.bytes_sent())
    }

    fn last_read(&self, client: ClientId) -> Option<&[Value]> {
        with_world!(self, world => world.last_read(client))
    }

    fn last_took(&self, client: ClientId) -> Option<SimDuration> {
        with_world!(self, world => world.last_took(client))
    }

    fn passes(&self, from: Endpoint, to: Endpoint) -> bool {
        with_world!(self, world => world.passes(from, to))
    }

    fn holds(&self, node: NodeId, key: &Key, value: &Value) -> bool {
        with_world!(self, world => Facts::holds(world, node, key, value))
    }

    fn operation(&self, client: ClientId, nth: u32) -> Option<Option<Outcome>> {
        with_world!(self, world => world.operation(client, nth))
    }
}

/// A cluster as the engine's session runs it. `Cluster` doesn't implement `Run` itself, since that would export the trait.
#[derive(Clone)]
struct ClusterRun(Cluster);

impl Run for ClusterRun {
    fn boxed_clone(&self) -> Box<dyn Run> {
        Box::new(self.clone())
    }

    fn now(&self) -> Moment {
        self.0.now()
    }

    fn next_event_at(&mut self) -> Option<SimTime> {
        self.0.next_event_at()
    }

    fn step_until(&mut self, until: SimTime) -> bool {
        self.0.step_until(until)
    }

    fn advance(&mut self, until: SimTime) {
        self.0.advance(until);
    }

    fn advance_to(&mut self, moment: Moment) {
        self.0.advance_to(moment);
    }

    fn apply(&mut self, action: &Action) -> Result<(), ActionError> {
        with_world!(&mut self.0, world => world.apply_action(action))
    }

    fn trace_hash(&self) -> u64 {
        self.0.trace_hash()
    }

    fn halted(&self) -> Option<Halt> {
        self.0.halted()
    }

    fn limit_memory(&mut self, limit: MemoryLimit) {
        with_world!(&mut self.0, world => world.limit_memory(limit));
    }

    fn halt_reason(&self) -> Option<String> {
        self.0.any_world().halt_reason()
    }

    fn checkpoint_limit(&self) -> CheckpointLimit {
        self.0.any_world().checkpoint_limit()
    }

    fn world(&self) -> Option<&dyn AnyWorld> {
        Some(self.0.any_world())
    }
}
