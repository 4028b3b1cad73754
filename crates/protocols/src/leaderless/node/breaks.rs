//! The "break it" switches: each turns off one rule that the guarantees of leaderless replication depend on, so that
//! learners can see what the rule is for. None is set by default, and any that is set is named wherever the run is
//! shown.

use netsplit_sim::switches;

switches! {
    of super::config_and_defaults::LeaderlessConfig;
    /// A write is confirmed with one acknowledgement fewer than W (the paper, section 4.5).
    AnswerBeforeQuorum = "answer_before_quorum",
    /// A replica acknowledges a write before it is on its disk.
    AcknowledgeBeforePersisting = "acknowledge_before_persisting",
    /// A read that must write back answers without waiting for it (Attiya, Bar-Noy, Dolev, 1995).
    AnswerBeforeWriteBack = "answer_before_write_back",
    /// Version vectors have one entry per server, so that of two blind writes through one server only one stays.
    ServerVersionVectors = "server_version_vectors",
    /// All replicas name their writes as if they were n1.
    SharedActor = "shared_actor",
    /// Of two versions the one that arrives later stays, whatever their timestamps say.
    LastArrivalWins = "last_arrival_wins",
    /// A version that arrives by repair, hint or comparison replaces what is there, newer or not.
    RepairOverwrites = "repair_overwrites",
    /// Tombstones are forgotten at the next compaction, however young they are.
    TombstoneWithoutGrace = "tombstone_without_grace",
    /// Hints are kept in memory only: a node that crashes forgets them.
    HintDroppedOnRestart = "hint_dropped_on_restart",
    /// A hint counts as delivered when it is sent.
    ForgetHintWhenSent = "forget_hint_when_sent",
    /// The trees that replicas compare leave out what was deleted.
    TreeWithoutTombstones = "tree_without_tombstones",
    /// A replica sends a write before the name it gave it is on disk, and may reuse that name after a crash.
    NameBeforePersisting = "name_before_persisting",
    /// A hint is handed to any node, not to the one it was kept for.
    HintToAnyone = "hint_to_anyone",
    /// A replica whose disk was erased answers at once, before it has recovered its data from the others.
    AnswerAfterErasure = "answer_after_erasure",
    /// Any replica takes the writes of a key, though another one owns it (Cooper and others, "PNUTS", 2008).
    WriteAtAnyReplica = "write_at_any_replica",
}
