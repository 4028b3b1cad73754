//! Several stores in one run: each has its own protocol, data and workloads, and all share the nodes, the network and
//! the faults. They don't communicate with each other, so each is simulated as a separate world on a common clock.

use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::{Key, Value};
use netsplit_sim::sim::{Command, Workload};
use serde::{Deserialize, Serialize};

use super::claim::Claim;
use super::scenario::Scenario;
use super::system::System;

/// The data stores of a scenario that runs several independent databases on the same nodes and network.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Stores {
    /// The name of the first store, whose system, data, operations and claims are those of the scenario itself.
    pub first: String,
    pub others: Vec<ExtraStore>,
}

/// An additional database in a scenario, which shares the first one's nodes and network but has its own protocol and
/// data.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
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

impl Stores {
    /// The maximum number of databases (stores) in one scenario: the page shows two side by side.
    pub const MAX: usize = 2;
    /// The maximum length of a store's name, in characters.
    pub const NAME_MAX: usize = 32;

    /// The names of all stores, starting with the first.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        std::iter::once(&self.first).chain(self.others.iter().map(|store| &store.name)).map(String::as_str)
    }
}

impl Scenario {
    /// Recombines the standalone scenarios of this scenario's two databases (stores) into one: the reverse of
    /// `per_store`.
    #[must_use]
    pub fn with_stores(&self, first: &Self, other: &Self) -> Self {
        let others = self.stores.iter().flat_map(|stores| &stores.others).take(1).map(|store| ExtraStore {
            name: store.name.clone(),
            system: other.system.clone(),
            data: other.world.data.clone(),
            workloads: other.world.clients.iter().map(|client| client.workload.clone()).collect(),
            schedule: other.world.schedule.clone(),
            claims: other.claims.clone(),
        });
        let stores =
            self.stores.as_ref().map(|stores| Stores { first: stores.first.clone(), others: others.collect() });
        Self { id: self.id.clone(), title: self.title.clone(), stores, ..first.clone() }
    }

    /// This scenario with the nodes, the network and the disks of another, as the stores of one run share them.
    #[must_use]
    pub fn on_nodes_of(&self, other: &Self) -> Self {
        let mut moved = self.clone();
        moved.world.nodes = other.world.nodes;
        moved.world.network.clone_from(&other.world.network);
        moved.world.disk.clone_from(&other.world.disk);
        moved
    }

    /// One standalone scenario for each database (store) in this one. With a single store, that is this scenario.
    #[must_use]
    pub fn per_store(&self) -> Vec<Self> {
        let Some(stores) = &self.stores else { return vec![self.clone()] };
        let named = |name: &str| Self {
            id: format!("{}/{name}", self.id),
            title: format!("{}: {name}", self.title),
            stores: None,
            ..self.clone()
        };
        let other = |store: &ExtraStore| {
            let mut scenario = named(&store.name);
            scenario.system = store.system.clone();
            scenario.claims.clone_from(&store.claims);
            scenario.world.data.clone_from(&store.data);
            scenario.world.schedule.clone_from(&store.schedule);
            for (at, client) in scenario.world.clients.iter_mut().enumerate() {
                client.workload = store.workloads.get(at).cloned().flatten();
            }
            scenario
        };
        std::iter::once(named(&stores.first)).chain(stores.others.iter().take(Stores::MAX - 1).map(other)).collect()
    }
}
