//! What a sample records besides its totals, so that a picture can follow one transfer, call, key or cache entry.
//! Recording it doesn't change the run.

use netsplit_sim::base::{SimDuration, SimTime};

/// The simulated time between two records of the cache. A stampede is over within one sample.
pub const CACHE_INTERVAL: SimDuration = SimDuration::from_millis(10);
/// The first read in each period of this length is traced.
pub const TRACE_INTERVAL: SimDuration = SimDuration::from_secs(3);
/// What each account holds before any transfer, in cents. The shards store only the difference from it.
pub const OPENING_BALANCE: i64 = 50_000;
/// The most threads whose progress a record of the cache has.
pub const THREADS_RECORDED: usize = 8;

/// The details of one sample. Each part is empty unless the run uses its mechanism.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Details {
    pub bank: Option<Box<Bank>>,
    /// The latest resharding, once a shard has been added.
    pub moves: Option<Box<Moves>>,
    /// The traced calls whose last request ended during the interval.
    pub calls: Vec<TracedCall>,
    /// One record for each [`CACHE_INTERVAL`], oldest first.
    pub cache: Vec<CacheState>,
    /// How many keys have an entry that hasn't expired.
    pub cached_keys: u32,
}

/// One transfer and its two accounts, in a run with transfers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bank {
    /// `None` before the first transfer, and when a crash has made the coordinator forget it.
    pub transfer: Option<FollowedTransfer>,
    /// The accounts of that transfer or of the one before, in the order of their shards.
    pub accounts: [AccountState; 2],
    /// The reads that wait because they have found a lock, on any account.
    pub waiting_reads: u32,
    /// The latest report, which may be unfinished.
    pub report: Option<Report>,
}

/// The transfer that the picture follows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FollowedTransfer {
    pub id: u32,
    /// In cents.
    pub amount: i64,
    /// Which of the bank's two accounts pays.
    pub sender: usize,
    pub progress: Progress,
    /// Whether its client has neither had an answer nor timed out.
    pub is_client_waiting: bool,
    /// Whether the coordinator is done with it.
    pub is_finished: bool,
}

/// The messages that a transfer has exchanged so far. Its arrays have the sender first, and then the receiver.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    pub began_at: SimTime,
    /// Whether the prepare was sent, or a saga's debit and credit.
    pub asked: [bool; 2],
    /// The answers to those that the coordinator has taken into account.
    pub votes: [Option<Vote>; 2],
    /// Whether the decision to commit is durable.
    pub is_commit_logged: bool,
    /// `true` once it has committed, and `false` once the coordinator has begun to abort or refund it.
    pub decision: Option<bool>,
}

/// How a prepare, a debit or a credit ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Vote {
    Yes,
    No,
    /// The request was rejected or timed out.
    Missing,
}

/// An account as its shard has it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AccountState {
    pub key: u32,
    pub shard: u8,
    /// In cents. `None` while all nodes of its shard are down, or all that have applied the last transfer.
    pub balance: Option<i64>,
    pub lock: Option<Lock>,
    /// How many nodes are up and have applied that lock.
    pub nodes_with_lock: u8,
    /// The reads that have found it locked, and haven't read it since.
    pub waiting_reads: u32,
}

/// Who holds an account's lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lock {
    /// The prepared transfer with this id.
    Transfer(u32),
    /// The report, whose read lock keeps out only transfers.
    Report,
}

/// A read-only transaction that reads both accounts, one after the other, and adds them up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Report {
    pub began_at: SimTime,
    /// The balances that it has read, by key, in cents.
    pub balances: [Option<i64>; 2],
    pub takes_locks: bool,
}

impl Report {
    /// The total that every transfer preserves.
    pub const RIGHT_TOTAL: i64 = 2 * OPENING_BALANCE;

    /// The sum of both balances, once it has read them.
    #[must_use]
    pub fn total(&self) -> Option<i64> {
        Some(self.balances[0]? + self.balances[1]?)
    }
}

/// How far a resharding has got. Keys move in the order of their numbers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moves {
    /// The number of shards before it, and after it.
    pub shards: [u32; 2],
    pub began_at: SimTime,
    /// The first key that hasn't started to move, or `u32::MAX` if all have.
    pub next_key: u32,
    pub moving: Vec<MovingKey>,
}

/// A key that is being copied to its new shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MovingKey {
    pub key: u32,
    /// Whether its value has been read from the old shard, and is being written to the new one.
    pub is_being_written: bool,
    /// When it began to be read, or to be written.
    pub since: SimTime,
}

/// A read with all of its requests, including the hedges that lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TracedCall {
    pub began_at: SimTime,
    /// When its client had the result, or gave up.
    pub latency: SimDuration,
    pub has_succeeded: bool,
    /// In the order in which they were sent.
    pub requests: Vec<TracedRequest>,
}

/// One request of a traced call. Its times count from the beginning of the call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TracedRequest {
    /// A request and its hedge have the same number.
    pub operation: u32,
    pub shard: u8,
    pub is_hedge: bool,
    pub start: SimDuration,
    pub end: SimDuration,
    pub has_succeeded: bool,
}

/// The cache and the store behind it during one [`CACHE_INTERVAL`], and at its end.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CacheState {
    /// How much longer the first key's entry lives. Zero if it has expired or is missing.
    pub time_left: SimDuration,
    pub hits: u32,
    pub misses: u32,
    /// The queries that those misses sent to the store.
    pub queries: u32,
    /// The readers that wait for a shared query.
    pub waiting: u32,
    /// The requests that wait for a thread of the store.
    pub queued: u32,
    pub busy_threads: u32,
    /// How far the first few busy threads have got with their requests, in per cent.
    pub progress: [u8; THREADS_RECORDED],
}
