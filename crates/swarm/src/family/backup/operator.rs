//! A simulated operator for the time after healing. With manual failover a cluster may be stuck waiting for an order: a
//! node that was told to take over forgets that when it crashes, and an order may be rejected. So the operator checks
//! repeatedly, and promotes the node with the most up-to-date log whenever there is no primary. Each check runs the
//! scenario up to that time.

use netsplit_protocols::backup::monitors::succession;
use netsplit_protocols::backup::node::{Backup, Failover};
use netsplit_session::lesson::{Scenario, System};
use netsplit_session::session::start_world;
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::protocol::AdminCommand;
use netsplit_sim::sim::Command;

use crate::healing::healed_at;

/// How many times after healing the simulated operator checks whether a backup must be promoted.
const CHECKS: u64 = 3;
/// The time between the simulated operator's checks for a missing primary, in maximum failover timeouts.
const TIMEOUTS_BETWEEN_CHECKS: u64 = 3;

/// With manual failover, replaces the operator commands scheduled after healing with the promotions that the run needs
/// to regain a primary.
pub(super) fn schedule_promotions(scenario: &mut Scenario) {
    let (System::Backup(config), Some(heal_time)) = (&scenario.system, healed_at(scenario)) else { return };
    if config.failover != Failover::Manual {
        return;
    }
    let pause = SimDuration(TIMEOUTS_BETWEEN_CHECKS * config.failover_timeout.max.0);
    scenario.world.schedule.retain(|(time, command)| *time <= heal_time || !is_order(command));
    let mut cluster = start_world(scenario, scenario.seed);
    let mut at = heal_time;
    for _ in 0..CHECKS {
        at += pause;
        cluster.advance(SimTime(at.0 - 1));
        let Some(world) = cluster.downcast::<Backup>() else { return };
        if let Some(to) = succession::node_to_promote(world) {
            let order = Command::Order { node: None, order: AdminCommand::Transfer { to } };
            let index = scenario.world.schedule.partition_point(|(time, _)| *time <= at);
            scenario.world.schedule.insert(index, (at, order));
            cluster = start_world(scenario, scenario.seed);
        }
    }
}

/// Whether any operator order is scheduled after healing. Without one, a cluster with manual failover cannot be
/// required to recover.
pub(super) fn has_order_after_healing(scenario: &Scenario) -> bool {
    let heal_time = healed_at(scenario).unwrap_or(scenario.until);
    scenario.world.schedule.iter().any(|(time, command)| *time > heal_time && is_order(command))
}

/// Whether a command is an operator's admin command, such as a leadership transfer.
fn is_order(command: &Command) -> bool {
    matches!(command, Command::Order { .. })
}
