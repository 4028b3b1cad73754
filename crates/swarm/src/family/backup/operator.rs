//! The operator after the mending. With failover by hand, a cluster may wait for an order: a server that was told to lead forgets that
//! when it crashes, and its order may be refused. So the operator looks again and again, and orders the server with the latest log to
//! lead while nobody does. To find out, runs the scenario up to that time.

use netsplit_protocols::backup::monitors::succession;
use netsplit_protocols::backup::node::Failover;
use netsplit_session::lesson::{Scenario, System};
use netsplit_session::session::Cluster;
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::protocol::Order;
use netsplit_sim::sim::Command;

use crate::mending::mended_at;

/// How many times the operator looks.
const LOOKS: u64 = 3;
/// How many of the longest failover timeouts pass from one look to the next.
const PAUSE: u64 = 3;

/// Replaces the orders after the mending by those that this run needs.
pub(super) fn attend(scenario: &mut Scenario) {
    let (System::Backup(config), Some(mended_at)) = (&scenario.system, mended_at(scenario)) else { return };
    if config.failover != Failover::Manual {
        return;
    }
    let pause = SimDuration(PAUSE * config.failover_timeout.max.0);
    scenario.world.schedule.retain(|(time, command)| *time <= mended_at || !is_order(command));
    let mut cluster = Cluster::new(scenario, scenario.seed);
    let mut at = mended_at;
    for _ in 0..LOOKS {
        at += pause;
        cluster.advance(SimTime(at.0 - 1));
        let Cluster::Backup(world) = &cluster else { return };
        if let Some(to) = succession::wanted(world) {
            let order = Command::Order { node: None, order: Order::Transfer { to } };
            let place = scenario.world.schedule.partition_point(|(time, _)| *time <= at);
            scenario.world.schedule.insert(place, (at, order));
            cluster = Cluster::new(scenario, scenario.seed);
        }
    }
}

/// Whether an operator looks after the cluster once all is mended. Where failover is by hand, nothing can be asked of it otherwise.
pub(super) fn is_there(scenario: &Scenario) -> bool {
    let mended_at = mended_at(scenario).unwrap_or(scenario.until);
    scenario.world.schedule.iter().any(|(time, command)| *time > mended_at && is_order(command))
}

fn is_order(command: &Command) -> bool {
    matches!(command, Command::Order { .. })
}
