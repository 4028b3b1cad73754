//! Monitors for Redlock. Its only invariant is the mutual exclusion that every lock with leases must provide.

use netsplit_check::invariant::{InvariantBroken, ViolationLog};
use netsplit_check::lock_monitors::LockMonitors;
use netsplit_sim::sim::{TraceCursor, World};

use super::node::Redlock;

/// Checks during a Redlock run that locks are mutually exclusive, and collects the violations.
#[derive(Clone, Debug, Default)]
pub struct Monitors {
    cursor: TraceCursor,
    locks: LockMonitors,
    report: ViolationLog,
}

impl netsplit_check::Monitors<Redlock> for Monitors {
    fn see(&mut self, world: &World<Redlock>) {
        self.report.set_moment(world.now());
        let records: Vec<_> = std::iter::from_fn(|| world.trace().read_next(&mut self.cursor)).collect();
        self.locks.check(world, &records, &mut self.report);
    }

    fn broken(&self) -> &[InvariantBroken] {
        self.report.broken()
    }
}
