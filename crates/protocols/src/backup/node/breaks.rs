//! The "break it" switches: each turns off one rule that primary/backup replication depends on.

use netsplit_sim::switches;

switches! {
    of super::config_and_defaults::BackupConfig;
    /// The primary acknowledges a write before it is durable on its own disk.
    AnswerBeforePersisting = "answer_before_persisting",
    /// The primary sends a write to its backups before its own disk has it: after a crash they may have writes that it lacks.
    CopyBeforePersisting = "copy_before_persisting",
    /// A backup acknowledges a write before its own disk has it.
    AcknowledgeBeforePersisting = "acknowledge_before_persisting",
    /// A primary keeps acknowledging writes after its lease has expired, although another node may have taken over.
    GoOnWithoutLease = "go_on_without_lease",
    /// A new epoch is granted and begins while the previous primary's lease is still valid.
    GrantDuringLease = "grant_during_lease",
    /// A backup that stops hearing from the primary takes the next epoch without a vote.
    TakeEpochUngranted = "take_epoch_ungranted",
    /// An epoch is granted to any backup, even one that lacks writes that the granter has.
    PromoteAnyLog = "promote_any_log",
    /// A backup that knows a newer epoch still accepts writes from the primary of an older one.
    AcceptOlderEpochs = "accept_older_epochs",
    /// The primary stops waiting for a lagging backup before the voters have stored the smaller in-sync set.
    ShrinkUnasked = "shrink_unasked",
}
