//! Monitors for the invariants of primary/backup replication, checked from outside after every event. One file for each concern:
//! `logs` (B1, and B5 for what backups take), `answers` (B2, B3, B5 and B7: what becomes of confirmed writes), `leases` (B4, B6: who
//! leads).

mod answers;
mod leases;
mod logs;
#[doc(hidden)]
pub mod succession;

use netsplit_check::invariant::{InvariantBroken, Report};
use netsplit_sim::base::NodeId;
use netsplit_sim::sim::{TraceCursor, TraceRecord, World};

use self::answers::Answers;
use self::leases::Leases;
use self::logs::Logs;
use super::node::{Backup, BackupConfig};

/// The monitors of one run.
#[derive(Clone, Debug, Default)]
pub struct Monitors {
    place: TraceCursor,
    records: Vec<TraceRecord<Backup>>,
    logs: Logs,
    answers: Answers,
    leases: Leases,
    report: Report,
}

/// What the monitors look at: the world, and its new records.
struct Look<'a> {
    world: &'a World<Backup>,
    config: &'a BackupConfig,
    records: &'a [TraceRecord<Backup>],
}

impl Look<'_> {
    /// The running processes.
    fn servers(&self) -> impl Iterator<Item = (NodeId, &Backup)> {
        self.world.nodes().filter_map(|(node, slot)| Some((node, slot.process()?)))
    }
}

impl netsplit_check::Monitors<Backup> for Monitors {
    fn see(&mut self, world: &World<Backup>) {
        self.report.set_moment(world.now());
        self.records.clear();
        while let Some(record) = world.trace().read_on(&mut self.place) {
            self.records.push(record);
        }
        let look = Look { world, config: world.protocol(), records: &self.records };
        let report = &mut self.report;
        self.leases.see(&look, report);
        self.answers.see(&look, &self.leases, report);
        self.logs.see(&look, report);
    }

    fn broken(&self) -> &[InvariantBroken] {
        self.report.broken()
    }
}
