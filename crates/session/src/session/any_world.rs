//! A world of any protocol, behind one interface.

mod of_protocol;

use std::any::Any;
use std::fmt;

use netsplit_check::{Facts, History};
use netsplit_protocols::raft::node::Raft;
use netsplit_protocols::{Invariants, families};
use netsplit_sim::base::deferred::Deferred;
use netsplit_sim::base::{ClientId, Endpoint, NodeId, RecordId, SimTime};
use netsplit_sim::deferred;
use netsplit_sim::protocol::{Protocol, TimerKind};
use netsplit_sim::sim::{ClientView, Counters, Footprint, Link, MemoryLimit, Record, Schedule, World, WorldConfig};

use super::{Difference, Run};
use crate::lesson::{Configures, Scenario, System};

pub use of_protocol::Simulated;

/// A simulated cluster, without the type of its protocol.
pub trait AnyWorld: Run + Facts {
    /// A copy, which shares whatever doesn't change.
    fn clone_world(&self) -> Box<dyn AnyWorld>;

    /// The nodes, network, disks and clients that the run began with.
    fn config(&self) -> &WorldConfig;

    /// The running totals so far, such as the number of operations invoked.
    fn counters(&self) -> &Counters;

    /// Each client with its current state.
    fn clients(&self) -> Vec<(ClientId, ClientView<'_>)>;

    /// Each directed link, after its sender and its receiver.
    fn links(&self) -> Vec<(Endpoint, Endpoint, &Link)>;

    /// The messages in flight, in no particular order.
    fn flights(&self) -> Vec<AnyFlight>;

    /// The directed links that hold their messages.
    fn held_links(&self) -> &[(Endpoint, Endpoint)];

    /// The messages that they hold, oldest first.
    fn held_messages(&self) -> Vec<AnyFlight>;

    /// Whether a node has a timer of this kind running.
    fn has_timer(&self, node: NodeId, kind: TimerKind) -> bool;

    /// Whether a node has ever run. One that starts late is down until then.
    fn has_started(&self, node: NodeId) -> bool;

    /// What has been drawn, if the run is a space-time diagram.
    fn drawn(&self) -> Option<&Schedule>;

    /// One of its family's measures, at a node or in the whole cluster.
    fn measure(&self, name: &str, node: Option<NodeId>) -> Option<u64>;

    /// The records of the trace from `first` on.
    fn records_from(&self, first: RecordId) -> Box<dyn Iterator<Item = AnyRecord> + '_>;

    /// Every record of the trace, with its messages and notes. The page has no use for it, and stays smaller without it.
    #[cfg(not(target_arch = "wasm32"))]
    fn records_as_json(&self) -> Box<dyn Iterator<Item = serde_json::Result<JsonRecord>> + '_>;

    /// How many records the trace has.
    fn record_count(&self) -> u64;

    /// The size of the trace in bytes.
    fn trace_bytes(&self) -> u64;

    /// The first record in which this run differs from another; the end of the shorter trace is a difference too. Runs of two
    /// protocols differ from the first record on.
    fn first_difference(&self, other: &dyn AnyWorld) -> Option<Difference>;

    /// Runs the protocol's invariant monitors on the state after an event.
    fn check_invariants(&self, invariants: &mut Invariants);

    /// The estimated memory at which the run halts.
    fn memory_limit(&self) -> MemoryLimit;

    /// The counts from which the run's memory is estimated.
    fn footprint(&self) -> &Footprint;

    /// Whether the run has halted at its memory limit.
    fn is_out_of_memory(&self) -> bool;

    /// How many checkpoints fit into the memory limit, if each also keeps `per_key` bytes for every key.
    fn checkpoints_max(&self, per_key: u64) -> usize;

    /// An estimate of the memory that one checkpoint takes.
    fn checkpoint_bytes(&self) -> u64;
}

/// A trace record without what only its protocol understands: the contents of messages, and the nodes' notes.
pub type AnyRecord = Record<(), ()>;

/// A trace record whose content is JSON.
#[cfg(not(target_arch = "wasm32"))]
#[derive(Clone, Debug)]
pub struct JsonRecord {
    pub id: RecordId,
    /// The record that led to it, if there is one.
    pub cause: Option<RecordId>,
    pub moment: netsplit_sim::base::Moment,
    /// What happened: the name of the kind of record, or an object with that name as its only key.
    pub kind: serde_json::Value,
}

/// A message in flight, without its content.
#[derive(Clone, Copy, Debug)]
pub struct AnyFlight {
    /// The record of its sending or duplication, which identifies it.
    pub message: RecordId,
    pub from: Endpoint,
    pub to: Endpoint,
    pub sent_at: SimTime,
    /// When it arrives, unless it is dropped.
    pub arrives_at: SimTime,
    pub may_duplicate: bool,
}

impl dyn AnyWorld {
    /// The world with its concrete type, if it runs protocol `P`. This is for code about that one protocol.
    #[must_use]
    pub fn downcast<P: Protocol>(&self) -> Option<&World<P>> {
        (self as &dyn Any).downcast_ref()
    }

    /// Every record of the trace.
    pub fn records(&self) -> impl Iterator<Item = AnyRecord> {
        self.records_from(RecordId(0))
    }

    /// The history of the clients' operations and their outcomes.
    #[must_use]
    pub fn history(&self) -> History {
        History::from_trace(self.records())
    }

    /// Whether a client is paused.
    #[must_use]
    pub fn is_asleep(&self, client: ClientId) -> bool {
        self.clients().iter().any(|(id, it)| *id == client && it.is_asleep)
    }
}

impl fmt::Debug for dyn AnyWorld {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        (self as &dyn Run).fmt(f)
    }
}

impl Clone for Box<dyn AnyWorld> {
    fn clone(&self) -> Self {
        self.clone_world()
    }
}

/// The world of a scenario's run with a seed, before its first event.
///
/// # Panics
/// When its family isn't installed, which [`Scenario::problems`] reports.
#[must_use]
pub fn start_world(scenario: &Scenario, seed: u32) -> Box<dyn AnyWorld> {
    match &scenario.system {
        // The page's first screen needs Raft, so that is never deferred.
        System::Raft(_) => start_as::<Raft>(scenario, seed),
        _ => start_any(scenario, seed),
    }
}

/// Starts a scenario that runs protocol `P`.
pub(crate) fn start_as<P: Protocol<Config: Configures>>(scenario: &Scenario, seed: u32) -> Box<dyn AnyWorld>
where
    World<P>: AnyWorld,
{
    let config = P::Config::of(&scenario.system).expect("the scenario runs this protocol");
    let mut world = World::<P>::with_late_nodes(&scenario.world_config(seed), &config, seed, scenario.late_nodes());
    scenario.counter.iter().for_each(|amounts| world.share_counter(amounts));
    world.schedule_extras(&scenario.extras);
    Box::new(world)
}

type StartWorld = fn(&Scenario, u32) -> Box<dyn AnyWorld>;

macro_rules! define_start_any {
    ($($Family:ident $name:literal $module:ident $Config:ident;)+) => {
        /// How each family of the library starts a world.
        struct Starts {
            $($module: Deferred<StartWorld>,)+
        }

        static STARTS: Starts = Starts { $($module: Deferred::unlinked(),)+ };

        fn start_any(scenario: &Scenario, seed: u32) -> Box<dyn AnyWorld> {
            let start: StartWorld = match &scenario.system {
                $(System::$Family(_) => deferred!(STARTS.$module, start_as::<netsplit_protocols::$module::node::$Family>),)+
                System::Other(config) => config.family().expect("its family is installed").start,
            };
            start(scenario, seed)
        }

        /// Links the code that the release page loads later, one part at a time.
        pub mod link_deferred {
            pub use super::of_protocol::link_raft_monitors as raft_monitors;

            $(#[doc = concat!("Links the simulation of the family `", $name, "`.")]
            pub fn $module() {
                super::STARTS.$module.link(super::start_as::<netsplit_protocols::$module::node::$Family>);
            })+
        }
    };
}

families!(define_start_any);
