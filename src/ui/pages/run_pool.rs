//! Runs many scenarios in web workers, for sweeps, batches and searches. Where the browser allows none, as in a sandboxed frame or a page
//! that is one file, they run on the main thread in time slices.
//!
//! A worker gets each job packed, and answers with the packed report.

mod job;

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;

use js_sys::Uint8Array;
use leptos::prelude::window;
use netsplit_session::lesson::packed;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::Worker;

use crate::ui::kit::time_slice::TimeSlice;
use crate::ui::kit::worker::{self, Duty};
use job::Running;
pub(crate) use job::{Job, Report, RunSummary};

/// Each worker has a copy of the program, so more than this cost more memory than they save time.
pub(crate) const WORKERS_MAX: usize = 8;

/// The state that a pool's workers share: the queue of run numbers, and the callbacks that create jobs and take
/// reports.
struct Jobs {
    waiting: RefCell<VecDeque<u32>>,
    job_of: Box<dyn Fn(u32) -> Job>,
    on_report: Box<dyn Fn(u32, Report)>,
    workers: RefCell<Vec<Worker>>,
    is_stopped: Cell<bool>,
}

/// Dropping it stops its runs.
pub(crate) struct RunPool(Rc<Jobs>);

impl Drop for RunPool {
    fn drop(&mut self) {
        self.0.is_stopped.set(true);
        self.0.workers.take().iter().for_each(Worker::terminate);
    }
}

impl RunPool {
    /// Starts the numbered `runs` in up to `workers_max` workers, and no more than there are cores.
    pub(crate) fn start(
        workers_max: usize,
        runs: VecDeque<u32>,
        job_of: impl Fn(u32) -> Job + 'static,
        on_report: impl Fn(u32, Report) + 'static,
    ) -> Self {
        let count = (window().navigator().hardware_concurrency() as usize).min(runs.len()).clamp(1, workers_max);
        let workers: Vec<Worker> = (0..count).map_while(|_| worker::start()).collect();
        let jobs = Rc::new(Jobs {
            waiting: RefCell::new(runs),
            job_of: Box::new(job_of),
            on_report: Box::new(on_report),
            workers: RefCell::new(workers.clone()),
            is_stopped: Cell::new(false),
        });
        if workers.is_empty() {
            spawn_local(Rc::clone(&jobs).run_in_slices());
        }
        workers.into_iter().for_each(|worker| spawn_local(Rc::clone(&jobs).run_in(worker)));
        Self(jobs)
    }

    /// Like [`Self::start`], for load scenarios.
    pub(crate) fn under_load(
        workers_max: usize,
        runs: VecDeque<u32>,
        scenario_of: impl Fn(u32) -> netsplit_load::LoadScenario + 'static,
        on_outcome: impl Fn(u32, netsplit_load::sweep::Outcome) + 'static,
    ) -> Self {
        let on_report = move |run, report| {
            if let Report::UnderLoad(outcome) = report {
                on_outcome(run, outcome);
            }
        };
        Self::start(workers_max, runs, move |run| Job::UnderLoad(Box::new(scenario_of(run))), on_report)
    }
}

impl Jobs {
    /// Takes the next run number from the queue, or `None` if it is empty or the pool has been stopped.
    fn next(&self) -> Option<u32> {
        self.waiting.borrow_mut().pop_front().filter(|_| !self.is_stopped.get())
    }

    /// Passes a finished run's report to the callback, unless the pool has been stopped.
    fn report(&self, run: u32, report: Report) {
        if !self.is_stopped.get() {
            (self.on_report)(run, report);
        }
    }

    /// Feeds queued jobs to one web worker until none is left or it fails, which requeues its job. After the last
    /// worker ends, any remaining jobs run on the main thread.
    async fn run_in(self: Rc<Self>, worker: Worker) {
        let is_ready = worker::assign(&worker, Duty::Runs).await;
        while is_ready && let Some(run) = self.next() {
            let job = Uint8Array::from(&packed::pack(&(self.job_of)(run))[..]);
            let answer = worker::ask(&worker, &job).await.and_then(|it| it.dyn_into::<Uint8Array>().ok());
            let Some(report) = answer.and_then(|bytes| packed::unpack(&bytes.to_vec()).ok()) else {
                self.waiting.borrow_mut().push_front(run);
                break;
            };
            self.report(run, report);
        }
        worker.terminate();
        self.workers.borrow_mut().retain(|other| *other != worker);
        // Whatever failed workers have left.
        if self.workers.borrow().is_empty() {
            self.run_in_slices().await;
        }
    }

    /// Runs the queued jobs on the main thread, and yields to the browser between time slices.
    async fn run_in_slices(self: Rc<Self>) {
        let mut slice = TimeSlice::start();
        while let Some(run) = self.next() {
            let mut running = Running::start((self.job_of)(run));
            while running.step() {
                if slice.is_over() {
                    slice.yield_now().await;
                }
                if self.is_stopped.get() {
                    return;
                }
            }
            self.report(run, running.report());
            if slice.is_over() {
                slice.yield_now().await;
            }
        }
    }
}

/// The worker's side: answers each job with its report.
pub(crate) fn serve() {
    worker::serve(Box::new(|message| {
        let job = message.dyn_into::<Uint8Array>().ok().and_then(|bytes| packed::unpack(&bytes.to_vec()).ok());
        let Some(job) = job else { return JsValue::NULL };
        let mut running = Running::start(job);
        while running.step() {}
        Uint8Array::from(&packed::pack(&running.report())[..]).into()
    }));
}
