//! Checks that each epoch has at most one primary, and that at most one node holds a lease at any true time. Between
//! events a lease can only expire, so checking after each event covers all times.

use netsplit_check::invariant::{Invariant, ViolationLog};
use netsplit_sim::base::{NodeId, NodeSet, SharedMap};
use netsplit_sim::sim::{Command, Kind};

use super::MonitorInput;
use crate::backup::node::Lease;

/// Checks that each epoch has at most one primary, and that at most one node holds a lease at a time.
#[derive(Clone, Debug, Default)]
pub(super) struct LeaseMonitor {
    /// The primary of each epoch that has begun.
    primaries: SharedMap<u64, NodeId>,
    /// The latest epoch that has had a primary.
    pub(super) newest_epoch: u64,
    /// Whether a clock has exceeded the drift bound that leases depend on. From then on they are not checked.
    pub(super) has_drifted: bool,
}

impl LeaseMonitor {
    /// Reports two primaries in one epoch, or two nodes that hold a lease at once. Does nothing without failover.
    pub(super) fn check(&mut self, input: &MonitorInput<'_>, report: &mut ViolationLog) {
        if !input.config.has_failover() {
            return;
        }
        for (node, process) in input.running_nodes().filter(|(_, process)| process.leadership().is_some()) {
            let epoch = process.epoch();
            let first = *self.primaries.get_or_insert_with(epoch, || node);
            let detail = || format!("{first} and {node} are both primary in epoch {epoch}");
            report.require(first == node, Invariant::OnePrimary, detail);
            self.newest_epoch = self.newest_epoch.max(epoch);
        }
        let bound = input.config.drift_bound_ppm;
        self.has_drifted |= input.records.iter().any(|record| {
            matches!(&record.kind, Kind::Command(Command::SetDrift { drift, .. }) if drift.0.unsigned_abs() > bound)
        });
        if self.has_drifted {
            return;
        }
        let now = input.world.now().time;
        let holds = |node: NodeId| {
            let slot = input.world.node(node)?;
            matches!(slot.process()?.lease(slot.clock(now).monotonic), Lease::Until(_)).then_some(node)
        };
        let holders: NodeSet = input.world.nodes().filter_map(|(node, _)| holds(node)).collect();
        report.require(holders.len() <= 1, Invariant::OneLease, || format!("all of {holders} hold a lease"));
    }
}
