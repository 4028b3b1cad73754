//! The page of a question in which the candidate builds a design. The main column shows the design's run, its outcome or
//! a text, and the panel beside it has the interviewer and the choices.

mod address;
mod answer;
mod choices;
mod follow_ups;
mod outcome;
mod panel;
mod pieces;
mod player;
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
use state::{State, View};

/// The page of a design question: the main column for the open part, beside the interview panel.
pub(super) fn page(text: Arc<Interview>, question: Arc<DesignQuestion>) -> AnyView {
    storage::prepare_design(&text, &question);
    let progress = Progress::new(text);
    provide_context(progress);
    storage::follow_attempt(&progress.question(), move || progress.reload());
    let state = State::new(progress, question);
    let shown = Memo::new(move |_| match state.part.get() {
        Part::Design | Part::FollowUps => (Part::Design, matches!(state.view.get(), View::Outcome { .. })),
        part => (part, false),
    });
    let column = move || match shown.get() {
        (_, true) => outcome::column(state),
        (Part::Design | Part::FollowUps, _) => stage::column(state),
        (Part::Requirements, _) => requirements(state),
        (Part::Review, _) => review::column(state),
        (Part::Answer, _) => answer::column(state),
        (Part::TakeAway, _) => answer::take_away(state),
    };
    view! {
        <div class="replay under-load designing" class:is-exercise=state.is_exercise()>
            <Header />
            {error_bar(state.runner.error)}
            <main class="replay-frame" aria-busy=move || state.runner.is_working.get().to_string()>{column} {panel::panel(state)}</main>
        </div>
    }
    .into_any()
}

/// The main column of the Requirements part: the prompt, and the questions and estimates that clarify it.
fn requirements(state: State) -> AnyView {
    let body = view! {
        {pieces::prompt(state)}
        <Requirements later=state.question().later_estimates.clone() />
    };
    let headline = Signal::stored("Find out what the system has to do.".to_owned());
    let detail = Signal::stored("The interviewer tells you only what you ask.".to_owned());
    pieces::text_column(headline, detail, ().into_any(), body.into_any())
}
