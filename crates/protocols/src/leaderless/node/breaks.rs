//! The "break it" switches: each turns off one rule that the guarantees of leaderless replication depend on, so that
//! learners can see what the rule is for. None is set by default, and any that is set is named wherever the run is
//! shown.

use netsplit_sim::switches;

switches! {
    of super::config_and_defaults::LeaderlessConfig;
    /// A write is acknowledged to the client after W - 1 replica acknowledgements instead of W (the paper, section
    /// 4.5).
    AnswerBeforeQuorum = "answer_before_quorum",
    /// A replica acknowledges a write before it is on its disk.
    AcknowledgeBeforePersisting = "acknowledge_before_persisting",
    /// A read that needs a write-back replies without waiting for it (Attiya, Bar-Noy, Dolev, 1995).
    AnswerBeforeWriteBack = "answer_before_write_back",
    /// Plain version vectors with one entry per node replace dotted ones, so only one of two blind writes through the
    /// same node survives.
    ServerVersionVectors = "server_version_vectors",
    /// All replicas use n1's actor id for their writes.
    SharedActor = "shared_actor",
    /// The version that arrives last wins, whatever the timestamps say.
    LastArrivalWins = "last_arrival_wins",
    /// A version that arrives by read repair, hinted handoff or anti-entropy replaces the stored one, even if it is
    /// older.
    RepairOverwrites = "repair_overwrites",
    /// Tombstones are purged at the next compaction, regardless of their age.
    TombstoneWithoutGrace = "tombstone_without_grace",
    /// Hints are kept in memory only: a node that crashes forgets them.
    HintDroppedOnRestart = "hint_dropped_on_restart",
    /// A hint counts as delivered when it is sent.
    ForgetHintWhenSent = "forget_hint_when_sent",
    /// Merkle trees leave out tombstones.
    TreeWithoutTombstones = "tree_without_tombstones",
    /// A replica sends a write before its dot is durable, and may reuse that dot after a crash.
    NameBeforePersisting = "name_before_persisting",
    /// A hint is delivered to some other node instead of the replica it was written for.
    HintToAnyone = "hint_to_anyone",
    /// A replica whose disk was erased serves requests at once, before it has recovered its data from the others.
    AnswerAfterErasure = "answer_after_erasure",
    /// Any replica accepts writes to a key, although another one owns it (Cooper et al., "PNUTS", 2008).
    WriteAtAnyReplica = "write_at_any_replica",
}
