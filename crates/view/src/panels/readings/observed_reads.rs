//! What each successful read observed, in response order: whether it missed writes that were acknowledged before it
//! began, and how long before. The list covers the run as far as it has ever been checked, so it also serves every
//! earlier moment.

use netsplit_check::{LiveRegisters, ReadAge};
use netsplit_sim::base::{ClientId, OpId, RecordId, SimDuration};

use crate::trace::index::{OperationSpan, TraceIndex};

/// How long before a stale read began the writes that it missed were acknowledged.
///
/// A read is stale if it returned a value that had certainly been overwritten: another write began after that value's
/// write was acknowledged, and was itself acknowledged before the read began. All such writes count as missed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MissedWrites {
    /// The time from the last acknowledgement of a missed write to the start of the read.
    pub since_newest: SimDuration,
    /// The time from the first acknowledgement of a missed write to the start of the read, which is how long the value
    /// had been out of date.
    pub since_oldest: SimDuration,
}

/// A successful register read, and whether it was stale.
#[derive(Clone, Copy, Debug)]
pub(super) struct ObservedRead {
    /// The trace record of the response.
    pub(super) record: RecordId,
    pub(super) op: OpId,
    pub(super) client: ClientId,
    /// What it missed, if it was stale.
    pub(super) missed: Option<MissedWrites>,
}

/// The successful register reads of a run, in response order.
#[derive(Clone, Debug, Default)]
pub(super) struct ObservedReads {
    all: Vec<ObservedRead>,
    /// How often the list has been truncated. Totals derived from it must be recomputed when this changes.
    generation: usize,
}

impl ObservedReads {
    /// Records an operation that has just ended, if it was a successful register read. `registers` must already have
    /// processed its completion.
    pub(super) fn record(&mut self, trace_index: &TraceIndex, registers: &LiveRegisters, op_span: &OperationSpan) {
        let read = registers.last_read(op_span.operation.key.name());
        // Operations are numbered from 1 as they are invoked.
        let is_own = |number: usize| number + 1 == op_span.op.0 as usize;
        let Some(read) = read.filter(|read| is_own(read.op) && op_span.operation.update.is_read()) else { return };
        let since = |write: usize| {
            let (acked, _) = trace_index.operation(OpId(write as u32 + 1))?.ended.as_ref()?;
            Some(op_span.invoked_at.since(acked.at))
        };
        let missed = match read.age {
            ReadAge::Behind { missed, newest, .. } => since(newest)
                .zip(since(missed))
                .map(|(newest, first)| MissedWrites { since_newest: newest, since_oldest: first }),
            ReadAge::Fresh | ReadAge::Nowhere => None,
        };
        let ended = op_span.ended.as_ref().map(|(point, _)| point.record);
        self.all.extend(ended.map(|record| ObservedRead { record, op: op_span.op, client: op_span.client, missed }));
    }

    /// Discards the reads after a trace record, or all of them for `None`.
    pub(super) fn truncate_after(&mut self, last: Option<RecordId>) {
        self.all.truncate(self.all.partition_point(|read| Some(read.record) <= last));
        self.generation += 1;
    }

    /// How often the list of reads has been truncated. Totals derived from it must be recomputed when this changes.
    pub(super) fn generation(&self) -> usize {
        self.generation
    }

    /// The reads within the first `records` trace records.
    pub(super) fn before(&self, records: u64) -> &[ObservedRead] {
        &self.all[..self.all.partition_point(|read| read.record.0 < records)]
    }
}
