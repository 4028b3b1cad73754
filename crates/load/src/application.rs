//! An application on top of the shards: users who claim records, add to a count, transfer money, post to a feed or chat,
//! from up to three sites. It uses the same routers, node queues, cache, work queue and coordinator as a load scenario,
//! and its run reports what happened in the terms of the business.

mod cases;
mod fault;
mod report;
mod settings;
mod validate;

use netsplit_protocols::backup::node::{Failover, ReadRouting};
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_protocols::raft::node::{Break, FollowerReads};
use netsplit_session::lesson::{System, region_links, round_trip};
use netsplit_sim::base::{Endpoint, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::Role;
use serde::{Deserialize, Serialize};

pub use cases::{Cases, ChatMessage, Outcome, Seen, TransferOrder, UserRequest, Wait};
pub use fault::Fault;
pub use report::{Frame, Harm, Harms, MigrationPhase, RecordEvent, RecordEventKind, Report, SiteCounts, StaleSources};
pub use settings::{
    AppSetting, AppSettings, ClaimMethod, Counting, Cutover, Delivery, FanOut, HoldExpiry, MessageOrder, Migration,
    OwnReads, Pick, QueueKind, ReadFrom, Regions, WhenEmpty, Workload,
};

use crate::group::router;
use crate::layout::Layout;
use crate::scenario::as_shard;
use crate::settings::Placement;
use crate::{LoadScenario, Settings, Simulation};

/// How long each shard runs after its first election, before the simulation starts. Across an ocean, a new leader needs
/// several round trips before it can serve requests.
const SETTLE: SimDuration = SimDuration::from_secs(1);

/// A data centre with application servers, and perhaps with database nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Site {
    pub name: String,
    /// The id of its region. Without one, all its links have the scenario's `network_delay`.
    pub region: Option<String>,
    /// The region of its users, if they are somewhere else.
    pub users_in: Option<String>,
}

impl Site {
    /// The network round-trip time between a user and the site's servers. Zero unless both have a known region.
    #[must_use]
    pub fn user_round_trip(&self) -> SimDuration {
        let regions = self.users_in.as_ref().zip(self.region.as_ref());
        regions.and_then(|(users, servers)| round_trip(users, servers)).unwrap_or_default()
    }
}

/// Everything that determines the run of an application.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Application {
    pub seed: u32,
    /// When the run ends.
    pub until: SimTime,
    /// The protocol that the shards run. In a migration, that of the new database.
    pub system: System,
    /// What the first shard runs in a migration, if not `system`.
    pub old_system: Option<System>,
    /// The settings that it shares with load scenarios, such as timeouts, retries and service times.
    pub load: Settings,
    /// The settings of the application itself: what its users do, and how it is designed.
    pub settings: AppSettings,
    /// The data centres, of which there are one to three.
    pub sites: Vec<Site>,
    /// The faults and other scheduled events, sorted by time.
    pub faults: Vec<(SimTime, Fault)>,
}

impl Application {
    /// Whether the application migrates from an old database (shard 0) to a new one (shard 1).
    #[must_use]
    pub fn is_migration(&self) -> bool {
        self.settings.migration != Migration::None
    }

    /// How many shards there are: two in a migration, one for each site with `Regions::PerSite`, and otherwise as many
    /// as `load` says.
    #[must_use]
    pub fn shards(&self) -> u32 {
        match self.settings.regions {
            _ if self.is_migration() => 2,
            Regions::PerSite => self.sites.len() as u32,
            Regions::Home | Regions::Spread => self.load.shards,
        }
    }

    /// How many records or accounts there are. With `Pick::Own`, there is one for each user.
    #[must_use]
    pub fn records(&self) -> u32 {
        if self.settings.pick == Pick::Own { self.settings.users } else { self.settings.records }
    }

    /// Whether the records are just the units of a count, so that only their total can be oversold.
    #[must_use]
    pub fn is_fungible(&self) -> bool {
        self.settings.workload == Workload::Claim && self.settings.pick == Pick::Next
    }

    /// Whether the records are divided among the sites, each of which hands out its own share without coordination
    /// (escrow).
    #[must_use]
    pub fn is_escrow(&self) -> bool {
        self.settings.regions == Regions::PerSite && self.settings.pick == Pick::Next && !self.is_migration()
    }

    /// The index of the site at which each node of a shard is.
    #[must_use]
    pub fn node_sites(&self, shard: u32) -> Vec<u8> {
        let site = |node: u32| match self.settings.regions {
            Regions::Home => 0,
            Regions::Spread => node,
            Regions::PerSite => shard,
        };
        (0..self.load.nodes).map(|node| site(node).min(self.sites.len() as u32 - 1) as u8).collect()
    }

    /// The protocol that a shard runs, which can differ from `system` only for the old database of a migration.
    #[must_use]
    pub fn system_of(&self, shard: u32) -> &System {
        self.old_system.as_ref().filter(|_| shard == 0 && self.is_migration()).unwrap_or(&self.system)
    }

    /// Whether the protocol in `system` has a leader, as Raft and primary/backup do.
    #[must_use]
    pub fn has_leaders(&self) -> bool {
        self.system.roles().contains(&Role::Leader)
    }

    /// Whether the store may acknowledge a write that only one node has.
    #[must_use]
    pub fn acknowledges_early(&self) -> bool {
        self.load.nodes == 1 || self.system.capabilities().acknowledges_one_copy()
    }

    /// How long after the primary's death the standby is promoted, so that read replicas never campaign, as with
    /// Patroni's `nofailover` tag. `None` unless there are automatic failover, read replicas and a standby.
    pub(crate) fn standby_promoted_after(&self) -> Option<SimDuration> {
        let System::Backup(config) = &self.system else { return None };
        let has_standby = self.settings.read_replicas > 0 && self.load.nodes >= self.settings.read_replicas + 2;
        // No node votes before its promise to the old primary has expired, and one that lags made that promise later.
        let delay = config.promise_duration() + self.settings.replica_lag;
        (has_standby && config.failover == Failover::Automatic).then_some(delay)
    }

    /// The network round-trip time between the sites with these indexes, or `None` unless both are in a region.
    #[must_use]
    pub fn round_trip(&self, one: usize, other: usize) -> Option<SimDuration> {
        round_trip(self.sites[one].region.as_ref()?, self.sites[other].region.as_ref()?)
    }

    /// The load scenario underneath the application: it has the shards and everything in front of them, but generates
    /// no load of its own.
    pub(crate) fn scenario(&self) -> LoadScenario {
        let settings = Settings {
            rate: 0,
            fan_out: 1,
            keys: self.records(),
            shards: self.shards(),
            placement: Placement::RoundRobin,
            ..self.load
        };
        let system = self.layout(self.shards() - 1).system;
        LoadScenario { seed: self.seed, ..LoadScenario::new(system, settings, self.until) }
    }

    /// How a shard is deployed: its nodes' sites, the delays between regions, and its protocol, configured for the way
    /// that the application reads and writes.
    pub(crate) fn layout(&self, shard: u32) -> Layout {
        let AppSettings { workload, counting, read_from, .. } = self.settings;
        // Only an increment can use the store's counter type. Everything else writes plain values.
        let increments = (workload, counting) == (Workload::Count, Counting::Increment);
        let own_rule = self.system_of(shard).capabilities().default_conflict_rule();
        let conflicts = own_rule.filter(|_| increments).unwrap_or(Conflicts::LastWriterWins);
        let (mut system, is_strong) = (as_shard(self.system_of(shard), conflicts), read_from == ReadFrom::Leader);
        match &mut system {
            System::Raft(it) if is_strong => it.follower_reads = FollowerReads::Refuse,
            // A read that may be stale needs no quorum, even if the nearest node happens to be the leader.
            System::Raft(it) => {
                (it.follower_reads, it.break_it) = (FollowerReads::Local, it.break_it.with(Break::ServeReadsLocally));
            }
            System::Backup(it) => {
                it.reads = if is_strong { ReadRouting::Primary } else { ReadRouting::AnyCopy };
                if self.standby_promoted_after().is_some() {
                    it.failover = Failover::Manual;
                }
            }
            _ => {}
        }
        let node_sites = self.node_sites(shard);
        let nodes = (1..).zip(&node_sites).map(|(node, site)| (Endpoint::from(NodeId(node)), *site));
        let places: Vec<(Endpoint, String)> = nodes
            .chain((0..self.sites.len() as u8).map(|site| (router(site), site)))
            .filter_map(|(endpoint, site)| Some((endpoint, self.sites[usize::from(site)].region.clone()?)))
            .collect();
        Layout { system, sites: self.sites.len(), node_sites, links: region_links(&places), settle: SETTLE }
    }
}

/// The run of an application, which can be simulated a step at a time.
#[derive(Debug)]
pub struct ApplicationRun {
    application: Application,
    simulation: Simulation,
}

impl ApplicationRun {
    /// Starts an application that has passed [`Application::validate`].
    #[must_use]
    pub fn new(application: Application) -> Self {
        Self { simulation: Simulation::of_application(&application), application }
    }

    /// Simulates the next 100 ms. Returns false, and does nothing, once the run is over.
    pub fn tick(&mut self) -> bool {
        self.simulation.tick()
    }

    /// Runs to the end, checks what the store then holds against what users were told, and returns the report.
    #[must_use]
    pub fn finish(mut self) -> Report {
        while self.tick() {}
        self.simulation.into_report(self.application)
    }
}
