//! What a shard runs, and where its nodes are.

use netsplit_session::lesson::System;
use netsplit_sim::base::SimDuration;
use netsplit_sim::sim::LinkRule;

use crate::LoadScenario;

/// How one shard is deployed: its protocol, the sites (data centres) of its nodes, and its link delays.
#[derive(Clone, Debug)]
pub(crate) struct Layout {
    /// The replication protocol and its configuration.
    pub(crate) system: System,
    /// How many sites send it requests, each through its own router.
    pub(crate) sites: usize,
    /// The index of each node's site.
    pub(crate) node_sites: Vec<u8>,
    /// The links whose delay differs from `network_delay`.
    pub(crate) links: Vec<LinkRule>,
    /// How long it runs after its first election, before the simulation starts.
    pub(crate) settle: SimDuration,
}

impl Layout {
    /// The layout of a load scenario's shard, whose nodes and router are all at one site.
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
