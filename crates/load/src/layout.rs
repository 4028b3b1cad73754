//! What a shard runs, and where its nodes are.

use netsplit_session::lesson::System;
use netsplit_sim::base::SimDuration;
use netsplit_sim::sim::LinkRule;

use crate::LoadScenario;

#[derive(Clone, Debug)]
pub(crate) struct Layout {
    pub(crate) system: System,
    /// How many sites send it requests.
    pub(crate) sites: usize,
    pub(crate) node_sites: Vec<u8>,
    /// The links whose delay differs from `network_delay`.
    pub(crate) links: Vec<LinkRule>,
    /// How long it runs after its first election, before the simulation starts.
    pub(crate) settle: SimDuration,
}

impl Layout {
    /// A shard of a load scenario, which has only one site.
    pub(crate) fn plain(scenario: &LoadScenario) -> Self {
        Self {
            system: scenario.shard_system(),
            sites: 1,
            node_sites: vec![0; scenario.settings.nodes as usize],
            links: Vec::new(),
            settle: SimDuration::ZERO,
        }
    }
}
