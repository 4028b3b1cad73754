//! Well-known databases in their usual configuration, one file each in `assets/systems`. Independent of any protocol: a
//! file configures a [`System`] like any other.

mod card;
mod partition;

#[doc(hidden)]
pub use card::{Outcomes, Recorded, SystemCard};
pub use partition::{MinorityRead, MinorityWrite, PartitionBehaviour, Remedy};

use netsplit_sim::base::{Distribution, SimDuration, SimTime};
use netsplit_sim::protocol::{Class, OnPartition};
use netsplit_sim::sim::{LinkSettings, NetworkConfig, WorldConfig};
use serde::{Deserialize, Serialize};

use super::{SCENARIO_FORMAT, Scenario, Story, System};

/// A well-known database in its usual configuration.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KnownSystem {
    pub id: String,
    pub name: String,
    /// Other names for it.
    pub also: Vec<String>,
    /// One sentence on how it is configured here.
    pub setup: String,
    /// Its one-based position among the buttons below the opening story.
    pub button: Option<u8>,
    pub nodes: u8,
    pub system: System,
    /// Its published PACELC class.
    pub published: PublishedClass,
    /// How it behaves during a partition. If its file doesn't say, `why` is empty and the outcomes are placeholders:
    /// `measure_partition` finds the true ones.
    pub cut: PartitionBehaviour,
    /// The setting that changes its behaviour during a partition.
    pub remedy: Option<Remedy>,
    /// What the real database has that this model lacks, and which of its timeouts are shorter here.
    pub missing: Vec<String>,
    /// Where the settings are from.
    pub sources: Vec<String>,
}

/// A PACELC class according to the literature, as opposed to a measured one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublishedClass {
    /// `None` for a single node, since PACELC is about replicated systems.
    pub class: Option<Class>,
    /// The measured class and an explanation, if it differs from the published one.
    pub measured: Option<(Class, String)>,
    /// The source of the classification, or the reasoning behind it.
    pub by: String,
}

impl KnownSystem {
    /// Whether `word` is one of its names, ignoring case, spaces and hyphens.
    #[must_use]
    pub fn is_called(&self, word: &str) -> bool {
        let letters =
            |text: &str| text.chars().filter(|it| it.is_alphanumeric()).flat_map(char::to_lowercase).collect();
        let word: String = letters(word);
        [&self.id, &self.name].into_iter().chain(&self.also).any(|name| letters(name) == word)
    }

    /// Its settings for a cluster of this size. A primary/backup model counts the backups that it waits for, so where
    /// that count stands for a majority, as MongoDB's `w: majority` does, it has to grow with the cluster.
    #[doc(hidden)]
    #[must_use]
    pub fn system_for(&self, nodes: u8) -> System {
        let mut system = self.system.clone();
        let keeps_writes = system.class(self.nodes).is_some_and(|class| class.when_cut == OnPartition::Refuse);
        if let System::Backup(config) = &mut system
            && keeps_writes
            && nodes > self.nodes
            && config.wait_for_replica_count > 0
            && config.wait_for_replica_count == self.nodes / 2
        {
            config.wait_for_replica_count = (nodes / 2).min(nodes - config.arbiters - 1);
        }
        system
    }

    /// A scenario with its nodes in one data centre, without clients or faults.
    #[must_use]
    pub fn scenario(&self) -> Scenario {
        let delay = Distribution::Uniform { min: SimDuration(400), max: SimDuration(600) };
        let link = LinkSettings { delay, ..LinkSettings::default() };
        let network = NetworkConfig { between_nodes: link.clone(), to_clients: link, rules: Vec::new() };
        Scenario {
            format: SCENARIO_FORMAT,
            id: self.id.clone(),
            title: self.name.clone(),
            summary: self.setup.clone(),
            seed: 1,
            until: SimTime::from_secs(60),
            system: self.system.clone(),
            world: WorldConfig { nodes: self.nodes, network, ..WorldConfig::default() },
            faults: None,
            claims: Vec::new(),
            stores: None,
            counter: None,
            extras: Vec::new(),
            load: None,
            story: Story::default(),
        }
    }
}

/// A well-known database, with the PACELC class and latencies that were measured by simulating it when its file was
/// compiled.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MeasuredSystem {
    pub system: KnownSystem,
    /// The measured PACELC class. `None` for a single node.
    pub class: Option<Class>,
    /// The median latency of a write without a partition.
    pub write: SimDuration,
    /// The median latency of a read without a partition.
    pub read: SimDuration,
}
