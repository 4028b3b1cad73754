//! Lists of ids in the store, such as an author's posts or a channel's messages, and how they are read through the cache.

use std::collections::BTreeMap;

use netsplit_sim::protocol::{Element, Update, Value};

use super::chat::Phone;
use super::frames::authority;
use super::store::Purpose;
use crate::simulation::Simulation;
use crate::simulation::operations::Answer;
use crate::simulation::router::Location;

/// Who waits for a list.
#[derive(Clone, Copy, Debug)]
pub(super) enum ListReader {
    /// A reader who loads their feed.
    Feed { visit: u32 },
    /// An author who opens their own page, and then posts.
    BeforePosting { visit: u32 },
    /// An author who has just posted.
    AfterPosting { visit: u32 },
    /// A phone that reads its channel regularly.
    Poll(Phone),
    /// A phone that has reconnected, and keeps trying until it has read its channel.
    CatchUp(Phone),
}

/// A list as one read returned it.
#[derive(Clone, Debug)]
pub(super) struct List {
    pub(super) ids: Vec<u32>,
    pub(super) is_cached: bool,
}

impl List {
    /// The list in an answer from the store.
    pub(super) fn fetched(answer: &Answer) -> Self {
        Self { ids: ids_in(answer.value.as_ref()), is_cached: false }
    }
}

/// For each list that is being fetched once for several readers, those who have joined the first.
#[derive(Clone, Debug, Default)]
pub(super) struct SharedMisses(BTreeMap<u32, Vec<ListReader>>);

/// Decodes a stored list. A missing one is empty.
fn ids_in(value: Option<&Value>) -> Vec<u32> {
    let Some(Value::List(elements)) = value else { return Vec::new() };
    elements.iter().filter_map(|it| if let Element::Int(id) = it { Some(*id as u32) } else { None }).collect()
}

impl Simulation {
    /// Where the list with this key is stored. The lists are spread round-robin over the shards.
    pub(super) fn list_location(&self, key: u32) -> Location {
        Location::new((key % self.shards.len() as u32) as u8, key.to_string().as_str().into())
    }

    /// Appends an id to a list in the store. A retry appends it again.
    pub(super) fn append(&mut self, purpose: Purpose, key: u32, id: u32) {
        self.ask(purpose, 0, self.list_location(key), Update::Append(Element::Int(id.into())));
    }

    /// What the store holds for a list, looked up without any messages. `None` while its shard is between leaders.
    pub(super) fn stored_list(&self, key: u32) -> Option<Vec<u32>> {
        let Location { shard, name, .. } = self.list_location(key);
        let shard = &self.shards[usize::from(shard)];
        Some(ids_in(shard.group.value(authority(shard)?, &name).as_ref()))
    }

    /// Reads a list from the cache, or else from the store. If misses are coalesced, it joins a fetch that is under way.
    pub(super) fn read_list(&mut self, key: u32, reader: ListReader) {
        if let Some(value) = self.look_up(key, |_, _| true) {
            return self.on_list(key, reader, Some(&List { ids: ids_in(value.as_ref()), is_cached: true }));
        }
        if self.settings.cache_coalescing && !self.settings.cache_ttl.is_zero() {
            if let Some(waiting) = self.app.lists.0.get_mut(&key) {
                return waiting.push(reader);
            }
            self.app.lists.0.insert(key, Vec::new());
        }
        self.ask(Purpose::FetchList { key, reader }, 0, self.list_location(key), Update::Read);
    }

    /// Caches a list that the store has returned, and passes it to everyone who waits. `None` means that the read failed.
    pub(super) fn on_list_fetched(&mut self, key: u32, first: ListReader, answer: Option<Answer>) {
        let list = answer.as_ref().map(List::fetched);
        if let Some(answer) = answer {
            self.fill_cache(key, &Ok(answer));
        }
        for reader in [first].into_iter().chain(self.app.lists.0.remove(&key).unwrap_or_default()) {
            self.on_list(key, reader, list.as_ref());
        }
    }

    /// Passes a list, or `None` after a failure, to its reader's handler.
    fn on_list(&mut self, key: u32, reader: ListReader, list: Option<&List>) {
        match reader {
            ListReader::Feed { visit } => self.on_part_of_feed(visit, key, list),
            ListReader::BeforePosting { visit } => self.publish(visit),
            ListReader::AfterPosting { visit } => self.on_own_posts(visit, list),
            ListReader::Poll(phone) | ListReader::CatchUp(phone) => {
                list.iter().flat_map(|it| &it.ids).for_each(|message| self.receive(*message, phone.member));
            }
        }
    }
}
