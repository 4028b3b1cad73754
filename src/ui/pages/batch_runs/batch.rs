//! The batch runner's state. Its runs go through the same pool of workers as a sweep's.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::Scenario;

use super::super::run_pool::{Job, Report, RunPool, RunSummary, WORKERS_MAX};
use crate::ui::kit::catalogue::{self, ScenarioCache, ScenarioEntry};

/// The list of scenarios that the batch runner offers: still loading, fetched, or failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ScenarioListing {
    Loading,
    Ready(Arc<Vec<ScenarioEntry>>),
    /// It could not be fetched, and why.
    Failed(String),
}

/// The result of one run in a batch, with its scenario and seed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct FinishedRun {
    /// The call to `Batch::run` that produced it. It is part of a table row's key, so that each batch gets fresh rows.
    pub(super) generation: u32,
    /// The scenario's id.
    pub(super) scenario: String,
    pub(super) title: String,
    pub(super) seed: u32,
    pub(super) outcome: RunSummary,
}

/// The progress of a batch.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct BatchProgress {
    /// Finished runs.
    pub(super) done: usize,
    /// All runs of the batch.
    pub(super) total: usize,
}

/// The batch runner's state. It holds only handles, so it is `Copy` and moves into every event handler.
#[derive(Clone, Copy)]
pub(super) struct Batch {
    /// The scenarios to choose from.
    pub(super) listing: RwSignal<ScenarioListing>,
    /// Finished runs, in the order of the batch.
    pub(super) done: RwSignal<Vec<FinishedRun>>,
    /// The progress of the current batch; `None` if none is running.
    pub(super) progress: RwSignal<Option<BatchProgress>>,
    /// The last error, in words.
    pub(super) notice: RwSignal<Option<String>>,
    /// Incremented by each start and stop, so that an older batch notices that it is outdated.
    generation: RwSignal<u32>,
    cache: StoredValue<ScenarioCache, LocalStorage>,
    pool: StoredValue<Option<RunPool>, LocalStorage>,
}

/// A run of the batch: scenario and seed.
type BatchJob = (ScenarioEntry, u32);

impl Batch {
    pub(super) fn new() -> Batch {
        Batch {
            listing: RwSignal::new(ScenarioListing::Loading),
            done: RwSignal::new(Vec::new()),
            progress: RwSignal::new(None),
            notice: RwSignal::new(None),
            generation: RwSignal::new(0),
            cache: StoredValue::new_local(ScenarioCache::default()),
            pool: StoredValue::new_local(None),
        }
    }

    /// Fetches the list of scenarios.
    pub(super) fn load(self) {
        self.listing.set(ScenarioListing::Loading);
        spawn_local(async move {
            match catalogue::fetch_list().await {
                Ok(entries) => self.listing.set(ScenarioListing::Ready(Arc::new(entries))),
                Err(error) => self.listing.set(ScenarioListing::Failed(error.to_string())),
            }
        });
    }

    /// Runs a batch to its end, and discards earlier results.
    pub(super) fn run(self, jobs: Vec<BatchJob>) {
        self.stop();
        let call = self.generation.get_untracked();
        self.done.set(Vec::new());
        self.notice.set(None);
        self.progress.set(Some(BatchProgress { done: 0, total: jobs.len() }));
        spawn_local(async move {
            let runs = self.fetch_runs(call, jobs).await;
            match runs {
                _ if !self.is_current(call) => {}
                Ok(runs) => self.start_pool(call, runs),
                Err(why) => self.fail(why),
            }
        });
    }

    /// Results so far stay.
    pub(super) fn stop(self) {
        self.generation.update(|call| *call = call.wrapping_add(1));
        self.pool.set_value(None);
        self.progress.set(None);
    }

    /// Stops the batch and shows the reason as a notice.
    fn fail(self, why: String) {
        self.stop();
        self.notice.set(Some(why));
    }

    /// Whether the batch with the generation number `call` has been neither stopped nor replaced.
    fn is_current(self, call: u32) -> bool {
        self.generation.try_get_untracked() == Some(call)
    }

    /// The scenario and seed of each run. A scenario with several stores has a run for each.
    async fn fetch_runs(self, call: u32, jobs: Vec<BatchJob>) -> Result<Rc<[(Rc<Scenario>, u32)]>, String> {
        let mut runs = Vec::new();
        for (entry, seed) in jobs.iter().take_while(|_| self.is_current(call)) {
            match self.scenario(entry).await? {
                scenario if scenario.stores.is_none() => runs.push((scenario, *seed)),
                scenario => runs.extend(scenario.per_store().into_iter().map(|store| (Rc::new(store), *seed))),
            }
        }
        Ok(runs.into())
    }

    /// Starts simulating each scenario and seed in the worker pool, and adds the results to `done` in the order of
    /// `runs`.
    fn start_pool(self, generation: u32, runs: Rc<[(Rc<Scenario>, u32)]>) {
        let (total, jobs) = (runs.len(), Rc::clone(&runs));
        self.progress.set((total > 0).then_some(BatchProgress { done: 0, total }));
        let job = move |run: u32| {
            let (scenario, seed) = &jobs[run as usize];
            Job::Traced(Box::new(Scenario::clone(scenario)), *seed)
        };
        // Workers finish in any order, but the results are listed in that of the batch.
        let early = RefCell::new(BTreeMap::new());
        let on_report = move |run: u32, report| {
            let ((scenario, seed), mut early) = (&runs[run as usize], early.borrow_mut());
            let outcome = match report {
                Report::Traced(outcome) => outcome,
                Report::Refused(why) => return self.fail(why),
                Report::UnderLoad(_) | Report::Search(_) | Report::Remedy(_) | Report::Cost(_) => return,
            };
            let (id, title) = (scenario.id.clone(), scenario.title.clone());
            early.insert(run as usize, FinishedRun { generation, scenario: id, title, seed: *seed, outcome });
            self.done.update(|done| {
                while let Some(next) = early.remove(&done.len()) {
                    done.push(next);
                }
            });
            let done = self.done.read_untracked().len();
            self.progress.set((done < total).then_some(BatchProgress { done, total }));
        };
        self.pool.set_value(Some(RunPool::start(WORKERS_MAX, (0..total as u32).collect(), job, on_report)));
    }

    /// The scenario for an entry of the list, from the cache or else fetched and cached.
    async fn scenario(self, entry: &ScenarioEntry) -> Result<Rc<Scenario>, String> {
        if let Some(scenario) = self.cache.with_value(|shelf| shelf.get(&entry.id)) {
            return Ok(scenario);
        }
        let scenario = catalogue::fetch_entry(entry).await.map_err(|error| error.to_string())?;
        self.cache.update_value(|shelf| shelf.insert(&entry.id, scenario.clone()));
        Ok(scenario)
    }
}
