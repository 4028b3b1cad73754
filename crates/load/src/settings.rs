//! Every setting of a load scenario, in one table that files, links, sweeps and the manual all read. Links store a
//! setting's position and leave out defaults. So no default may change, and a new setting goes at the end, with a
//! default that leaves existing runs as they are.

pub(crate) mod choices;
pub(crate) mod kind;
pub(crate) mod table;

use netsplit_sim::base::SimDuration;

pub use choices::{BackoffJitter, Balancing, CrashPoint, Placement, ServiceShape, Writes};
pub use kind::Kind;
use kind::Kind::{Count, Decimal, Duration, Share, Switch};
use table::settings;

/// The most shards that a run can have, including those added during it.
pub const SHARDS_MAX: u32 = 50;
/// One second, in microseconds.
pub(crate) const SECOND: u64 = 1_000_000;
/// One minute, in microseconds.
pub(crate) const MINUTE: u64 = 60 * SECOND;

/// A duration of this many milliseconds.
pub(crate) const fn ms(millis: u64) -> SimDuration {
    SimDuration::from_millis(millis)
}

/// A setting's names, type and help text.
#[derive(Clone, Copy, Debug)]
pub struct Description {
    /// Its name in scenario files and on the command line.
    pub key: &'static str,
    /// Its name on the page.
    pub label: &'static str,
    /// Its type and bounds.
    pub kind: Kind,
    /// Its help text.
    pub sentence: &'static str,
}

settings! {
    Setting Settings;
    Rate rate: u32 = 50, Count(0, 20_000, "calls/s"), "Load",
        "New calls per second. They arrive at random, however many are still waiting (open loop).";
    Keys keys: u32 = 1_000, Count(1, 100_000, ""), "Keys", "How many keys there are.";
    Zipf zipf: u32 = 0, Decimal(3_000), "Key skew",
        "The Zipf exponent of the keys' popularity. With 0, all are equally likely.";
    Reads reads: u32 = 0, Share, "Reads", "The share of calls that are reads.";
    Writes writes: Writes = Writes::Increment, Writes::KIND, "Writes", "What the other calls do.";
    FanOut fan_out: u32 = 1, Count(1, 100, ""), "Fan-out", "How many keys a read fetches. It waits for all of them.";
    Timeout timeout: SimDuration = ms(1_000), Duration(1_000, MINUTE), "Timeout",
        "How long a client waits for each attempt. A later reply is ignored.";
    Retries retries: u32 = 0, Count(0, 9, ""), "Retries per call",
        "How often a client retries after a timeout or a rejection. Transfers aren't retried.";
    Backoff backoff: SimDuration = ms(0), Duration(0, MINUTE), "Backoff",
        "The wait before the first retry. It doubles with each further one.";
    BackoffMax backoff_max: SimDuration = ms(20_000), Duration(0, MINUTE), "Longest backoff", "The longest backoff.";
    Jitter jitter: BackoffJitter = BackoffJitter::Full, BackoffJitter::KIND, "Jitter", "How a backoff is randomized.";
    RetryBudget retry_budget: u32 = 0, Share, "Retry budget",
        "Retries allowed per first attempt, for all clients together. Up to 10 can be saved up. 0% means no limit.";
    Idempotent idempotent: bool = false, Switch, "Idempotency keys",
        "Whether a shard recognizes a write that it has applied before. The protocol must have sessions.";
    HedgeAfter hedge_after: SimDuration = ms(0), Duration(0, MINUTE), "Hedge after",
        "When an unanswered read is also sent to another replica. The slower one isn't cancelled. 0 means never.";
    Balancing balancing: Balancing = Balancing::Leader, Balancing::KIND, "Load balancing",
        "Which node gets a read. Without leaders, this applies to writes too.";
    HealthCheck health_check: SimDuration = ms(250), Duration(10_000, MINUTE), "Health check interval",
        "How often the router learns which nodes it can reach, and which of them leads.";
    Shards shards: u32 = 1, Count(1, SHARDS_MAX as u64, ""), "Shards", "How many shards there are at the start.";
    Nodes nodes: u32 = 3, Count(1, 9, ""), "Nodes per shard", "How many nodes each shard has.";
    Placement placement: Placement = Placement::Modulo, Placement::KIND, "Key placement", "Which shard has a key.";
    VirtualNodes virtual_nodes: u32 = 256, Count(1, 1_024, ""), "Virtual nodes", "Each shard's points on the ring.";
    NetworkDelay network_delay: SimDuration = SimDuration(250), Duration(0, SECOND), "Network delay",
        "The one-way delay of every link.";
    ServiceTime service_time: SimDuration = ms(10), Duration(10, 10 * SECOND), "Service time",
        "The mean time that a request occupies a thread.";
    ServiceShape service_shape: ServiceShape = ServiceShape::Exponential, ServiceShape::KIND, "Service time distribution",
        "The distribution of service times.";
    Threads threads: u32 = 1, Count(1, 1_000, ""), "Threads per node", "How many requests a node serves at once.";
    Stragglers stragglers: u32 = 0, Share, "Stragglers", "The share of requests that take `straggler_delay` longer.";
    StragglerDelay straggler_delay: SimDuration = ms(1_000), Duration(0, MINUTE), "Straggler delay",
        "What a straggler adds to its service time.";
    QueueLimit queue_limit: u32 = 0, Count(0, 100_000, ""), "Queue limit",
        "How many requests may wait at a node before it rejects new ones (load shedding). 0 means no limit.";
    DropExpired drop_expired: bool = false, Switch, "Drop expired requests",
        "Whether a node skips the requests whose deadline has passed.";
    ReplicationCost replication_cost: SimDuration = ms(0), Duration(0, SECOND), "Replication cost",
        "How long a replica's thread takes for each log entry, or for its part in a quorum read or write.";
    RepairCost repair_cost: SimDuration = ms(0), Duration(0, SECOND), "Repair cost",
        "How long a thread takes for each key that it receives by hinted handoff, read repair or anti-entropy.";
    RepairLast repair_last: bool = false, Switch, "Repair at low priority",
        "Whether repair waits until nothing else is queued, and gives way after each key.";
    SharedQueue shared_queue: bool = false, Switch, "One queue for everything",
        "Whether heartbeats, votes and acknowledgements wait behind requests.";
    CacheTtl cache_ttl: SimDuration = ms(0), Duration(0, 10 * MINUTE), "Cache time to live",
        "How long a cache in front of the store keeps what a read has fetched. 0 means no cache.";
    CacheInvalidation cache_invalidation: bool = false, Switch, "Invalidate on write",
        "Whether a write removes its key from the cache.";
    CacheCoalescing cache_coalescing: bool = false, Switch, "Coalesce misses",
        "Whether concurrent misses of a key share one read.";
    WorkQueue work_queue: bool = false, Switch, "Work queue",
        "Whether a write is acknowledged once it is in a durable queue, from which workers apply it.";
    Workers workers: u32 = 4, Count(0, 1_000, ""), "Workers", "How many jobs are worked on at once.";
    WorkTime work_time: SimDuration = ms(100), Duration(0, MINUTE), "Work time",
        "How long a worker spends on a job before it writes to the store.";
    VisibilityTimeout visibility_timeout: SimDuration = ms(5_000), Duration(10_000, MINUTE), "Visibility timeout",
        "When a job is delivered again if its worker hasn't finished it.";
    BacklogLimit backlog_limit: u32 = 0, Count(0, 100_000, ""), "Backlog limit",
        "How many unfinished jobs the queue holds before it rejects new ones. 0 means no limit.";
    Declined declined: u32 = 0, Share, "Declined transfers", "The share of transfers that the receiver declines.";
    LogSync log_sync: SimDuration = ms(5), Duration(0, SECOND), "Coordinator's log sync",
        "How long the coordinator takes to make a log record durable.";
    CacheWarm cache_warm: bool = false, Switch, "Start with a warm cache",
        "Whether every key is cached at the start, at an age between zero and the time to live.";
    FlushShare flush_share: u32 = 1_000_000, Share, "Keys in a flush",
        "The share of the keys that a flush removes from the cache, as when one of several cache servers restarts.";
    JobExpiry job_expiry: SimDuration = ms(0), Duration(0, 10 * MINUTE), "Job expiry",
        "The age at which a job is discarded instead of being delivered to a worker. 0 means never.";
    CrashPoint crash_point: CrashPoint = CrashPoint::AtOnce, CrashPoint::KIND, "Coordinator crashes",
        "When a crash of the coordinator takes effect: at once, or as the next transfer reaches this point.";
    HedgeBudget hedge_budget: bool = false, Switch, "Charge hedges to the retry budget",
        "Whether a hedge takes a retry from the budget, and isn't sent if none is left. Otherwise hedges are free.";
    CacheFillOnce cache_fill_once: bool = false, Switch, "Fill only missing entries",
        "Whether a read leaves a live entry alone, like Memcached's `add`. Otherwise every result renews the entry.";
    Amount amount: u32 = 0, Count(0, 100, "dollars"), "Amount",
        "What each transfer moves. 0 means a random amount of up to 100 dollars.";
    ReportEvery report_every: SimDuration = ms(0), Duration(0, MINUTE), "Time between reports",
        "The wait before each report, which reads both of two accounts and adds them up. 0 means no reports.";
    ReportPause report_pause: SimDuration = ms(0), Duration(0, MINUTE), "Time between a report's reads",
        "How long a report waits after reading the first account, before it reads the second.";
    ReadLocks read_locks: bool = false, Switch, "Read locks",
        "Whether a report locks each account that it reads until it has read both (two-phase locking).";
}

impl Setting {
    /// Whether the setting can only be chosen before a run starts, and can't change during one.
    #[must_use]
    pub fn is_fixed(self) -> bool {
        use Setting::{CacheWarm, Keys, NetworkDelay, Nodes, Placement, Shards, VirtualNodes, WorkQueue, Writes};
        matches!(self, Keys | Writes | Shards | Nodes | Placement | VirtualNodes | NetworkDelay | WorkQueue | CacheWarm)
            || self == Self::ReportEvery
    }
}
