//! The protocol families, each with its node and its monitors.

/// Primary/backup replication.
pub mod backup {

    /// Monitors for the invariants of primary/backup replication, checked from outside after every event.
    pub mod monitors {
        pub use netsplit_protocols::backup::monitors::Monitors;
    }

    /// One node of a primary/backup cluster.
    pub mod node {
        pub use netsplit_protocols::backup::node::{
            Backup, BackupChange, BackupConfig, BackupDurable, BackupMessage, BackupNote, BackupOptions,
            BackupProgress, BackupRole, Break, Breaks, Candidacy, Entry, EntryBatch, EntryContent, EpochRequest,
            FAILOVER_TIMER, Failover, Following, GRANT_WAIT, InSyncSet, Leadership, Lease, LogPosition,
            REPLICATION_TIMER, REPLICATION_WAIT, ReadRouting, SESSION_TIMER, SWITCHOVER_TIMER, SYNC_TIMER, Terminology,
        };
        #[doc(hidden)]
        pub use netsplit_protocols::backup::node::{
            COPY_TIMER, COPY_WAIT, Content, Copied, Copy, HAND_OVER_TIMER, InSync, Part, Position, Reads, STAND_TIMER,
            Stand,
        };

        /// The decision whether to grant an epoch, as a pure function of the granter's state and the request.
        pub mod grant {
            pub use netsplit_protocols::backup::node::grant::{GrantRefusal, Granter, refusal};
        }
    }
}

/// Raft groups that timestamp reads and writes using clocks with bounded error.
pub mod clocked {

    /// Monitors for clock bounds, commit-wait, external consistency, increasing timestamps and snapshot reads,
    /// checked from outside after every event.
    pub mod monitors {
        pub use netsplit_protocols::clocked::monitors::Monitors;
    }

    /// One node of a clocked cluster.
    pub mod node {
        #[doc(hidden)]
        pub use netsplit_protocols::clocked::node::{
            Body, Clocks, Closed, DAWN, Group, Item, MOST_GROUPS, Read, Reads, Stamp, TIMERS_OF_GROUP, Told, Versions,
            Write,
        };
        pub use netsplit_protocols::clocked::node::{
            Break, Breaks, CLOCK_TIMER, ClockKind, Clocked, ClockedBody, ClockedConfig, ClockedDurable, ClockedMessage,
            ClockedNote, ClosedTimestamp, DisplayTimestamp, GroupCommand, GroupId, GroupReplica, Interval, MAX_GROUPS,
            MIN_TIMESTAMP, PendingWrite, ReadTime, SnapshotRead, TIMERS_PER_GROUP, Timestamp, VersionStore, WAIT_TIMER,
        };
    }
}

/// Leaderless replication.
pub mod leaderless {

    /// Monitors for the invariants of leaderless replication.
    pub mod monitors {
        pub use netsplit_protocols::leaderless::monitors::{LeaderlessMonitors, Monitors, divergence};
    }

    /// One node of a leaderless cluster (G.
    pub mod node {
        pub use netsplit_protocols::leaderless::node::{
            ANTI_ENTROPY_TIMER, AntiEntropy, ArrivalPath, Break, Breaks, CATCH_UP_TIMER, CAUSAL_DEPS_WAIT,
            COMPACTION_TIMER, CatchingUp, CausalDeps, Conflicts, Coordination, Coordinator, DEADLINE_TIMER, Detector,
            DiskState, FORWARD_WAIT, Fanout, GOSSIP_TIMER, HANDOFF_TIMER, Heartbeat, Hint, KeyDep, KeyRule, Leaderless,
            LeaderlessChange, LeaderlessConfig, LeaderlessDurable, LeaderlessMessage, LeaderlessNote, READ_WAIT,
            ReadRepair, RequestPhase, SiblingValue, StoredKey, VersionContent, Versions, VersionsWithDeps,
            WRITE_BACK_WAIT, WRITE_WAIT, union_of_lists,
        };
        #[doc(hidden)]
        pub use netsplit_protocols::leaderless::node::{
            Beat, Content, Held, Memory, PAST_WAIT, Past, Phase, Resting, Seen, Way, Written, united,
        };

        /// The "break it" switches.
        pub mod breaks {
            pub use netsplit_protocols::leaderless::node::breaks::{Break, Breaks};
        }

        /// The versions that a replica holds of one key, and how those of two replicas are merged.
        pub mod version {
            #[doc(hidden)]
            pub use netsplit_protocols::leaderless::node::version::{Content, Writer, Written};
            pub use netsplit_protocols::leaderless::node::version::{
                SiblingValue, VersionContent, Versions, WriteMetadata,
            };
        }
    }
}

/// Raft.
pub mod raft {

    /// Monitors for Raft's invariants.
    pub mod monitors {
        pub use netsplit_protocols::raft::monitors::{Monitors, RaftMonitors};

        /// A naive reference implementation of the same invariants.
        pub mod naive {
            #[doc(hidden)]
            pub use netsplit_protocols::raft::monitors::naive::Naive;
            pub use netsplit_protocols::raft::monitors::naive::NaiveMonitors;
        }
    }

    /// One Raft node (D.
    pub mod node {
        pub use netsplit_protocols::raft::node::{
            AppFeatures, Append, AppendOutcome, AppendRefusal, Ballot, Break, Breaks, CHECK_QUORUM_TIMER, Candidacy,
            Command, Configuration, ELECTION_TIMER, ENTRY_WAIT, EXPIRY_TIMER, Entries, Entry, FollowerProgress,
            FollowerRead, FollowerReads, HEARTBEAT_TIMER, Index, InstallSnapshot, Leadership, LeadershipTransfer,
            Lease, LockService, Log, LogEnd, OrderRefusal, PRE_VOTES_WAIT, PendingRead, Proposal, Raft, RaftChange,
            RaftConfig, RaftDurable, RaftMessage, RaftNote, RaftOptions, RaftRole, ReadGuarantee, ReadPath,
            ReadRequester, ReplicationMode, Snapshot, StepDownReason, TRANSFER_TIMER, Term, TextEditCommand,
            UncommittedEdits, VOTES_WAIT, VoteRefusal,
        };
        #[doc(hidden)]
        pub use netsplit_protocols::raft::node::{
            Apps, Asker, Letters, Mode, Progress, ReadBy, StepDown, Transfer, Unstored,
        };

        /// The "break it" switches.
        pub mod breaks {
            pub use netsplit_protocols::raft::node::breaks::{Break, Breaks};
        }

        /// The commit rule (section 5.4.2), as a pure function.
        pub mod commit_rule {
            pub use netsplit_protocols::raft::node::commit_rule::newly_committed;
        }

        /// Locks in the state machine, as in etcd, ZooKeeper and Consul.
        pub mod locks {
            pub use netsplit_protocols::raft::node::locks::{HeldLock, LeaseRenewal, LockTable};
            #[doc(hidden)]
            pub use netsplit_protocols::raft::node::locks::{Locks, Renewal};
        }

        /// The replicated log.
        pub mod log {
            pub use netsplit_protocols::raft::node::log::{
                Command, Entries, Entry, Index, Log, LogEnd, Proposal, Term,
            };
        }

        /// The consistency check of AppendEntries (section 5.3), as pure functions.
        pub mod log_match {
            #[doc(hidden)]
            pub use netsplit_protocols::raft::node::log_match::{Meeting, known, meeting};
            pub use netsplit_protocols::raft::node::log_match::{
                PrevLogCheck, check_previous, count_known, retry_from,
            };
        }

        /// Membership changes, one node at a time (thesis, chapter 4), with the correction of 2015.
        pub mod membership {
            pub use netsplit_protocols::raft::node::membership::Configuration;
        }

        /// A leader's view of one follower's log (figure 2.
        pub mod progress {
            pub use netsplit_protocols::raft::node::progress::{FollowerProgress, ReplicationMode};
            #[doc(hidden)]
            pub use netsplit_protocols::raft::node::progress::{Mode, Progress};
        }

        /// Quorums, as pure functions.
        pub mod quorum {
            pub use netsplit_protocols::raft::node::quorum::{Quorum, VoteResult, majority};
        }

        /// Log compaction (section 7): a snapshot replaces the applied part of the log, on disk and in memory, and
        /// is sent to followers that need compacted entries.
        pub mod snapshot {
            pub use netsplit_protocols::raft::node::snapshot::Snapshot;
        }

        /// The state machine.
        pub mod store {
            pub use netsplit_protocols::raft::node::store::StateMachine;
            #[doc(hidden)]
            pub use netsplit_protocols::raft::node::store::Store;
        }

        /// The decision whether to grant a vote (sections 5.2 and 5.4.1; thesis, 4.2.3 and 9.6), as a pure function
        /// of the voter's state and the request.
        pub mod vote {
            #[doc(hidden)]
            pub use netsplit_protocols::raft::node::vote::Ask;
            pub use netsplit_protocols::raft::node::vote::{Ballot, VoteRequest, Voter, refusal};
        }
    }
}

/// Redlock (S.
pub mod redlock {

    /// Monitors for Redlock.
    pub mod monitors {
        pub use netsplit_protocols::redlock::monitors::Monitors;
    }

    /// One Redlock node.
    pub mod node {
        #[doc(hidden)]
        pub use netsplit_protocols::redlock::node::Granted;
        pub use netsplit_protocols::redlock::node::{
            Break, Breaks, NoMessage, Redlock, RedlockChange, RedlockConfig, RedlockDurable, RedlockGrant, RedlockNote,
            SWEEP_TIMER,
        };
    }
}
