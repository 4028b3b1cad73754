//! Gives a run the settings of a known system, whose protocol is taken over with all settings.

use netsplit_protocols::raft::node::Apps;
use netsplit_session::lesson::{Scenario, System};
use netsplit_sim::protocol::{Class, Otherwise, WhenCut};

use super::class::{place_clients, text_of};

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
    place_clients(system.class(scenario.world.nodes).unwrap_or(usual), &mut changed);
    // Claims are about the author's system, not about this one.
    changed.claims.clear();
    changed
}
