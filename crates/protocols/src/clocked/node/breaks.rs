//! The "break it" switches: each turns off one rule that timestamp ordering depends on.

use netsplit_sim::switches;

switches! {
    of super::config_and_defaults::ClockedConfig;
    /// A write is acknowledged as soon as a majority has it, although its timestamp may still be in the future.
    NoCommitWait = "no_commit_wait",
    /// The writer waits out commit-wait, but readers see the write before that.
    ShowDuringWait = "show_during_wait",
    /// The interval stays as narrow as it was at the last synchronisation, although the clock may drift.
    IgnoreDrift = "ignore_drift",
    /// A new leader assigns timestamps at once, inside the previous leader's lease.
    IgnoreOldLease = "ignore_old_lease",
    /// A replica serves a read above its safe time, although it may lack writes from before that timestamp.
    ReadBeforeSafeTime = "read_before_safe_time",
    /// With hybrid clocks, a read treats a value inside its uncertainty window as a later write, and does not restart.
    IgnoreUncertainty = "ignore_uncertainty",
}
