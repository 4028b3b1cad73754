//! What became of each user's request, so that a picture can follow one of them.

use netsplit_sim::base::{SimDuration, SimTime};

/// How a request had ended when the run was over.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Outcome {
    /// It had no final answer.
    #[default]
    Waiting,
    Served,
    /// The user got a definite no.
    Rejected,
    /// The user left without paying.
    Abandoned,
    /// It failed or timed out.
    Error,
    /// The work queue acknowledged it, and then lost it.
    Dropped,
}

/// What a reader saw of a record or a feed, or a writer of their own write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Seen {
    /// The claim, the user's own post, or every post that was older than the freshness target.
    Written,
    /// No claim, and none was older than the freshness target.
    Unwritten,
    /// It lacked a write that it should have had.
    Stale,
    /// A writer's reload failed.
    Failed,
}

/// A request's wait for its first response, and where that time went. Paying doesn't count.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Wait {
    pub total: SimDuration,
    /// The part that was spent on store requests that succeeded. Of parallel reads, only the last to end counts.
    pub answered: SimDuration,
    /// The part of `answered` that was spent between sites, going by their usual round-trip time.
    pub travel: SimDuration,
    /// The part of `answered` that was spent in a node's queue.
    pub queued: SimDuration,
    /// How many round trips `travel` covers.
    pub round_trips: u32,
    /// The site to which the last of those went.
    pub remote_site: Option<u8>,
}

/// One request of a user. It has the same index in the runs of all designs that have the same seed and users.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UserRequest {
    /// Writers and readers are numbered separately. A post or a message has the number of its writer.
    pub user: u32,
    pub site: u8,
    pub is_reader: bool,
    /// Whether it is a duplicate of the same user's earlier request. Those aren't in the counts.
    pub is_repeat: bool,
    /// The record that it tried last. In a feed, it is the user's account.
    pub record: u32,
    pub arrived_at: SimTime,
    /// When it got its outcome, or else when the run ended.
    pub ended_at: SimTime,
    pub outcome: Outcome,
    /// Whether it got a response other than an error, if only from the work queue.
    pub has_response: bool,
    /// Whether the user went through a payment that took time.
    pub has_paid: bool,
    /// How many of its requests to the store timed out, up to 255.
    pub timeouts: u8,
    /// How many of them were refused or redirected, up to 255.
    pub refusals: u8,
    pub seen: Option<Seen>,
    /// Whether its read was served by the cache.
    pub is_cached: bool,
    /// Whether it is an acknowledged post or message that the store lacks in the end.
    pub is_lost: bool,
    /// `None` without a response, and in a run without a latency target.
    pub wait: Option<Box<Wait>>,
}

/// A message of a chat.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChatMessage {
    pub channel: u32,
    /// The member of that channel who sent it.
    pub sender: u32,
    pub sent_at: SimTime,
    /// What the clock of its phone or gateway showed then, in microseconds.
    pub timestamp: i64,
    pub acknowledged_at: Option<SimTime>,
    /// When each member got it.
    pub received_at: Vec<Option<SimTime>>,
}

/// A money transfer that a user asked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TransferOrder {
    /// The index of the user's request.
    pub request: u32,
    /// The sender's account, and the receiver's.
    pub accounts: [u32; 2],
    pub cents: i64,
    /// Whether the coordinator announced that it had committed.
    pub is_committed: bool,
}

/// The individual cases behind a run's counts. A list that doesn't apply to the workload is empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cases {
    /// Every request that arrived, in that order.
    pub requests: Vec<UserRequest>,
    /// For each stale feed, the index of its reader's request and a post that it lacked.
    pub missed_posts: Vec<(u32, u32)>,
    pub messages: Vec<ChatMessage>,
    /// Each channel's messages as the store has them in the end. A retry can have added one twice.
    pub channels: Vec<Vec<u32>>,
    pub transfers: Vec<TransferOrder>,
    /// For each account, how many cents it has beyond what the committed transfers explain.
    pub discrepancies: Vec<i64>,
}
