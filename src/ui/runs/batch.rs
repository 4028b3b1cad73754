//! The state of the bench, and the one loop that advances it: runs are taken from a list, one after another, in time slices
//! between frames.

use std::rc::Rc;
use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::Scenario;

use super::super::catalogue::{self, Entry, Shelf};
use super::super::time_slice::Slice;
use super::runner::{Outcome, Runner};

/// The list of scenarios, which has to be fetched.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Listing {
    Loading,
    Ready(Arc<Vec<Entry>>),
    /// It could not be fetched, and why.
    Failed(String),
}

/// A finished run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Done {
    /// The call to `Batch::run` that it belongs to. Tables use it as a part of their rows' keys, so that another call gets new
    /// rows.
    pub(super) call: u32,
    /// The scenario's id.
    pub(super) scenario: String,
    pub(super) title: String,
    pub(super) seed: u32,
    pub(super) outcome: Outcome,
}

/// The progress of a batch.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct Progress {
    /// Finished runs.
    pub(super) done: usize,
    /// All runs of the batch.
    pub(super) wanted: usize,
    /// The share of the whole batch that is done, from 0 to 1.
    pub(super) share: f64,
}

/// The state of the bench. It consists of handles, so it is `Copy` and moves into every event handler.
#[derive(Clone, Copy)]
pub(super) struct Batch {
    /// The scenarios to choose from.
    pub(super) listing: RwSignal<Listing>,
    /// Finished runs, in the order of the batch.
    pub(super) done: RwSignal<Vec<Done>>,
    /// The progress of the current batch; `None` if none is running.
    pub(super) progress: RwSignal<Option<Progress>>,
    /// The last error, in words.
    pub(super) notice: RwSignal<Option<String>>,
    /// Incremented by each start and stop, so that an older loop notices that it is outdated.
    call: RwSignal<u32>,
    shelf: StoredValue<Shelf, LocalStorage>,
}

/// A run of the batch: scenario and seed.
type Wish = (Entry, u32);

impl Batch {
    pub(super) fn new() -> Batch {
        Batch {
            listing: RwSignal::new(Listing::Loading),
            done: RwSignal::new(Vec::new()),
            progress: RwSignal::new(None),
            notice: RwSignal::new(None),
            call: RwSignal::new(0),
            shelf: StoredValue::new_local(Shelf::default()),
        }
    }

    /// Fetches the list of scenarios.
    pub(super) fn load(self) {
        self.listing.set(Listing::Loading);
        spawn_local(async move {
            match catalogue::load().await {
                Ok(entries) => self.listing.set(Listing::Ready(Arc::new(entries))),
                Err(error) => self.listing.set(Listing::Failed(error.to_string())),
            }
        });
    }

    /// Runs a batch to its end, and discards earlier results.
    pub(super) fn run(self, wishes: Vec<Wish>) {
        let call = self.call.get_untracked().wrapping_add(1);
        self.call.set(call);
        self.done.set(Vec::new());
        self.notice.set(None);
        self.progress.set(Some(Progress { wanted: wishes.len(), ..Progress::default() }));
        spawn_local(async move {
            let failed = self.work(call, wishes).await.err();
            if self.is_wanted(call) {
                self.progress.set(None);
                self.notice.set(failed);
            }
        });
    }

    /// Stops after the current time slice. Results so far stay.
    pub(super) fn stop(self) {
        self.call.update(|call| *call = call.wrapping_add(1));
        self.progress.set(None);
    }

    fn is_wanted(self, call: u32) -> bool {
        self.call.try_get_untracked() == Some(call)
    }

    async fn work(self, call: u32, wishes: Vec<Wish>) -> Result<(), String> {
        let mut slice = Slice::start();
        let mut finished = Vec::new();
        let wanted = wishes.len();
        for (done, (entry, seed)) in wishes.into_iter().enumerate() {
            let scenario = self.scenario(&entry).await?;
            let stores = scenario.of_each_store();
            let count = stores.len() as f64;
            for (store, scenario) in stores.into_iter().enumerate() {
                let mut runner = Runner::new(&scenario, seed)
                    .map_err(|error| format!("“{}” cannot be run: {error}", scenario.title))?;
                while !runner.advance(&slice) {
                    let share = (done as f64 + (store as f64 + runner.progress()) / count) / wanted as f64;
                    self.show(&mut finished, Progress { done, wanted, share });
                    slice.next().await;
                    if !self.is_wanted(call) {
                        return Ok(());
                    }
                }
                let outcome = runner.outcome();
                finished.push(Done { call, scenario: scenario.id, title: scenario.title, seed, outcome });
            }
        }
        self.show(&mut finished, Progress { done: wanted, wanted, share: 1.0 });
        Ok(())
    }

    /// Publishes everything that has finished since the last time slice, at once.
    fn show(self, finished: &mut Vec<Done>, progress: Progress) {
        if !finished.is_empty() {
            self.done.update(|all| all.append(finished));
        }
        self.progress.set(Some(progress));
    }

    async fn scenario(self, entry: &Entry) -> Result<Rc<Scenario>, String> {
        if let Some(scenario) = self.shelf.with_value(|shelf| shelf.get(&entry.id)) {
            return Ok(scenario);
        }
        let scenario = catalogue::fetch(entry).await.map_err(|error| error.to_string())?;
        self.shelf.update_value(|shelf| shelf.keep(&entry.id, scenario.clone()));
        Ok(scenario)
    }
}
