//! Caches for values that observers compute from the trace, so that asking after every event doesn't rescan it.

use std::any::Any;
use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::{Arc, Mutex, PoisonError};

use crate::protocol::Protocol;
use crate::sim::{Trace, TraceCursor, TraceRecord};

/// A cached number that stays valid until the next operation begins or ends. The lower 32 bits hold the number, and the
/// upper 32 the version that it was computed for, plus one; 0 means that nothing is cached. It isn't part of the
/// world's state.
#[derive(Debug, Default)]
pub(super) struct MemoizedU32(AtomicU64);

impl Clone for MemoizedU32 {
    fn clone(&self) -> Self {
        Self(AtomicU64::new(self.0.load(Relaxed)))
    }
}

impl MemoizedU32 {
    /// The number for this version (the count of invocations and completions), computed only if it isn't cached.
    pub(super) fn get(&self, version: u64, compute: impl FnOnce() -> u32) -> u32 {
        let (cached, version) = (self.0.load(Relaxed), version.wrapping_add(1));
        if cached >> 32 == version & u64::from(u32::MAX) && cached != 0 {
            return cached as u32;
        }
        let number = compute();
        self.0.store(version << 32 | u64::from(number), Relaxed);
        number
    }
}

/// A cached sum over the trace, and how many records it covers.
#[derive(Debug, Default)]
pub(super) struct IncrementalSum(Mutex<(u64, u64)>);

impl Clone for IncrementalSum {
    fn clone(&self) -> Self {
        Self(Mutex::new(*self.0.lock().unwrap_or_else(PoisonError::into_inner)))
    }
}

impl IncrementalSum {
    /// The sum over the first `records` trace records. A trace only grows, so `add_up` is only asked to sum the new
    /// ones, from the index it is given.
    pub(super) fn get(&self, records: u64, add_up: impl FnOnce(u64) -> u64) -> u64 {
        let mut cached = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let (sum, covered) = *cached;
        *cached = (sum + if covered < records { add_up(covered) } else { 0 }, records);
        cached.0
    }
}

/// A summary of a run's trace that is built one record at a time, for facts that no node's current state shows.
pub trait TraceFold<P: Protocol>: Clone + Default + Send + Sync + 'static {
    /// Takes in the next record.
    fn add(&mut self, record: TraceRecord<P>);
}

/// The latest [`TraceFold`] that was asked for, and how far it has read.
#[derive(Debug, Default)]
pub(super) struct FoldCache(Mutex<Option<(TraceCursor, Arc<dyn Any + Send + Sync>)>>);

impl Clone for FoldCache {
    fn clone(&self) -> Self {
        Self(Mutex::new(self.0.lock().unwrap_or_else(PoisonError::into_inner).clone()))
    }
}

impl FoldCache {
    pub(super) fn get<P: Protocol, T: TraceFold<P>>(&self, trace: &Trace<P>) -> Arc<T> {
        let mut cached = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let own = cached.take().and_then(|(cursor, fold)| Some((cursor, fold.downcast::<T>().ok()?)));
        let (mut cursor, mut fold) = own.unwrap_or_default();
        while let Some(record) = trace.read_next(&mut cursor) {
            Arc::make_mut(&mut fold).add(record);
        }
        *cached = Some((cursor, fold.clone()));
        fold
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_is_computed_once_per_version_and_cloned_with_its_world() {
        let cached = MemoizedU32::default();
        assert_eq!(cached.get(0, || 7), 7);
        assert_eq!(cached.get(0, || unreachable!("nothing has happened since")), 7);
        let copy = cached.clone();
        assert_eq!(cached.get(3, || 9), 9);
        assert_eq!(copy.get(0, || unreachable!("the copy is of before")), 7);
        assert_eq!(copy.get(3, || 8), 8);
    }
}
