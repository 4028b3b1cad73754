//! What a system can do. Shared code asks this instead of asking which family runs, so a new family only has to answer here.

use netsplit_protocols::backup::node::ReadRouting;
use netsplit_protocols::backup::node::Terminology;
use netsplit_protocols::clocked::node::ClockedConfig;
use netsplit_protocols::leaderless::node::{Conflicts, LeaderlessConfig};
use netsplit_protocols::raft::node::{Break, Bug, FollowerReads, ReadPath};
use netsplit_protocols::redlock::node::RedlockConfig;
use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::{Key, StorageMode};

use super::{BackupSettings, FamilyConfig, RaftSettings};
use crate::lesson::ReplicatedLog;

/// What a protocol does with its current settings. Each default means that it lacks the feature.
pub trait Capabilities {
    /// Whether one primary takes all writes and the other nodes are its backups, with epochs in place of terms.
    fn has_primary(&self) -> bool {
        false
    }

    /// How many backups must have a write before the primary acknowledges it. `None` without a primary.
    fn synchronous_backups(&self) -> Option<u8> {
        None
    }

    /// The database whose words the page uses for roles and epochs. `None` for those of consensus: leader, follower and term.
    fn terminology(&self) -> Option<Terminology> {
        None
    }

    /// Whether replicas accept writes independently of each other, and merge them later.
    fn merges_writes(&self) -> bool {
        self.default_conflict_rule().is_some()
    }

    /// How concurrent writes are merged, for keys without a rule of their own. `None` if writes are ordered instead.
    fn default_conflict_rule(&self) -> Option<Conflicts> {
        None
    }

    /// How concurrent writes to a key are merged. `None` if writes are ordered instead.
    fn conflict_rule(&self, _: &Key) -> Option<Conflicts> {
        self.default_conflict_rule()
    }

    /// The sizes of its quorums, if each request gathers its own.
    fn quorums(&self) -> Option<Quorums> {
        None
    }

    /// On how many nodes each key is stored. `None` if every node that holds data has all keys.
    fn replication_factor(&self) -> Option<u8> {
        self.quorums().map(|quorums| quorums.n)
    }

    /// Whether its primary waits for all in-sync replicas, and drops those from the set that fall behind.
    fn has_in_sync_set(&self) -> bool {
        false
    }

    /// Whether its primary stops waiting for backups after a timeout.
    fn is_semi_synchronous(&self) -> bool {
        false
    }

    /// Whether a replaced primary is fenced by a lease. `None` without failover, or if its database fences in another way.
    fn fencing(&self) -> Option<bool> {
        None
    }

    /// Whether backups serve reads.
    fn backups_serve_reads(&self) -> bool {
        false
    }

    /// When a nearby replica can serve a write, if it answers reads without asking another node.
    fn local_reads(&self, _nodes: u8) -> Option<LocalReads> {
        None
    }

    /// Whether nodes keep timestamped versions, and not the current value of each key.
    fn keeps_timestamped_versions(&self) -> bool {
        false
    }

    /// Whether it can lose a write without its trace showing which.
    fn hides_lost_writes(&self) -> bool {
        false
    }

    /// Whether a write may be acknowledged while only one node of several has it.
    fn acknowledges_one_copy(&self) -> bool {
        false
    }

    /// Whether nodes may apply a write before it is committed, which only a broken rule makes them do.
    fn applies_before_commit(&self) -> bool {
        false
    }

    /// What a follower does with a read. `None` if that isn't a setting.
    fn follower_reads(&self) -> Option<FollowerReads> {
        None
    }

    /// Whether every read waits until the leader has confirmed with a quorum that it still leads, without a log entry.
    fn confirms_each_read(&self) -> bool {
        false
    }

    /// Whether a follower forwards a write to the leader instead of redirecting its client.
    fn forwards_requests(&self) -> bool {
        false
    }

    /// Whether a key can only be set once, by a compare-and-set that expects no value.
    fn is_write_once(&self) -> bool {
        false
    }

    /// Whether the shared code can follow its writes, as the playground and the search for failures must.
    fn states_writes(&self) -> bool {
        true
    }

    /// Whether its runs are space-time diagrams, which the user edits.
    fn is_drawn(&self) -> bool {
        false
    }

    /// Its description, if it is a family from the registry whose leader replicates a log.
    fn replicated_log(&self) -> Option<ReplicatedLog> {
        None
    }

    /// Whether it can store a shard of a run under load.
    fn can_be_a_shard(&self) -> bool {
        false
    }

    /// How long it takes to react to a fault: until the timeouts that this starts have expired.
    fn reaction_time(&self) -> SimDuration {
        USUAL_REACTION_TIME
    }

    /// Whether nodes in the same state would do the same in each other's place, so that a search need only try one of them. That
    /// isn't so if an id breaks ties, places a node on a ring, or gives it a task that its role doesn't show.
    fn has_interchangeable_nodes(&self) -> bool {
        false
    }
}

/// The quorums of a store in which each request gathers its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quorums {
    /// The replicas of each key, and how many of them a read and a write wait for.
    pub n: u8,
    pub r: u8,
    pub w: u8,
    /// Whether fallback nodes count in place of replicas that seem dead.
    pub are_sloppy: bool,
    /// Whether one replica takes all writes to a key.
    pub has_one_owner: bool,
    /// Whether a write under last-writer-wins first asks a read quorum for the latest timestamp.
    pub asks_for_timestamps: bool,
}

/// When a write becomes visible at a replica that serves reads from its own state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LocalReads {
    OnArrival,
    /// With the first heartbeat after its commit. They come at this interval.
    AfterHeartbeat(SimDuration),
}

const USUAL_REACTION_TIME: SimDuration = SimDuration::from_secs(10);

/// Long enough for a timeout to expire twice, as after a split vote or on a slow clock, and for what follows.
fn with_margin(timeout: SimDuration) -> SimDuration {
    SimDuration(timeout.0.saturating_mul(5) / 2)
}

impl Capabilities for RaftSettings {
    fn local_reads(&self, _: u8) -> Option<LocalReads> {
        self.follower_reads.may_be_stale().then_some(LocalReads::AfterHeartbeat(self.heartbeat_interval))
    }

    fn applies_before_commit(&self) -> bool {
        self.breaks(Break::ApplyBeforeCommit) || self.options.has_bug(Bug::CommitUncheckedEntries)
    }

    fn follower_reads(&self) -> Option<FollowerReads> {
        Some(self.follower_reads)
    }

    fn confirms_each_read(&self) -> bool {
        self.reads == ReadPath::ReadIndex && !self.follower_reads.may_be_stale()
    }

    fn forwards_requests(&self) -> bool {
        self.apps.is_some()
    }

    fn reaction_time(&self) -> SimDuration {
        with_margin(self.election_timeout.max.max(self.lease_length.unwrap_or_default()))
    }

    fn has_interchangeable_nodes(&self) -> bool {
        self.locks.is_none_or(|it| it.storage == StorageMode::None)
    }

    fn can_be_a_shard(&self) -> bool {
        true
    }
}

impl Capabilities for BackupSettings {
    fn has_in_sync_set(&self) -> bool {
        self.in_sync_within.is_some()
    }

    fn is_semi_synchronous(&self) -> bool {
        self.semi_sync_timeout.is_some() && self.in_sync_within.is_none()
    }

    fn fencing(&self) -> Option<bool> {
        let applies = self.has_failover() && (self.fencing || self.options.terminology != Terminology::Kafka);
        applies.then_some(self.fencing)
    }

    fn backups_serve_reads(&self) -> bool {
        self.reads != ReadRouting::Primary
    }

    fn local_reads(&self, _: u8) -> Option<LocalReads> {
        (self.reads == ReadRouting::AnyCopy).then_some(LocalReads::OnArrival)
    }

    fn has_primary(&self) -> bool {
        true
    }

    fn synchronous_backups(&self) -> Option<u8> {
        Some(self.wait_for_replica_count)
    }

    fn terminology(&self) -> Option<Terminology> {
        Some(self.options.terminology)
    }

    fn acknowledges_one_copy(&self) -> bool {
        self.wait_for_replica_count == 0 && self.in_sync_within.is_none()
    }

    fn reaction_time(&self) -> SimDuration {
        let failover = self.has_failover().then(|| self.failover_timeout.max.max(self.lease_length));
        let in_touch = (self.least_in_touch > 0).then_some(self.in_touch_within);
        let timeouts = [failover, in_touch, self.semi_sync_timeout, self.in_sync_within];
        with_margin(timeouts.into_iter().flatten().fold(self.copy_interval, SimDuration::max))
    }

    fn has_interchangeable_nodes(&self) -> bool {
        self.witness.is_none() && self.arbiters == 0
    }

    fn can_be_a_shard(&self) -> bool {
        true
    }
}

impl Capabilities for LeaderlessConfig {
    fn default_conflict_rule(&self) -> Option<Conflicts> {
        Some(self.conflicts)
    }

    fn conflict_rule(&self, key: &Key) -> Option<Conflicts> {
        Some(self.conflicts_of(key))
    }

    fn quorums(&self) -> Option<Quorums> {
        let Self { n, r, w, sloppy, one_owner, ask_first, .. } = *self;
        Some(Quorums { n, r, w, are_sloppy: sloppy, has_one_owner: one_owner, asks_for_timestamps: ask_first })
    }

    fn local_reads(&self, nodes: u8) -> Option<LocalReads> {
        (self.r == 1 && self.n == nodes).then_some(LocalReads::OnArrival)
    }

    fn hides_lost_writes(&self) -> bool {
        use netsplit_protocols::leaderless::node::Break::{LastArrivalWins, RepairOverwrites};
        self.breaks(LastArrivalWins) || self.breaks(RepairOverwrites)
    }

    fn acknowledges_one_copy(&self) -> bool {
        self.w == 1
    }

    fn reaction_time(&self) -> SimDuration {
        USUAL_REACTION_TIME.max(self.handoff_interval + self.gossip_interval + self.gossip_interval)
    }

    fn can_be_a_shard(&self) -> bool {
        true
    }
}

impl Capabilities for RedlockConfig {}

impl Capabilities for ClockedConfig {
    fn keeps_timestamped_versions(&self) -> bool {
        true
    }

    fn reaction_time(&self) -> SimDuration {
        self.lease_length + with_margin(self.election_timeout.max)
    }

    fn has_interchangeable_nodes(&self) -> bool {
        // Each group has its own first leader, and the last node is the time master.
        self.groups == 1 && self.sync_interval.is_none()
    }
}

impl Capabilities for FamilyConfig {
    fn states_writes(&self) -> bool {
        self.replicated_log().is_some()
    }

    fn hides_lost_writes(&self) -> bool {
        self.replicated_log().is_none()
    }

    fn is_write_once(&self) -> bool {
        self.family().is_some_and(|family| family.is_write_once)
    }

    fn is_drawn(&self) -> bool {
        self.family().is_some_and(|family| family.is_drawn)
    }

    fn replicated_log(&self) -> Option<ReplicatedLog> {
        (self.family()?.replicated_log)(self)
    }

    fn forwards_requests(&self) -> bool {
        self.replicated_log().is_some_and(|it| it.forwards_requests)
    }

    fn reaction_time(&self) -> SimDuration {
        self.replicated_log().map_or(USUAL_REACTION_TIME, |it| with_margin(it.failure_timeout))
    }
}
