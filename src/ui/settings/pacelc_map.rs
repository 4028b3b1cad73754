//! The PACELC grid: which protocol and settings implement the current class, and which class a measurement puts the run
//! in.

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::Scenario;
use netsplit_session::session::pacelc::{Anomaly, PacelcError, PacelcMeasurement, measure_pacelc};
use netsplit_sim::protocol::{Class, OnPartition, Otherwise};
use netsplit_view::settings::describe_implementation;

use crate::ui::run_state::{RunState, use_run_state};
use crate::ui::time_slice::TimeSlice;

/// An empirical measurement of a system's PACELC class, with the scenario that it is about.
#[derive(Clone, PartialEq)]
struct ClassMeasurement {
    scenario: Scenario,
    /// `None` while the measurement is running.
    result: Option<Result<PacelcMeasurement, PacelcError>>,
}

/// A grid of the four PACELC classes, with a button that measures which of them the current system falls into.
#[component]
pub(super) fn PacelcMap() -> impl IntoView {
    let run_state = use_run_state();
    let turn = Memo::new(move |_| run_state.status.get().revision);
    let scenario = Memo::new(move |_| {
        turn.get();
        run_state.with_playback(|playback| playback.session().scenario().clone())
    });
    let measured = RwSignal::new(None::<ClassMeasurement>);
    let present = Memo::new(move |_| {
        let of_this = |it: &ClassMeasurement| scenario.read().as_ref() == Some(&it.scenario);
        measured.get().filter(of_this)
    });
    let found = move || present.get().and_then(|it| it.result);
    let is_running = move || present.read().as_ref().is_some_and(|it| it.result.is_none());
    let class = move || found().and_then(Result::ok).map(|it| it.class);
    let cell = move |when_cut: OnPartition, otherwise: Otherwise| {
        let own = Class::new(when_cut, otherwise);
        view! { <td class:here=move || class() == Some(own)>{own.name()} {move || (class() == Some(own)).then(|| view! { <span aria-hidden="true">" ●"</span> <span class="unseen">"measured here"</span> })}</td> }
    };
    let row = move |when_cut: OnPartition| {
        view! {
            <tr>
                <th scope="row">{when_cut.word()}</th>
                {cell(when_cut, Otherwise::Wait)}
                {cell(when_cut, Otherwise::BeFast)}
            </tr>
        }
    };
    view! {
        <table class="class-map">
            <caption>"During a cut, and otherwise"</caption>
            <thead>
                <tr><td></td><th scope="col">"wait"</th><th scope="col">"be fast"</th></tr>
            </thead>
            <tbody>{row(OnPartition::Refuse)} {row(OnPartition::Answer)}</tbody>
        </table>
        <p class="detail" id="stands-for">{move || scenario.read().as_ref().map(describe_implementation)}</p>
        <button type="button" class="go quiet" id="measure-class" disabled=is_running on:click=move |_| measure(run_state, measured)>
            {move || if is_running() { "Measuring …" } else { "Measure this system's class" }}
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
        let found = measure_pacelc(&scenario, async || {
            if slice.is_over() {
                slice.yield_now().await;
            }
            measured.try_with_untracked(|it| it.as_ref().is_some_and(|it| it.scenario == scenario)) == Some(true)
        });
        let found = found.await;
        if found != Err(PacelcError::Stopped) {
            measured.try_set(Some(ClassMeasurement { scenario, result: Some(found) }));
        }
    });
}

/// Describes the measured PACELC class and the evidence for it, or why the system has none.
fn describe_measurement(found: Result<PacelcMeasurement, PacelcError>) -> String {
    match found {
        Ok(it) => {
            let ms = |length: netsplit_sim::base::SimDuration| (length.0 as f64 / 100.0).round() / 10.0;
            format!(
                "Measured: {}. With a minority cut off, each server in turn, {} of {} requests got no answer, {} keys \
                 were changed on both sides, and {} confirmed writes were lost. With no cut, {} of {} reads missed a \
                 confirmed write, and {}. A write takes {} ms and a read {} ms, measured next to each server.",
                it.class,
                it.refused_when_cut,
                it.asked_when_cut,
                it.conflicts_when_cut,
                it.lost_when_cut,
                it.stale_reads,
                it.reads,
                it.anomaly.map_or("all answers could have come from a single copy", Anomaly::sentence),
                ms(it.write),
                ms(it.read)
            )
        }
        Err(error) => format!("It has no class: {error}."),
    }
}
