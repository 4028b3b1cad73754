//! Redlock has the one invariant of all locks with leases, F4.

use netsplit_check::invariant::{InvariantBroken, Report};
use netsplit_check::lock_monitors::LockMonitors;
use netsplit_sim::sim::{TraceCursor, World};

use super::node::Redlock;

/// The monitors of one run.
#[derive(Clone, Debug, Default)]
pub struct Monitors {
    place: TraceCursor,
    locks: LockMonitors,
    report: Report,
}

impl netsplit_check::Monitors<Redlock> for Monitors {
    fn see(&mut self, world: &World<Redlock>) {
        self.report.set_moment(world.now());
        let records: Vec<_> = std::iter::from_fn(|| world.trace().read_on(&mut self.place)).collect();
        self.locks.see(world, &records, &mut self.report);
    }

    fn broken(&self) -> &[InvariantBroken] {
        self.report.broken()
    }
}
