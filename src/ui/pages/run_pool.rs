//! Runs many scenarios in web workers, for sweeps, batches and searches. Where the browser allows none, as in a sandboxed frame or a page
//! that is one file, they run on the main thread in time slices.
//!
//! A worker loads the page's own program. It gets each job packed, and answers with the packed report.

mod job;

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;

use js_sys::{Promise, Reflect, Uint8Array};
use leptos::prelude::{document, window};
use netsplit_session::lesson::packed;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent, Worker};

use crate::ui::kit::time_slice::TimeSlice;
use job::Running;
pub(crate) use job::{Job, Report, RunSummary};

const SCRIPT: &str = "./run-worker.js";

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
        let workers: Vec<Worker> = (0..count).map_while(|_| new_worker()).collect();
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

/// Starts a web worker, or returns `None` if the page is a single file or the browser doesn't allow one.
fn new_worker() -> Option<Worker> {
    let is_one_file = document().document_element()?.has_attribute("data-one-file");
    if is_one_file { None } else { Worker::new(SCRIPT).ok() }
}

/// Sends a worker a message, and waits for its answer. `None` if the worker fails.
async fn ask(worker: &Worker, message: &JsValue) -> Option<JsValue> {
    let answer = Promise::new(&mut |resolve, reject| {
        worker.set_onmessage(Some(&resolve));
        worker.set_onerror(Some(&reject));
    });
    worker.post_message(message).ok()?;
    Some(JsFuture::from(answer).await.ok()?.unchecked_into::<MessageEvent>().data())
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
        // `index.html` keeps the names of the program's files, which have a hash in them.
        let files = Reflect::get(&window(), &"netsplit".into()).and_then(|it| Reflect::get(&it, &"files".into()));
        let is_ready = ask(&worker, &files.unwrap_or_default()).await.is_some_and(|it| it.is_truthy());
        while is_ready && let Some(run) = self.next() {
            let job = Uint8Array::from(&packed::pack(&(self.job_of)(run))[..]);
            let answer = ask(&worker, &job).await.and_then(|it| it.dyn_into::<Uint8Array>().ok());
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

/// The worker's side: says that it is ready, and then answers each job with its report.
pub(crate) fn serve() {
    let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
    let replying = scope.clone();
    let on_message = Closure::<dyn Fn(MessageEvent)>::new(move |event: MessageEvent| {
        let job = event.data().dyn_into::<Uint8Array>().ok().and_then(|bytes| packed::unpack(&bytes.to_vec()).ok());
        let bytes = job.map(|job| {
            let mut running = Running::start(job);
            while running.step() {}
            packed::pack(&running.report())
        });
        let _ = replying.post_message(&bytes.map_or(JsValue::NULL, |bytes| Uint8Array::from(&bytes[..]).into()));
    });
    scope.set_onmessage(Some(on_message.into_js_value().unchecked_ref()));
    let _ = scope.post_message(&JsValue::TRUE);
}

/// Tells the page that this worker can't run anything.
pub(crate) fn decline() {
    let _ = js_sys::global().unchecked_into::<DedicatedWorkerGlobalScope>().post_message(&JsValue::FALSE);
}
