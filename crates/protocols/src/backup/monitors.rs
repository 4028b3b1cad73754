//! Monitors for the invariants of primary/backup replication, checked from outside after every event. One file per
//! concern: `logs` (backups follow the current primary's log), `acks` (acknowledged writes are durable and survive
//! failover), `leases` (one primary per epoch, one lease at a time).

mod acks;
mod leases;
mod logs;
#[doc(hidden)]
pub mod succession;

use netsplit_check::invariant::{InvariantBroken, ViolationLog};
use netsplit_sim::base::NodeId;
use netsplit_sim::sim::{TraceCursor, TraceRecord, World};

use self::acks::AckMonitor;
use self::leases::LeaseMonitor;
use self::logs::LogMonitor;
use super::node::{Backup, BackupConfig};

/// Checks the invariants of primary/backup replication after every event of one simulation run.
#[derive(Clone, Debug, Default)]
pub struct Monitors {
    cursor: TraceCursor,
    records: Vec<TraceRecord<Backup>>,
    logs: LogMonitor,
    acks: AckMonitor,
    leases: LeaseMonitor,
    report: ViolationLog,
}

/// What the monitors check after an event: the world, and the trace records added since the last check.
struct MonitorInput<'a> {
    world: &'a World<Backup>,
    config: &'a BackupConfig,
    records: &'a [TraceRecord<Backup>],
}

impl MonitorInput<'_> {
    /// The nodes that have a running process.
    fn running_nodes(&self) -> impl Iterator<Item = (NodeId, &Backup)> {
        self.world.nodes().filter_map(|(node, slot)| Some((node, slot.process()?)))
    }
}

impl netsplit_check::Monitors<Backup> for Monitors {
    fn see(&mut self, world: &World<Backup>) {
        self.report.set_moment(world.now());
        self.records.clear();
        while let Some(record) = world.trace().read_next(&mut self.cursor) {
            self.records.push(record);
        }
        let input = MonitorInput { world, config: world.protocol(), records: &self.records };
        let report = &mut self.report;
        self.leases.check(&input, report);
        self.acks.check(&input, &self.leases, report);
        self.logs.check(&input, report);
    }

    fn broken(&self) -> &[InvariantBroken] {
        self.report.broken()
    }
}
