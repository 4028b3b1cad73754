//! The log of a server: its entries, positions in it, and what a place in it says of the rest. Two entries with the same
//! index and epoch are the same, and so is everything before them, since an epoch has one primary.

use netsplit_sim::base::{RequestId, SharedMap};
use netsplit_sim::protocol::{Key, Operation, Update, Value};
use serde::{Deserialize, Serialize};

use super::Backup;

/// One entry of the log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// The epoch of the primary that appended it; 0 for preloaded data.
    pub epoch: u64,
    pub content: Content,
    /// The client's attempt that proposed it, if one did.
    pub request: Option<RequestId>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Content {
    /// Opens an epoch. Once it is confirmed, so is everything before it.
    Opening,
    /// Data that a scenario puts on the disks beforehand.
    Data(Vec<(Key, Value)>),
    Operation(Operation),
}

/// A place in a log: the epoch of an entry, and its index. Of two logs the one with the later last place has all that was
/// confirmed up to the other's.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Position {
    pub epoch: u64,
    pub index: u64,
}

impl Entry {
    /// Whether it writes this value to this key.
    #[must_use]
    pub fn writes(&self, key: &Key, value: &Value) -> bool {
        match &self.content {
            Content::Opening => false,
            Content::Data(data) => data.iter().any(|(held, it)| held == key && it == value),
            Content::Operation(operation) => operation.key == *key && operation.update.written() == Some(value),
        }
    }

    /// Applies it to a store.
    pub(super) fn apply(&self, values: &mut SharedMap<Key, Value>) {
        match &self.content {
            Content::Opening => {}
            Content::Data(data) => {
                for (key, value) in data {
                    values.insert(key.clone(), value.clone());
                }
            }
            Content::Operation(Operation { key, update }) => {
                let (next, _) = update.applied(values.get(key));
                next.put(values, key);
            }
        }
    }

    /// The entry of preloaded data.
    pub(super) fn data(data: &[(Key, Value)]) -> Self {
        Self { epoch: 0, content: Content::Data(data.to_vec()), request: None }
    }

    /// What it does, if a client asked for it.
    #[must_use]
    pub fn update(&self) -> Option<&Update> {
        if let Content::Operation(operation) = &self.content { Some(&operation.update) } else { None }
    }
}

impl Backup {
    /// The index of the last entry.
    pub(super) fn last_index(&self) -> u64 {
        self.log.len() as u64
    }

    /// The place of an entry, or of the last one before it if the log is shorter.
    pub(super) fn position_at(&self, index: u64) -> Position {
        let index = index.min(self.last_index());
        Position { epoch: self.epoch_at(index).unwrap_or(0), index }
    }

    /// The place of the last entry.
    #[must_use]
    pub fn end(&self) -> Position {
        self.position_at(self.last_index())
    }

    /// The epoch of the entry at an index, if there is one. The place before the first entry has epoch 0.
    pub(super) fn epoch_at(&self, index: u64) -> Option<u64> {
        match index.checked_sub(1) {
            None => Some(0),
            Some(at) => self.log.get(at as usize).map(|entry| entry.epoch),
        }
    }

    /// The last index before the entries of the epoch that the entry at an index belongs to. So each epoch in which two logs
    /// differ costs one message, not each entry.
    pub(super) fn before_epoch_at(&self, index: u64) -> u64 {
        let Some(epoch) = self.epoch_at(index) else { return self.last_index() };
        let mut before = index;
        while before > 0 && self.epoch_at(before) == Some(epoch) {
            before -= 1;
        }
        before
    }
}
