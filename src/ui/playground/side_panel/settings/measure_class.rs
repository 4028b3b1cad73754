//! The PACELC class that the settings imply, and a button that measures whether the cluster behaves accordingly.

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_guide::settings::describe_implementation;
use netsplit_session::lesson::Scenario;
use netsplit_session::session::pacelc::{Anomaly, PacelcError, PacelcMeasurement, measure_pacelc};
use netsplit_view::text::describe::format_duration;

use crate::ui::kit::time_slice::TimeSlice;
use crate::ui::playground::run_state::{RunState, use_run_state};

/// An empirical measurement of a system's PACELC class, with the scenario that it is about.
#[derive(Clone, PartialEq)]
struct ClassMeasurement {
    scenario: Scenario,
    /// `None` while the measurement is running.
    result: Option<Result<PacelcMeasurement, PacelcError>>,
}

/// The class according to the settings, with a button that measures it.
#[component]
pub(super) fn MeasureClass() -> impl IntoView {
    let run_state = use_run_state();
    let measured = RwSignal::new(None::<ClassMeasurement>);
    let present = Memo::new(move |_| {
        let of_this = |it: &ClassMeasurement| run_state.tracked_scenario().as_deref() == Some(&it.scenario);
        measured.get().filter(of_this)
    });
    let found = move || present.get().and_then(|it| it.result);
    let is_running = move || present.read().as_ref().is_some_and(|it| it.result.is_none());
    view! {
        <h3>"PACELC class"</h3>
        <p class="detail" id="stands-for">{move || run_state.tracked_scenario().as_deref().map(describe_implementation)}</p>
        <button type="button" class="go quiet" id="measure-class" disabled=is_running on:click=move |_| measure(run_state, measured)>
            {move || if is_running() { "Measuring …" } else { "Measure the class" }}
        </button>
        <p class="detail" role="status" id="measured">{move || found().map(describe_measurement)}</p>
    }
}

/// Measures the current system's PACELC class in time slices, and stores the result in `measured`. If the run changes
/// meanwhile, the measurement ends.
fn measure(run_state: RunState, measured: RwSignal<Option<ClassMeasurement>>) {
    let Some(scenario) = run_state.with_playback(|playback| playback.session().scenario().clone()) else { return };
    measured.set(Some(ClassMeasurement { scenario: scenario.clone(), result: None }));
    spawn_local(async move {
        let mut slice = TimeSlice::start();
        let is_wanted =
            || measured.try_with_untracked(|it| it.as_ref().is_some_and(|it| it.scenario == scenario)) == Some(true);
        let found = measure_pacelc(&scenario, async || {
            if slice.is_over() {
                slice.yield_now().await;
            }
            is_wanted()
        });
        let found = found.await;
        if is_wanted() {
            measured.try_set(Some(ClassMeasurement { scenario, result: Some(found) }));
        }
    });
}

/// Describes the measured PACELC class and the evidence for it, or why the system has none.
fn describe_measurement(found: Result<PacelcMeasurement, PacelcError>) -> String {
    match found {
        Err(PacelcError::Stopped) => "The class can't be measured: one of the experiments reached a limit.".to_owned(),
        Ok(it) => {
            format!(
                "Measured: {}, in separate runs with a client at every node, and without your faults or moves. With each \
                 node in turn in the minority of a partition, {} of {} requests went unanswered, {} keys were written on \
                 both sides, and {} keys kept none of their acknowledged writes. On a healthy network, {} of {} reads \
                 were stale, and {}. Over all clients, the median write took {} and the median read {}.",
                it.class,
                it.refused_when_cut,
                it.asked_when_cut,
                it.conflicts_when_cut,
                it.lost_when_cut,
                it.stale_reads,
                it.reads,
                it.anomaly.map_or("the history was linearizable", Anomaly::sentence),
                format_duration(it.write),
                format_duration(it.read)
            )
        }
        Err(error) => format!("It has no class: {error}."),
    }
}
