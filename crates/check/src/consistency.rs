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
        Linearizable = "linearizable", "Each operation takes effect atomically, between its invocation and \
            its response.";
        /// Lamport, 1979.
        Sequential = "sequential", "One total order explains every result and preserves each client's own order.";
        /// Terry et al., 1994.
        ReadYourWrites = "read_your_writes", "A client always sees its own writes.";
        /// Terry et al., 1994.
        MonotonicReads = "monotonic_reads", "A client's reads never go back in time.";
        /// Terry et al., 1994.
        MonotonicWrites = "monotonic_writes", "A client's writes are seen in the order it made them.";
        /// Terry et al., 1994: no client sees a write without the writes that its author had read before it.
        WritesFollowReads = "writes_follow_reads", "A write is never seen without the writes that its client had read.";
        AcknowledgedWrites = "acknowledged_writes", "No acknowledged write is lost.";
        /// Lamport, 1986.
        Safe = "safe", "A read that overlaps no write returns the last one.";
        /// Lamport, 1986.
        Regular = "regular", "A read returns a value that hadn\u{2019}t been overwritten when it began.";
        /// Bouajjani et al., 2017: CC.
        Causal = "causal", "No client sees an effect without its cause.";
        /// Bouajjani et al., 2017: CCv.
        CausalConvergence = "causal_convergence", "Causal, and all clients agree on the order of conflicting writes.";
        /// Bouajjani et al., 2017: CM; Ahamad et al., 1995.
        CausalMemory = "causal_memory", "Causal, and each session keeps to one order of writes.";
        /// Jepsen's set-full.
        SetFull = "set_full", "An element that was acknowledged or read stays in the set.";
        /// Jepsen's counter.
        CounterBounds = "counter_bounds", "A counter stays within the bounds set by its acknowledged and \
            attempted additions.";
        Convergence = "convergence", "Two seconds after the last write, all reads of a key agree.";
        /// Jepsen's causal-reverse.
        CausalReverse = "causal_reverse", "No element is seen without one that was there before it.";
        Mutex = "mutex", "No client acquires a lock before its holder has released it.";
        Fenced = "fenced", "A lock's fencing tokens increase, and no save is accepted after one with a higher token.";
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
