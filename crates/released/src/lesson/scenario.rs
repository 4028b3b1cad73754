//! A scenario, and the changes that a lesson makes to one.

use netsplit_session as engine;
use netsplit_sim::base::{ClientId, SimDuration, SimTime};
use netsplit_sim::protocol::{Key, Value};
use netsplit_sim::sim::fault_plan::FaultPlan;
use netsplit_sim::sim::{Command, CommandError, NetworkConfig, Workload, WorldConfig};

use crate::frozen::{Frozen, back};
use crate::lesson::{Claim, Predicate, Story, System};

frozen! {
    engine::lesson::Scenario, serde;
    /// The complete setup of a simulation: protocol, cluster, clients, faults, assertions about the run, and narration.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct Scenario {
        /// The format version: `SCENARIO_FORMAT`.
        pub format: u32,
        /// The id in links and file names: lower-case words with hyphens.
        pub id: String,
        /// The name to show.
        pub title: String,
        /// One or two sentences on its subject.
        pub summary: String,
        /// The default seed.
        pub seed: u32,
        /// When a run ends.
        pub until: SimTime,
        /// The protocol that runs, with its settings.
        pub system: System,
        /// The cluster, its network, disks, data, clients and timed commands.
        pub world: WorldConfig,
        /// Random faults, besides the timed commands.
        pub faults: Option<FaultPlan>,
        /// What a run with the scenario's own seed shows.
        pub claims: Vec<Claim>,
        /// The stores, if there are several. The fields above then describe the first one.
        pub stores: Option<Stores>,
        /// The narration shown with the run. It has no effect on the simulation.
        pub story: Story,
    }
}

impl Scenario {
    /// The latest simulated time at which a scenario may end.
    pub const UNTIL_MAX: SimTime = engine::lesson::Scenario::UNTIL_MAX;

    /// The maximum number of clients in a scenario.
    pub const CLIENTS_MAX: usize = engine::lesson::Scenario::CLIENTS_MAX;

    /// The most nodes that a scenario may start with.
    pub const NODES_MAX: u8 = engine::lesson::Scenario::NODES_MAX;

    /// Checks what the types do not, and returns all problems. A scenario without problems can run.
    #[must_use]
    pub fn problems(&self) -> Vec<ScenarioError> {
        back(self.up().problems())
    }

    /// The world for a run with this seed: timed commands and random faults are merged into one schedule.
    #[must_use]
    pub fn world_config(&self, seed: u32) -> WorldConfig {
        self.up().world_config(seed)
    }

    /// Recombines the standalone scenarios of this scenario's two databases (stores) into one: the reverse of
    /// `per_store`.
    #[must_use]
    pub fn with_stores(&self, first: &Self, other: &Self) -> Self {
        back(self.up().with_stores(&first.up(), &other.up()))
    }

    /// This scenario with the nodes, the network and the disks of another, as the stores of one run share them.
    #[must_use]
    pub fn on_nodes_of(&self, other: &Self) -> Self {
        back(self.up().on_nodes_of(&other.up()))
    }

    /// One standalone scenario for each database (store) in this one. With a single store, that is this scenario.
    #[must_use]
    pub fn per_store(&self) -> Vec<Self> {
        back(self.up().per_store())
    }
}

frozen! {
    engine::lesson::ScenarioError, error;
    /// Why a compiled scenario cannot run.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum ScenarioError {
        /// Written by a newer program.
        Format {
            /// The version of its format.
            found: u32,
        },
        /// There are too few or too many nodes.
        Nodes { found: u8 },
        /// There are too many clients.
        Clients { found: usize },
        /// The run is too long.
        Until { found: SimTime },
        /// A timed command is invalid: for example, it names a node that does not exist at that time.
        Command {
            at: SimTime,
            /// Why it is invalid.
            error: CommandError,
        },
        /// An exception for a link is invalid.
        LinkRule {
            /// Why it is invalid.
            error: CommandError,
        },
        /// A setting of the protocol makes no sense, or would make a run stall.
        Setting {
            /// The protocol's name in files.
            system: &'static str,
            key: &'static str,
            problem: &'static str,
        },
        /// A value would make a run stall or overflow.
        Value {
            /// The path of the value in the file.
            field: &'static str,
            problem: &'static str,
        },
    }
}

frozen! {
    engine::lesson::Stores, serde;
    /// The data stores of a scenario that runs several independent databases on the same nodes and network.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct Stores {
        /// The name of the first store, whose system, data, operations and claims are those of the scenario itself.
        pub first: String,
        pub others: Vec<ExtraStore>,
    }
}

impl Stores {
    /// The maximum length of a store's name, in characters.
    pub const NAME_MAX: usize = engine::lesson::Stores::NAME_MAX;

    /// The maximum number of databases (stores) in one scenario: the page shows two side by side.
    pub const MAX: usize = engine::lesson::Stores::MAX;

    /// The names of all stores, starting with the first.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        std::iter::once(&self.first).chain(self.others.iter().map(|store| &store.name)).map(String::as_str)
    }
}

frozen! {
    engine::lesson::ExtraStore, serde;
    /// An additional database in a scenario, which shares the first one's nodes and network but has its own protocol and
    /// data.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct ExtraStore {
        pub name: String,
        /// The protocol that runs, with its settings.
        pub system: System,
        /// What its disks hold before the start.
        pub data: Vec<(Key, Value)>,
        /// The automatic workload of each client in this store, in the order of the clients.
        pub workloads: Vec<Option<Workload>>,
        /// The timed commands: the faults, which all stores share, and the requests to this store.
        pub schedule: Vec<(SimTime, Command)>,
        /// What a run with the scenario's own seed shows of this store.
        pub claims: Vec<Claim>,
    }
}

frozen! {
    engine::lesson::ScenarioChange, serde;
    /// Changes to a scenario's settings. They make a new run with the same workload, seed and commands, replayed to the same time.
    #[derive(Clone, Debug, Default, PartialEq, Eq)]
    pub struct ScenarioChange {
        /// The number of nodes. The new run starts over, without the commands so far.
        pub nodes: Option<u8>,
        /// The complete settings of the protocol: those that the step does not name are as in the lesson's scenario.
        pub system: Option<System>,
        /// The settings of the links.
        pub network: Option<NetworkConfig>,
        /// The data on the disks before the start. The new run starts over here too.
        pub data: Option<Vec<(Key, Value)>>,
        /// The automatic workload of one client.
        pub workload: Option<(ClientId, Workload)>,
    }
}

impl ScenarioChange {
    /// Whether nothing changes.
    #[must_use]
    pub fn is_nothing(&self) -> bool {
        self.up().is_nothing()
    }

    /// Whether the new run starts over, because the commands so far would make no sense in it.
    #[must_use]
    pub fn starts_over(&self) -> bool {
        self.up().starts_over()
    }

    /// Applies the changes to a scenario.
    #[must_use]
    pub fn apply(&self, scenario: &Scenario) -> Scenario {
        back(self.up().apply(&scenario.up()))
    }
}

frozen! {
    engine::lesson::ScriptAction, serde;
    /// One action in a lesson's script: carry out a command, or let simulated time pass.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum ScriptAction {
        /// Carries out a command.
        Do(it: Command),
        /// Lets time pass.
        Wait(it: SimDuration),
        /// Lets time pass until a condition holds, up to a limit.
        Until(it: WaitUntil),
    }
}

frozen! {
    engine::lesson::WaitUntil, serde;
    /// A wait that ends when a condition holds or a time limit is reached.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct WaitUntil {
        /// The condition; without one, the limit alone decides.
        pub holds: Option<Predicate>,
        /// The most time that may pass.
        pub limit: SimDuration,
    }
}
