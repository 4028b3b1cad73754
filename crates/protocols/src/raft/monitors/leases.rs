//! R11: at any true time, at most one node believes that it holds a lease. Between events a lease can only expire, so checking
//! after each event covers all times.

use netsplit_check::invariant::{Invariant, Report};
use netsplit_sim::base::NodeSet;
use netsplit_sim::sim::{Command, Kind};

use super::look::Look;
use crate::raft::node::{Lease, ReadPath};

#[derive(Clone, Debug, Default)]
pub(super) struct Leases {
    /// Whether a clock has exceeded the drift bound, on which leases rest. From then on they are not checked.
    has_drifted: bool,
}

impl Leases {
    pub(super) fn see(&mut self, look: &Look<'_>, report: &mut Report) {
        if look.config.reads != ReadPath::Lease {
            return;
        }
        let bound = look.config.drift_bound_ppm;
        self.has_drifted |= look.records.iter().any(|record| {
            matches!(&record.kind, Kind::Command(Command::SetDrift { drift, .. }) if drift.0.unsigned_abs() > bound)
        });
        if self.has_drifted {
            return;
        }
        let holds =
            |node| look.raft(node).is_some_and(|raft| matches!(raft.lease(look.reading(node)), Lease::Until(_)));
        let holders: NodeSet = look.leaders().map(|(node, _)| node).filter(|&node| holds(node)).collect();
        report.must(holders.len() <= 1, Invariant::LeaseSafety, || {
            format!("all of {holders} believe that they hold a lease")
        });
    }
}
