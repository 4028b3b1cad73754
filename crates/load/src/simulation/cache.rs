//! A look-aside cache with room for every key. As in a real one, a slow read can put back a value that a write has
//! just invalidated.

use std::collections::BTreeMap;

use netsplit_sim::base::{Purpose, SimDuration};
use netsplit_sim::protocol::{Update, Value};

use super::Simulation;
use super::operations::{Answer, Failure, Operation, Owner, Reader};
use crate::Settings;
use crate::details::CacheState;
use crate::draws::Draws;

/// A look-aside cache whose entries expire, but are never evicted for lack of space.
#[derive(Clone, Debug)]
pub(super) struct Cache {
    /// For each cached key, its value (`None` if the store had none) and the time at which it was cached, in
    /// microseconds. That is negative for the entries of a cache that starts warm.
    entries: BTreeMap<u32, (Option<Value>, i64)>,
    /// For each key that is being fetched once for several readers, those readers.
    shared_misses: BTreeMap<u32, Vec<Reader>>,
    /// The random numbers that decide which keys a partial flush removes.
    flush_draws: Draws,
    /// The hits, misses and queries since the last record.
    recent: CacheState,
}

impl Cache {
    /// An empty cache, or one that has been in use for a while, so that its entries don't all expire together.
    pub(super) fn new(seed: u32, settings: &Settings) -> Self {
        let (mut ages, oldest) = (Draws::new(seed, Purpose::Key, 1), settings.cache_ttl.0.saturating_sub(1) as u32);
        let warm = 0..if settings.cache_warm { settings.keys } else { 0 };
        let entries = warm.map(|key| (key, (None, -i64::from(ages.between(0, oldest))))).collect();
        let flush_draws = Draws::new(seed, Purpose::Key, 2);
        Self { entries, shared_misses: BTreeMap::new(), flush_draws, recent: CacheState::default() }
    }

    /// Removes each entry with a probability of `share` parts per million.
    pub(super) fn flush(&mut self, share: u32) {
        self.entries.retain(|_, _| !self.flush_draws.chance(share));
    }
}

impl Simulation {
    /// Looks up a key in the cache. `None` is a miss or an expired entry, and `Some(None)` means that the key's absence
    /// from the store is cached.
    pub(super) fn cached(&self, key: u32) -> Option<Option<Value>> {
        let (value, stored_at) = self.cache.entries.get(&key)?;
        (!self.time_left(*stored_at).is_zero()).then(|| value.clone())
    }

    /// How much longer an entry lives that was cached at this time.
    fn time_left(&self, stored_at: i64) -> SimDuration {
        SimDuration((stored_at + self.settings.cache_ttl.0 as i64 - self.now.0 as i64).max(0) as u64)
    }

    /// How many entries haven't expired.
    pub(super) fn cached_keys(&self) -> u32 {
        self.cache.entries.values().filter(|(_, stored_at)| !self.time_left(*stored_at).is_zero()).count() as u32
    }

    /// The state of the cache and the store, with what has happened since the last record.
    pub(super) fn record_cache(&mut self) -> CacheState {
        let mut state = std::mem::take(&mut self.cache.recent);
        state.time_left = self.cache.entries.get(&0).map_or(SimDuration::ZERO, |it| self.time_left(it.1));
        state.waiting = self.cache.shared_misses.values().map(|readers| readers.len() as u32).sum();
        for queue in self.shards.iter().flat_map(|shard| &shard.queues) {
            state.queued += queue.requests;
            for progress in queue.progress(self.now) {
                if let Some(slot) = state.progress.get_mut(state.busy_threads as usize) {
                    *slot = progress;
                }
                state.busy_threads += 1;
            }
        }
        state
    }

    /// Answers a read from the cache or, if misses are coalesced, makes it wait for one shared fetch of the key.
    /// Returns false if the caller has to read from the store itself.
    pub(super) fn read_from_cache(&mut self, reader: Reader, key: u32) -> bool {
        if self.settings.cache_ttl.is_zero() {
            return false;
        }
        if let Some(value) = self.cached(key) {
            self.counts.cache_hits += 1;
            self.cache.recent.hits += 1;
            self.counts.stale_reads += u32::from(self.ledger.missing(key, reader.acknowledged, value.as_ref()) > 0);
            self.answer_directly(reader.call);
            return true;
        }
        self.counts.cache_misses += 1;
        self.cache.recent.misses += 1;
        let is_shared = self.settings.cache_coalescing && self.cache.shared_misses.contains_key(&key);
        self.cache.recent.queries += u32::from(!is_shared);
        if self.settings.cache_coalescing {
            let readers = self.cache.shared_misses.entry(key).or_default();
            readers.push(reader);
            if !is_shared {
                self.start_operation(Operation::new(Owner::SharedMiss, key, Update::Read));
            }
        }
        self.settings.cache_coalescing
    }

    /// Handles the result of a coalesced fetch: caches it if it succeeded, and passes it to every read that was
    /// waiting.
    pub(super) fn on_shared_miss_ended(&mut self, key: u32, result: &Result<Answer, Failure>) {
        self.fill_cache(key, result);
        for reader in self.cache.shared_misses.remove(&key).unwrap_or_default() {
            self.on_read_ended(reader, key, result);
        }
    }

    /// Caches the value that a read returned. Does nothing if the read failed or there is no cache, or if the key is
    /// cached and `cache_fill_once` is on.
    pub(super) fn fill_cache(&mut self, key: u32, result: &Result<Answer, Failure>) {
        let is_kept = self.settings.cache_fill_once && self.cached(key).is_some();
        if let (Ok(answer), false) = (result, self.settings.cache_ttl.is_zero() || is_kept) {
            self.cache.entries.insert(key, (answer.value.clone(), self.now.0 as i64));
        }
    }

    /// Removes a key from the cache after a write, but only if `cache_invalidation` is on.
    pub(super) fn invalidate(&mut self, key: u32) {
        if self.settings.cache_invalidation {
            self.cache.entries.remove(&key);
        }
    }
}
