//! The four session guarantees of Terry et al., "Session Guarantees for Weakly Consistent Replicated Data" (PDIS 1994), as
//! far as clients can observe them. Each checker is sound: what it reports breaks the guarantee however the replicas worked,
//! even if values repeat. Defined for registers: read, write, compare-and-set, delete.
//!
//! A client sees values, not sets of writes. So each guarantee says what one reader may see, while the writes of all other
//! sessions may come in any order that the guarantee allows. No check uses real time between sessions.

mod others;
mod own;
mod registers;

use super::observed::Observed;
use super::setup::Setup;
use super::verdict::{Undecided, Verdict, Violation};
use registers::Registers;

/// A session guarantee, in terms of what reads may return.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guarantee {
    /// A read that follows an acknowledged write of its session does not return an older value: neither the initial one nor
    /// one that only earlier writes of this session can have written.
    ReadYourWrites,
    /// A session's reads of a key never return to a value that they have left, unless it may have been written again.
    MonotonicReads,
    /// A session's writes take effect in their order: a reader that has seen the later one does not go on to see the state
    /// before the earlier one. The reader's own reads are assumed to be monotonic.
    MonotonicWrites,
    /// A write follows what its session had read before: a reader that has seen the write does not go on to see the state
    /// before those reads. The reader's own reads are assumed to be monotonic.
    WritesFollowReads,
}

impl Guarantee {
    pub const ALL: [Self; 4] =
        [Self::ReadYourWrites, Self::MonotonicReads, Self::MonotonicWrites, Self::WritesFollowReads];
}

/// Checks one guarantee for all sessions.
///
/// A violation names the first read that breaks the guarantee, and the operations that it contradicts. The verdict is
/// undecided if a key has non-register operations, and, for monotonic writes and writes-follow-reads, if values
/// repeat so that a read does not say which write it saw. The other two guarantees only require that some write explains each
/// read, so repeated values do not matter.
#[must_use]
pub fn session_guarantee(observed: &Observed, guarantee: Guarantee, setup: &Setup) -> Verdict {
    let registers = Registers::new(observed, setup);
    let mut report = SessionFindings { first: None, is_ambiguous: false };
    match guarantee {
        Guarantee::ReadYourWrites => own::read_your_writes(&registers, &mut report),
        Guarantee::MonotonicReads => own::monotonic_reads(&registers, &mut report),
        Guarantee::MonotonicWrites => others::monotonic_writes(&registers, &mut report),
        Guarantee::WritesFollowReads => others::writes_follow_reads(&registers, &mut report),
    }
    match report.first {
        Some(violation) => Verdict::Violated(violation),
        None if registers.has_non_registers => Verdict::Undecided(Undecided::NotARegister),
        None if report.is_ambiguous => Verdict::Undecided(Undecided::RepeatedValues),
        None => Verdict::Satisfied(()),
    }
}

/// What the check of a session guarantee has found: its earliest violation, and whether any read was ambiguous.
struct SessionFindings {
    first: Option<Violation>,
    /// Whether several writes can explain some read.
    is_ambiguous: bool,
}

impl SessionFindings {
    /// Adds a violation by `operation` at `event`, which contradicts the operations `against`. Keeps only the earliest.
    fn add(&mut self, operation: usize, event: usize, against: Vec<usize>) {
        if self.first.as_ref().is_none_or(|first| event < first.event) {
            self.first = Some(Violation { operation, event, against });
        }
    }
}
