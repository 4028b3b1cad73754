//! Protocol families that are added from above. The engine knows them by name, and finds their code in a registry.

mod config;
mod replicated_log;
mod table;

use std::any::Any;
use std::fmt;
use std::sync::{PoisonError, RwLock};

use netsplit_check::{InvariantInfo, MonitorReport};
use netsplit_protocols::{Invariants, MonitorState};
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::Protocol;
use netsplit_sim::sim::{World, WorldConfig};

use super::{Configures, Scenario, System};
use crate::session::{AnyWorld, Simulated, start_as};

pub use config::{FamilyConfig, SettingValue};
pub use replicated_log::{Election, ReadFreshness, ReplicatedLog};
pub(super) use table::SettingsTable;
use table::TableOf;

/// What the engine needs of a family's node, besides its protocol.
pub trait FamilyNode: Protocol<Config: Configures> {
    /// What its monitor checks.
    const INVARIANTS: &'static [InvariantInfo];

    /// The numbers that scenarios and lessons can make claims about, each with its name in files and its meaning.
    const MEASURES: &'static [(&'static str, &'static str)] = &[];

    /// The predictions about those measures that a walkthrough can ask.
    const QUESTIONS: &'static [MeasureQuestion] = &[];

    /// Whether a key can only be set once, by a compare-and-set that expects no value. The page calls that proposing.
    const IS_WRITE_ONCE: bool = false;

    /// The key of a setting with which [`Self::playground_config`] makes n1 the first leader, against the protocol's own rule.
    const FIRST_LEADER_SETTING: Option<&'static str> = None;

    /// Describes it if it is a store whose leader replicates a log. The playground can then replay any run on it, and the search
    /// for failures follows its writes.
    fn replicated_log(_: &Self::Config) -> Option<ReplicatedLog> {
        None
    }

    /// The settings with which the playground replays a run on it.
    fn playground_config() -> Self::Config {
        Self::Config::default()
    }

    /// The nodes to which clients can send writes. By default, any node serves or redirects them.
    fn contact_nodes(_: &Self::Config, members: NodeSet) -> NodeSet {
        members
    }

    /// What its monitor remembers between events.
    type Monitor: MonitorState + Default;

    /// Checks the invariants after an event. It sees every state of a run, in order.
    fn check(monitor: &mut Self::Monitor, world: &World<Self>, report: &mut MonitorReport<'_>);

    /// The current value of one of the [`Self::MEASURES`], at a node or in the whole cluster.
    fn measure(_world: &World<Self>, _name: &str, _node: Option<NodeId>) -> Option<u64> {
        None
    }

    /// Why it can't run a scenario whose settings are valid: the path of a value in the file, and the problem.
    fn scenario_problem(_: &Scenario) -> Option<(&'static str, &'static str)> {
        None
    }
}

impl<P: FamilyNode> Simulated for P {
    fn check_invariants(world: &World<Self>, invariants: &mut Invariants) {
        invariants.check_later(world, P::check);
    }

    fn measure(world: &World<Self>, name: &str, node: Option<NodeId>) -> Option<u64> {
        <P as FamilyNode>::measure(world, name, node)
    }
}

/// What a crate above this one needs of a family, such as its pictures. Each crate has a type of its own for that.
pub type Part = &'static (dyn Any + Sync);

/// A protocol family, without its types.
pub struct Family {
    /// Its name in files and links.
    pub name: &'static str,
    pub invariants: &'static [InvariantInfo],
    pub measures: &'static [(&'static str, &'static str)],
    pub questions: &'static [MeasureQuestion],
    pub(crate) is_write_once: bool,
    /// Whether its runs are space-time diagrams.
    pub is_drawn: bool,
    /// See [`FamilyNode::FIRST_LEADER_SETTING`].
    pub first_leader_setting: Option<&'static str>,
    pub(super) replicated_log: fn(&FamilyConfig) -> Option<ReplicatedLog>,
    pub(super) contact_nodes: fn(&FamilyConfig, NodeSet) -> NodeSet,
    playground_config: fn(&str) -> FamilyConfig,
    pub(super) settings: &'static dyn SettingsTable,
    pub(crate) start: fn(&Scenario, u32) -> Box<dyn AnyWorld>,
    pub(super) scenario_problem: fn(&Scenario) -> Option<(&'static str, &'static str)>,
    parts: &'static [Part],
}

/// A prediction about one of a family's measures, which the author of a walkthrough can ask.
#[derive(Clone, Copy, Debug)]
pub struct MeasureQuestion {
    pub measure: &'static str,
    /// The question. If it contains `{node}`, it can be asked about each node.
    pub text: &'static str,
    /// A value as an answer. `None` if the measure can't have it, or it would be ambiguous.
    pub answer: fn(&Scenario, u64) -> Option<String>,
    /// Likely wrong values, given the right one. They are offered before the other values on the stage.
    pub mistakes: fn(&Scenario, u64) -> Vec<u64>,
}

impl MeasureQuestion {
    /// A question whose answer is a plain number.
    #[must_use]
    pub const fn number(measure: &'static str, text: &'static str) -> Self {
        Self { measure, text, answer: |_, value| Some(value.to_string()), mistakes: |_, _| Vec::new() }
    }
}

static INSTALLED: RwLock<Vec<&'static Family>> = RwLock::new(Vec::new());

impl Family {
    /// Describes the family whose node is `P`.
    #[must_use]
    pub const fn of<P: FamilyNode>(name: &'static str, parts: &'static [Part]) -> Self
    where
        World<P>: AnyWorld,
    {
        Self {
            name,
            invariants: P::INVARIANTS,
            measures: P::MEASURES,
            questions: P::QUESTIONS,
            is_write_once: P::IS_WRITE_ONCE,
            is_drawn: P::IS_DRAWN,
            first_leader_setting: P::FIRST_LEADER_SETTING,
            replicated_log: |config| P::replicated_log(&config.typed()),
            contact_nodes: |config, members| P::contact_nodes(&config.typed(), members),
            playground_config: |name| FamilyConfig::new(name, &P::playground_config()),
            settings: &TableOf::<P::Config>::NEW,
            start: start_as::<P>,
            scenario_problem: |scenario| P::scenario_problem(scenario).or_else(|| diagram_problem::<P>(scenario)),
            parts,
        }
    }

    /// Makes it available to files, links and the page. Installing it again does nothing.
    pub fn install(&'static self) {
        let mut installed = INSTALLED.write().unwrap_or_else(PoisonError::into_inner);
        if let Err(place) = installed.binary_search_by_key(&self.name, |other| other.name) {
            installed.insert(place, self);
        }
    }

    /// The installed families, in the order of their names.
    #[must_use]
    pub fn installed() -> Vec<&'static Self> {
        INSTALLED.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// The installed family with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<&'static Self> {
        INSTALLED.read().unwrap_or_else(PoisonError::into_inner).iter().copied().find(|family| family.name == name)
    }

    /// See [`FamilyNode::playground_config`].
    #[must_use]
    pub fn playground_system(&self) -> System {
        System::Other((self.playground_config)(self.name))
    }

    /// Its part of type `T`.
    ///
    /// # Panics
    /// When it was described without one.
    #[must_use]
    pub fn part<T: Any>(&self) -> &'static T {
        let mut parts = self.parts.iter().filter_map(|part| (*part as &'static dyn Any).downcast_ref());
        parts.next().expect("a family has a part for every crate in the program")
    }
}

/// What keeps a scenario from being drawn, if `P`'s runs are space-time diagrams.
fn diagram_problem<P: FamilyNode>(scenario: &Scenario) -> Option<(&'static str, &'static str)> {
    if !P::IS_DRAWN {
        return None;
    }
    if !(2..=Scenario::NODES_MAX).contains(&scenario.world.nodes) {
        return Some(("cluster.nodes", "a space-time diagram has 2 to 9 nodes"));
    }
    let empty = WorldConfig { nodes: scenario.world.nodes, ..WorldConfig::default() };
    let mut world = World::<P>::new(&empty, &P::Config::of(&scenario.system)?, 0);
    scenario.edits().find_map(|edit| {
        let is_late = edit.latest_time().is_some_and(|time| time > scenario.until);
        let problem = world.draw(edit).err().or(is_late.then_some("names a time after `until`"))?;
        Some(("diagram", problem))
    })
}

impl fmt::Debug for Family {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name)
    }
}
