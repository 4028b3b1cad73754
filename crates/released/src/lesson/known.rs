//! Well-known databases.

use netsplit_session as engine;
use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::{Class, Update};

use crate::frozen::{Frozen, back};
use crate::lesson::{PartitionBehaviour, PublishedClass, Remedy, Scenario, System};

frozen! {
    engine::lesson::KnownSystem, serde;
    /// A well-known database in its usual configuration.
    #[derive(Clone, Debug, PartialEq, Eq)]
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
}

impl KnownSystem {
    /// The scenario that demonstrates its behaviour during a partition.
    #[must_use]
    pub fn partition_scenario(&self) -> Scenario {
        back(self.up().partition_scenario())
    }

    /// The partition scenario for a side-by-side comparison with another database. Both get a partition that is late
    /// and long enough for the slower one. If the two differ only in their reads, Alice reads too.
    #[must_use]
    pub fn partition_scenario_beside(&self, other: &Self) -> Scenario {
        back(self.up().partition_scenario_beside(&other.up()))
    }

    /// The scenario that partitions this database, with or without a write by Bob, the majority side's client. `late`
    /// is one more request from Alice, on the minority side, shortly before the partition heals.
    #[must_use]
    pub fn partition_scenario_with(&self, bob_writes: bool, late: Option<Update>) -> Scenario {
        back(self.up().partition_scenario_with(bob_writes, late))
    }

    /// Whether `word` is one of its names, ignoring case, spaces and hyphens.
    #[must_use]
    pub fn is_called(&self, word: &str) -> bool {
        self.up().is_called(word)
    }

    /// A scenario with its nodes in one data centre, without clients or faults.
    #[must_use]
    pub fn scenario(&self) -> Scenario {
        back(self.up().scenario())
    }
}

frozen! {
    engine::lesson::MeasuredSystem, serde;
    /// A well-known database, with the PACELC class and latencies that were measured by simulating it when its file was
    /// compiled.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct MeasuredSystem {
        pub system: KnownSystem,
        /// The measured PACELC class. `None` for a single node.
        pub class: Option<Class>,
        /// The median latency of a write without a partition.
        pub write: SimDuration,
        /// The median latency of a read without a partition.
        pub read: SimDuration,
    }
}
