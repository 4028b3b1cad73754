//! A replica's data in memory: versions by key, the last dots that it has assigned, and for each other node a Merkle tree over
//! the keys that both replicate.

use std::collections::BTreeMap;

use netsplit_sim::base::{NodeId, NodeSet, SharedMap, Wall};
use netsplit_sim::data::{Change, MerkleTree, TreeEntry, TreePlace};
use netsplit_sim::protocol::Key;

use super::version::Versions;

/// What is held of a key.
#[derive(Clone, Debug)]
pub struct Held {
    pub versions: Versions,
    /// Their entry in the Merkle trees, which is removed again when they change.
    entry: TreeEntry,
    place: TreePlace,
    /// The other replicas of the key, in whose trees the entry is. Cached, since they never change, and to find them takes a hash
    /// and a search.
    sharers: NodeSet,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Store {
    cells: SharedMap<Key, Held>,
    /// For each key, the count of the last dot assigned. It outlives the key, since a dot that is assigned twice would hide a
    /// write.
    minted: SharedMap<Key, u64>,
    others: NodeSet,
    trees: BTreeMap<NodeId, MerkleTree>,
}

impl Store {
    pub(super) fn new(others: NodeSet) -> Self {
        Self { others, ..Self::default() }
    }

    /// Creates the Merkle trees, of this depth.
    pub(super) fn plant(&mut self, depth: u8) {
        self.trees = self.others.iter().map(|node| (node, MerkleTree::new(depth))).collect();
    }

    pub(super) fn get(&self, key: &Key) -> Option<&Versions> {
        self.cells.get(key).map(|held| &held.versions)
    }

    pub(super) fn held(&self) -> &SharedMap<Key, Held> {
        &self.cells
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (&Key, &Versions)> {
        self.cells.iter().map(|(key, held)| (key, &held.versions))
    }

    /// The versions of keys that another node replicates too.
    pub(super) fn shared_with(&self, other: NodeId) -> impl Iterator<Item = (&Key, &Versions)> {
        self.cells.iter().filter(move |(_, held)| held.sharers.contains(other)).map(|(key, held)| (key, &held.versions))
    }

    pub(super) fn minted(&self, key: &Key) -> u64 {
        self.minted.get(key).copied().unwrap_or(0)
    }

    pub(super) fn tree(&self, with: NodeId) -> Option<&MerkleTree> {
        self.trees.get(&with)
    }

    /// Computes the hashes of a tree that is about to be compared.
    pub(super) fn settle(&mut self, with: NodeId) {
        if let Some(tree) = self.trees.get_mut(&with) {
            tree.settle();
        }
    }

    /// Stores the new versions of a key, and updates the Merkle trees.
    pub(super) fn set(
        &mut self,
        key: &Key,
        versions: Option<Versions>,
        minted: Option<u64>,
        find_sharers: impl FnOnce(&Key) -> NodeSet,
        has_tombstones: bool,
    ) {
        if let Some(minted) = minted.filter(|minted| *minted > self.minted(key)) {
            self.minted.insert(key.clone(), minted);
        }
        let has_trees = !self.trees.is_empty();
        let entry_of = |versions: &Versions, sharers: NodeSet| {
            let is_in_trees = has_trees && !sharers.is_empty();
            let is_left_out = || !has_tombstones && versions.deleted_for(Wall(i64::MAX)).is_some();
            if !is_in_trees || is_left_out() {
                TreeEntry::NONE
            } else {
                TreeEntry::new(key.as_bytes(), versions.digest())
            }
        };
        let (sharers, place, old, new) = match (self.cells.get_mut(key), versions) {
            (Some(held), Some(versions)) => {
                let new = entry_of(&versions, held.sharers);
                held.versions = versions;
                (held.sharers, held.place, std::mem::replace(&mut held.entry, new), new)
            }
            (None, Some(versions)) => {
                let (sharers, place) = (find_sharers(key), TreePlace::of_key(key.as_bytes()));
                let entry = entry_of(&versions, sharers);
                self.cells.insert(key.clone(), Held { versions, entry, place, sharers });
                (sharers, place, TreeEntry::NONE, entry)
            }
            (Some(held), None) => {
                let (sharers, place, old) = (held.sharers, held.place, held.entry);
                self.cells.remove(key);
                (sharers, place, old, TreeEntry::NONE)
            }
            (None, None) => return,
        };
        self.change_trees(sharers, place, (old, new));
    }

    fn change_trees(&mut self, sharers: NodeSet, place: TreePlace, (old, new): (TreeEntry, TreeEntry)) {
        if old != new {
            let change = Change::new(place, old, new);
            for (_, tree) in self.trees.iter_mut().filter(|(node, _)| sharers.contains(**node)) {
                tree.apply(change);
            }
        }
    }
}
