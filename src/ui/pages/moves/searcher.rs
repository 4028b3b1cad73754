//! Runs a search in the pool of workers, and publishes its progress.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_challenge::Move;
use netsplit_challenge::search::{Deepening, Part, Search};
use netsplit_challenge::wording::counted;

use crate::ui::pages::run_pool::{Job, Report, RunPool, WORKERS_MAX};

/// A search, and how far it has got.
#[derive(Clone)]
pub(crate) struct SearchState {
    pub(crate) search: Arc<Search>,
    pub(crate) deepening: Deepening,
    /// The depth at which it ends.
    pub(crate) wanted: u8,
}

impl SearchState {
    pub(crate) fn new(search: Arc<Search>, wanted: u8) -> Self {
        Self { deepening: Deepening::new(&search), search, wanted }
    }

    pub(crate) fn found(&self) -> Option<&[Move]> {
        self.deepening.findings().found.as_deref()
    }

    fn has_ended(&self) -> bool {
        self.found().is_some() || self.deepening.finished_depth() >= self.wanted
    }
}

#[derive(Clone, Copy)]
pub(crate) struct Searcher {
    /// The search that is running.
    running: RwSignal<Option<SearchState>>,
    pub(crate) is_running: Memo<bool>,
    pool: StoredValue<Option<RunPool>, LocalStorage>,
}

impl Searcher {
    pub(crate) fn new() -> Self {
        let running = RwSignal::new(None);
        Self { running, is_running: Memo::new(move |_| running.read().is_some()), pool: StoredValue::new_local(None) }
    }

    /// Starts or continues a search, in place of any other. `on_end` gets it unless it is stopped.
    pub(crate) fn start(self, state: SearchState, on_end: impl Fn(SearchState) + 'static) {
        // One pool serves all depths, because starting workers takes longer than the first two.
        let (search, mut parts) = (state.search.clone(), state.deepening.missing_parts());
        for depth in state.deepening.depth() + 1..=state.wanted {
            parts.extend((0..search.part_count(depth)).map(|index| Part { depth, index }));
        }
        let (runs, jobs) = ((0..parts.len() as u32).collect(), parts.clone());
        let job_of = move |run: u32| Job::Search(Box::new(search.query.clone()), jobs[run as usize]);
        let on_report = move |run: u32, report| {
            let Report::Search(findings) = report else { return };
            let has_ended = self.running.try_update(|state| {
                let state = state.as_mut()?;
                state.deepening.add(&state.search, parts[run as usize], findings);
                state.has_ended().then_some(())
            });
            has_ended.flatten().and_then(|()| self.stop()).into_iter().for_each(&on_end);
        };
        self.running.set(Some(state));
        self.pool.set_value(Some(RunPool::start(WORKERS_MAX, runs, job_of, on_report)));
    }

    /// Stops the search that is running, and returns it.
    pub(crate) fn stop(self) -> Option<SearchState> {
        self.pool.set_value(None);
        self.running.write().take()
    }

    /// The progress bar, under the depth and the number of sequences so far.
    pub(crate) fn progress(self) -> AnyView {
        let read =
            move |text: fn(&Deepening) -> String| move || self.running.read().as_ref().map(|it| text(&it.deepening));
        view! {
            <div class="search-progress">
                <b role="status">{read(|it| format!("Trying sequences of {}…", counted(it.depth().into(), "move")))}</b>
                <progress aria-label="Share of these sequences that is done" value=read(|it| it.share_done().to_string())></progress>
                <small>{read(|it| format!("{} so far", counted(it.findings().tried, "sequence")))}</small>
            </div>
        }
        .into_any()
    }
}
