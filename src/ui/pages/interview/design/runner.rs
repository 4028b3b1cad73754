//! Simulates runs in the background, as they are asked for, and keeps them.

use std::collections::BTreeMap;
use std::ops::ControlFlow;
use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_interview::design::{DesignQuestion, Pending, Run, RunKey, RunSearch};

use crate::ui::kit::time_slice::TimeSlice;

/// Simulates a question's runs on demand, one at a time in the background, and caches the results.
#[derive(Clone, Copy)]
pub(super) struct Runner {
    pub(super) question: StoredValue<Arc<DesignQuestion>>,
    done: RwSignal<BTreeMap<RunKey, Arc<Run>>>,
    /// The run to simulate next. Whoever waits for another one asks again when `done` changes.
    next: StoredValue<Option<RunKey>>,
    pub(super) is_working: RwSignal<bool>,
    pub(super) error: RwSignal<Option<String>>,
}

impl Runner {
    pub(super) fn new(question: Arc<DesignQuestion>) -> Self {
        Self {
            question: StoredValue::new(question),
            done: RwSignal::default(),
            next: StoredValue::new(None),
            is_working: RwSignal::new(false),
            error: RwSignal::new(None),
        }
    }

    /// Tracked.
    pub(super) fn get(self, key: &RunKey) -> Result<Arc<Run>, Pending> {
        self.request(key, false)
    }

    /// Like [`Self::get`], for a run that the user is waiting to see.
    pub(super) fn get_first(self, key: &RunKey) -> Result<Arc<Run>, Pending> {
        self.request(key, true)
    }

    /// Returns a cached run, or else `Pending`. A missing run is scheduled if it is urgent or no other run is
    /// scheduled.
    fn request(self, key: &RunKey, is_urgent: bool) -> Result<Arc<Run>, Pending> {
        if let Some(run) = self.done.read().get(key) {
            return Ok(run.clone());
        }
        if is_urgent || self.next.read_value().is_none() {
            self.next.set_value(Some(key.clone()));
            spawn_local(self.work());
        }
        Err(Pending)
    }

    /// Simulates scheduled runs in time slices until none is left, and caches them. Does nothing if already at work.
    async fn work(self) {
        if self.is_working.get_untracked() {
            return;
        }
        self.is_working.set(true);
        let (question, mut slice) = (self.question.get_value(), TimeSlice::start());
        loop {
            // Yielding first gives everything on the page a chance to ask.
            slice.yield_now().await;
            let Some(key) = self.next.get_value() else { break };
            let mut search = match RunSearch::new(&question, key.clone()) {
                Ok(search) => search,
                Err(why) => {
                    self.error.set(Some(format!("this design can’t run: {why}")));
                    self.next.set_value(None);
                    break;
                }
            };
            let run = loop {
                match search.step() {
                    ControlFlow::Continue(rest) => search = rest,
                    ControlFlow::Break(run) => break Arc::new(run),
                }
                if slice.is_over() {
                    slice.yield_now().await;
                }
            };
            self.next.set_value(None);
            self.done.write().insert(key, run);
        }
        self.is_working.set(false);
    }
}
