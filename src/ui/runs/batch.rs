//! The batch runner's state and its loop, which works through a list of runs in time slices.

use std::rc::Rc;
use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::Scenario;

use super::super::catalogue::{self, ScenarioCache, ScenarioEntry};
use super::super::time_slice::TimeSlice;
use super::runner::{RunSummary, Runner};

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
    /// The share of the whole batch that is done, from 0 to 1.
    pub(super) fraction: f64,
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
    /// Incremented by each start and stop, so that an older loop notices that it is outdated.
    generation: RwSignal<u32>,
    cache: StoredValue<ScenarioCache, LocalStorage>,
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
        let call = self.generation.get_untracked().wrapping_add(1);
        self.generation.set(call);
        self.done.set(Vec::new());
        self.notice.set(None);
        self.progress.set(Some(BatchProgress { total: jobs.len(), ..BatchProgress::default() }));
        spawn_local(async move {
            let failed = self.run_jobs(call, jobs).await.err();
            if self.is_current(call) {
                self.progress.set(None);
                self.notice.set(failed);
            }
        });
    }

    /// Stops after the current time slice. Results so far stay.
    pub(super) fn stop(self) {
        self.generation.update(|call| *call = call.wrapping_add(1));
        self.progress.set(None);
    }

    /// Whether the batch with the generation number `call` has been neither stopped nor replaced.
    fn is_current(self, call: u32) -> bool {
        self.generation.try_get_untracked() == Some(call)
    }

    /// Runs each job to its end, yielding to the browser between time slices. Stops early once `call` is no longer the
    /// current batch's generation number.
    async fn run_jobs(self, call: u32, jobs: Vec<BatchJob>) -> Result<(), String> {
        let mut slice = TimeSlice::start();
        let mut finished = Vec::new();
        let wanted = jobs.len();
        for (done, (entry, seed)) in jobs.into_iter().enumerate() {
            let scenario = self.scenario(&entry).await?;
            let stores = scenario.per_store();
            let count = stores.len() as f64;
            for (store, scenario) in stores.into_iter().enumerate() {
                let mut runner = Runner::new(&scenario, seed)
                    .map_err(|error| format!("“{}” cannot be run: {error}", scenario.title))?;
                while !runner.advance(&slice) {
                    let share = (done as f64 + (store as f64 + runner.progress()) / count) / wanted as f64;
                    self.publish(&mut finished, BatchProgress { done, total: wanted, fraction: share });
                    slice.yield_now().await;
                    if !self.is_current(call) {
                        return Ok(());
                    }
                }
                let outcome = runner.outcome();
                finished.push(FinishedRun {
                    generation: call,
                    scenario: scenario.id,
                    title: scenario.title,
                    seed,
                    outcome,
                });
            }
        }
        self.publish(&mut finished, BatchProgress { done: wanted, total: wanted, fraction: 1.0 });
        Ok(())
    }

    /// Moves the runs that have finished since the last time slice into the displayed results, and updates the
    /// progress.
    fn publish(self, finished: &mut Vec<FinishedRun>, progress: BatchProgress) {
        if !finished.is_empty() {
            self.done.update(|all| all.append(finished));
        }
        self.progress.set(Some(progress));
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
