//! The two register checks that run incrementally over the whole history: whether the register is regular, and how
//! stale reads were.

use netsplit_check::{LiveRegisters, ReadAge, RegisterLevel, Verdict};
use netsplit_sim::base::{OpId, SimDuration};

use super::linearizability::OffendingOperation;
use super::other_consistency_levels::{Grade, describe_undecided, offending_operation};
use crate::text::describe::{count, round_to_ms};
use crate::trace::index::OperationSpan;
use crate::trace::prefix::RunPrefix;

/// Grades register reads using the incremental register checker.
pub(super) struct RegisterGrader<'a> {
    pub(super) run: &'a RunPrefix<'a>,
    pub(super) registers: &'a LiveRegisters,
}

impl<'a> RegisterGrader<'a> {
    /// The operation with this 0-based checker index.
    fn operation(&self, operation: usize) -> Option<&'a OperationSpan> {
        // Operations are numbered from 1 as they are invoked.
        self.run.trace_index.operation(OpId(operation as u32 + 1))
    }

    /// The operation with this 0-based checker index, described as the cause of a violation.
    fn offender(&self, operation: usize) -> Option<OffendingOperation> {
        self.operation(operation).map(|op_span| offending_operation(self.run, op_span))
    }

    /// Grades the history against regular-register semantics.
    pub(super) fn grade_regular(&self) -> Grade {
        let verdict = self.registers.verdict(RegisterLevel::Regular);
        let (is_good, sentence) = match &verdict {
            Verdict::Satisfied(()) => {
                (Some(true), "Each read returned the last write before it, or a concurrent one.".to_owned())
            }
            Verdict::Violated(_) => {
                (Some(false), "It returned neither the last write before it nor a concurrent one.".to_owned())
            }
            Verdict::Undecided(why) => (None, describe_undecided(*why)),
        };
        let offender = verdict.violation().and_then(|violation| self.offender(violation.operation));
        Grade { name: "Regular register", is_real_time: true, is_satisfied: is_good, sentence, offender }
    }

    /// Grades the history by whether any read missed an acknowledged write.
    pub(super) fn grade_freshness(&self) -> Grade {
        let (mut reads, mut stale, mut longest) = (0_usize, 0_usize, None::<SimDuration>);
        // The latest of the reads that missed the most writes.
        let mut worst: Option<(usize, SimDuration, usize)> = None;
        for observation in self.registers.reads() {
            reads += 1;
            let ReadAge::Behind { versions, missed, .. } = observation.age else { continue };
            stale += 1;
            let behind = self.staleness(observation.op, missed).unwrap_or_default();
            longest = longest.max(Some(behind));
            if worst.is_none_or(|(most, by, _)| (versions, behind) >= (most, by)) {
                worst = Some((versions, behind, observation.op));
            }
        }
        let sentence = match worst {
            None if reads == 0 => "No read has completed yet.".to_owned(),
            None => "No read missed a write that was acknowledged before it began.".to_owned(),
            Some((versions, ..)) => {
                let behind =
                    longest.map(|behind| format!(", and {} after it", round_to_ms(behind))).unwrap_or_default();
                let versions = count(versions as u64, "acknowledged write", "acknowledged writes");
                format!("{stale} of {reads} reads stale: at worst {versions} behind{behind}.")
            }
        };
        let is_good = (reads > 0).then_some(stale == 0);
        let offender = worst.and_then(|(.., operation)| self.offender(operation));
        Grade { name: "Fresh reads", is_real_time: true, is_satisfied: is_good, sentence, offender }
    }

    /// The time from the acknowledgement of the missed write to the start of the read.
    fn staleness(&self, read: usize, missed: usize) -> Option<SimDuration> {
        let acked_at = self.operation(missed)?.ended.as_ref()?.0.at;
        Some(self.operation(read)?.invoked_at.since(acked_at))
    }
}
