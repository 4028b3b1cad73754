//! The metrics panel, most important first. Each metric has a file with its text and the conditions under which it
//! applies. The numbers come from `view`.

mod availability;
mod consistency;
mod consistency_models;
mod costs;
mod headline;
mod leaders;
mod parts;
mod replicas;
mod traffic;
mod uncommitted;
mod unknown_outcomes;
mod violations;

use leptos::prelude::*;
use netsplit_session::lesson::{Reading as Asked, System};
use netsplit_sim::base::OpId;
use netsplit_view::facts::SeenBy;
use netsplit_view::panels::readings::{CostReport, Grades, LinearizabilityResult, Readings, ReadingsTracker};

use crate::ui::kit::deferred::use_deferred_mount;
use crate::ui::playground::run_state::{RunState, use_run_state};
use crate::ui::playground::side_panel::details::RenderTick;
use consistency_models::ConsistencyModels;

/// All sections of the metrics panel, in display order. They start as a row of figures, with details on demand.
const ALL_METRICS: [MetricSpec; 10] = [
    headline::METRIC,
    violations::METRIC,
    consistency::METRIC,
    unknown_outcomes::METRIC,
    availability::METRIC,
    replicas::METRIC,
    costs::METRIC,
    leaders::METRIC,
    uncommitted::METRIC,
    traffic::METRIC,
];

/// The name by which a lesson asks for a metric, and a test for whether the metric then applies to a system.
type LessonSelector = (Asked, fn(&System) -> bool);

/// A metric's title, when it is shown, and how it is rendered.
#[derive(Clone, Copy)]
struct MetricSpec {
    title: &'static str,
    selectors: &'static [LessonSelector],
    /// Whether the metric has a value yet. It is hidden until then.
    has_value: fn(&Readings) -> bool,
    view: fn(MetricContext) -> AnyView,
}

impl MetricSpec {
    /// Whether the metric shows two compared runs as columns of one table. Any other metric is shown once per run.
    fn has_columns(self) -> bool {
        self.title == costs::METRIC.title
    }
}

/// Always true: the applicability test of a metric that suits every kind of system.
fn any_system(_: &System) -> bool {
    true
}

/// Whether a system has no leaders: the applicability test of metrics that only suit such systems.
fn is_leaderless(system: &System) -> bool {
    !system.has_leaders()
}

/// The data that a metric is rendered from.
#[derive(Clone, Copy)]
struct MetricContext {
    run_state: RunState,
    readings: Memo<Option<Readings>>,
    meters: Meters,
}

impl MetricContext {
    /// Renders a view with the function `words`, and renders it again whenever the metrics change.
    fn render(self, words: fn(RunState, &Readings) -> AnyView) -> AnyView {
        (move || self.readings.read().as_ref().map(|all| words(self.run_state, all))).into_any()
    }
}

/// The incremental metric calculators of the main run and the comparison run, and the metrics panel's toggles. They
/// outlive the tab, so that nothing is checked twice.
#[derive(Clone, Copy)]
pub(crate) struct Meters {
    main: StoredValue<ReadingsTracker, LocalStorage>,
    /// The metric calculator of the comparison run.
    comparison: StoredValue<ReadingsTracker, LocalStorage>,
    /// Whether the linearization order is expanded.
    shows_order: RwSignal<bool>,
    shows_details: RwSignal<bool>,
}

impl Meters {
    pub(crate) fn new() -> Meters {
        Meters {
            main: StoredValue::new_local(ReadingsTracker::default()),
            comparison: StoredValue::new_local(ReadingsTracker::default()),
            shows_order: RwSignal::new(false),
            shows_details: RwSignal::new(false),
        }
    }

    /// The incremental metric calculator for this run: the main run's or the comparison run's.
    fn meter_for(self, run_state: RunState) -> StoredValue<ReadingsTracker, LocalStorage> {
        if run_state.id_prefix.is_empty() { self.main } else { self.comparison }
    }

    /// Computes a run's metrics at the playback position. `None` if no run is loaded.
    fn read(self, run_state: RunState) -> Option<Readings> {
        run_state
            .with_playback(|playback| self.meter_for(run_state).try_update_value(|meter| meter.at_cursor(playback)))
            .flatten()
    }

    /// Computes the latency, staleness, and rejection and timeout counts of a run's client requests so far.
    fn costs(self, run_state: RunState) -> Option<CostReport> {
        run_state
            .with_playback(|playback| self.meter_for(run_state).try_update_value(|meter| meter.costs(playback)))
            .flatten()
    }

    /// The main run's verdicts under each consistency model.
    fn grades(self, run_state: RunState) -> Option<Grades> {
        run_state.with_playback(|playback| self.main.try_update_value(|meter| meter.grades(playback))).flatten()
    }

    /// The latest operations of a valid linearization, each with its description.
    fn linearization(self, run_state: RunState) -> Vec<(OpId, String)> {
        let order = run_state.with_playback(|playback| {
            self.meter_for(run_state)
                .try_with_value(|meter| meter.linearization(playback, MAX_SHOWN_OPERATIONS))
                .flatten()
        });
        order.flatten().unwrap_or_default()
    }
}

/// How many operations of a linearization are shown.
const MAX_SHOWN_OPERATIONS: usize = 10;

/// The reactive metric values of the main run and of the comparison run shown next to it.
#[derive(Clone, Copy)]
pub(crate) struct MetricsPair {
    pub(crate) main: Memo<Option<Readings>>,
    pub(crate) comparison: Memo<Option<Readings>>,
}

/// Recomputes both runs' metrics with the calculators in `taken` on each render tick, whichever tab is open,
/// because the cluster diagram also marks clients that got a wrong response.
pub(crate) fn track_metrics(run_state: RunState, tick: RwSignal<RenderTick>, taken: Meters) -> MetricsPair {
    let mount = use_deferred_mount();
    let own = Memo::new(move |_| {
        tick.get();
        if mount.is_mounted() { taken.read(run_state) } else { None }
    });
    // The comparison run has its own metrics.
    let turn =
        Memo::new(move |_| run_state.comparison.get().map(|comparison| comparison.run_state.status.get().revision));
    let beside = Memo::new(move |_| {
        tick.get();
        turn.track();
        run_state.comparison.get().and_then(|comparison| taken.read(comparison.run_state))
    });
    Effect::new(move |_| {
        let tell = |run_state: RunState, all: &Option<Readings>| {
            let wrong = all.as_ref().map(|all| all.stale_reads.clone()).unwrap_or_default();
            if *run_state.anomalous_ops.read_untracked() != wrong {
                run_state.anomalous_ops.set(wrong);
            }
            let offending = all.as_ref().and_then(|all| match &all.consistency.verdict {
                LinearizabilityResult::NotLinearizable(it) => Some(it.op),
                _ => None,
            });
            if run_state.offending_op.get_untracked() != offending {
                run_state.offending_op.set(offending);
            }
        };
        tell(run_state, &own.read());
        if let Some(comparison) = run_state.comparison.get() {
            tell(comparison.run_state, &beside.read());
        }
    });
    MetricsPair { main: own, comparison: beside }
}

/// The metrics panel. `both` holds the two runs' metrics, `taken` their calculators, and `tick` triggers updates.
#[component]
pub(crate) fn ReadingsPanel(tick: RwSignal<RenderTick>, taken: Meters, both: MetricsPair) -> impl IntoView {
    let run_state = use_run_state();
    let MetricsPair { main: readings, comparison: readings_beside } = both;
    let shown = MetricContext { run_state, readings, meters: taken };
    let beside = Signal::derive(move || {
        run_state.comparison.get().map(|comparison| MetricContext {
            run_state: comparison.run_state,
            readings: readings_beside,
            meters: taken,
        })
    });
    let is_whole = move || taken.shows_details.get();
    view! {
        <div class="readings" class:whole=is_whole>
            {ALL_METRICS.map(|reading| view! { <MetricSection reading shown beside /> }).into_iter().collect_view()}
            <Show when=move || is_whole() || run_state.guided.shows_models.get()><ConsistencyModels tick taken /></Show>
            <p class="quiet" hidden=move || !run_state.guided.hides_outcomes.get()>"Hidden until the run has played."</p>
            <p class="quiet" hidden=move || run_state.guided.hides_outcomes.get() || run_state.seen_by.get() == SeenBy::Observer>
                "Only the observer sees metrics. No node or client can know them."
            </p>
            <button
                type="button"
                class="link"
                hidden=move || is_hidden(run_state) || !readings.read().as_ref().is_some_and(Readings::has_operations)
                aria-expanded=move || taken.shows_details.get().to_string()
                on:click=move |_| taken.shows_details.update(|shown| *shown = !*shown)
            >
                {move || if taken.shows_details.get() { "In short" } else { "In detail" }}
            </button>
        </div>
    }
}

/// One metric (`reading`) under its title, for the main run (`shown`) and the comparison run (`beside`), if any. A
/// lesson shows only the metrics that it asks for, and none while a prediction is open.
#[component]
fn MetricSection(reading: MetricSpec, shown: MetricContext, beside: Signal<Option<MetricContext>>) -> impl IntoView {
    let run_state = shown.run_state;
    let is_asked = move |of: RunState| {
        let applies = |system: &System| {
            reading.selectors.iter().any(|(kind, applies)| is_wanted(run_state, *kind) && applies(system))
        };
        of.tracked_scenario().is_some_and(|scenario| applies(&scenario.system))
    };
    let second = move || beside.get().filter(|_| !reading.has_columns());
    let has_value = Memo::new(move |_| {
        let has = |shown: MetricContext| shown.readings.read().as_ref().is_some_and(reading.has_value);
        has(shown) || beside.get().is_some_and(has)
    });
    let is_off = move || {
        is_hidden(run_state)
            || !has_value.get()
            || !is_asked(run_state) && !second().is_some_and(|second| is_asked(second.run_state))
    };
    let name = move |at: usize| {
        let comparison = run_state.comparison.get().filter(|_| !reading.has_columns())?;
        let (of, given) =
            if at == 0 { (run_state, comparison.main_label) } else { (comparison.run_state, comparison.label) };
        Some(view! { <p class="of-run">{parts::run_name(of, given)}</p> })
    };
    view! {
        <section class="reading" hidden=is_off>
            <h2>{reading.title}</h2>
            <div hidden=move || !is_asked(run_state)>{move || name(0)} {(reading.view)(shown)}</div>
            {move || second().filter(|second| is_asked(second.run_state)).map(|second| view! { {name(1)} {(reading.view)(second)} })}
        </section>
    }
}

/// Whether the metrics are hidden because they would reveal a lesson's answer, or more than the chosen node or client
/// can know.
fn is_hidden(run_state: RunState) -> bool {
    run_state.guided.hides_outcomes.get() || run_state.seen_by.get() != SeenBy::Observer
}

/// Whether to show this kind of metric: always outside lessons, otherwise only if the lesson asks for it.
fn is_wanted(run_state: RunState, kind: Asked) -> bool {
    run_state.guided.readings.read().as_ref().is_none_or(|wanted| wanted.contains(&kind))
}
