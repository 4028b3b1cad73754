//! Persistence: the durable state, and which disk writes are pending. A replica sends no answer that depends on a write before
//! that write is durable.

use std::collections::{BTreeMap, VecDeque};

use netsplit_sim::base::{NodeId, NodeSet, PersistToken, SharedMap};
use netsplit_sim::protocol::{Effects, Key, Value};

use super::breaks::Break;
use super::hints::Hint;
use super::past::Past;
use super::placement::sharers_in;
use super::replica::Own;
use super::version::Versions;
use super::{Conflicts, Leaderless};

/// What survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LeaderlessDurable {
    /// How often its process was started, by which heartbeats are ordered across restarts. More if others knew of more.
    pub starts: u64,
    /// Preloaded data that the node has not adopted yet.
    pub preloaded: Vec<(Key, Value)>,
    pub cells: SharedMap<Key, Versions>,
    /// For each key, the count of the last dot that it assigned.
    pub minted: SharedMap<Key, u64>,
    pub hints: BTreeMap<(NodeId, Key), Hint>,
    /// Whether the disk was ever erased.
    pub memory: Memory,
    /// How many disks the node had lost before it got this one.
    pub lost_disks: u8,
}

/// Whether a disk was erased since the cluster began. The default is `Erased`, since an erased disk holds nothing that could tell
/// it from a new one: new ones are marked before the first start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Memory {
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
    /// How often its process was started by now, as far as anybody knows.
    Started(u64),
    /// The preloaded data were adopted.
    Adopted,
    /// The versions of a key.
    Cell {
        key: Key,
        /// None if the key was purged.
        versions: Option<Versions>,
        /// The count of the latest write's dot, if this replica has assigned it.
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
    pub(super) fn preload(&mut self, data: &[(Key, Value)]) {
        self.preloaded.extend_from_slice(data);
        self.memory = Memory::Whole;
    }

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
            LeaderlessChange::CaughtUp => self.memory = Memory::CaughtUp,
            LeaderlessChange::Together(changes) => changes.into_iter().for_each(|change| self.write(change)),
        }
    }
}

/// Pending disk writes, and the answers that wait for them.
#[derive(Clone, Debug, Default)]
pub(super) struct Writes {
    asked: PersistToken,
    durable: PersistToken,
    /// Requests for which this node's own copy will count once a write is durable, in the order of the writes.
    owed: VecDeque<(PersistToken, Own)>,
    /// The atomic batch that is being collected, if any.
    together: Option<Vec<LeaderlessChange>>,
}

impl Writes {
    pub(super) fn latest_pending(&self) -> Option<PersistToken> {
        (self.asked > self.durable).then_some(self.asked)
    }

    /// Starts an atomic batch: everything written from now on becomes durable together.
    pub(super) fn begin_together(&mut self) {
        self.together = Some(Vec::new());
    }

    pub(super) fn owe(&mut self, token: PersistToken, own: Own) {
        self.owed.push_back((token, own));
    }

    fn next_owed(&mut self) -> Option<Own> {
        let is_due = self.owed.front().is_some_and(|(token, _)| *token <= self.durable);
        if is_due { self.owed.pop_front().map(|(_, own)| own) } else { None }
    }
}

impl Leaderless {
    pub(super) fn persist(&mut self, change: LeaderlessChange, out: &mut Effects<Self>) {
        let Some(together) = &mut self.writes.together else {
            self.writes.asked.0 += 1;
            return out.persist(self.writes.asked, change);
        };
        if together.is_empty() {
            self.writes.asked.0 += 1;
        }
        together.push(change);
    }

    /// Writes the batch. Answers that wait for it have its token already.
    pub(super) fn end_together(&mut self, out: &mut Effects<Self>) {
        match self.writes.together.take() {
            Some(changes) if !changes.is_empty() => {
                out.persist(self.writes.asked, LeaderlessChange::Together(changes));
            }
            Some(_) | None => {}
        }
    }

    pub(super) fn on_persisted(&mut self, token: PersistToken, out: &mut Effects<Self>) {
        self.writes.durable = token;
        while let Some(own) = self.writes.next_owed() {
            self.count_own(own, out);
        }
    }

    /// Restores the state from disk after a start.
    pub(super) fn recover(&mut self, durable: LeaderlessDurable, out: &mut Effects<Self>) {
        if let Some(comparing) = &self.config.anti_entropy {
            self.store.plant(comparing.depth);
        }
        let has_tombstones = !self.config.breaks(Break::TreeWithoutTombstones);
        for (key, versions) in durable.cells.iter() {
            let minted = durable.minted.get(key).copied();
            let sharers = |key: &Key| sharers_in(&self.ring, &self.homes, self.id, key);
            self.store.set(key, Some(versions.clone()), minted, sharers, has_tombstones);
        }
        for (key, minted) in durable.minted.iter().filter(|(key, _)| durable.cells.get(key).is_none()) {
            self.store.set(key, None, Some(*minted), |_| NodeSet::EMPTY, has_tombstones);
        }
        self.memory = durable.memory;
        self.name = self.id.name_after(durable.lost_disks);
        self.hints.recover(durable.hints);
        self.gossip.begin(durable.starts + 1);
        self.persist(LeaderlessChange::Started(durable.starts + 1), out);
        if !durable.preloaded.is_empty() {
            self.adopt(&durable.preloaded, out);
        }
    }

    /// Adopts the preloaded data of keys that this node replicates, as if `n1` had written them before everything else.
    fn adopt(&mut self, data: &[(Key, Value)], out: &mut Effects<Self>) {
        for (key, value) in data {
            if !self.is_home(key) {
                continue;
            }
            let conflicts = self.config.conflicts_of(key);
            let mut versions = Versions::preloaded(conflicts, self.config.breaks(Break::ServerVersionVectors), value);
            if self.config.causal {
                versions = versions.resting(Past::default());
            }
            versions.merge(&self.copy_of(key));
            let is_named = matches!(conflicts, Conflicts::Siblings | Conflicts::Union | Conflicts::Highest);
            let minted = (is_named && self.id == NodeId(1)).then(|| self.store.minted(key).max(1));
            self.keep(key, Some(versions), minted, out);
        }
        self.persist(LeaderlessChange::Adopted, out);
    }
}
