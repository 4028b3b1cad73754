//! The settings of an application. Compiled questions store a setting's or an option's position, so new ones go at the
//! end.

use netsplit_sim::base::SimDuration;

use crate::settings::Kind::{Count, Duration, Share, Switch};
use crate::settings::choices::choices;
use crate::settings::table::settings;
use crate::settings::{Description, MINUTE, SECOND, ms};

choices! {
    Workload {
        Claim "claim" "Claim" "Each user claims a record that only one user may have.";
        Count "count" "Count" "Each user adds one to a count.";
        Transfer "transfer" "Transfer" "Each user transfers money between two shards, as `writes` in `load` says.";
        Feed "feed" "Feed" "Each user publishes a post, and each reader loads a feed. The records are accounts.";
        Chat "chat" "Chat" "Each user sends a message to a channel's members. The records are channels.";
    }
    Pick {
        Lowest "lowest" "Lowest" "The lowest record that seems free, so concurrent users compete for it.";
        Next "next" "Next" "The next free record, which the store picks, as when it decrements a stock level.";
        Popular "popular" "Popular" "One particular record, as popular as `zipf` in `load` makes it.";
        Own "own" "Own" "The user's own record, such as a bill. There are as many records as users.";
    }
    ClaimMethod {
        Unchecked "unchecked" "Unchecked" "Writes the record without reading it.";
        ReadThenWrite "read_then_write" "Read, then write" "Reads the record, works for `work_time`, and writes it.";
        Conditional "conditional" "Conditional" "The same, but the write succeeds only if the record is still free.";
        Hold "hold" "Hold" "Reserves the record with a conditional write, works, and then confirms it.";
    }
    HoldExpiry {
        Never "never" "Never" "A hold ends only when its user confirms it.";
        Sweeper "sweeper" "Sweeper" "A background job frees each hold after `hold_time`.";
        Deadline "deadline" "Deadline" "Any user can replace a hold that is older than `hold_time`.";
    }
    ReadFrom {
        Leader "leader" "Leader" "The leader. Without leaders, the nearest node.";
        Nearest "nearest" "Nearest" "The nearest node, which may be stale.";
        ReadReplica "read_replica" "Read replica" "One of the `read_replicas`.";
    }
    Regions {
        Home "home" "Home" "All nodes are at the first site.";
        Spread "spread" "Spread" "Each shard has a node at each site, and any further ones at the last.";
        PerSite "per_site" "Per site" "Each site has a shard of its own, which owns an equal share of the records.";
    }
    WhenEmpty {
        Reject "reject" "Reject" "It rejects the user.";
        Forward "forward" "Forward" "It claims a record at another site, while the user waits.";
        ConfirmLater "confirm_later" "Confirm later" "The same, but the user gets a provisional response at once.";
        Refill "refill" "Refill" "It takes over other sites' records in the background, to keep `block` in hand.";
    }
    QueueKind {
        Memory "memory" "Memory" "In the memory of four web servers.";
        LeaderAck "leader_ack" "Leader ack" "In a replicated log whose leader acknowledges alone.";
        AllAck "all_ack" "All ack" "In a replicated log that acknowledges once the replicas have the entry.";
    }
    Counting {
        ReadThenWrite "read_then_write" "Read, then write" "Reads the count, and writes the sum.";
        Increment "increment" "Increment" "Asks the store to add to the count.";
        RunningTotal "running_total" "Running total" "Each site overwrites its own total. The count is their sum.";
        Row "row" "Row" "Each user writes a row. The count is the number of rows.";
    }
    Migration {
        None "none" "None" "There is only one database.";
        DualWrite "dual_write" "Dual write" "The application writes to the old database, then once to the new one.";
        Relay "relay" "Relay" "A relay copies each change after `relay_lag`, and retries until it succeeds.";
    }
    Cutover {
        AtOnce "at_once" "At once" "New requests go to the new database at once.";
        Both "both" "Both" "For three seconds, each request goes to either database.";
        Drain "drain" "Drain" "Requests wait until the new database has caught up.";
    }
    FanOut {
        OnRead "on_read" "On read" "A reader fetches the posts of every account that they follow.";
        OnWrite "on_write" "On write" "A post is copied to each follower's timeline, four at a time. A reader fetches only that.";
        Hybrid "hybrid" "Hybrid" "On write, except that readers fetch the celebrity's posts.";
    }
    OwnReads {
        Usual "usual" "Usual" "Like any other read.";
        Uncached "uncached" "Uncached" "Past the cache, from the node that `read_from` says.";
        Leader "leader" "Leader" "Past the cache, from the leader.";
    }
    MessageOrder {
        Phone "phone" "Phone" "By a timestamp from the sender's phone.";
        Gateway "gateway" "Gateway" "By a timestamp from the sender's gateway, of which there are two.";
        Sequence "sequence" "Sequence" "By their position in the channel's log in the store.";
    }
    Delivery {
        Push "push" "Push" "An acknowledged message is pushed to the members who are connected.";
        CatchUp "catch_up" "Catch up" "The same, and a phone that reconnects reads its channel.";
        Poll "poll" "Poll" "Each phone reads its channel every two seconds.";
    }
}

settings! {
    AppSetting AppSettings;
    Workload workload: Workload = Workload::Claim, Workload::KIND, "Workload", "What users do.";
    Users users: u32 = 100, Count(0, 40_000, ""), "Users", "How many users write.";
    Readers readers: u32 = 0, Count(0, 40_000, ""), "Readers", "How many more users only read.";
    Rush rush: SimDuration = ms(8_000), Duration(100_000, MINUTE), "Rush",
        "The time within which they arrive, evenly spread but with jitter.";
    Target target: SimDuration = ms(0), Duration(0, MINUTE), "Latency target",
        "A user who waits longer for a first response counts as `slow`. Work time doesn't count. 0 means no target.";
    LastSiteShare last_site_share: u32 = 0, Share, "Share of the last site",
        "The share of users at the last site. With 0%, all sites have equal shares.";
    Regions regions: Regions = Regions::Home, Regions::KIND, "Regions", "Where the nodes are.";
    Records records: u32 = 20, Count(1, 1_000, ""), "Records", "How many records or accounts there are.";
    Pick pick: Pick = Pick::Lowest, Pick::KIND, "Pick", "Which record a user wants.";
    Locality locality: u32 = 0, Share, "Locality",
        "The share of users who want a record that `per_site` would keep at their own site. The rest want any.";
    Claim claim: ClaimMethod = ClaimMethod::Conditional, ClaimMethod::KIND, "Claim", "How a record is claimed.";
    RequestIds request_ids: bool = false, Switch, "Request IDs",
        "Whether a retry recognizes a claim, a message or a saga's step that it has made before.";
    Duplicates duplicates: u32 = 0, Share, "Duplicates", "The share of claims that arrive again, at the next site.";
    DuplicateAfter duplicate_after: SimDuration = ms(200), Duration(0, MINUTE), "Duplicate after", "When they do.";
    HoldTime hold_time: SimDuration = ms(2_000), Duration(100_000, MINUTE), "Hold time", "How long a hold lasts.";
    HoldExpiry hold_expiry: HoldExpiry = HoldExpiry::Never, HoldExpiry::KIND, "Hold expiry", "How a hold ends.";
    ChecksHold checks_hold: bool = true, Switch, "Check the hold",
        "Whether a confirmation succeeds only if the user still has the hold.";
    Abandoned abandoned: u32 = 0, Share, "Abandoned", "The share of users who leave instead of paying.";
    LatePayments late_payments: u32 = 0, Share, "Late payments", "The share whose payment takes twice `hold_time`.";
    WhenEmpty when_empty: WhenEmpty = WhenEmpty::Reject, WhenEmpty::KIND, "When empty",
        "What a site does when its own records run out, with `per_site` and `next`.";
    Block block: u32 = 3, Count(1, 100, ""), "Block", "How many free records a site that refills tries to have.";
    Overdraft overdraft: u32 = 0, Count(0, 100_000, ""), "Overdraft",
        "How many users each site serves without a record when it can't reach the store that might have one.";
    ReclaimAfter reclaim_after: SimDuration = ms(0), Duration(0, MINUTE), "Reclaim after",
        "When the first site takes over the records that a partitioned site last reported as free. 0 means never.";
    Queue queue: QueueKind = QueueKind::AllAck, QueueKind::KIND, "Queue", "Where the jobs of a `work_queue` are kept.";
    ReadFrom read_from: ReadFrom = ReadFrom::Leader, ReadFrom::KIND, "Read from", "Which node serves a read.";
    ReloadAfter reload_after: SimDuration = ms(0), Duration(0, MINUTE), "Reload after",
        "When a user reads the record that they have just claimed. 0 means never.";
    ReadYourWrites read_your_writes: bool = false, Switch, "Read your writes",
        "Whether that read is passed to the leader if the replica lacks the user's write.";
    ReadReplicas read_replicas: u32 = 0, Count(0, 8, ""), "Read replicas", "How many of the last nodes lag. If the primary also has a standby, only the standby takes over.";
    ReplicaLag replica_lag: SimDuration = ms(300), Duration(0, 10 * SECOND), "Replica lag", "Their usual lag.";
    Freshness freshness: SimDuration = ms(0), Duration(0, MINUTE), "Freshness target",
        "A reader counts as `stale` only after missing a claim or a post that is older than this. In a chat, the time for a delivery.";
    LagLimit lag_limit: SimDuration = ms(0), Duration(0, MINUTE), "Lag limit",
        "The lag at which a batch job pauses. 0 means that it never does.";
    Fallback fallback: bool = false, Switch, "Fall back to the leader",
        "Whether all reads go to the leader while the lag exceeds `freshness`.";
    Counting counting: Counting = Counting::Increment, Counting::KIND, "Counting", "How a count is stored.";
    Batch batch: SimDuration = ms(0), Duration(0, MINUTE), "Batch",
        "How long a site counts in memory before it writes. 0 means a write for each user.";
    Compensation compensation: bool = true, Switch, "Compensation",
        "Whether the coordinator recovers from its log and refunds a declined saga. Otherwise it just makes two writes.";
    Migration migration: Migration = Migration::None, Migration::KIND, "Migration",
        "How changes get from an old database to a new one.";
    RelayLag relay_lag: SimDuration = ms(800), Duration(0, MINUTE), "Relay lag", "How far the relay is behind.";
    BackfillOverwrites backfill_overwrites: bool = false, Switch, "Backfill overwrites",
        "Whether the backfill replaces rows that the new database already has.";
    Cutover cutover: Cutover = Cutover::Drain, Cutover::KIND, "Cutover", "How requests switch to the new database.";
    Redelivery redelivery: bool = true, Switch, "Redelivery",
        "Whether a crashed worker's job is delivered again, after `visibility_timeout` in `load`. Otherwise a worker acknowledges a job on receipt.";
    PaymentKeys payment_keys: bool = false, Switch, "Payment keys",
        "Whether every delivery of a job pays with the same idempotency key, so that the provider charges only once.";
    CoordinatorFailover coordinator_failover: SimDuration = ms(0), Duration(0, MINUTE), "Coordinator failover",
        "When a standby that has the coordinator's log takes over after a crash. 0 means that there is no standby.";
    FanOut fan_out: FanOut = FanOut::OnWrite, FanOut::KIND, "Fan-out", "How posts get into feeds.";
    Follows follows: u32 = 8, Count(0, 50, ""), "Follows", "How many ordinary accounts each account follows.";
    Celebrity celebrity: bool = false, Switch, "Celebrity", "Whether everyone also follows the first account.";
    OwnReads own_reads: OwnReads = OwnReads::Usual, OwnReads::KIND, "Own reads",
        "How an author reads their own posts, `reload_after` publishing one.";
    Members members: u32 = 6, Count(2, 60, ""), "Members", "How many members each channel has. They take turns to send.";
    MessageOrder message_order: MessageOrder = MessageOrder::Sequence, MessageOrder::KIND, "Message order",
        "How a channel's messages are sorted.";
    Delivery delivery: Delivery = Delivery::CatchUp, Delivery::KIND, "Delivery", "How messages reach the members' phones.";
    ReconnectAfter reconnect_after: SimDuration = ms(0), Duration(0, MINUTE), "Reconnect after",
        "How long a phone waits once it has noticed that its gateway is gone.";
    ReconnectJitter reconnect_jitter: SimDuration = ms(0), Duration(0, MINUTE), "Reconnect jitter",
        "The longest random wait on top of that.";
}
