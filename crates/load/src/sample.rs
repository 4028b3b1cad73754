//! What is recorded of a run, ten times per simulated second. Claims and sweeps read only samples.

use netsplit_sim::base::{NodeId, SimDuration};
use netsplit_sim::protocol::Role;

pub const SAMPLE_INTERVAL: SimDuration = SimDuration::from_millis(100);

/// What happened during one interval, and the state at its end.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sample {
    pub counts: Counts,
    pub gauges: Gauges,
    /// In microseconds, for each call that succeeded or timed out.
    pub latencies: Box<[u32]>,
    pub shards: Box<[ShardSample]>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    pub calls: u32,
    pub succeeded: u32,
    pub rejected: u32,
    pub timed_out: u32,
    pub retries: u32,
    pub hedges: u32,
    /// Successful replies that came after the timeout.
    pub late_replies: u32,
    pub shed: u32,
    pub dropped: u32,
    pub stale_reads: u32,
    pub elections: u32,
    pub cache_hits: u32,
    pub cache_misses: u32,
    pub jobs_done: u32,
    pub redeliveries: u32,
    pub keys_moved: u32,
    pub commits: u32,
    pub aborts: u32,
    /// Reads that timed out behind a transaction's lock.
    pub blocked_reads: u32,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Gauges {
    pub backlog: u32,
    /// The age of the oldest unfinished job.
    pub backlog_age: SimDuration,
    pub busy_workers: u32,
    pub keys_to_move: u32,
    /// What sagas have taken from one account, and have neither delivered nor refunded.
    pub cents_in_transit: u32,
    pub is_coordinator_down: bool,
    /// The unfinished transfers in each phase: prepare and then commit or abort, or debit and then credit or refund.
    pub transfers: [u32; 2],
}

/// The router's requests to one shard.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ShardCounts {
    pub requests: u32,
    pub succeeded: u32,
    pub rejected: u32,
    pub timed_out: u32,
    /// The sum over those that succeeded, in microseconds.
    pub latency: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShardSample {
    pub counts: ShardCounts,
    /// Accounts that a prepared transaction has locked.
    pub locks: u32,
    /// Of the nodes that believe that they lead, the one with the latest term.
    pub leader: Option<NodeId>,
    /// The leader as far as the router knows, or else the first node that it can reach.
    pub contact: NodeId,
    pub nodes: Box<[NodeSample]>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NodeSample {
    /// Waiting requests, including the expired ones.
    pub queued: u32,
    pub expired: u32,
    pub repair_keys: u32,
    /// How many log entries it has applied.
    pub applied: u32,
    pub in_service: u16,
    pub busy_permille: u16,
    /// A bit for each link that is cut: bit 0 for the router, bit n for node n.
    pub cut_links: u16,
    /// `None` while it is down.
    pub role: Option<Role>,
    pub is_stalled: bool,
}

impl Sample {
    pub fn nodes(&self) -> impl Iterator<Item = &NodeSample> {
        self.shards.iter().flat_map(|shard| &shard.nodes)
    }
}
