//! The place of each built-in scenario in the lists. It isn't in the scenario's file, because a released one can't change.

/// A subject, with the ids of its scenarios.
pub(super) struct Outline {
    pub title: &'static str,
    pub about: &'static str,
    /// The title and the rows of each section. A row has an id, and then the ids of the scenarios to compare it with.
    pub sections: &'static [(&'static str, &'static [&'static str])],
}

/// The subjects of ordinary scenarios. The group with the same title in `assets/gallery.toml` has a subject's cards.
pub(super) const SUBJECTS: [Outline; 8] = [
    Outline {
        title: "Partitions and unreliable networks",
        about: "Who keeps serving when nodes can't reach each other",
        sections: &[
            (
                "Majorities and minorities",
                &[
                    "minority-cut",
                    "leader-isolated",
                    "zombie-leader",
                    "cart-and-ledger",
                    "two-and-two",
                    "two-zones",
                    "nine-nodes",
                    "balancer-stays",
                ],
            ),
            (
                "One-way and partial partitions",
                &[
                    "deaf-follower deaf-follower-pre-vote",
                    "deaf-leader deaf-leader-check-quorum",
                    "chain chain-pre-vote chain-sticky",
                    "partial-mesh partial-mesh-sticky",
                ],
            ),
            (
                "Unreliable links",
                &["lossy-network", "flapping-link", "rejoin-disrupts rejoin-pre-vote", "random-faults"],
            ),
        ],
    },
    Outline {
        title: "Replication and failover",
        about: "What a primary waits for, and what is lost when it's replaced",
        sections: &[
            (
                "Synchronous and asynchronous replication",
                &[
                    "backups-behind",
                    "copies-to-all copies-to-all-timeout",
                    "synchronous-copies",
                    "read-that-never-was",
                    "chainrep",
                ],
            ),
            (
                "Failover",
                &[
                    "failover-loses-write failover-keeps-write",
                    "planned-takeover",
                    "failover-longest-log older-copy-first",
                    "behind-takes-over behind-takes-over-acks-1 in-sync-takes-over",
                    "primary-starts-empty",
                ],
            ),
            (
                "Split brain",
                &["two-coasts failover-after-lease", "failover-witness", "replicas-in-touch", "restarted-alone"],
            ),
        ],
    },
    Outline {
        title: "Quorums and stale reads",
        about: "When a read can miss an acknowledged write",
        sections: &[
            (
                "Reads in Raft",
                &[
                    "stale-read stale-read-index stale-read-lease stale-read-check-quorum",
                    "follower-read follower-read-own-write follower-read-index",
                    "read-before-own-term read-after-own-term",
                    "how-strong",
                ],
            ),
            (
                "Leaderless quorums",
                &[
                    "quorums-miss quorums-meet",
                    "quorum-not-atomic quorum-write-back quorum-late-repair",
                    "sloppy-stale strict-unavailable",
                    "partial-write",
                    "ring-of-seven",
                ],
            ),
            (
                "Replica repair",
                &[
                    "no-repair compare-trees",
                    "hints-kept hints-lost hint-window",
                    "tombstone-returns tombstone-kept",
                    "compare-thousand-tree compare-thousand-copy",
                ],
            ),
            (
                "Session guarantees",
                &[
                    "session-own-write session-own-write-sticky",
                    "session-time-back session-time-sticky",
                    "session-writes-out-of-order session-writes-causal",
                    "session-answer-first session-answer-causal",
                ],
            ),
        ],
    },
    Outline {
        title: "Conflicts and CRDTs",
        about: "How replicas merge writes that didn't see each other",
        sections: &[
            (
                "Concurrent writes",
                &["lww-concurrent", "siblings-concurrent", "blind-writes", "highest-bid", "small-apps"],
            ),
            (
                "Counters and sets",
                &[
                    "counter-lww counter-crdt",
                    "stock-below-zero stock-agreed",
                    "cart-union cart-set",
                    "set-add-wins",
                    "set-out-for-good set-in-again",
                ],
            ),
            ("Collaborative text", &["two-boxes", "text-backward text-forward"]),
        ],
    },
    Outline {
        title: "What users notice",
        about: "The same failures, seen from an app",
        sections: &[
            (
                "Stale data",
                &[
                    "refresh-shows-old refresh-with-token",
                    "continue-watching",
                    "optimistic-rollback",
                    "personal-data-returns",
                    "index-lags",
                ],
            ),
            (
                "Duplicate requests",
                &["retry-twice", "append-twice append-once", "bill-charged-twice bill-charged-once"],
            ),
            (
                "Bookings and releases",
                &[
                    "seat-sold-twice seat-sold-once",
                    "late-payment late-payment-checked",
                    "ride-two-states ride-one-state",
                    "two-releases one-release",
                ],
            ),
        ],
    },
    Outline {
        title: "Consensus and classic algorithms",
        about: "How nodes agree, and what agreement costs",
        sections: &[
            (
                "Raft elections",
                &["crash-and-return", "first-election", "no-randomness some-randomness", "paused-leader"],
            ),
            (
                "Raft logs and disks",
                &[
                    "across-oceans moved-away",
                    "slow-disk",
                    "figure-eight figure-eight-rule figure-eight-new-entry",
                    "leader-disk-hangs leader-disk-passed-over",
                    "hostile-lying-disk hostile-wiped-return",
                ],
            ),
            (
                "Bugs in Raft implementations",
                &[
                    "bug-unchecked-commit bug-unchecked-commit-fixed",
                    "bug-late-append bug-late-append-fixed",
                    "bug-refused-vote bug-refused-vote-fixed",
                    "bug-granted-vote bug-granted-vote-fixed",
                ],
            ),
            ("Paxos and Zab", &["paxos", "paxos-crash", "multipaxos", "zab", "zab-late-start"]),
            ("Space-time diagrams", &["causality", "broadcast", "snapshot", "generals"]),
        ],
    },
    Outline {
        title: "Clocks and locks",
        about: "What goes wrong when safety depends on time",
        sections: &[
            (
                "Clock skew and drift",
                &[
                    "lww-skew lww-skew-versions lww-skew-ask-first",
                    "delete-slow-clock delete-fast-clock",
                    "clock-drift",
                    "lease-slow-clock lease-clock-in-bound",
                ],
            ),
            (
                "TrueTime and hybrid clocks",
                &[
                    "commit-wait wrong-bound",
                    "clock-uncertainty",
                    "uncertainty-window beyond-the-window clock-stops-server",
                    "read-the-past",
                ],
            ),
            (
                "Locks and leases",
                &[
                    "lock-sleeper lock-fenced",
                    "lease-election-2 lease-election-paused",
                    "lock-late-save lock-lid",
                    "redlock-one-down redlock-sleeper redlock-clock-jumps",
                ],
            ),
        ],
    },
    Outline {
        title: "Real databases in a partition",
        about: "Models with each database's own settings",
        sections: &[
            ("Consensus", &["like-etcd-2", "like-zookeeper-2", "like-cockroachdb"]),
            ("Leaderless", &["like-cassandra", "like-dynamo", "like-riak"]),
        ],
    },
];

/// The subjects of load scenarios. The first scenario of each section gets a card.
pub(super) const LOAD_SUBJECTS: [Outline; 2] = [
    Outline {
        title: "Overload and tail latency",
        about: "What happens when requests have to queue",
        sections: &[
            ("Overload", &["retry-storm", "thundering-herd", "repair-storm"]),
            ("Queues", &["work-queue expiring-jobs", "queue-election"]),
            ("Tail latency", &["stragglers", "fan-out hedge-storm stale-hedge", "two-choices"]),
        ],
    },
    Outline {
        title: "Shards, caches and transactions",
        about: "How a store scales out, and what that puts at risk",
        sections: &[
            ("Sharding", &["hot-key", "write-bottleneck", "hash-ring", "add-shard", "blast-radius"]),
            ("Caches", &["cache-stampede request-coalescing", "cold-cache partial-flush"]),
            ("Transactions", &["blocked-commit", "one-transfer in-doubt", "read-skew"]),
        ],
    },
];

/// The scenarios that only serve a lesson, a test or a button of the playground: those with a safety rule switched off,
/// control runs, and starting points.
pub(super) const UNLISTED: &str = "\
    broken-acknowledge-early broken-answer-before-quorum broken-any-candidate broken-any-successor \
    broken-apply-early broken-check-quorum broken-commit-wait broken-confirm-early broken-copy-early \
    broken-early-acknowledgement broken-early-durable broken-early-names broken-erased-answers \
    broken-expiry-ignores-renewal broken-forgotten-vote broken-hasty-answer broken-hasty-successor \
    broken-hasty-write-back broken-hint-astray broken-hint-forgotten broken-hints-in-memory broken-last-arrival \
    broken-leader-drops broken-lease-margin broken-lease-receipt broken-log-matching broken-membership \
    broken-no-drift broken-no-grace broken-no-sessions broken-no-window broken-old-lease broken-older-epoch \
    broken-pre-vote broken-redlock-restart broken-repair-overwrites broken-restart-forgets broken-safe-time \
    broken-self-made-primary broken-sent-is-stored broken-server-vectors broken-shared-actor \
    broken-shared-actor-counter broken-shared-actor-set broken-show-during-wait broken-shrink-unasked \
    broken-snapshot-sessions broken-storage-forgets broken-storage-skips-check broken-tokens-start-again \
    broken-transfer-lease broken-tree-without-tombstones broken-two-changes broken-two-primaries broken-two-writers \
    chain-acknowledge-at-head chain-read-at-any-replica chain-read-without-lease counter-every-message-twice \
    counter-stand-in delete-true-clock erased-catches-up erased-counts-as-alive explore five-nodes-writing home \
    lock-handed-on lock-late-answer lww-skew-small names-after-a-crash own-cluster playground-2 pull-the-cable \
    quorum-one-session quorum-one-session-write-back read-waits-for-own-term session-answer-one-key \
    session-answer-quorum session-answer-typed session-own-write-causal session-own-write-quorum session-time-causal \
    session-time-quorum session-writes-one-way session-writes-quorum set-fast-clock set-true-clocks \
    set-two-additions show-crdt-merge-2 show-lww-merge-2 show-quorum-2 show-split-brain-2 show-zombie-leader-2 \
    siblings-equal text-two-boxes text-typed-after-deleted three-nodes-quiet";
