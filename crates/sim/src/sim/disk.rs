//! A node's disk: what is durable, the pending writes, and the writes that a lying disk only reports as durable.

use std::collections::VecDeque;

use crate::base::{Distribution, NodeSet, PersistToken, RecordId, SimDuration, SimTime};
use crate::protocol::{Key, Protocol, Value};

/// The disk of one node. It outlives the process.
#[derive(Clone, Debug)]
pub struct Disk<P: Protocol> {
    durable: P::Durable,
    /// How often it was erased.
    wipe_count: u8,
    /// Pending writes, oldest first. They become durable in this order.
    pub(super) writes: VecDeque<DiskWrite<P::Change>>,
    /// Writes that a lying disk has reported as durable, oldest first, each with the time at which it really becomes
    /// durable.
    cache: VecDeque<(SimTime, P::Change)>,
    flush_after: Option<SimDuration>,
    pub(super) sync: Distribution,
    /// How many writes have been issued: the index of the next draw.
    pub(super) writes_issued: u64,
    /// When the last pending write completes. Later writes can't complete before it.
    pub(super) last_done_at: SimTime,
}

/// A pending write.
#[derive(Clone, Debug)]
pub(super) struct DiskWrite<C> {
    pub(super) token: PersistToken,
    pub(super) record: RecordId,
    change: C,
}

impl<P: Protocol> Disk<P> {
    /// An empty disk. `sync` is the distribution of the time that a write takes to become durable.
    pub(super) fn new(sync: Distribution) -> Self {
        Self {
            durable: P::Durable::default(),
            wipe_count: 0,
            writes: VecDeque::new(),
            cache: VecDeque::new(),
            flush_after: None,
            sync,
            writes_issued: 0,
            last_done_at: SimTime::ZERO,
        }
    }

    /// Puts a scenario's initial data on the disk before any process starts. `members` are the cluster's first members.
    pub(super) fn preload(&mut self, members: NodeSet, data: &[(Key, Value)]) {
        P::preload(&mut self.durable, members, data);
    }

    /// The data that would survive a crash.
    #[must_use]
    pub fn durable(&self) -> &P::Durable {
        &self.durable
    }

    /// How many writes are not durable yet.
    #[must_use]
    pub fn unsynced(&self) -> usize {
        self.writes.len() + self.cache.len()
    }

    /// How long it takes to make a write durable.
    #[must_use]
    pub fn sync(&self) -> &Distribution {
        &self.sync
    }

    /// Whether it reports writes as durable before they are.
    #[must_use]
    pub fn is_lying(&self) -> bool {
        self.flush_after.is_some()
    }

    /// Queues a write that is not durable yet. `record` is the trace record of its start.
    pub(super) fn begin(&mut self, token: PersistToken, record: RecordId, change: P::Change) {
        self.writes.push_back(DiskWrite { token, record, change });
    }

    /// Reports the oldest pending write as durable. For a lying disk, returns when it really becomes durable: in the
    /// order of the writes, even if the disk now holds writes for a shorter time than before.
    pub(super) fn finish_oldest(&mut self, now: SimTime) -> (PersistToken, RecordId, Option<SimTime>) {
        let DiskWrite { token, record, change } = self.writes.pop_front().expect("a sync ends a write under way");
        let flushes_at = self.flush_after.map(|length| {
            let after_the_last = self.cache.back().map_or(SimTime::ZERO, |(time, _)| *time);
            (now + length).max(after_the_last)
        });
        match flushes_at {
            None => P::write(&mut self.durable, change),
            Some(time) => self.cache.push_back((time, change)),
        }
        (token, record, flushes_at)
    }

    /// Makes the cached writes durable that are due by now. If the disk has become honest in the meantime, it has
    /// flushed its cache already, and the event for such a write finds nothing that is due.
    pub(super) fn flush_due(&mut self, now: SimTime) {
        while let Some((_, change)) = self.cache.pop_front_if(|(time, _)| *time <= now) {
            P::write(&mut self.durable, change);
        }
    }

    /// Makes the disk report writes as durable `flush_after` before they are. `None` makes it honest and flushes its
    /// cache.
    pub(super) fn set_lying(&mut self, flush_after: Option<SimDuration>) {
        self.flush_after = flush_after;
        if flush_after.is_none() {
            self.flush_due(SimTime(u64::MAX));
        }
    }

    /// Applies a crash: of the writes that were not durable, the oldest `survivors` survive. Returns how many were
    /// lost.
    pub(super) fn crash(&mut self, survivors: usize) -> usize {
        let unsynced = self.unsynced();
        let cache = std::mem::take(&mut self.cache);
        let writes = std::mem::take(&mut self.writes);
        let all = cache.into_iter().map(|(_, change)| change).chain(writes.into_iter().map(|write| write.change));
        for change in all.take(survivors) {
            P::write(&mut self.durable, change);
        }
        self.last_done_at = SimTime::ZERO;
        unsynced - survivors.min(unsynced)
    }

    /// Erases the disk, pending writes included, and lets the protocol initialize the empty replacement.
    pub(super) fn wipe(&mut self) {
        self.crash(0);
        self.durable = P::Durable::default();
        self.wipe_count = self.wipe_count.saturating_add(1);
        P::renew(&mut self.durable, self.wipe_count);
    }
}
