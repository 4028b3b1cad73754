//! Persistence: the durable state, and which disk writes are pending. A replica sends no response that depends on a
//! write before that write is durable.

use std::collections::{BTreeMap, VecDeque};

use netsplit_sim::base::{NodeId, NodeSet, PersistToken, SharedMap};
use netsplit_sim::protocol::{Effects, Key, Value};

use super::breaks::Break;
use super::causal_deps::CausalDeps;
use super::hints::Hint;
use super::placement::peer_replicas;
use super::replica::LocalResponse;
use super::version::Versions;
use super::{Conflicts, Leaderless};

/// The state on a leaderless node's disk, which survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LeaderlessDurable {
    /// The incarnation number, which orders heartbeats across restarts: how often the process was started, or more if
    /// others knew a higher one.
    pub starts: u64,
    /// Preloaded data that the node has not imported into its store yet.
    pub preloaded: Vec<(Key, Value)>,
    /// The versions of each key.
    pub cells: SharedMap<Key, Versions>,
    /// For each key, the counter of the last dot this node assigned, or the last timestamp it assigned as the owner.
    pub minted: SharedMap<Key, u64>,
    pub hints: BTreeMap<(NodeId, Key), Hint>,
    /// Whether the disk was ever erased.
    pub memory: DiskState,
    /// How many disks the node had lost before it got this one.
    pub lost_disks: u8,
}

/// Whether a disk was erased since the cluster began. The default is `Erased`, since an erased disk is
/// indistinguishable from a blank one; new disks are marked before the first start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum DiskState {
    /// It was erased, and the replica has not caught up.
    #[default]
    Erased,
    /// It was erased, and the replica has caught up since.
    CaughtUp,
    /// It was never erased.
    Whole,
}

/// One write to the disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LeaderlessChange {
    /// Records a new incarnation number.
    Started(u64),
    /// The preloaded data was imported into the store.
    Adopted,
    /// The versions of a key.
    Cell {
        key: Key,
        /// None if the key was purged.
        versions: Option<Versions>,
        /// The counter of the latest write's dot, if this replica assigned it.
        minted: Option<u64>,
    },
    /// A hint is written or removed.
    Hint {
        home: NodeId,
        key: Key,
        /// None if it is removed.
        hint: Option<Hint>,
    },
    /// The replica has caught up after its disk was erased.
    CaughtUp,
    /// An atomic batch: all of it survives a crash, or nothing.
    Together(Vec<LeaderlessChange>),
}

impl LeaderlessDurable {
    /// Puts a scenario's initial data on the disk before the first start, and marks the disk as never erased.
    pub(super) fn preload(&mut self, data: &[(Key, Value)]) {
        self.preloaded.extend_from_slice(data);
        self.memory = DiskState::Whole;
    }

    /// Applies one completed disk write to the durable state.
    pub(super) fn write(&mut self, change: LeaderlessChange) {
        match change {
            LeaderlessChange::Started(starts) => self.starts = starts,
            LeaderlessChange::Adopted => self.preloaded.clear(),
            LeaderlessChange::Cell { key, versions, minted } => {
                if let Some(minted) = minted.filter(|minted| self.minted.get(&key) < Some(minted)) {
                    self.minted.insert(key.clone(), minted);
                }
                match versions {
                    Some(versions) => self.cells.insert(key, versions),
                    None => self.cells.remove(&key),
                };
            }
            LeaderlessChange::Hint { home, key, hint: Some(hint) } => {
                self.hints.insert((home, key), hint);
            }
            LeaderlessChange::Hint { home, key, hint: None } => {
                self.hints.remove(&(home, key));
            }
            LeaderlessChange::CaughtUp => self.memory = DiskState::CaughtUp,
            LeaderlessChange::Together(changes) => changes.into_iter().for_each(|change| self.write(change)),
        }
    }
}

/// Pending disk writes, and the local responses that wait for them.
#[derive(Clone, Debug, Default)]
pub(super) struct DiskWrites {
    last_token: PersistToken,
    durable: PersistToken,
    /// This node's own responses to requests it coordinates, each waiting for a disk write, in write order.
    deferred: VecDeque<(PersistToken, LocalResponse)>,
    /// The atomic batch that is being collected, if any.
    batch: Option<Vec<LeaderlessChange>>,
}

impl DiskWrites {
    /// The token of the latest disk write, if it is not durable yet.
    pub(super) fn latest_pending(&self) -> Option<PersistToken> {
        (self.last_token > self.durable).then_some(self.last_token)
    }

    /// Starts an atomic batch: everything written from now on becomes durable together.
    pub(super) fn begin_batch(&mut self) {
        self.batch = Some(Vec::new());
    }

    /// Holds back the coordinator's own response to a request until the disk write `token` is durable.
    pub(super) fn defer(&mut self, token: PersistToken, response: LocalResponse) {
        self.deferred.push_back((token, response));
    }

    /// Takes the oldest held-back response of the coordinator itself, if the disk write it waits for is durable.
    fn pop_ready(&mut self) -> Option<LocalResponse> {
        let is_due = self.deferred.front().is_some_and(|(token, _)| *token <= self.durable);
        if is_due { self.deferred.pop_front().map(|(_, response)| response) } else { None }
    }
}

impl Leaderless {
    /// Writes a change to disk, or adds it to the atomic batch if one is being collected.
    pub(super) fn persist(&mut self, change: LeaderlessChange, out: &mut Effects<Self>) {
        let Some(batch) = &mut self.disk_writes.batch else {
            self.disk_writes.last_token.0 += 1;
            return out.persist(self.disk_writes.last_token, change);
        };
        if batch.is_empty() {
            self.disk_writes.last_token.0 += 1;
        }
        batch.push(change);
    }

    /// Writes the atomic batch. Responses that wait for it already have its token.
    pub(super) fn end_batch(&mut self, out: &mut Effects<Self>) {
        match self.disk_writes.batch.take() {
            Some(changes) if !changes.is_empty() => {
                out.persist(self.disk_writes.last_token, LeaderlessChange::Together(changes));
            }
            Some(_) | None => {}
        }
    }

    /// Handles a completed disk write: counts this node's own responses that waited for it towards their quorums.
    pub(super) fn on_persisted(&mut self, token: PersistToken, out: &mut Effects<Self>) {
        self.disk_writes.durable = token;
        while let Some(response) = self.disk_writes.pop_ready() {
            self.count_local_response(response, out);
        }
    }

    /// Restores the state from disk after a start.
    pub(super) fn recover(&mut self, durable: LeaderlessDurable, out: &mut Effects<Self>) {
        if let Some(settings) = &self.config.anti_entropy {
            self.store.init_trees(settings.depth);
        }
        let has_tombstones = !self.config.breaks(Break::TreeWithoutTombstones);
        for (key, versions) in durable.cells.iter() {
            let minted = durable.minted.get(key).copied();
            let sharers = |key: &Key| peer_replicas(&self.ring, &self.preference_lists, self.id, key);
            self.store.set(key, Some(versions.clone()), minted, sharers, has_tombstones);
        }
        for (key, minted) in durable.minted.iter().filter(|(key, _)| durable.cells.get(key).is_none()) {
            self.store.set(key, None, Some(*minted), |_| NodeSet::EMPTY, has_tombstones);
        }
        self.disk_state = durable.memory;
        self.actor_id = self.id.actor_id_after(durable.lost_disks);
        self.hints.recover(durable.hints);
        self.gossip.start_incarnation(durable.starts + 1);
        self.persist(LeaderlessChange::Started(durable.starts + 1), out);
        if !durable.preloaded.is_empty() {
            self.import_preloaded(&durable.preloaded, out);
        }
    }

    /// Imports the preloaded data of keys that this node replicates, as if `n1` had written it before everything else.
    fn import_preloaded(&mut self, data: &[(Key, Value)], out: &mut Effects<Self>) {
        for (key, value) in data {
            if !self.is_replica_of(key) {
                continue;
            }
            let conflicts = self.config.conflicts_of(key);
            let mut versions = Versions::preloaded(conflicts, self.config.breaks(Break::ServerVersionVectors), value);
            if self.config.causal {
                versions = versions.with_deps(CausalDeps::default());
            }
            versions.merge(&self.versions_or_empty(key));
            let has_dots = matches!(conflicts, Conflicts::Siblings | Conflicts::Union | Conflicts::Highest);
            let minted = (has_dots && self.id == NodeId(1)).then(|| self.store.dot_counter(key).max(1));
            self.store_versions(key, Some(versions), minted, out);
        }
        self.persist(LeaderlessChange::Adopted, out);
    }
}
