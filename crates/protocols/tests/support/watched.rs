//! Runs a Raft world under the product's invariant monitors, checking them after every event.

use netsplit_check::InvariantBroken;
use netsplit_protocols::Invariants;
use netsplit_protocols::raft::node::Raft;
use netsplit_sim::base::SimTime;
use netsplit_sim::sim::World;

/// The invariant monitors of one run, with assertions for tests.
#[derive(Clone, Debug, Default)]
pub(crate) struct TestMonitors(Invariants);

impl TestMonitors {
    /// Checks the world after an event. The error describes the first violation in the run so far.
    pub(crate) fn check(&mut self, world: &World<Raft>) -> Result<(), String> {
        self.0.check_raft(world);
        self.0.broken().first().map_or(Ok(()), |broken| Err(describe(broken)))
    }

    /// Runs every event up to `until` and checks after each, without stopping at a violation.
    pub(crate) fn run(&mut self, world: &mut World<Raft>, until: SimTime) {
        while world.step_until(until) {
            self.0.check_raft(world);
        }
        world.advance(until);
    }

    /// The ids of the violated invariants, in numerical order.
    pub(crate) fn violations(&self) -> Vec<&'static str> {
        let mut broken: Vec<_> = self.0.broken().iter().map(|broken| broken.invariant).collect();
        broken.sort_unstable();
        broken.into_iter().map(|invariant| invariant.id()).collect()
    }

    /// A description of each violation.
    pub(crate) fn descriptions(&self) -> Vec<String> {
        self.0.broken().iter().map(describe).collect()
    }

    /// Panics if any invariant was violated.
    pub(crate) fn assert_no_violations(&self) {
        assert!(self.0.broken().is_empty(), "{:#?}", self.descriptions());
    }
}

fn describe(broken: &InvariantBroken) -> String {
    format!("{} broken at {}: {}", broken.invariant, broken.at, broken.seen)
}

/// Runs a world up to `until` under the monitors.
pub(crate) fn run_monitored(mut world: World<Raft>, until: SimTime) -> (TestMonitors, World<Raft>) {
    let mut monitors = TestMonitors::default();
    monitors.run(&mut world, until);
    (monitors, world)
}

/// Checks that nodes with the same applied index have equal state machines. No monitor compares whole stores, so call
/// this at the end of a run.
pub(crate) fn check_stores(world: &World<Raft>) -> Result<(), String> {
    let servers: Vec<_> = world.nodes().filter_map(|(node, slot)| Some((node, slot.process()?))).collect();
    for (at, (a, raft)) in servers.iter().enumerate() {
        for (b, other) in &servers[..at] {
            let applied = raft.applied_index();
            if applied == other.applied_index() && raft.store() != other.store() {
                return Err(format!("{a} and {b} have both applied {applied} entries, and hold different things"));
            }
        }
    }
    Ok(())
}
