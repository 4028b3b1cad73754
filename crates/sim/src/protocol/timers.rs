//! The timers that a user may fire by hand.

use crate::words;

words! {
    /// A kind of timer that can expire early without harm. Leases and other deadlines that safety depends on aren't among them.
    TimerKind {
        Election = "election", "Makes a node give up on its leader, or on the current election.";
        Failover = "failover", "Makes a backup give up on its primary.";
        Retry = "retry", "Makes a node repeat what has had no response, or was rejected.";
    }
}
