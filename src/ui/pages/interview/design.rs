//! The page of a question in which the candidate builds a design. The main column shows the board, a run, its outcome or a
//! text, and the panel beside it has the interviewer and the candidate's answers.

mod address;
mod answer;
mod board;
mod cost;
mod designing;
mod faults;
mod help;
mod notes;
mod outcome;
mod panel;
mod pieces;
mod player;
mod replay;
mod review;
mod runner;
mod stage;
mod state;

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_interview::Interview;
use netsplit_interview::design::{DesignQuestion, Part};

use super::progress::Progress;
use super::requirements::Requirements;
use super::storage;
use crate::ui::kit::header::Header;
use crate::ui::pages::load::error_bar;
use faults::Form;
use state::{State, View};

/// What the main column shows.
#[derive(Clone, Copy, PartialEq)]
enum Column {
    Stage,
    Outcome,
    LinkedReview,
    Of(Part),
}

/// The page of a design question: the main column for the open part, beside the interview panel.
pub(super) fn page(text: Arc<Interview>, question: Arc<DesignQuestion>) -> AnyView {
    storage::prepare_design(&text, &question);
    let progress = Progress::new(text);
    provide_context(progress);
    storage::follow_attempt(&progress.question(), move || progress.reload());
    let state = State::new(progress, question);
    let (form, selected) = (Form::new(state), RwSignal::new(None));
    let shown = Memo::new(move |_| match (state.replay.read().is_some(), state.part.get(), state.view.get()) {
        (true, _, View::Requirements) => Column::LinkedReview,
        (true, _, View::Stage { .. }) | (_, Part::Faults, View::Stage { .. }) => Column::Stage,
        (true, ..) | (_, Part::Faults, View::Outcome) => Column::Outcome,
        (_, part, _) => Column::Of(part),
    });
    let column = move || {
        let shown = shown.get();
        untrack(|| match shown {
            Column::Stage => stage::column(state),
            Column::Outcome => outcome::column(state),
            Column::LinkedReview => review::of_linked_design(state),
            Column::Of(Part::Requirements) => requirements(state),
            Column::Of(Part::Design) => designing::column(state, selected),
            Column::Of(Part::Faults) => faults::column(form),
            Column::Of(Part::Cost) => cost::column(state),
            Column::Of(Part::Review) => review::column(state),
            Column::Of(Part::Answer) => answer::column(state),
            Column::Of(Part::TakeAway) => answer::take_away(state),
        })
    };
    view! {
        <div class="replay under-load designing">
            <Header />
            {error_bar(state.runner.error)}
            <main class="replay-frame" aria-busy=move || state.runner.is_working.get().to_string()>{column} {panel::panel(form, selected)}</main>
        </div>
    }
    .into_any()
}

/// The main column of the Requirements part: the prompt, and the questions and estimates that clarify it.
fn requirements(state: State) -> AnyView {
    let question = state.question();
    let body = view! {
        {pieces::prompt(state)}
        <Requirements later=question.later_estimates.clone() mistakes=question.mistakes.clone() />
    };
    let headline = Signal::stored("Find out what the system has to do.".to_owned());
    let detail = Signal::stored("The interviewer tells you only what you ask.".to_owned());
    pieces::text_column(headline, detail, ().into_any(), body.into_any())
}
