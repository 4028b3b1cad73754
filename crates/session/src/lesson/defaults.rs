//! The defaults that can't be derived. When a released value is converted, the fields that it lacks get their struct's default.

use netsplit_protocols::raft::node::RaftConfig;
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::sim::WorldConfig;

use super::{
    Comparison, Fact, KnownSystem, Level, Literal, MinorityRead, MinorityWrite, PartitionBehaviour, Predicate,
    PublishedClass, Quantifier, SCENARIO_FORMAT, Scenario, Section, Story, System,
};

impl Default for Scenario {
    /// An unnamed minute of Raft, without faults.
    fn default() -> Self {
        Self {
            format: SCENARIO_FORMAT,
            id: String::new(),
            title: String::new(),
            summary: String::new(),
            seed: 1,
            until: SimTime::from_secs(60),
            system: System::default(),
            world: WorldConfig::default(),
            faults: None,
            claims: Vec::new(),
            stores: None,
            story: Story::default(),
            counter: None,
            extras: Vec::new(),
            load: None,
        }
    }
}

impl Default for System {
    fn default() -> Self {
        RaftConfig::default().into()
    }
}

impl Default for KnownSystem {
    /// An unnamed database of three Raft nodes, about which nothing is claimed.
    fn default() -> Self {
        Self {
            id: String::new(),
            name: String::new(),
            also: Vec::new(),
            setup: String::new(),
            button: None,
            nodes: 3,
            system: System::default(),
            published: PublishedClass { class: None, measured: None, by: String::new() },
            cut: PartitionBehaviour {
                at: SimTime::ZERO,
                lasts: SimDuration::ZERO,
                settles: SimDuration::ZERO,
                write: MinorityWrite::NoAnswer,
                read: MinorityRead::NoAnswer,
                others: String::new(),
                why: String::new(),
                refuses_after: None,
            },
            remedy: None,
            missing: Vec::new(),
            sources: Vec::new(),
        }
    }
}

impl Default for Predicate {
    /// It always holds.
    fn default() -> Self {
        Self::All(Vec::new())
    }
}

impl Default for Literal {
    /// It always holds: any number of nodes are running.
    fn default() -> Self {
        Self { holds: true, fact: Fact::Running(Comparison::default()) }
    }
}

/// `words!` has no place for `#[default]`.
macro_rules! default_words {
    ($($Words:ident::$Variant:ident),+) => {$(
        impl Default for $Words {
            fn default() -> Self {
                Self::$Variant
            }
        }
    )+};
}

default_words!(Level::Beginner, Quantifier::Always, Section::I);
