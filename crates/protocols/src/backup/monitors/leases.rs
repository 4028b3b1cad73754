//! Who leads: one primary in an epoch (B4), and one lease at any true time (B6). Between events a lease can only expire, so checking
//! after each event covers all times.

use netsplit_check::invariant::{Invariant, Report};
use netsplit_sim::base::{NodeId, NodeSet, SharedMap};
use netsplit_sim::sim::{Command, Kind};

use super::Look;
use crate::backup::node::Lease;

#[derive(Clone, Debug, Default)]
pub(super) struct Leases {
    /// The primary of each epoch that has begun.
    primaries: SharedMap<u64, NodeId>,
    /// The latest of those epochs.
    pub(super) newest: u64,
    /// Whether a clock has exceeded the drift bound, on which leases rest. From then on they are not checked.
    pub(super) has_drifted: bool,
}

impl Leases {
    pub(super) fn see(&mut self, look: &Look<'_>, report: &mut Report) {
        if !look.config.has_failover() {
            return;
        }
        for (node, server) in look.servers().filter(|(_, server)| server.leadership().is_some()) {
            let epoch = server.epoch();
            let first = *self.primaries.get_or_insert_with(epoch, || node);
            let seen = || format!("{first} and {node} are both primary in epoch {epoch}");
            report.must(first == node, Invariant::OnePrimary, seen);
            self.newest = self.newest.max(epoch);
        }
        let bound = look.config.drift_bound_ppm;
        self.has_drifted |= look.records.iter().any(|record| {
            matches!(&record.kind, Kind::Command(Command::SetDrift { drift, .. }) if drift.0.unsigned_abs() > bound)
        });
        if self.has_drifted {
            return;
        }
        let now = look.world.now().time;
        let holds = |node: NodeId| {
            let slot = look.world.node(node)?;
            matches!(slot.process()?.lease(slot.clock(now).monotonic), Lease::Until(_)).then_some(node)
        };
        let holders: NodeSet = look.world.nodes().filter_map(|(node, _)| holds(node)).collect();
        report.must(holders.len() <= 1, Invariant::OneLease, || format!("all of {holders} hold a lease"));
    }
}
