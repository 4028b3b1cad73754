//! A plan for a university course of thirteen weeks, for the list of lessons and `docs/teaching.md`.

/// One week of the course.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Week {
    pub subject: &'static str,
    /// The ids of its lessons. Their prerequisites come earlier in the plan.
    pub lessons: &'static [&'static str],
    /// What courses usually teach on this subject and Netsplit doesn't. May be empty.
    pub missing: &'static str,
}

impl Week {
    /// Says what is left to the teacher, unless that is nothing.
    #[must_use]
    pub fn gap(&self) -> Option<String> {
        let verdict = if self.lessons.is_empty() { "Netsplit has nothing for this week" } else { "Not covered" };
        (!self.missing.is_empty()).then(|| format!("{verdict}: {}.", self.missing))
    }
}

const fn week(subject: &'static str, lessons: &'static [&'static str], missing: &'static str) -> Week {
    Week { subject, lessons, missing }
}

/// The weeks, in order.
pub const WEEKS: [Week; 13] = [
    week("Partitions, CAP and consistency models", &["the-cut", "linearizability", "news-feed"], ""),
    week("Primary-backup replication", &["failover", "else-latency", "read-your-writes", "inbox"], ""),
    week("Clocks and logical time", &["lww-wiki", "logical-clocks"], "clock synchronisation, such as NTP"),
    week("Broadcast and snapshots", &["broadcast-order", "snapshots"], ""),
    week(
        "Consensus with Raft",
        &["first-election", "log-replication", "quorum-arithmetic", "zombie-leader", "raft-hard-cases"],
        "",
    ),
    week(
        "RPC and failure detection",
        &["timeouts-and-retries", "what-your-driver-sees", "election-timeout", "gray-failure"],
        "gossip-based membership, such as SWIM",
    ),
    week("Paxos and the limits of consensus", &["paxos", "two-generals", "multi-paxos"], ""),
    week(
        "Coordination services and locks",
        &["control-plane", "split-brain-fencing", "zab", "raft-paxos-zab"],
        "ZooKeeper watches and ephemeral znodes",
    ),
    week("Quorums and Dynamo", &["r-plus-w", "hinted-handoff", "anti-entropy", "map", "what-consistency-costs"], ""),
    week("CRDTs and causal consistency", &["cart", "siblings", "crdts", "causal-chat"], ""),
    week(
        "Sharding and overload",
        &["leader-bottleneck", "hot-keys", "tail-latency", "retry-storms", "cache-stampedes"],
        "",
    ),
    week(
        "Transactions and Spanner",
        &["two-phase-commit", "read-skew", "truetime"],
        "isolation levels and concurrency control, beyond read skew and read locks",
    ),
    week("Byzantine faults", &[], "PBFT and blockchains"),
];
