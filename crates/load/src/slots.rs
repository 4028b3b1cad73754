//! A table of short-lived things. Ids are never reused, so a late event finds nothing instead of the wrong thing.

use std::collections::VecDeque;

#[derive(Clone, Debug)]
pub(crate) struct Slots<T> {
    first: u32,
    slots: VecDeque<Option<T>>,
}

impl<T> Default for Slots<T> {
    fn default() -> Self {
        Self { first: 1, slots: VecDeque::new() }
    }
}

impl<T> Slots<T> {
    pub(crate) fn insert(&mut self, value: T) -> u32 {
        self.slots.push_back(Some(value));
        self.first + self.slots.len() as u32 - 1
    }

    pub(crate) fn get(&self, id: u32) -> Option<&T> {
        self.slots.get(id.checked_sub(self.first)? as usize)?.as_ref()
    }

    pub(crate) fn get_mut(&mut self, id: u32) -> Option<&mut T> {
        self.slots.get_mut(id.checked_sub(self.first)? as usize)?.as_mut()
    }

    pub(crate) fn remove(&mut self, id: u32) -> Option<T> {
        let value = self.slots.get_mut(id.checked_sub(self.first)? as usize)?.take();
        self.trim();
        value
    }

    pub(crate) fn remove_where(&mut self, is_removed: impl Fn(&T) -> bool) {
        for slot in &mut self.slots {
            slot.take_if(|value| is_removed(value));
        }
        self.trim();
    }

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
