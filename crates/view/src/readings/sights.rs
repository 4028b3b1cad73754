//! What each answered read has seen, in the order of the answers: whether it missed writes that had been confirmed before it began,
//! and for how long they had been. Kept as far as the run was ever read, so that every earlier moment is known as well.

use netsplit_check::{Age, LiveRegisters};
use netsplit_sim::base::{ClientId, OpId, RecordId, SimDuration};

use crate::chronicle::{Chronicle, OperationBar};

/// How long the writes that a stale read missed had been confirmed when it began.
///
/// A read is stale if it returned a value that had certainly been replaced: another write began after the write of that value was
/// confirmed, and was confirmed itself before the read began. All such writes are missed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Missed {
    /// From the confirmation of the newest one, which is the one that was confirmed last, to the beginning of the read.
    pub newest: SimDuration,
    /// The same from the one that was confirmed first: for so long the value had been out of date.
    pub first: SimDuration,
}

/// An answered read of a register.
#[derive(Clone, Copy, Debug)]
pub(super) struct Sight {
    /// The record of the answer.
    pub(super) record: RecordId,
    pub(super) op: OpId,
    pub(super) client: ClientId,
    /// What it missed, if it was stale.
    pub(super) missed: Option<Missed>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Sights {
    all: Vec<Sight>,
    /// How often some were discarded. Whoever has counted them must count again after that.
    cuts: usize,
}

impl Sights {
    /// Notes an operation that has just ended, if it was a read that a register answered. The registers have seen its end.
    pub(super) fn note(&mut self, chronicle: &Chronicle, registers: &LiveRegisters, bar: &OperationBar) {
        let sight = registers.last_sight(bar.operation.key.name());
        // Operations are numbered from 1 as they are invoked.
        let is_own = |number: usize| number + 1 == bar.op.0 as usize;
        let Some(sight) = sight.filter(|sight| is_own(sight.op) && bar.operation.update.is_read()) else { return };
        let since = |write: usize| {
            let (confirmed, _) = chronicle.operation(OpId(write as u32 + 1))?.ended.as_ref()?;
            Some(bar.invoked_at.since(confirmed.at))
        };
        let missed = match sight.age {
            Age::Behind { missed, newest, .. } => {
                since(newest).zip(since(missed)).map(|(newest, first)| Missed { newest, first })
            }
            Age::Fresh | Age::Nowhere => None,
        };
        let ended = bar.ended.as_ref().map(|(stamp, _)| stamp.record);
        self.all.extend(ended.map(|record| Sight { record, op: bar.op, client: bar.client, missed }));
    }

    /// Discards what comes after a record, or everything.
    pub(super) fn cut(&mut self, last: Option<RecordId>) {
        self.all.truncate(self.all.partition_point(|sight| Some(sight.record) <= last));
        self.cuts += 1;
    }

    pub(super) fn cuts(&self) -> usize {
        self.cuts
    }

    /// Those before a record.
    pub(super) fn before(&self, records: u64) -> &[Sight] {
        &self.all[..self.all.partition_point(|sight| sight.record.0 < records)]
    }
}
