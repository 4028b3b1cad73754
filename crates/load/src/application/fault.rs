//! What can happen during the run of an application. Compiled questions store a variant's position, so new ones go at
//! the end.

use netsplit_sim::base::SimDuration;
use serde::{Deserialize, Serialize};

/// A fault, a repair or an operational step that can be scheduled during the run of an application.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Fault {
    /// Drops the replies to the next this many successful writes that would complete a user's request or a batch.
    LoseReplies(u32),
    /// Delays everything that the leaders send to other nodes, except read replicas.
    Lag(SimDuration),
    /// The first shard's leader, or its first node, is gone for good.
    KillLeader,
    /// Like `KillLeader`, but only right after that node has acknowledged its next claim. A report has this as
    /// `KillLeader`, at that moment.
    KillLeaderAfterClaim,
    /// Cuts a site off from the others.
    Partition(u8),
    /// Cuts every link between the nodes of the first shard, so that it has no quorum.
    SplitShard,
    /// Restores every link that has been cut. Added delays and message loss remain.
    Heal,
    /// The links between nodes lose this many messages in a million.
    LoseMessages(u32),
    /// The work queue loses a web server, or its log's leader.
    KillQueue,
    /// Stops, for good, the background job that frees expired reservations.
    KillSweeper,
    /// A job that takes this long writes twice as fast as the read replicas can apply its changes.
    BatchJob(SimDuration),
    /// Crashes the coordinator of two-phase commits or sagas, which loses whatever it hasn't logged.
    CrashCoordinator,
    /// Restarts a crashed coordinator, which finishes the transfers in its log.
    RestartCoordinator,
    /// Reads the old database, and writes that snapshot to the new one this much later.
    Backfill(SimDuration),
    /// Cuts the application off from the new database.
    Outage,
    /// Starts switching requests to the new database, in the way that the `cutover` setting says.
    Cutover,
    /// The worker, or without a queue the web server, that next completes a payment crashes before it writes the claim.
    /// A report has this at that moment.
    CrashWorker,
    /// A standby takes over from the crashed coordinator. It follows from `coordinator_failover`, and a report has it
    /// in place of the restart.
    PromoteCoordinator,
    /// The next post of a feed is the celebrity's. A report has this at that moment.
    CelebrityPosts,
    /// The clocks of a chat's second gateway and of every third phone fall behind by this much.
    SkewClocks(SimDuration),
    /// A chat's second gateway dies. The phones that were connected to it, which is every other one, notice this much
    /// later.
    KillGateway(SimDuration),
}
