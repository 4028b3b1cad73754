//! The consistency models that a history can be checked against, with the keyword and the checker of each.

use netsplit_sim::words;

use super::causal::{CausalLevel, causality};
use super::causal_reverse::causal_reverse;
use super::convergence::convergence;
use super::counter::counter_bounds;
use super::linearizable::linearizable;
use super::locks::{fenced, mutex};
use super::lost_writes::lost_writes;
use super::observed::Observed;
use super::registers::{RegisterLevel, register};
use super::sequential::sequential;
use super::sessions::{Guarantee, session_guarantee};
use super::set_full::set_full;
use super::setup::Setup;
use super::verdict::{Undecided, Verdict};

words! {
    /// A consistency guarantee for clients.
    Consistency as WORDS {
        /// Herlihy and Wing, 1990.
        Linearizable = "linearizable", "Each operation takes effect at one moment while it is open.";
        /// Lamport, 1979.
        Sequential = "sequential", "One order explains every answer and keeps each client's own.";
        /// Terry et al., 1994.
        ReadYourWrites = "read_your_writes", "Nobody misses what it has itself written.";
        /// Terry et al., 1994.
        MonotonicReads = "monotonic_reads", "Nobody sees time go back.";
        /// Terry et al., 1994.
        MonotonicWrites = "monotonic_writes", "Nobody sees a client's writes out of their order.";
        /// Terry et al., 1994: no client sees a write without the writes that its author had read before it.
        WritesFollowReads = "writes_follow_reads", "Nobody sees an answer without what it answers.";
        AcknowledgedWrites = "acknowledged_writes", "What was acknowledged is there in the end.";
        /// Lamport, 1986.
        Safe = "safe", "A read that overlaps no write returns the last one.";
        /// Lamport, 1986.
        Regular = "regular", "A read returns the last write that had ended, or one that overlaps it.";
        /// Bouajjani et al., 2017: CC.
        Causal = "causal", "Nobody sees an effect without its cause.";
        /// Bouajjani et al., 2017: CCv.
        CausalConvergence = "causal_convergence", "Causal, and all agree on the last writer.";
        /// Bouajjani et al., 2017: CM; Ahamad et al., 1995.
        CausalMemory = "causal_memory", "Causal, and each session keeps to one order of writes.";
        /// Jepsen's set-full.
        SetFull = "set_full", "What was put into a set and acknowledged or seen stays there.";
        /// Jepsen's counter.
        CounterBounds = "counter_bounds", "No counter is outside what may have been added.";
        Convergence = "convergence", "Two seconds after the last write, all reads of a key agree.";
        /// Jepsen's causal-reverse.
        CausalReverse = "causal_reverse", "No element is seen without one that was there before it.";
        Mutex = "mutex", "Nobody acquires a lock before its holder has released it.";
        Fenced = "fenced", "Tokens of a lock grow, and no save is taken after one with a higher token.";
    }
}

impl Consistency {
    /// All consistency models, in declaration order.
    pub const ALL: [Self; Self::WORDS.len()] = {
        let mut all = [Self::Linearizable; Self::WORDS.len()];
        let mut at = 0;
        while at < all.len() {
            all[at] = Self::WORDS[at].1;
            at += 1;
        }
        all
    };

    /// Checks a history against this consistency model. Without operations, the verdict is undecided.
    #[must_use]
    pub fn check(self, observed: &Observed, setup: &Setup) -> Verdict {
        if observed.ops().is_empty() {
            return Verdict::Undecided(Undecided::NoOperations);
        }
        match self {
            Self::Linearizable => linearizable(observed, setup).without_witness(),
            Self::Sequential => sequential(observed, setup).without_witness(),
            Self::ReadYourWrites => session_guarantee(observed, Guarantee::ReadYourWrites, setup),
            Self::MonotonicReads => session_guarantee(observed, Guarantee::MonotonicReads, setup),
            Self::MonotonicWrites => session_guarantee(observed, Guarantee::MonotonicWrites, setup),
            Self::WritesFollowReads => session_guarantee(observed, Guarantee::WritesFollowReads, setup),
            Self::AcknowledgedWrites => lost_writes(observed, setup, None).verdict(),
            Self::Safe => register(observed, RegisterLevel::Safe, setup),
            Self::Regular => register(observed, RegisterLevel::Regular, setup),
            Self::Causal => causality(observed, CausalLevel::Causal, setup).verdict(observed),
            Self::CausalConvergence => causality(observed, CausalLevel::Convergent, setup).verdict(observed),
            Self::CausalMemory => causality(observed, CausalLevel::Memory, setup).verdict(observed),
            Self::SetFull => set_full(observed, setup).verdict(observed),
            Self::CounterBounds => counter_bounds(observed, setup).verdict(),
            Self::Convergence => convergence(observed, setup),
            Self::CausalReverse => causal_reverse(observed, setup),
            Self::Mutex => mutex(observed, setup),
            Self::Fenced => fenced(observed),
        }
    }
}
