//! An application on top of the shards: users who claim records, add to a count or transfer money, from up to three
//! sites. It uses the same routers, node queues, cache, work queue and coordinator as a load scenario, and its run
//! reports what happened in the terms of the business.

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

pub use fault::Fault;
pub use report::{Frame, Harm, Harms, MigrationPhase, RecordEvent, RecordEventKind, Report, SiteCounts};
pub use settings::{
    AppSetting, AppSettings, ClaimMethod, Counting, Cutover, HoldExpiry, Migration, Pick, QueueKind, ReadFrom, Regions,
    WhenEmpty, Workload,
};

use crate::group::router;
use crate::layout::Layout;
use crate::scenario::as_shard;
use crate::settings::Placement;
use crate::{LoadScenario, Settings, Simulation};

/// Across an ocean, a new leader needs several round trips before it can serve requests.
const SETTLE: SimDuration = SimDuration::from_secs(1);

/// A place with application servers, and perhaps with nodes.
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
    /// The round trip between a user and the site's servers.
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
    pub until: SimTime,
    pub system: System,
    /// What the first shard runs in a migration, if not `system`.
    pub old_system: Option<System>,
    pub load: Settings,
    pub settings: AppSettings,
    /// At least one.
    pub sites: Vec<Site>,
    /// Sorted by time.
    pub faults: Vec<(SimTime, Fault)>,
}

impl Application {
    #[must_use]
    pub fn is_migration(&self) -> bool {
        self.settings.migration != Migration::None
    }

    #[must_use]
    pub fn shards(&self) -> u32 {
        match self.settings.regions {
            _ if self.is_migration() => 2,
            Regions::PerSite => self.sites.len() as u32,
            Regions::Home | Regions::Spread => self.load.shards,
        }
    }

    #[must_use]
    pub fn records(&self) -> u32 {
        if self.settings.pick == Pick::Own { self.settings.users } else { self.settings.records }
    }

    /// Whether the records are just the units of a count, so that only their total can be oversold.
    #[must_use]
    pub fn is_fungible(&self) -> bool {
        self.settings.workload == Workload::Claim && self.settings.pick == Pick::Next
    }

    /// Whether each site hands out only the records that it owns.
    #[must_use]
    pub fn is_escrow(&self) -> bool {
        self.settings.regions == Regions::PerSite && self.settings.pick == Pick::Next && !self.is_migration()
    }

    /// The site of each node of a shard.
    #[must_use]
    pub fn node_sites(&self, shard: u32) -> Vec<u8> {
        let site = |node: u32| match self.settings.regions {
            Regions::Home => 0,
            Regions::Spread => node,
            Regions::PerSite => shard,
        };
        (0..self.load.nodes).map(|node| site(node).min(self.sites.len() as u32 - 1) as u8).collect()
    }

    #[must_use]
    pub fn system_of(&self, shard: u32) -> &System {
        self.old_system.as_ref().filter(|_| shard == 0 && self.is_migration()).unwrap_or(&self.system)
    }

    #[must_use]
    pub fn has_leaders(&self) -> bool {
        self.system.roles().contains(&Role::Leader)
    }

    /// Whether the store may acknowledge a write that only one node has.
    #[must_use]
    pub fn acknowledges_early(&self) -> bool {
        match &self.system {
            _ if self.load.nodes == 1 => true,
            System::Backup(config) => config.wait_for_replica_count == 0 && config.in_sync_within.is_none(),
            System::Leaderless(config) => config.w == 1,
            _ => false,
        }
    }

    /// If there is a standby as well as read replicas, how long after the primary's death it is promoted. Read replicas
    /// then never campaign, as with Patroni's `nofailover` tag.
    pub(crate) fn standby_promoted_after(&self) -> Option<SimDuration> {
        let System::Backup(config) = &self.system else { return None };
        let has_standby = self.settings.read_replicas > 0 && self.load.nodes >= self.settings.read_replicas + 2;
        // No node votes before its promise to the old primary has expired, and one that lags made that promise later.
        let delay = config.promise_duration() + self.settings.replica_lag;
        (has_standby && config.failover == Failover::Automatic).then_some(delay)
    }

    /// The round trip between two sites, if both are in a region.
    #[must_use]
    pub fn round_trip(&self, one: usize, other: usize) -> Option<SimDuration> {
        round_trip(self.sites[one].region.as_ref()?, self.sites[other].region.as_ref()?)
    }

    /// The scenario that has the shards and everything in front of them, but no calls of its own.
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

    pub(crate) fn layout(&self, shard: u32) -> Layout {
        let AppSettings { workload, counting, read_from, .. } = self.settings;
        // Only an increment can use the store's counter type. Everything else writes plain values.
        let conflicts = match self.system_of(shard) {
            System::Leaderless(it) if (workload, counting) == (Workload::Count, Counting::Increment) => it.conflicts,
            _ => Conflicts::LastWriterWins,
        };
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

    /// Like [`Simulation::tick`].
    pub fn tick(&mut self) -> bool {
        self.simulation.tick()
    }

    /// Runs to the end, and judges what the store holds then.
    #[must_use]
    pub fn finish(mut self) -> Report {
        while self.tick() {}
        self.simulation.into_report(self.application)
    }
}
