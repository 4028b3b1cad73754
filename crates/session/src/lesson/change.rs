//! What a lesson step changes in a scenario and does in its run, in types compiled from the keys of scenario files.

use netsplit_sim::base::{ClientId, SimDuration};
use netsplit_sim::protocol::{Key, Value};
use netsplit_sim::sim::{Action, NetworkConfig, Workload};
use serde::{Deserialize, Serialize};

use super::claim::Predicate;
use super::recording::Stop;
use super::scenario::Scenario;
use super::system::System;
use super::under_load::UnderLoad;

/// Changes to a scenario's settings. They make a new run with the same workload, seed and commands, replayed to the same time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ScenarioChange {
    /// The number of nodes. The new run starts over, without the commands so far.
    pub nodes: Option<u8>,
    /// The complete settings of the protocol: those that the step does not name are as in the lesson's scenario.
    pub system: Option<System>,
    /// The settings of the links.
    pub network: Option<NetworkConfig>,
    /// The data on the disks before the start. The new run starts over here too.
    pub data: Option<Vec<(Key, Value)>>,
    /// The automatic workload of one client.
    pub workload: Option<(ClientId, Workload)>,
    /// Another scene of a lesson under load. It opens without the commands so far.
    #[serde(skip_deserializing, skip_serializing_if = "Option::is_none")]
    pub load: Option<UnderLoad>,
}

impl ScenarioChange {
    /// Whether nothing changes.
    #[must_use]
    pub fn is_nothing(&self) -> bool {
        *self == Self::default()
    }

    /// Whether the new run starts over, because the commands so far would make no sense in it.
    #[must_use]
    pub fn starts_over(&self) -> bool {
        self.nodes.is_some() || self.data.is_some()
    }

    /// Applies the changes to a scenario.
    #[must_use]
    pub fn apply(&self, scenario: &Scenario) -> Scenario {
        let mut changed = scenario.clone();
        changed.world.nodes = self.nodes.unwrap_or(changed.world.nodes);
        changed.load = self.load.clone().or(changed.load);
        if let Some(system) = &self.system {
            changed.system = system.clone();
        }
        if let Some(network) = &self.network {
            changed.world.network = network.clone();
        }
        if let Some(data) = &self.data {
            changed.world.data.clone_from(data);
        }
        if let Some((client, workload)) = &self.workload
            && let Some(client) = changed.world.clients.get_mut(client.slot())
        {
            client.workload = Some(workload.clone());
        }
        changed
    }
}

/// One action in a lesson's script: carry out a command, or let simulated time pass.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ScriptAction {
    /// Carries out a command.
    Do(Action),
    /// Lets time pass.
    Wait(SimDuration),
    /// Lets time pass until a condition holds, up to a limit.
    Until(WaitUntil),
}

/// A wait that ends when a condition holds, at a time limit, or at a stop of a recorded run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WaitUntil {
    /// The condition; without one, the limit alone decides.
    pub holds: Option<Predicate>,
    /// The most time that may pass.
    pub limit: SimDuration,
    /// Where it ends in a recorded run. The other fields don't apply then.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stop: Option<Stop>,
}

impl WaitUntil {
    /// Waits for a condition, but no longer than `limit`.
    #[must_use]
    pub fn condition(holds: Predicate, limit: SimDuration) -> Self {
        Self { holds: Some(holds), limit, stop: None }
    }

    /// Waits for a length of time.
    #[must_use]
    pub fn elapsed(limit: SimDuration) -> Self {
        Self { holds: None, limit, stop: None }
    }

    /// Replays a recorded run up to a stop.
    #[must_use]
    pub fn replayed_to(stop: Stop) -> Self {
        Self { stop: Some(stop), ..Self::default() }
    }
}
