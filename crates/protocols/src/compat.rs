//! Released names that have been replaced. They keep working, but are hidden and deprecated. Each inner module is re-exported by
//! the module that it is named after. Enums, tuple structs and traits are re-exported, not aliased, because an alias can't stand in
//! for them everywhere; the compiler gives no warning for those.

pub(crate) mod root {
    #[deprecated = "renamed to `Monitored`"]
    pub use crate::Monitored as Watched;
}

pub(crate) mod backup_node {
    #[deprecated = "renamed to `REPLICATION_TIMER`"]
    pub const COPY_TIMER: netsplit_sim::base::TimerId = crate::backup::node::REPLICATION_TIMER;
    #[deprecated = "renamed to `REPLICATION_WAIT`"]
    pub const COPY_WAIT: u8 = crate::backup::node::REPLICATION_WAIT;
    #[deprecated = "renamed to `SWITCHOVER_TIMER`"]
    pub const HAND_OVER_TIMER: netsplit_sim::base::TimerId = crate::backup::node::SWITCHOVER_TIMER;
    #[deprecated = "renamed to `FAILOVER_TIMER`"]
    pub const STAND_TIMER: netsplit_sim::base::TimerId = crate::backup::node::FAILOVER_TIMER;
    #[deprecated = "renamed to `BackupProgress`"]
    pub type Copied = crate::backup::node::BackupProgress;
    #[deprecated = "renamed to `EntryBatch`"]
    pub type Copy = crate::backup::node::EntryBatch;
    #[deprecated = "renamed to `InSyncSet`"]
    pub type InSync = crate::backup::node::InSyncSet;
    #[deprecated = "renamed to `LogPosition`"]
    pub type Position = crate::backup::node::LogPosition;
    #[deprecated = "renamed to `EpochRequest`"]
    pub type Stand = crate::backup::node::EpochRequest;
    #[deprecated = "renamed to `BackupRole`"]
    pub use crate::backup::node::BackupRole as Part;
    #[deprecated = "renamed to `EntryContent`"]
    pub use crate::backup::node::EntryContent as Content;
    #[deprecated = "renamed to `ReadRouting`"]
    pub use crate::backup::node::ReadRouting as Reads;
}

pub(crate) mod clocked_node {
    #[deprecated = "renamed to `MIN_TIMESTAMP`"]
    pub const DAWN: crate::clocked::node::Timestamp = crate::clocked::node::MIN_TIMESTAMP;
    #[deprecated = "renamed to `MAX_GROUPS`"]
    pub const MOST_GROUPS: u8 = crate::clocked::node::MAX_GROUPS;
    #[deprecated = "renamed to `TIMERS_PER_GROUP`"]
    pub const TIMERS_OF_GROUP: u8 = crate::clocked::node::TIMERS_PER_GROUP;
    #[deprecated = "renamed to `ClosedTimestamp`"]
    pub type Closed = crate::clocked::node::ClosedTimestamp;
    #[deprecated = "renamed to `GroupReplica`"]
    pub type Group = crate::clocked::node::GroupReplica;
    #[deprecated = "renamed to `SnapshotRead`"]
    pub type Read = crate::clocked::node::SnapshotRead;
    #[deprecated = "renamed to `Timestamp`"]
    pub type Stamp = crate::clocked::node::Timestamp;
    #[deprecated = "renamed to `PendingWrite`"]
    pub type Write = crate::clocked::node::PendingWrite;
    #[deprecated = "renamed to `ClockKind`"]
    pub use crate::clocked::node::ClockKind as Clocks;
    #[deprecated = "renamed to `ClockedBody`"]
    pub use crate::clocked::node::ClockedBody as Body;
    #[deprecated = "renamed to `DisplayTimestamp`"]
    pub use crate::clocked::node::DisplayTimestamp as Told;
    #[deprecated = "renamed to `GroupCommand`"]
    pub use crate::clocked::node::GroupCommand as Item;
    #[deprecated = "renamed to `ReadTime`"]
    pub use crate::clocked::node::ReadTime as Reads;
    #[deprecated = "renamed to `VersionStore`"]
    pub use crate::clocked::node::VersionStore as Versions;
}

pub(crate) mod leaderless_node {
    #[deprecated = "renamed to `CAUSAL_DEPS_WAIT`"]
    pub const PAST_WAIT: u8 = crate::leaderless::node::CAUSAL_DEPS_WAIT;
    #[deprecated = "renamed to `union_of_lists`"]
    pub fn united(values: &[netsplit_sim::protocol::Value]) -> netsplit_sim::protocol::Value {
        crate::leaderless::node::union_of_lists(values)
    }
    #[deprecated = "renamed to `Heartbeat`"]
    pub type Beat = crate::leaderless::node::Heartbeat;
    #[deprecated = "renamed to `StoredKey`"]
    pub type Held = crate::leaderless::node::StoredKey;
    #[deprecated = "renamed to `VersionsWithDeps`"]
    pub type Resting = crate::leaderless::node::VersionsWithDeps;
    #[deprecated = "renamed to `KeyDep`"]
    pub type Seen = crate::leaderless::node::KeyDep;
    #[deprecated = "renamed to `SiblingValue`"]
    pub type Written = crate::leaderless::node::SiblingValue;
    #[deprecated = "renamed to `ArrivalPath`"]
    pub use crate::leaderless::node::ArrivalPath as Way;
    #[deprecated = "renamed to `CausalDeps`"]
    pub use crate::leaderless::node::CausalDeps as Past;
    #[deprecated = "renamed to `DiskState`"]
    pub use crate::leaderless::node::DiskState as Memory;
    #[deprecated = "renamed to `RequestPhase`"]
    pub use crate::leaderless::node::RequestPhase as Phase;
    #[deprecated = "renamed to `VersionContent`"]
    pub use crate::leaderless::node::VersionContent as Content;
}

pub(crate) mod leaderless_node_version {
    #[deprecated = "renamed to `WriteMetadata`"]
    pub type Writer = crate::leaderless::node::version::WriteMetadata;
    #[deprecated = "renamed to `SiblingValue`"]
    pub type Written = crate::leaderless::node::SiblingValue;
    #[deprecated = "renamed to `VersionContent`"]
    pub use crate::leaderless::node::VersionContent as Content;
}

pub(crate) mod raft_monitors_naive {
    #[deprecated = "renamed to `NaiveMonitors`"]
    pub type Naive = crate::raft::monitors::naive::NaiveMonitors;
}

pub(crate) mod raft_node {
    #[deprecated = "renamed to `AppFeatures`"]
    pub type Apps = crate::raft::node::AppFeatures;
    #[deprecated = "renamed to `TextEditCommand`"]
    pub type Letters = crate::raft::node::TextEditCommand;
    #[deprecated = "renamed to `FollowerProgress`"]
    pub type Progress = crate::raft::node::FollowerProgress;
    #[deprecated = "renamed to `LeadershipTransfer`"]
    pub type Transfer = crate::raft::node::LeadershipTransfer;
    #[deprecated = "renamed to `UncommittedEdits`"]
    pub type Unstored = crate::raft::node::UncommittedEdits;
    #[deprecated = "renamed to `ReadGuarantee`"]
    pub use crate::raft::node::ReadGuarantee as ReadBy;
    #[deprecated = "renamed to `ReadRequester`"]
    pub use crate::raft::node::ReadRequester as Asker;
    #[deprecated = "renamed to `ReplicationMode`"]
    pub use crate::raft::node::ReplicationMode as Mode;
    #[deprecated = "renamed to `StepDownReason`"]
    pub use crate::raft::node::StepDownReason as StepDown;
}

pub(crate) mod raft_node_locks {
    #[deprecated = "renamed to `LockTable`"]
    pub type Locks = crate::raft::node::locks::LockTable;
    #[deprecated = "renamed to `LeaseRenewal`"]
    pub type Renewal = crate::raft::node::locks::LeaseRenewal;
}

pub(crate) mod raft_node_log_match {
    #[deprecated = "renamed to `count_known`"]
    pub fn known(
        log: &crate::raft::node::Log,
        first: crate::raft::node::Index,
        entries: &[crate::raft::node::Entry],
    ) -> usize {
        crate::raft::node::log_match::count_known(log, first, entries)
    }
    #[deprecated = "renamed to `check_previous`"]
    pub fn meeting(
        log: &crate::raft::node::Log,
        previous: crate::raft::node::LogEnd,
    ) -> crate::raft::node::log_match::PrevLogCheck {
        crate::raft::node::log_match::check_previous(log, previous)
    }
    #[deprecated = "renamed to `PrevLogCheck`"]
    pub use crate::raft::node::log_match::PrevLogCheck as Meeting;
}

pub(crate) mod raft_node_progress {
    #[deprecated = "renamed to `FollowerProgress`"]
    pub type Progress = crate::raft::node::FollowerProgress;
    #[deprecated = "renamed to `ReplicationMode`"]
    pub use crate::raft::node::ReplicationMode as Mode;
}

pub(crate) mod raft_node_store {
    #[deprecated = "renamed to `StateMachine`"]
    pub type Store = crate::raft::node::store::StateMachine;
}

pub(crate) mod raft_node_vote {
    #[deprecated = "renamed to `VoteRequest`"]
    pub type Ask = crate::raft::node::vote::VoteRequest;
}

pub(crate) mod redlock_node {
    #[deprecated = "renamed to `RedlockGrant`"]
    pub type Granted = crate::redlock::node::RedlockGrant;
}

#[doc(hidden)]
impl crate::Invariants {
    #[deprecated = "renamed to `check`"]
    pub fn see<P: crate::Monitored>(&mut self, world: &netsplit_sim::sim::World<P>) {
        self.check(world)
    }

    #[deprecated = "renamed to `check_raft`"]
    pub fn see_raft(&mut self, world: &netsplit_sim::sim::World<crate::raft::node::Raft>) {
        self.check_raft(world)
    }

    #[deprecated = "renamed to `check_leaderless`"]
    pub fn see_leaderless(&mut self, world: &netsplit_sim::sim::World<crate::leaderless::node::Leaderless>) {
        self.check_leaderless(world)
    }
}

#[doc(hidden)]
impl crate::backup::node::Backup {
    #[deprecated = "renamed to `data_nodes`"]
    pub fn holders(&self) -> netsplit_sim::base::NodeSet {
        self.data_nodes()
    }

    #[deprecated = "renamed to `voting_position`"]
    pub fn compares(&self) -> crate::backup::node::LogPosition {
        self.voting_position()
    }

    #[deprecated = "renamed to `last_position`"]
    pub fn end(&self) -> crate::backup::node::LogPosition {
        self.last_position()
    }

    #[deprecated = "renamed to `may_campaign`"]
    pub fn may_stand(&self) -> bool {
        self.may_campaign()
    }

    #[deprecated = "renamed to `awaited_backups`"]
    pub fn awaited(&self) -> Option<netsplit_sim::base::NodeSet> {
        self.awaited_backups()
    }

    #[deprecated = "renamed to `role`"]
    pub fn part(&self) -> &crate::backup::node::BackupRole {
        self.role()
    }

    #[deprecated = "renamed to `durable_index`"]
    pub fn durable(&self) -> u64 {
        self.durable_index()
    }

    #[deprecated = "renamed to `commit_index`"]
    pub fn confirmed(&self) -> u64 {
        self.commit_index()
    }
}

#[doc(hidden)]
impl crate::backup::node::BackupConfig {
    #[deprecated = "renamed to `data_nodes`"]
    pub fn holders(&self, members: netsplit_sim::base::NodeSet) -> netsplit_sim::base::NodeSet {
        self.data_nodes(members)
    }

    #[deprecated = "renamed to `promise_duration`"]
    pub fn promise(&self) -> netsplit_sim::base::SimDuration {
        self.promise_duration()
    }

    #[deprecated = "renamed to `preserves_acked_writes`"]
    pub fn keeps_confirmed(&self, nodes: u8) -> bool {
        self.preserves_acked_writes(nodes)
    }

    #[deprecated = "renamed to `partition_can_lose_acked_writes`"]
    pub fn loses_confirmed_when_cut(&self, nodes: u8) -> bool {
        self.partition_can_lose_acked_writes(nodes)
    }
}

#[doc(hidden)]
impl crate::backup::node::Leadership {
    #[deprecated = "renamed to `is_async_fallback`"]
    pub fn is_alone(&self) -> bool {
        self.is_async_fallback()
    }

    #[deprecated = "renamed to `pending_replies`"]
    pub fn waiting(&self) -> usize {
        self.pending_replies()
    }
}

#[doc(hidden)]
impl crate::clocked::node::Clocked {
    #[deprecated = "renamed to `time_master`"]
    pub fn master(&self) -> Option<netsplit_sim::base::NodeId> {
        self.time_master()
    }

    #[deprecated = "renamed to `last_acknowledged`"]
    pub fn last_confirmed(&self) -> Option<&(crate::clocked::node::PendingWrite, netsplit_sim::base::SimDuration)> {
        self.last_acknowledged()
    }
}

#[doc(hidden)]
impl crate::clocked::node::ClockedConfig {
    #[deprecated = "renamed to `has_time_master`"]
    pub fn has_master(&self) -> bool {
        self.has_time_master()
    }
}

#[doc(hidden)]
impl crate::clocked::node::GroupCommand {
    #[deprecated = "renamed to `from_entry`"]
    pub fn of(entry: &crate::raft::node::Entry) -> Option<Self> {
        Self::from_entry(entry)
    }
}

#[doc(hidden)]
impl crate::clocked::node::GroupReplica {
    #[deprecated = "renamed to `previous_lease_end`"]
    pub fn inherited(&self) -> Option<crate::clocked::node::Timestamp> {
        self.previous_lease_end()
    }
}

#[doc(hidden)]
impl crate::clocked::node::PendingWrite {
    #[deprecated = "renamed to `is_replicated`"]
    pub fn is_copied(&self) -> bool {
        self.is_replicated()
    }
}

#[doc(hidden)]
impl crate::leaderless::monitors::LeaderlessMonitors {
    #[deprecated = "renamed to `check`"]
    pub fn see(&mut self, world: &netsplit_sim::sim::World<crate::leaderless::node::Leaderless>) {
        self.check(world)
    }
}

#[doc(hidden)]
impl crate::leaderless::node::CatchingUp {
    #[deprecated = "renamed to `finished_sources`"]
    pub fn heard(&self) -> netsplit_sim::base::NodeSet {
        self.finished_sources()
    }

    #[deprecated = "renamed to `authoritative_sources`"]
    pub fn whole(&self) -> netsplit_sim::base::NodeSet {
        self.authoritative_sources()
    }
}

#[doc(hidden)]
impl crate::leaderless::node::Conflicts {
    #[deprecated = "renamed to `supports_causal_deps`"]
    pub fn has_order(self) -> bool {
        self.supports_causal_deps()
    }

    #[deprecated = "renamed to `is_crdt`"]
    pub fn is_typed(self) -> bool {
        self.is_crdt()
    }
}

#[doc(hidden)]
impl crate::leaderless::node::Leaderless {
    #[deprecated = "renamed to `can_serve_reads`"]
    pub fn copy_counts(&self, key: &netsplit_sim::protocol::Key) -> bool {
        self.can_serve_reads(key)
    }

    #[deprecated = "renamed to `declines_reads`"]
    pub fn is_silent(&self) -> bool {
        self.declines_reads()
    }

    #[deprecated = "renamed to `preference_list`"]
    pub fn home(&self, key: &netsplit_sim::protocol::Key) -> &[netsplit_sim::base::NodeId] {
        self.preference_list(key)
    }
}

#[doc(hidden)]
impl crate::leaderless::node::LeaderlessConfig {
    #[deprecated = "renamed to `queries_timestamp`"]
    pub fn asks_first(&self, key: &netsplit_sim::protocol::Key) -> bool {
        self.queries_timestamp(key)
    }

    #[deprecated = "renamed to `is_linearizable`"]
    pub fn is_like_one_copy(&self) -> bool {
        self.is_linearizable()
    }
}

#[doc(hidden)]
impl crate::leaderless::node::Versions {
    #[deprecated = "renamed to `causal_deps`"]
    pub fn past(&self) -> Option<&crate::leaderless::node::CausalDeps> {
        self.causal_deps()
    }

    #[deprecated = "renamed to `as_dep`"]
    pub fn seen(&self) -> crate::leaderless::node::KeyDep {
        self.as_dep()
    }

    #[deprecated = "renamed to `empty`"]
    pub fn none(conflicts: crate::leaderless::node::Conflicts, has_server_vectors: bool) -> Self {
        Self::empty(conflicts, has_server_vectors)
    }

    #[deprecated = "renamed to `tombstone_age`"]
    pub fn deleted_for(&self, now: netsplit_sim::base::Wall) -> Option<netsplit_sim::base::SimDuration> {
        self.tombstone_age(now)
    }
}

#[doc(hidden)]
impl crate::raft::monitors::RaftMonitors {
    #[deprecated = "renamed to `check`"]
    pub fn see(&mut self, world: &netsplit_sim::sim::World<crate::raft::node::Raft>) {
        self.check(world)
    }
}

#[doc(hidden)]
impl crate::raft::monitors::naive::NaiveMonitors {
    #[deprecated = "renamed to `check`"]
    pub fn see(&mut self, world: &netsplit_sim::sim::World<crate::raft::node::Raft>) {
        self.check(world)
    }
}

#[doc(hidden)]
impl crate::raft::node::FollowerReads {
    #[deprecated = "renamed to `may_be_stale`"]
    pub fn may_be_old(self) -> bool {
        self.may_be_stale()
    }
}

#[doc(hidden)]
impl crate::raft::node::Log {
    #[deprecated = "renamed to `entries_from`"]
    pub fn from(&self, first: crate::raft::node::Index, limit: usize) -> crate::raft::node::Entries {
        self.entries_from(first, limit)
    }
}

#[doc(hidden)]
impl crate::raft::node::Raft {
    #[deprecated = "renamed to `may_campaign`"]
    pub fn may_stand(&self) -> bool {
        self.may_campaign()
    }

    #[deprecated = "renamed to `local_text`"]
    pub fn written(&self) -> Option<std::sync::Arc<netsplit_sim::data::Text>> {
        self.local_text()
    }

    #[deprecated = "renamed to `uncommitted_edits`"]
    pub fn unstored(&self) -> &[netsplit_sim::data::TextChange] {
        self.uncommitted_edits()
    }
}

#[doc(hidden)]
impl crate::raft::node::RaftConfig {
    #[deprecated = "renamed to `lease_duration`"]
    pub fn lease(&self) -> netsplit_sim::base::SimDuration {
        self.lease_duration()
    }
}

#[doc(hidden)]
impl crate::raft::node::store::StateMachine {
    #[deprecated = "renamed to `apply_text_edit`"]
    pub fn type_in(&mut self, letters: &crate::raft::node::TextEditCommand) {
        self.apply_text_edit(letters)
    }
}

#[doc(hidden)]
impl crate::redlock::node::Redlock {
    #[deprecated = "renamed to `unavailable_until`"]
    pub fn silent_until(&self) -> netsplit_sim::base::Monotonic {
        self.unavailable_until()
    }
}
