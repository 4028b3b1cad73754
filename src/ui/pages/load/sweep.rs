//! The page of a sweep: runs it, and plots each run as it finishes.

mod form;
mod plot;

use std::sync::Arc;
use std::time::Duration;

use js_sys::Uint8Array;
use leptos::html::Div;
use leptos::prelude::*;
use netsplit_load::sweep::{Outcome, Sweep};
use netsplit_load::{LoadScenario, Setting};
use netsplit_load_view::load::{Dot, SweepResults, SweepTable};
use netsplit_session::lesson::packed;
use netsplit_sim::base::SimTime;
use wasm_bindgen::JsCast;

use super::drawing::picture;
use super::error_bar;
use super::source::{Opened, keep_in_address};
use crate::ui::kit::element_size::use_size;
use crate::ui::kit::icon::Icon;
use crate::ui::kit::time_slice::now;
use crate::ui::pages::run_pool::{RunPool, WORKERS_MAX};
use crate::ui::playground::dialogs::file::save_text;

/// Runs can finish far more often than the plot is worth redrawing.
const REDRAW: Duration = Duration::from_millis(150);

/// The state of the sweep page: the results so far, and the worker pool that produces them.
#[derive(Clone, Copy)]
struct Sweeper {
    results: RwSignal<SweepResults>,
    /// When the runs were started or resumed, and how many had finished by then. `None` while nothing runs.
    started: RwSignal<Option<(f64, usize)>>,
    /// The dot under the pointer or the keyboard's cursor.
    pointed: RwSignal<Option<Dot>>,
    error: RwSignal<Option<String>>,
    pool: StoredValue<Option<RunPool>, LocalStorage>,
    is_redraw_due: StoredValue<bool>,
}

impl Sweeper {
    /// Starts the runs that haven't finished.
    fn resume(self) {
        let SweepResults { scenario, sweep, outcomes } = self.results.get_untracked();
        let missing = sweep.order().filter(|run| outcomes[*run as usize].is_none()).collect();
        self.started.set(Some((now(), outcomes.iter().flatten().count())));
        let pool = RunPool::under_load(
            WORKERS_MAX,
            missing,
            move |run| sweep.scenario(&scenario, run),
            move |run, outcome| self.add(run, outcome),
        );
        self.pool.set_value(Some(pool));
    }

    /// Stores a finished run's outcome and schedules a throttled redraw, which also stops the pool once all runs are
    /// done.
    fn add(self, run: u32, outcome: Outcome) {
        self.results.write_untracked().outcomes[run as usize] = Some(outcome);
        if !std::mem::replace(&mut *self.is_redraw_due.write_value(), true) {
            let redraw = move || {
                self.is_redraw_due.set_value(false);
                self.results.notify();
                if self.results.read_untracked().outcomes.iter().all(Option::is_some) {
                    self.stop();
                }
            };
            set_timeout(redraw, REDRAW);
        }
    }

    /// Stops the sweep's workers, and keeps the results so far.
    fn stop(self) {
        self.pool.set_value(None);
        self.started.set(None);
    }

    /// Starts over with another sweep, or says why it can't run and keeps the results so far.
    fn change(self, sweep: Sweep) {
        let scenario = Arc::new(LoadScenario {
            sweep: Some(sweep),
            ..LoadScenario::clone(&self.results.read_untracked().scenario)
        });
        let started = SweepResults::new(scenario, sweep).map(|results| {
            keep_in_address(&results.scenario, SimTime::ZERO);
            self.pointed.set(None);
            self.results.set(results);
            self.resume();
        });
        self.error.set(started.err());
    }

    /// Stores the results in the browser's history entry, so that Back returns to them.
    fn keep_results(self) {
        let bytes = self.results.with_untracked(|it| packed::pack(&(it.sweep, &it.outcomes)));
        let _ = window().history().and_then(|it| it.replace_state(&Uint8Array::from(&bytes[..]), ""));
    }

    /// Returns whether this history entry had results of the same sweep.
    fn restore_results(self) -> bool {
        let bytes = window().history().and_then(|it| it.state()?.dyn_into::<Uint8Array>()).ok();
        let kept = bytes.and_then(|it| packed::unpack::<(Sweep, Vec<Option<Outcome>>)>(&it.to_vec()).ok());
        let mut results = self.results.write();
        let kept = kept.filter(|(sweep, all)| *sweep == results.sweep && all.len() == results.outcomes.len());
        kept.map(|(_, outcomes)| results.outcomes = outcomes).is_some()
    }

    /// Whether every run of the sweep has finished.
    fn is_complete(self) -> bool {
        self.results.read().outcomes.iter().all(Option::is_some)
    }

    /// Stops, resumes, or starts again once everything has run.
    fn toggle(self) {
        match self.started.get_untracked() {
            Some(_) => self.stop(),
            None if untrack(|| self.is_complete()) => self.change(self.results.with_untracked(|it| it.sweep)),
            None => self.resume(),
        }
    }

    /// The point that the table is about.
    fn focus(self) -> Option<u32> {
        let results = self.results.read();
        self.pointed.get().map(|dot| results.sweep.position(dot.run).point).or_else(|| results.main_point())
    }
}

/// Renders the sweep page with its plot, form and results. It restores saved results, or else starts the sweep.
pub(super) fn sweep_view(opened: Opened) -> Result<AnyView, String> {
    document().set_title(&format!("Sweep: {} – Netsplit", opened.scenario.title));
    let sweep = opened.scenario.sweep.unwrap_or_else(|| SweepResults::suggestion(&opened.scenario, Setting::Rate));
    let sweeper = Sweeper {
        results: RwSignal::new(SweepResults::new(Arc::new(opened.scenario.clone()), sweep)?),
        started: RwSignal::new(None),
        pointed: RwSignal::new(None),
        error: RwSignal::new(None),
        pool: StoredValue::new_local(None),
        is_redraw_due: StoredValue::new(false),
    };
    if !sweeper.restore_results() {
        sweeper.resume();
    }
    let narration = Memo::new(move |_| sweeper.results.read().narration());
    let saved = RwSignal::new(String::new());
    let save = move |_| {
        let results = sweeper.results.read_untracked();
        saved.set(save_text(&results.csv(), "text/csv", &format!("{}-sweep.csv", results.scenario.id)));
    };
    let label = move || match sweeper.started.get() {
        Some(_) => "Stop and keep the results",
        None if sweeper.is_complete() => "Run again",
        None => "Continue",
    };
    Ok(view! {
        {error_bar(sweeper.error)}
        <main class="replay-frame">
            <div class="replay-main">
                <div class="replay-head">
                    <h1>{move || narration.read().headline.clone()}</h1>
                    <button type="button" class="go quiet" on:click=save>"Download CSV"</button>
                    <p>{move || narration.read().detail.clone()}</p>
                </div>
                {plot::plot(sweeper)}
                {progress(sweeper)}
            </div>
            <aside class="replay-panel" aria-label="Settings and results">
                <div>
                    <section>{opened.title()} <p>{opened.scenario.summary.split_inclusive(". ").next().map(str::to_owned)}</p></section>
                    {form::form(sweeper)}
                    <section class="sweep-table">{move || sweeper.focus().map(|point| table(sweeper.results.read().table(point)))}</section>
                </div>
                <div class="sweep-foot">
                    <small role="status">{saved}</small>
                    <button type="button" class="go quiet" on:click=move |_| sweeper.toggle()>{label}</button>
                </div>
            </aside>
        </main>
    }
    .into_any())
}

/// Renders the results at one point of the sweep as a table, with a column for each series.
fn table(SweepTable { title, columns, rows }: SweepTable) -> impl IntoView {
    let column = |(name, class): (String, &'static str)| view! { <th scope="col" class=class>{if name.is_empty() { "Result".to_owned() } else { name }}</th> };
    let row = |(name, cells): (String, Vec<String>)| {
        view! { <tr><th scope="row">{name}</th>{cells.into_iter().map(|cell| view! { <td>{cell}</td> }).collect_view()}</tr> }
    };
    view! {
        <table>
            <thead><tr><td>{title}</td>{columns.into_iter().zip(["first", "second"]).map(column).collect_view()}</tr></thead>
            <tbody>{rows.into_iter().map(row).collect_view()}</tbody>
        </table>
    }
}

/// The sweep's progress bar, with the count of finished runs, the time left, and buttons to pause or start over.
fn progress(sweeper: Sweeper) -> impl IntoView {
    let element = NodeRef::<Div>::new();
    let [width, height] = use_size(element);
    let count = move || sweeper.results.with(|it| format!("{} of {} runs", it.finished(), it.outcomes.len()));
    let state = move || {
        let (finished, all) = sweeper.results.with(|it| (it.finished(), it.outcomes.len()));
        match sweeper.started.get() {
            _ if finished == all => " · done".to_owned(),
            None => " · stopped".to_owned(),
            Some((_, before)) if finished < before + 10 => String::new(),
            Some((since, before)) => {
                let left = (now() - since) / 1e3 * (all - finished) as f64 / (finished - before) as f64;
                format!(" · about {} s left", left.ceil())
            }
        }
    };
    let running = move || {
        let results = sweeper.results.read();
        let run = results.next_run().filter(|_| sweeper.started.read().is_some())?;
        let position = results.sweep.position(run);
        Some(format!("Running {}, seed {}", results.point_name(position.point), position.seed))
    };
    let is_running = move || sweeper.started.read().is_some();
    view! {
        <div class="sweep-progress">
            <div class="replay-buttons">
                <button type="button" aria-label="Start over" title="Start over" on:click=move |_| sweeper.change(sweeper.results.with_untracked(|it| it.sweep))>
                    <Icon name="undo" />
                </button>
                <button type="button" class="replay-play" aria-label=move || if is_running() { "Pause" } else { "Run" } on:click=move |_| sweeper.toggle()>
                    <Icon name=Signal::derive(move || if is_running() { "pause" } else { "play" }) />
                </button>
            </div>
            <p><span><b>{count}</b>{state}</span> <small>{running}</small></p>
            <div node_ref=element aria-hidden="true">{picture(Memo::new(move |_| sweeper.results.read().progress(width.get())), [width, height])}</div>
        </div>
    }
}
