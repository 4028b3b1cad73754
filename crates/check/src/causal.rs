//! Causal consistency of registers, in the three variants of Bouajjani, Enea, Guerraoui and Hamza ("On Verifying Causal
//! Consistency", POPL 2017). Searches for the bad patterns that characterise each variant exactly (tables 2 and 3, theorems 3
//! to 5 there).

mod bits;
mod order;
mod patterns;

use std::fmt;

use super::observed::Observed;
use super::setup::Setup;
use super::verdict::{Undecided, Verdict, Violation};
use order::{CausalOrder, Stop};

/// The variants of causal consistency. None constrains the real-time order between sessions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CausalLevel {
    /// No client sees an effect without its cause. Each read may order concurrent writes differently (CC).
    Causal,
    /// All clients agree on one order of concurrent writes: the last one wins everywhere (CCv).
    Convergent,
    /// Each session keeps to one order of concurrent writes, and two sessions need not agree (CM; Ahamad et al., "Causal
    /// memory: definitions, implementation, and programming", 1995).
    Memory,
}

impl CausalLevel {
    /// All variants. Neither of the last two implies the other; both imply the first.
    pub const ALL: [Self; 3] = [Self::Causal, Self::Convergent, Self::Memory];
}

/// A bad pattern: a shape that no causally consistent history has. An operation causally precedes the later ones of its
/// session, a write also the reads that returned it, and the order is transitive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum BadPattern {
    /// A read returned a value that was never written.
    ThinAirRead,
    /// The causal order has a cycle.
    CyclicCo,
    /// A read returned the initial value, though a write of its key causally precedes it.
    WriteCoInitRead,
    /// A read returned a write, though another write of its key lies causally between the two.
    WriteCoRead,
    /// The conflict order has a cycle: the reads show that each of some writes was overwritten by the next one.
    CyclicCf,
    /// A read returned the initial value, though its session's earlier reads show that a write happened before it.
    WriteHbInitRead,
    /// The happens-before order of one session has a cycle: no single order of writes explains its reads.
    CyclicHb,
}

impl BadPattern {
    /// The pattern's name in Bouajjani et al., "On Verifying Causal Consistency".
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::ThinAirRead => "ThinAirRead",
            Self::CyclicCo => "CyclicCO",
            Self::WriteCoInitRead => "WriteCOInitRead",
            Self::WriteCoRead => "WriteCORead",
            Self::CyclicCf => "CyclicCF",
            Self::WriteHbInitRead => "WriteHBInitRead",
            Self::CyclicHb => "CyclicHB",
        }
    }

    /// One sentence that explains the pattern.
    #[must_use]
    pub const fn meaning(self) -> &'static str {
        match self {
            Self::ThinAirRead => "It returned a value that was never written.",
            Self::CyclicCo => {
                "These operations are causes of each other: each has seen, or follows in its session, the next."
            }
            Self::WriteCoInitRead => {
                "It returned the initial value, though a write of its key comes causally before it."
            }
            Self::WriteCoRead => {
                "It returned a write that another had replaced, and the other comes causally before it."
            }
            Self::CyclicCf => {
                "What these reads saw orders the writes in a cycle: each was replaced by the next, and no last writer can win."
            }
            Self::WriteHbInitRead => {
                "It returned the initial value, though earlier reads of its session show that a write of its key had come before."
            }
            Self::CyclicHb => {
                "No single order of these writes explains what this session read, one read after another."
            }
        }
    }
}

impl fmt::Display for BadPattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// The result of checking a history for causal consistency by searching it for the patterns that violate it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Causality {
    /// The bad pattern that was found, with its operations: first the reads that reveal it, then the others.
    pub broken: Option<(BadPattern, Vec<usize>)>,
    /// Why the search is inconclusive, if it found no pattern.
    pub undecided: Option<Undecided>,
}

/// Searches a history for bad patterns.
///
/// An operation precedes another one of its session if it returned before the other was invoked; one without a response
/// precedes nothing. A compare-and-set that matched is a read followed by a write. A read that several writes can
/// explain is not used as evidence; if there are such reads and no pattern is found, the result is undecided. A read
/// that returned siblings saw all of them; it is a violation only if all of them had been overwritten. Keys with
/// non-register operations are skipped, which also makes the result undecided.
///
/// Needs the complete history: a later write may explain a read, so a violation in a prefix may disappear.
#[must_use]
pub fn causality(observed: &Observed, level: CausalLevel, setup: &Setup) -> Causality {
    let mut steps = setup.budget;
    let order = match CausalOrder::new(observed, setup, &mut steps) {
        Ok(order) => order,
        Err(stop) => return Causality::from_stop(stop, setup),
    };
    if let Err(stop) = patterns::find(&order, level, &mut steps) {
        return Causality::from_stop(stop, setup);
    }
    let undecided = match (order.has_non_registers, order.is_ambiguous) {
        (true, _) => Some(Undecided::NotARegister),
        (_, true) => Some(Undecided::RepeatedValues),
        (false, false) => None,
    };
    Causality { broken: None, undecided }
}

/// A shortest chain of operations from `cause` to `effect`, in which each has seen the one before it or follows it in its
/// session. `None` if there is none, or if the history has no causal order.
#[must_use]
pub fn causal_chain(observed: &Observed, setup: &Setup, cause: usize, effect: usize) -> Option<Vec<usize>> {
    let mut steps = setup.budget;
    CausalOrder::new(observed, setup, &mut steps).ok()?.chain(cause, effect)
}

impl Causality {
    /// The result of a search that ended early, on a bad pattern or an exhausted budget.
    fn from_stop(stop: Stop, setup: &Setup) -> Self {
        match stop {
            Stop::BadPattern(pattern, ops) => Self { broken: Some((pattern, ops)), undecided: None },
            Stop::OutOfBudget => Self { broken: None, undecided: Some(Undecided::Budget(setup.budget)) },
        }
    }

    /// The result of the causal consistency check as a verdict. A violation names the offending read, and the other
    /// operations of the pattern.
    #[must_use]
    pub fn verdict(&self, observed: &Observed) -> Verdict {
        let Some((_, ops)) = &self.broken else {
            return self.undecided.map_or(Verdict::Satisfied(()), Verdict::Undecided);
        };
        let known = |&op: &usize| observed.ops()[op].returned().unwrap_or(observed.ops()[op].invoked);
        let event = ops.iter().map(known).max().unwrap_or(0);
        let operation = ops.first().copied().unwrap_or(0);
        Verdict::Violated(Violation { operation, event, against: ops.iter().skip(1).copied().collect() })
    }
}
