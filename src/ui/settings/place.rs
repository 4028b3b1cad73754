//! The map of classes: which protocol and settings stand for the present class, and where the run stands when that is measured.

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::Scenario;
use netsplit_session::session::pacelc::{Anomaly, Place, PlaceError, place};
use netsplit_sim::protocol::{Class, Otherwise, WhenCut};
use netsplit_view::settings::stands_for;

use crate::ui::lab::{Lab, use_lab};
use crate::ui::time_slice::Slice;

/// A measurement, with the scenario that it is about.
#[derive(Clone, PartialEq)]
struct Measured {
    of: Scenario,
    /// `None` while it goes on.
    found: Option<Result<Place, PlaceError>>,
}

#[component]
pub(super) fn Placing() -> impl IntoView {
    let lab = use_lab();
    let turn = Memo::new(move |_| lab.clock.get().turn);
    let scenario = Memo::new(move |_| {
        turn.get();
        lab.read(|playback| playback.session().scenario().clone())
    });
    let measured = RwSignal::new(None::<Measured>);
    let present = Memo::new(move |_| {
        let of_this = |it: &Measured| scenario.read().as_ref() == Some(&it.of);
        measured.get().filter(of_this)
    });
    let found = move || present.get().and_then(|it| it.found);
    let is_running = move || present.read().as_ref().is_some_and(|it| it.found.is_none());
    let class = move || found().and_then(Result::ok).map(|it| it.class);
    let cell = move |when_cut: WhenCut, otherwise: Otherwise| {
        let own = Class::new(when_cut, otherwise);
        view! { <td class:here=move || class() == Some(own)>{own.name()} {move || (class() == Some(own)).then(|| view! { <span aria-hidden="true">" ●"</span> <span class="unseen">"measured here"</span> })}</td> }
    };
    let row = move |when_cut: WhenCut| {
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
            <tbody>{row(WhenCut::Refuse)} {row(WhenCut::Answer)}</tbody>
        </table>
        <p class="detail" id="stands-for">{move || scenario.read().as_ref().map(stands_for)}</p>
        <button type="button" class="go quiet" id="measure-class" disabled=is_running on:click=move |_| measure(lab, measured)>
            {move || if is_running() { "Measuring …" } else { "Measure this system's class" }}
        </button>
        <p class="detail" role="status" id="measured">{move || found().map(words)}</p>
    }
}

/// Measures the present configuration in time slices. If the run changes meanwhile, the measurement ends.
fn measure(lab: Lab, measured: RwSignal<Option<Measured>>) {
    let Some(scenario) = lab.read(|playback| playback.session().scenario().clone()) else { return };
    measured.set(Some(Measured { of: scenario.clone(), found: None }));
    spawn_local(async move {
        let mut slice = Slice::start();
        let found = place(&scenario, async || {
            if slice.is_over() {
                slice.next().await;
            }
            measured.try_with_untracked(|it| it.as_ref().is_some_and(|it| it.of == scenario)) == Some(true)
        });
        let found = found.await;
        if found != Err(PlaceError::Stopped) {
            measured.try_set(Some(Measured { of: scenario, found: Some(found) }));
        }
    });
}

fn words(found: Result<Place, PlaceError>) -> String {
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
