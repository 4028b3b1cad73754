//! A scenario: everything that a run needs except its seed and the user's commands. Only the field `system` depends on the
//! protocol. Authors write TOML; this is the compiled form, which the page fetches.

use netsplit_sim::base::{NodeSet, SimTime, sort_by_key};
use netsplit_sim::protocol::Edit;
use netsplit_sim::sim::fault_plan::{Baseline, FaultPlan};
use netsplit_sim::sim::{CommandError, Extra, WorldConfig};
use serde::{Deserialize, Serialize};

use super::claim::Claim;
use super::stores::Stores;
use super::story::Story;
use super::system::System;
use super::under_load::UnderLoad;

/// The version of the format of compiled scenarios. Older versions must stay readable forever.
pub const SCENARIO_FORMAT: u32 = 1;

/// The complete setup of a simulation: protocol, cluster, clients, faults, assertions about the run, and narration.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scenario {
    /// The format version: [`SCENARIO_FORMAT`].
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
    #[serde(default)]
    pub stores: Option<Stores>,
    /// The narration shown with the run. It has no effect on the simulation.
    #[serde(default)]
    pub story: Story,
    /// What each client adds, in order, if the workloads share one counter. They then alternate between adding and
    /// reading, whatever their mix, and a client without an amount only reads.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub counter: Option<Vec<u32>>,
    /// The timed actions that aren't commands, such as holding a link. They apply to every store.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub extras: Vec<(SimTime, Extra)>,
    /// A run under load, which a session starts in place of the cluster that the other fields describe.
    #[serde(skip)]
    pub load: Option<UnderLoad>,
}

/// Why a compiled scenario cannot run.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ScenarioError {
    /// Written by a newer program.
    #[error("the scenario uses format {found}, but this version only supports formats up to {SCENARIO_FORMAT}")]
    Format {
        /// The version of its format.
        found: u32,
    },
    /// There are too few or too many nodes.
    #[error("a cluster must have 1 to {max} nodes, not {found}", max = Scenario::NODES_MAX)]
    Nodes { found: u8 },
    /// There are too many clients.
    #[error("a run can have at most {max} clients, not {found}", max = Scenario::CLIENTS_MAX)]
    Clients { found: usize },
    /// The run is too long.
    #[error("a run can last at most {max}, not {found}", max = Scenario::UNTIL_MAX)]
    Until { found: SimTime },
    /// A timed command is invalid: for example, it names a node that does not exist at that time.
    #[error("the command at {at}: {error}")]
    Command {
        at: SimTime,
        /// Why it is invalid.
        error: CommandError,
    },
    /// An exception for a link is invalid.
    #[error("a link override: {error}")]
    LinkRule {
        /// Why it is invalid.
        error: CommandError,
    },
    /// A setting of the protocol makes no sense, or would make a run stall.
    #[error("system.{system}.{key}: {problem}")]
    Setting {
        /// The protocol's name in files.
        system: &'static str,
        key: &'static str,
        problem: &'static str,
    },
    /// A value would make a run stall or overflow.
    #[error("{field}: {problem}")]
    Value {
        /// The path of the value in the file.
        field: &'static str,
        problem: &'static str,
    },
    /// This program has no such protocol family.
    #[error("this version of Netsplit has no protocol `{name}`")]
    Family { name: String },
    /// A setting that the family doesn't have, or a value that it doesn't allow.
    #[error("system.{system}.{key}: this version of Netsplit has no such setting, or doesn't allow its value")]
    FamilySetting { system: &'static str, key: String },
    /// Its run under load is invalid, for this reason.
    #[error("{0}")]
    UnderLoad(String),
}

impl Scenario {
    /// If it ends by leaving its links to hold their messages, the time at which its last ones have been sent. Nothing more
    /// happens then until the user delivers one.
    #[must_use]
    pub fn waits_for_user_at(&self) -> Option<SimTime> {
        let mut timed = self.extras.iter().filter(|(_, extra)| !matches!(extra, Extra::StartLate(_)));
        let (Some((held_at, Extra::HoldAll(true))), None) = (timed.next(), timed.next()) else { return None };
        let last = self.world.schedule.iter().map(|(time, _)| *time).fold(*held_at, SimTime::max);
        Some(last + super::hands::HANDLING_TIME)
    }

    /// The nodes that don't start with the others.
    #[must_use]
    pub fn late_nodes(&self) -> NodeSet {
        self.extras
            .iter()
            .filter_map(|(_, it)| if let Extra::StartLate(node) = it { Some(*node) } else { None })
            .collect()
    }

    /// What it draws in its space-time diagram.
    pub(super) fn edits(&self) -> impl Iterator<Item = &Edit> {
        self.extras.iter().filter_map(|(_, extra)| if let Extra::Draw(edit) = extra { Some(edit) } else { None })
    }

    /// The most nodes that a scenario may start with.
    pub const NODES_MAX: u8 = 9;
    /// The maximum number of clients in a scenario.
    pub const CLIENTS_MAX: usize = 32;
    /// The latest simulated time at which a scenario may end.
    pub const UNTIL_MAX: SimTime = SimTime::from_secs(24 * 3_600);

    /// The world for a run with this seed: timed commands and random faults are merged into one schedule.
    #[must_use]
    pub fn world_config(&self, seed: u32) -> WorldConfig {
        let mut world = self.world.clone();
        if let Some(plan) = &self.faults {
            let normal =
                Baseline { nodes: world.nodes, link: world.network.between_nodes.clone(), sync: world.disk.sync };
            world.schedule.extend(plan.commands(seed, &normal));
            sort_by_key(&mut world.schedule, |(time, _)| *time);
        }
        world
    }
}
