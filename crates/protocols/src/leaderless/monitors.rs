//! Monitors for the invariants D3 to D7 of leaderless replication. After every event they check the cluster from outside: the
//! replicas' memory, disks and Merkle trees, and the trace's new records. Replicas know nothing of them. D1 (a regular register)
//! and D2 (a linearizable one) concern what clients were told, and are checked on their histories.
//!
//! One file for each concern: `growth` (D5: versions never get older), `pockets` (D5: hints), `promises` (D4), `names` (unique
//! dots, on which D4 depends), `roots` (D3), `graves` (D6), `owners` (D7). The shared part is `look`.

mod graves;
mod growth;
mod look;
mod names;
mod owners;
mod pockets;
mod promises;
mod roots;

use netsplit_check::invariant::{Invariant, InvariantBroken, Report};
use netsplit_sim::sim::{TraceCursor, TraceRecord, World};

use self::graves::Graves;
use self::growth::Growth;
use self::look::Look;
use self::names::Names;
use self::owners::Owners;
use self::pockets::Pockets;
use self::promises::Promises;
use crate::leaderless::node::Leaderless;

pub use self::LeaderlessMonitors as Monitors;

/// The monitors of one run. Call `see` after every event, from the first on.
#[derive(Clone, Debug, Default)]
pub struct LeaderlessMonitors {
    place: TraceCursor,
    records: Vec<TraceRecord<Leaderless>>,
    growth: Growth,
    pockets: Pockets,
    promises: Promises,
    names: Names,
    graves: Graves,
    owners: Owners,
    report: Report,
}

impl netsplit_check::Monitors<Leaderless> for LeaderlessMonitors {
    fn see(&mut self, world: &World<Leaderless>) {
        self.see(world);
    }

    fn broken(&self) -> &[InvariantBroken] {
        self.broken()
    }
}

impl LeaderlessMonitors {
    /// Checks the cluster after an event.
    pub fn see(&mut self, world: &World<Leaderless>) {
        self.report.set_moment(world.now());
        self.records.clear();
        while let Some(record) = world.trace().read_on(&mut self.place) {
            self.records.push(record);
        }
        let look = Look::new(world, &self.records);
        let report = &mut self.report;
        self.graves.see(&look, &self.growth, report);
        let changed = self.growth.see(&look, report);
        self.pockets.see(&look, report);
        self.names.see(&look, report);
        self.promises.see(&look, report);
        self.owners.see(&look, report);
        roots::see(&look, changed, report);
    }

    /// The broken invariants, in the order in which each was first broken.
    #[must_use]
    pub fn broken(&self) -> &[InvariantBroken] {
        self.report.broken()
    }

    /// Whether an invariant was broken so far.
    #[must_use]
    pub fn is_broken(&self, invariant: Invariant) -> bool {
        self.report.is_broken(invariant)
    }
}

/// Describes a key of which two running replicas hold different versions, if there is one. D3 promises that there is none once
/// the network is healed, hints are delivered, and all replicas have compared. A replica that holds only a tombstone may differ
/// from others that have purged it.
#[must_use]
pub fn divergence(world: &World<Leaderless>) -> Option<String> {
    let running: Vec<_> = world.nodes().filter_map(|(node, slot)| Some((node, slot.process()?))).collect();
    for (node, replica) in &running {
        for (key, versions) in replica.cells().filter(|(key, _)| replica.home(key).contains(node)) {
            if versions.deleted_for(netsplit_sim::base::Wall(i64::MAX)).is_some() {
                continue;
            }
            for (other, twin) in running.iter().filter(|(other, _)| replica.home(key).contains(other)) {
                if twin.versions(key) != Some(versions) {
                    return Some(format!("{node} and {other} hold different versions of {key}"));
                }
            }
        }
    }
    None
}
