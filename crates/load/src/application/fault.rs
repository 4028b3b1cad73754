//! What can happen during the run of an application. Compiled questions store a variant's position, so new ones go at the end.

use netsplit_sim::base::SimDuration;
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Fault {
    /// The next this many writes commit, but their replies are lost.
    LoseReplies(u32),
    /// Delays everything that the leaders send to other nodes, except read replicas.
    Lag(SimDuration),
    /// The first shard's leader, or its first node, is gone for good.
    KillLeader,
    /// The same, right after it has acknowledged its next claim. A report has this as `KillLeader`, at that moment.
    KillLeaderAfterClaim,
    /// Cuts a site off from the others.
    Partition(u8),
    /// Cuts every link between the nodes of the first shard, so that it has no quorum.
    SplitShard,
    Heal,
    /// The links between nodes lose this many messages in a million.
    LoseMessages(u32),
    /// The work queue loses a web server, or its log's leader.
    KillQueue,
    KillSweeper,
    /// A job that takes this long writes twice as fast as the read replicas can apply its changes.
    BatchJob(SimDuration),
    CrashCoordinator,
    RestartCoordinator,
    /// Reads the old database, and writes that snapshot to the new one this much later.
    Backfill(SimDuration),
    /// Cuts the application off from the new database.
    Outage,
    Cutover,
}
