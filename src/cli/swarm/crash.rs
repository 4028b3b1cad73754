//! Crash reports: if the simulator itself panics, prints the seed that caused it. A panic is a test failure too, and
//! the worst kind.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::{panic, thread};

use netsplit_swarm::FaultClass;

use super::target::TestTarget;
use crate::output;
use crate::parallel::THREAD_PREFIX;

/// Tracks each worker thread's current fault class and seed, so that the panic hook can report them.
pub(super) struct CrashReporter(Arc<Vec<AtomicU64>>);

impl CrashReporter {
    /// Installs the panic hook for a number of workers.
    pub(super) fn new(workers: usize, tested: TestTarget) -> Self {
        let jobs: Arc<Vec<AtomicU64>> = Arc::new((0..workers).map(|_| AtomicU64::new(u64::MAX)).collect());
        let (seen, usual) = (jobs.clone(), panic::take_hook());
        panic::set_hook(Box::new(move |crash| {
            let worker =
                thread::current().name().and_then(|name| name.strip_prefix(THREAD_PREFIX)?.parse::<usize>().ok());
            let job = worker.and_then(|worker| seen.get(worker)).map(|job| job.load(Ordering::Relaxed));
            if let Some((class, seed)) = job.and_then(unpack_job) {
                output::print_error(&format!(
                    "crashed: {class} {seed}; replay: {}",
                    tested.replay_command(class, seed)
                ));
            }
            usual(crash);
        }));
        Self(jobs)
    }

    /// Records the job that a worker is starting.
    pub(super) fn begin(&self, worker: usize, class: FaultClass, seed: u32) {
        self.0[worker].store((class as u64) << 32 | u64::from(seed), Ordering::Relaxed);
    }
}

/// Decodes a fault class from the high 32 bits and a seed from the low ones; `None` if the worker has no job yet.
fn unpack_job(job: u64) -> Option<(FaultClass, u32)> {
    let class = FaultClass::ALL.into_iter().find(|class| *class as u64 == job >> 32)?;
    Some((class, job as u32))
}
