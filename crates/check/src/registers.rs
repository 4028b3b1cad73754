//! Lamport's safe, regular and atomic registers ("On Interprocess Communication", 1986), for any number of writers. Of the
//! multi-writer definitions by Shao, Welch, Pierce and Lee ("Multi-Writer Consistency Conditions for Shared Memory Registers",
//! 2011), this is the weakest: each read is explained by itself, and two reads need not agree on the order of writes that
//! overlap.

mod live;
mod range_counter;

pub use live::{LiveRegisters, ReadAge, ReadFreshness};

use super::linearizable::linearizable;
use super::observed::Observed;
use super::setup::Setup;
use super::verdict::{Undecided, Verdict};

/// The consistency levels of a register. Each level implies those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RegisterLevel {
    /// A read that overlaps no write returns what a regular register would; another may return anything.
    Safe,
    /// A read returns the value of a write that overlaps it, or of one that had ended before it with no other write
    /// entirely between the two; or the initial value, if no write had ended before the read began. A write without a
    /// response overlaps everything later.
    Regular,
    /// Linearizable.
    Atomic,
}

impl RegisterLevel {
    /// All levels, from weak to strong.
    pub const ALL: [Self; 3] = [Self::Safe, Self::Regular, Self::Atomic];
}

/// Checks whether the keys of a history behave as safe, regular or atomic registers, as `level` says.
///
/// `Safe` and `Regular` are decided exactly, each read by itself, even if values repeat: some write of the value must
/// explain the read. Of several siblings, one that is explained is enough. A compare-and-set that matched is both a
/// read and a write. A violation names the first wrong read, and the write that it missed. A key's reads count until
/// its first non-register operation begins; if there is one and nothing is wrong, the verdict is undecided.
#[must_use]
pub fn register(observed: &Observed, level: RegisterLevel, setup: &Setup) -> Verdict {
    match level {
        RegisterLevel::Atomic => linearizable(observed, setup).without_witness(),
        RegisterLevel::Safe | RegisterLevel::Regular => replay_registers(observed, setup).verdict(level),
    }
}

/// Determines how stale every read of a history was.
pub(super) fn replay_registers(observed: &Observed, setup: &Setup) -> LiveRegisters {
    let mut live = LiveRegisters::new(setup.clone());
    live.replay(observed);
    live
}

/// The verdict if nothing is wrong: undecided if some key was skipped.
pub(super) const fn passing_verdict(has_non_registers: bool) -> Verdict {
    if has_non_registers { Verdict::Undecided(Undecided::NotARegister) } else { Verdict::Satisfied(()) }
}
