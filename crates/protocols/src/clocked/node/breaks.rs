//! The "break it" switches: each turns off one rule that timestamp ordering depends on.

use netsplit_sim::switches;

switches! {
    of super::config_and_defaults::ClockedConfig;
    /// A write is confirmed as soon as a majority has it, although its stamp may still lie in the future.
    NoCommitWait = "no_commit_wait",
    /// The writer waits for the stamp to pass, but readers see the write before.
    ShowDuringWait = "show_during_wait",
    /// The interval stays as narrow as it was at the last synchronisation, although the clock may drift.
    IgnoreDrift = "ignore_drift",
    /// A new leader gives out stamps at once, inside the lease of the one before.
    IgnoreOldLease = "ignore_old_lease",
    /// A copy answers a read of a past moment although it may lack writes from before that moment.
    ReadBeforeSafeTime = "read_before_safe_time",
    /// With hybrid clocks, a read takes a value inside its uncertainty window for a later one, and does not start again.
    IgnoreUncertainty = "ignore_uncertainty",
}
