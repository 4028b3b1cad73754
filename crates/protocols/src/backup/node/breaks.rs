//! The "break it" switches: each turns off one rule that primary/backup replication depends on.

use netsplit_sim::switches;

switches! {
    of super::config_and_defaults::BackupConfig, with super::BackupOptions;
    /// The primary confirms a write before its own disk has it.
    AnswerBeforePersisting = "answer_before_persisting",
    /// The primary sends a write to its backups before its own disk has it: after a crash they may have writes that it lacks.
    CopyBeforePersisting = "copy_before_persisting",
    /// A backup acknowledges a write before its own disk has it.
    AcknowledgeBeforePersisting = "acknowledge_before_persisting",
    /// A primary keeps confirming writes after its lease has run out, although another may have taken over.
    GoOnWithoutLease = "go_on_without_lease",
    /// An epoch is granted, and begun, while the lease of the old primary still runs.
    GrantDuringLease = "grant_during_lease",
    /// A backup that hears no primary takes the next epoch without asking anyone.
    TakeEpochUngranted = "take_epoch_ungranted",
    /// An epoch is granted to any backup, even one that lacks writes that the granter has.
    PromoteAnyLog = "promote_any_log",
    /// A backup that knows a newer epoch still accepts writes from the primary of an older one.
    AcceptOlderEpochs = "accept_older_epochs",
    /// The primary waits no more for a backup that is behind, before those who grant epochs know it.
    ShrinkUnasked = "shrink_unasked",
}
