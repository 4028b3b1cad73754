//! Replaces a run's protocol and all its settings with those of a real-world database.

use netsplit_protocols::raft::node::AppFeatures;
use netsplit_session::lesson::{Scenario, System};
use netsplit_sim::protocol::{Class, OnPartition, Otherwise};

use super::class::{assign_contacts, shared_text_key};

/// The same cluster, clients, seed and faults with another system.
#[must_use]
pub fn with_system(scenario: &Scenario, system: &System) -> Scenario {
    let mut changed = scenario.clone();
    changed.system = system.clone();
    let is_other = scenario.system.name() != system.name();
    if is_other && let Some(raft) = changed.system.as_raft_mut() {
        // The apps of the run continue: they need sets, and a text if there was one.
        raft.apps = Some(AppFeatures { text: shared_text_key(scenario) });
    }
    // A system has no class if one of its rules is switched off, which makes no difference to clients.
    let when_cut = if system.has_leaders() { OnPartition::Refuse } else { OnPartition::Answer };
    let usual = Class::new(when_cut, Otherwise::Wait);
    assign_contacts(system.class(scenario.world.nodes).unwrap_or(usual), &mut changed);
    // Claims are about the author's system, not about this one.
    changed.claims.clear();
    changed
}
