//! The panel beside a run that is replayed from a link, the review, the model answer or a preview.

use leptos::prelude::*;
use netsplit_interview::design::{LOADS, USUAL_LOAD};

use super::panel::titled;
use super::pieces::button;
use super::state::{Shown, State, View};
use crate::ui::playground::side_panel::settings::classes::ToggleButton;

/// Plays the same design again in another trial, or at another load.
fn change(state: State, change: impl FnOnce(&mut Shown)) {
    if let Some(mut shown) = state.replay.get_untracked() {
        change(&mut shown);
        state.watch(Shown { requirement: None, ..shown }, View::Stage { goes_on: false });
    }
}

pub(super) fn panel(state: State, clock: Signal<String>) -> AnyView {
    let question = state.question();
    let read = move |of: fn(&Shown) -> usize| state.replay.read().as_ref().map(of);
    let trials = question.trials.iter().enumerate().map(|(at, trial)| {
        view! { <option value=at prop:selected=move || read(|it| it.trial) == Some(at)>{trial.name.clone()}</option> }
    });
    let loads = LOADS.map(|load| {
        let name = if load == USUAL_LOAD { "Usual".to_owned() } else { format!("{load}%") };
        let is_on = Signal::derive(move || read(|it| it.load as usize) == Some(load as usize));
        view! { <ToggleButton is_on on:click=move |_| change(state, |it| it.load = load)>{name}</ToggleButton> }
    });
    let design = move || {
        let (question, design) = (state.question(), state.replay.get()?.design);
        let heading = if question.changes_between(&design, &question.model()).is_empty() {
            "The model design"
        } else {
            "The design in this run"
        };
        Some(
            view! { <h2>{heading}</h2> <ul>{question.describe(&design).into_iter().map(|it| view! { <li>{it}</li> }).collect_view()}</ul> },
        )
    };
    let is_underway = move || state.saved.read().part.is_some() && !state.saved.read().is_finished;
    let back = Signal::derive(move || {
        if state.saved.read().part.is_some() { "Back to my attempt" } else { "Try the question" }.to_owned()
    });
    view! {
        <div>
            <section class="brief">
                {titled(state.progress.question().title.clone(), clock)}
                <p class="borrowed">"This is a replay. " {move || if is_underway() { "Watching a fault before you have answered it counts as a preview." } else { "It changes nothing that you have saved." }}</p>
            </section>
            <section class="replay-choices">
                <label class="choice-row">"Fault" <select on:change=move |event| change(state, |it| it.trial = event_target_value(&event).parse().unwrap_or(0))>{trials.collect_view()}</select></label>
                <div class="choice-row">"Load" <div class="segmented" role="group" aria-label="Load">{loads}</div></div>
            </section>
            <section class="replay-design">{design}</section>
        </div>
        <footer>
            {move || match state.view.get() {
                View::Stage { .. } => button("See the outcome", "go quiet", move || state.show(View::Outcome)),
                _ => button("Watch the run", "go quiet", move || state.show(View::Stage { goes_on: false })),
            }}
            <span id="next">{button(back, "go", move || state.go_to(state.part.get_untracked()))}</span>
        </footer>
    }
    .into_any()
}
