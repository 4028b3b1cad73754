//! Databases that people know, each as it is usually run: a file each in `assets/systems`. Knows no protocol: what a file sets up is a
//! [`System`] like any other.

mod under_cut;

pub use under_cut::{Fate, Heard, Remedy, UnderCut};

use netsplit_sim::base::{Distribution, SimDuration, SimTime};
use netsplit_sim::protocol::Class;
use netsplit_sim::sim::{LinkSettings, NetworkConfig, WorldConfig};
use serde::{Deserialize, Serialize};

use super::{SCENARIO_FORMAT, Scenario, Story, System};

/// A database, as it is usually run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KnownSystem {
    pub id: String,
    pub name: String,
    /// What else people call it.
    pub also: Vec<String>,
    /// How it is run here, in a sentence.
    pub setup: String,
    /// Its place among the buttons below the first story, from 1.
    pub button: Option<u8>,
    pub nodes: u8,
    pub system: System,
    pub published: Published,
    pub cut: UnderCut,
    pub remedy: Option<Remedy>,
    /// What the real one has and this one has not, and which of its times are shorter here.
    pub missing: Vec<String>,
    /// Where the settings are from.
    pub sources: Vec<String>,
}

/// A class of PACELC that is not measured.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Published {
    /// None for a single server: PACELC is about several.
    pub class: Option<Class>,
    /// What the measured class is, where it is another, and why.
    pub measured: Option<(Class, String)>,
    /// Who says so, or what it follows from.
    pub by: String,
}

impl KnownSystem {
    /// Whether people mean it by a word. Capitals, spaces and hyphens make no difference.
    #[must_use]
    pub fn is_called(&self, word: &str) -> bool {
        let letters =
            |text: &str| text.chars().filter(|it| it.is_alphanumeric()).flat_map(char::to_lowercase).collect();
        let word: String = letters(word);
        [&self.id, &self.name].into_iter().chain(&self.also).any(|name| letters(name) == word)
    }

    /// Its servers in one data centre, without people and faults.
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
            story: Story::default(),
        }
    }
}

/// A known system as the page reads it, with what was measured when it was compiled.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Placed {
    pub system: KnownSystem,
    /// None for a single server.
    pub class: Option<Class>,
    /// The median latency of a write and of a read, while the network is whole.
    pub write: SimDuration,
    pub read: SimDuration,
}
