//! Checks that at any true time, at most one node believes it holds a lease. Between events a lease can only expire, so
//! checking after each event covers all times.

use netsplit_check::invariant::{Invariant, ViolationLog};
use netsplit_sim::base::NodeSet;
use netsplit_sim::sim::{Command, Kind};

use super::input::MonitorInput;
use crate::raft::node::{Lease, ReadPath};

/// Checks that at most one node believes it holds a leader lease at any true time.
#[derive(Clone, Debug, Default)]
pub(super) struct LeaseMonitor {
    /// Whether a clock has exceeded the drift bound that leases depend on. From then on they are not checked.
    has_drifted: bool,
}

impl LeaseMonitor {
    /// Reports two leaders that hold a read lease at once, unless a clock has exceeded the drift bound.
    pub(super) fn check(&mut self, input: &MonitorInput<'_>, report: &mut ViolationLog) {
        if input.config.reads != ReadPath::Lease {
            return;
        }
        let bound = input.config.drift_bound_ppm;
        self.has_drifted |= input.records.iter().any(|record| {
            matches!(&record.kind, Kind::Command(Command::SetDrift { drift, .. }) if drift.0.unsigned_abs() > bound)
        });
        if self.has_drifted {
            return;
        }
        let holds =
            |node| input.raft(node).is_some_and(|raft| matches!(raft.lease(input.clock(node)), Lease::Until(_)));
        let holders: NodeSet = input.leaders().map(|(node, _)| node).filter(|&node| holds(node)).collect();
        report.require(holders.len() <= 1, Invariant::LeaseSafety, || {
            format!("all of {holders} believe that they hold a lease")
        });
    }
}
