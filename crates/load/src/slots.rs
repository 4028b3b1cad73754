//! A table of short-lived things. Ids are never reused, so a late event finds nothing instead of the wrong thing.

use std::collections::VecDeque;

/// A table that gives its entries consecutive ids, starting from 1. Ids are never reused, so looking up a removed entry
/// finds nothing.
#[derive(Clone, Debug)]
pub(crate) struct Slots<T> {
    /// The id of the first slot.
    first: u32,
    /// The entries in the order of their ids; `None` for those that have been removed.
    slots: VecDeque<Option<T>>,
}

impl<T> Default for Slots<T> {
    fn default() -> Self {
        Self { first: 1, slots: VecDeque::new() }
    }
}

impl<T> Slots<T> {
    /// Adds an entry, and returns its id.
    pub(crate) fn insert(&mut self, value: T) -> u32 {
        self.slots.push_back(Some(value));
        self.first + self.slots.len() as u32 - 1
    }

    /// The entry with this id, or `None` if it has been removed.
    pub(crate) fn get(&self, id: u32) -> Option<&T> {
        self.slots.get(id.checked_sub(self.first)? as usize)?.as_ref()
    }

    /// The entry with this id, or `None` if it has been removed.
    pub(crate) fn get_mut(&mut self, id: u32) -> Option<&mut T> {
        self.slots.get_mut(id.checked_sub(self.first)? as usize)?.as_mut()
    }

    /// Removes an entry and returns it, or `None` if it is already gone.
    pub(crate) fn remove(&mut self, id: u32) -> Option<T> {
        let value = self.slots.get_mut(id.checked_sub(self.first)? as usize)?.take();
        self.trim();
        value
    }

    /// Removes every entry for which `is_removed` returns true.
    pub(crate) fn remove_where(&mut self, is_removed: impl Fn(&T) -> bool) {
        for slot in &mut self.slots {
            slot.take_if(|value| is_removed(value));
        }
        self.trim();
    }

    /// The entries, in the order of their ids.
    pub(crate) fn values(&self) -> impl Iterator<Item = &T> {
        self.slots.iter().flatten()
    }

    /// Frees the empty slots before the oldest entry.
    fn trim(&mut self) {
        while self.slots.pop_front_if(|slot| slot.is_none()).is_some() {
            self.first += 1;
        }
    }

    /// The lowest id in use, or the next one if the table is empty.
    pub(crate) fn oldest(&self) -> u32 {
        self.first
    }

    /// How many slots take up memory, including the empty ones after the oldest entry.
    pub(crate) fn span(&self) -> usize {
        self.slots.len()
    }
}
