//! Draws Raft as a lock service with a storage node. The clients, faults and checks are shared by all lock services.

use netsplit_protocols::raft::node::{Break, LockService, RaftConfig};
use netsplit_session::lesson::{Scenario, System};
use netsplit_sim::protocol::StorageMode;

use super::settings;
use crate::draws::{DrawTopic, Draws};
use crate::{ConfigTemplate, FaultClass, locks};

/// Whether to test the lock service: locks are configured, or one of their rules is switched off.
pub(super) fn is_lock_swarm(template: &ConfigTemplate<'_, RaftConfig>) -> bool {
    let has_locks = template.config().locks.is_some() && matches!(template, ConfigTemplate::BrokenRules(_));
    has_locks || template.config().break_it.iter().any(Break::is_about_locks)
}

/// Generates a random test scenario of Raft as a lock service. `template` supplies the switched-off protocol rules.
pub(super) fn draw(class: FaultClass, seed: u32, template: ConfigTemplate<'_, RaftConfig>) -> Scenario {
    let mut draws = Draws::new(class, seed, DrawTopic::Settings);
    let nodes = draws.pick(&[1, 3, 3, 3, 5]) + 1;
    let mut raft = settings::draw_config(&mut draws, template.config().break_it);
    let storage = if draws.percent(85) { StorageMode::Checks } else { StorageMode::Trusts };
    raft.locks = Some(LockService { lease: locks::draw_lease(&mut draws), storage });
    locks::draw(class, seed, System::from(raft), nodes, &mut draws)
}
