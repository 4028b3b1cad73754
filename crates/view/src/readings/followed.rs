//! The two register measures that are followed event by event over the whole run: whether each read is explained by itself
//! (regular), and how stale reads were.

use netsplit_check::{Age, LiveRegisters, RegisterLevel, Verdict};
use netsplit_sim::base::{OpId, SimDuration};

use super::Seen;
use super::linearizability::Offender;
use super::other_consistency_levels::{Grade, offender, unknown};
use crate::chronicle::OperationBar;
use crate::describe::{count, rounded};

/// The consistency level below atomic.
pub(super) const REGULAR: &str = "Regular register";

/// What every read has seen.
pub(super) struct Followed<'a> {
    pub(super) seen: &'a Seen<'a>,
    pub(super) registers: &'a LiveRegisters,
}

impl<'a> Followed<'a> {
    fn bar(&self, operation: usize) -> Option<&'a OperationBar> {
        // Operations are numbered from 1 as they are invoked.
        self.seen.chronicle.operation(OpId(operation as u32 + 1))
    }

    fn offender(&self, operation: usize) -> Option<Offender> {
        self.bar(operation).map(|bar| offender(self.seen, bar))
    }

    pub(super) fn regular(&self) -> Grade {
        let verdict = self.registers.verdict(RegisterLevel::Regular);
        let (is_good, sentence) = match &verdict {
            Verdict::Satisfied(()) => {
                (Some(true), "Each read returned the last write before it, or one that was still going on.".to_owned())
            }
            Verdict::Violated(_) => (
                Some(false),
                "It returned neither the last write before it nor one that was still going on.".to_owned(),
            ),
            Verdict::Undecided(why) => (None, unknown(*why)),
        };
        let offender = verdict.violation().and_then(|violation| self.offender(violation.operation));
        Grade { name: REGULAR, is_good, sentence, offender }
    }

    pub(super) fn stale(&self) -> Grade {
        let (mut reads, mut stale, mut longest) = (0_usize, 0_usize, None::<SimDuration>);
        // The last of those that missed most.
        let mut worst: Option<(usize, SimDuration, usize)> = None;
        for sight in self.registers.sights() {
            reads += 1;
            let Age::Behind { versions, missed, .. } = sight.age else { continue };
            stale += 1;
            let behind = self.behind(sight.op, missed).unwrap_or_default();
            longest = longest.max(Some(behind));
            if worst.is_none_or(|(most, by, _)| (versions, behind) >= (most, by)) {
                worst = Some((versions, behind, sight.op));
            }
        }
        let sentence = match worst {
            None if reads == 0 => "No read has been answered yet.".to_owned(),
            None => "No read missed a write that was confirmed before it began.".to_owned(),
            Some((versions, ..)) => {
                let behind = longest.map(|behind| format!(", and {} after it", rounded(behind))).unwrap_or_default();
                let versions = count(versions as u64, "confirmed write", "confirmed writes");
                format!("{stale} of {reads} reads stale: at worst {versions} behind{behind}.")
            }
        };
        let is_good = (reads > 0).then_some(stale == 0);
        let offender = worst.and_then(|(.., operation)| self.offender(operation));
        Grade { name: "Fresh reads", is_good, sentence, offender }
    }

    /// How long before the read began the write that it missed had been confirmed.
    fn behind(&self, read: usize, missed: usize) -> Option<SimDuration> {
        let confirmed = self.bar(missed)?.ended.as_ref()?.0.at;
        Some(self.bar(read)?.invoked_at.since(confirmed))
    }
}
