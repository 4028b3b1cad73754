//! Gives a run the settings of a known system, whose protocol is taken over with all settings.

use super::class::text_of;
use crate::lesson::{Scenario, System};
use crate::protocol::raft::Apps;
use crate::protocol::{Class, Otherwise, WhenCut};

/// The same cluster, clients, seed and faults with another system.
#[must_use]
pub fn like(scenario: &Scenario, system: &System) -> Scenario {
    let mut changed = scenario.clone();
    changed.system = system.clone();
    let is_other = scenario.system.name() != system.name();
    if is_other && let Some(raft) = changed.system.as_raft_mut() {
        // The apps of the run continue: they need sets, and a text if there was one.
        raft.apps = Some(Apps { text: text_of(scenario) });
    }
    // Without a class, a rule is off, which changes nothing for clients.
    let when_cut = if system.has_leaders() { WhenCut::Refuse } else { WhenCut::Answer };
    let usual = Class::new(when_cut, Otherwise::Wait);
    system.class(scenario.world.nodes).unwrap_or(usual).place_clients(&mut changed);
    // Claims are about the author's system, not about this one.
    changed.claims.clear();
    changed
}
