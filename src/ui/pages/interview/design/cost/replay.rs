//! The panel beside one of the runs that the cost round measures.

use leptos::prelude::*;
use netsplit_interview::design::cost::Side;

use super::use_problem;
use crate::ui::pages::interview::design::panel::titled;
use crate::ui::pages::interview::design::pieces::button;
use crate::ui::pages::interview::design::state::{Shown, State, View};
use crate::ui::playground::side_panel::settings::classes::ToggleButton;

/// A button that plays the run which `change` makes of the current one.
fn switch(state: State, label: String, change: impl Fn(Shown) -> Shown + Send + Sync + 'static) -> AnyView {
    let target = Memo::new(move |_| state.replay.get().map(&change));
    let is_on = Signal::derive(move || target.get() == state.replay.get());
    let play = move |_| {
        if let Some(shown) = target.get_untracked() {
            state.watch(shown, View::Stage { goes_on: false });
        }
    };
    view! { <ToggleButton is_on on:click=play>{label}</ToggleButton> }.into_any()
}

pub(in crate::ui::pages::interview::design) fn panel(state: State, clock: Signal<String>) -> AnyView {
    let (question, problem) = (state.question(), use_problem(state));
    let trials = question
        .cost_trials()
        .map(|trial| switch(state, question.trial(trial).name.clone(), move |shown| Shown { trial, ..shown }));
    // Whoever follows a link has no pair of designs to switch between.
    let designs = move || {
        let designs = problem.get()?.designs;
        let sides = Side::BOTH.map(|side| {
            let design = designs[side as usize].clone();
            switch(state, side.meaning().to_owned(), move |shown| Shown { design: design.clone(), ..shown })
        });
        Some(
            view! { <div class="choice-row">"Design" <div class="segmented" role="group" aria-label="Design">{sides}</div></div> },
        )
    };
    let result = move || {
        let shown = state.replay.get()?;
        let run = state.runner.get(&state.question().key(&shown.design, shown.trial, shown.load)).ok()?;
        Some(
            run.measurements()
                .into_iter()
                .map(|(name, figure)| view! { <p class="fact"><span>{name}</span> " " <b>{figure}</b></p> })
                .collect_view(),
        )
    };
    let back = Signal::derive(move || {
        if state.saved.read().part.is_some() { "Back to my attempt" } else { "Try the question" }.to_owned()
    });
    view! {
        <div>
            <section class="brief">{titled("The runs behind the rates".to_owned(), clock)}</section>
            <section class="replay-choices">
                {designs}
                <div class="choice-row">"Run" <div class="segmented" role="group" aria-label="Run">{trials}</div></div>
            </section>
            <section role="status">{result}</section>
        </div>
        <footer><span id="next">{button(back, "go", move || state.go_to(state.part.get_untracked()))}</span></footer>
    }
    .into_any()
}
