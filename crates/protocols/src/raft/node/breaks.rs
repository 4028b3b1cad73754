//! The "break it" switches: each turns off one rule that Raft's safety depends on, so that learners can see what the
//! rule is for. None is set by default, and any that is set is named wherever the run is shown.

use netsplit_sim::switches;

switches! {
    of super::config_and_defaults::RaftConfig, with super::RaftOptions;
    /// Term and vote are not written to disk before a vote is given (figure 2): after a crash a server votes twice.
    VoteWithoutPersisting = "vote_without_persisting",
    /// Entries are acknowledged, and counted by their leader, before they are on disk (figure 2).
    AcknowledgeBeforePersisting = "acknowledge_before_persisting",
    /// A new leader throws away entries of its own log that it does not know to be committed (figure 3, append-only).
    LeaderDropsUncommitted = "leader_drops_uncommitted",
    /// A follower appends new entries without checking that the entry before them matches (section 5.3).
    SkipLogMatching = "skip_log_matching",
    /// A vote goes to the first candidate that asks, however far behind its log is (section 5.4.1).
    IgnoreLogUpToDateness = "ignore_log_up_to_dateness",
    /// A leader commits an entry of an older term once a majority holds it (section 5.4.2 and figure 8).
    CommitOldTermsByCounting = "commit_old_terms_by_counting",
    /// A follower applies entries as soon as they are in its log, committed or not (section 5.3).
    ApplyBeforeCommit = "apply_before_commit",
    /// A leader counts an entry as replicated as soon as it has sent it (section 5.3).
    CountSentAsMatched = "count_sent_as_matched",
    /// A server raises its term before it asks for pre-votes (thesis, 9.6).
    PreVoteRaisesTerm = "pre_vote_raises_term",
    /// A leader counts what it sends as a sign that others hear it (thesis, 6.2).
    CheckQuorumCountsSends = "check_quorum_counts_sends",
    /// A lease lasts as long as the minimum election timeout, as if all clocks ran alike (thesis, 6.4.1).
    LeaseWithoutMargin = "lease_without_margin",
    /// A lease begins when the acknowledgements arrive, not when the heartbeat was sent (thesis, 6.4.1).
    LeaseFromReceipt = "lease_from_receipt",
    /// A leader keeps its lease while it hands over leadership (thesis, 6.4.1).
    TransferKeepsLease = "transfer_keeps_lease",
    /// A restarted server votes at once, although it may have promised a leader not to (thesis, 6.4.1).
    RestartForgetsLeader = "restart_forgets_leader",
    /// A server that believes it is the leader answers reads from its own state without asking anyone (section 8).
    ServeReadsLocally = "serve_reads_locally",
    /// A new leader serves read-index reads before it has committed an entry of its own term (section 8).
    ReadIndexBeforeOwnTerm = "read_index_before_own_term",
    /// A write that is sent to the leader is confirmed as soon as the leader has it (section 5.3).
    AcknowledgeBeforeReplicating = "acknowledge_before_replicating",
    /// A repeated request is applied again (section 8, thesis 6.3).
    NoSessions = "no_sessions",
    /// A snapshot holds the data, but not the clients' sessions (thesis, 6.3).
    SnapshotWithoutSessions = "snapshot_without_sessions",
    /// A leader changes the membership before it has committed an entry of its own term (Ongaro's correction of 2015).
    MembershipWithoutCorrection = "membership_without_correction",
    /// A leader begins a change of membership while another is not yet committed (thesis, 4.1).
    ManyChangesAtOnce = "many_changes_at_once",
    /// Tokens are counted from the beginning whenever no lock is held, like the versions of a key that was deleted.
    TokensStartAgain = "tokens_start_again",
    /// A storage that has restarted no longer knows which tokens it has seen.
    StorageForgetsTokens = "storage_forgets_tokens",
    /// A storage that should check tokens takes every save.
    StorageSkipsCheck = "storage_skips_check",
    /// The end of a lease counts although a renewal was committed before it, and confirmed.
    ExpiryIgnoresRenewal = "expiry_ignores_renewal",
}

impl Break {
    /// Whether this switch matters only when the cluster runs a lock service.
    #[must_use]
    pub fn is_about_locks(self) -> bool {
        matches!(
            self,
            Self::TokensStartAgain | Self::StorageForgetsTokens | Self::StorageSkipsCheck | Self::ExpiryIgnoresRenewal
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_switch_has_its_own_bit_and_name() {
        for (at, rule) in Break::ALL.into_iter().enumerate() {
            assert_eq!(rule as usize, at);
            assert_eq!(Break::named(rule.name()), Some(rule));
            assert_eq!(serde_json::to_value(rule).expect("a word"), rule.name());
            assert_eq!(Breaks::from(rule).iter().collect::<Vec<_>>(), [rule]);
        }
        assert_eq!(Breaks::NONE.iter().count(), 0);
    }
}
