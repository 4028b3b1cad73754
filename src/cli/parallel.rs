//! Independent, numbered runs on all cores.

use std::num::NonZeroUsize;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc;
use std::thread;

use crate::interrupt;

/// A thread's name is this, followed by its number.
pub(super) const THREAD_PREFIX: &str = "worker-";

/// How many threads to use for this many runs.
pub(super) fn threads(asked: Option<NonZeroUsize>, runs: u64) -> usize {
    asked.or(thread::available_parallelism().ok()).map_or(1, usize::from).min(runs.max(1) as usize)
}

/// Calls `work` with a thread's number and each number below `runs`, and passes the results to `collect` as they come.
/// After Ctrl-C, it starts no further run.
pub(super) fn run<T: Send>(runs: u64, threads: usize, work: impl Fn(usize, u64) -> T + Sync, collect: impl FnMut(T)) {
    let (next, (sender, results)) = (AtomicU64::new(0), mpsc::channel());
    thread::scope(|scope| {
        for worker in 0..threads {
            let (sender, next, work) = (sender.clone(), &next, &work);
            let take =
                || Some(next.fetch_add(1, Ordering::Relaxed)).filter(|run| *run < runs && !interrupt::is_requested());
            let until_done = move || std::iter::from_fn(take).all(|run| sender.send(work(worker, run)).is_ok());
            thread::Builder::new()
                .name(format!("{THREAD_PREFIX}{worker}"))
                .spawn_scoped(scope, until_done)
                .expect("the system can start a thread");
        }
        drop(sender);
        results.into_iter().for_each(collect);
    });
}
