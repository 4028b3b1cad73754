//! The review: the level with its results, every round, and the pages that the panel leads to.

mod panel;
mod requirements;
mod rounds;

use leptos::prelude::*;
use netsplit_interview::design::{Level, Rating, Round, RoundReport, review_headline};

use super::answer;
use super::pieces::{button, head, text_column};
use super::state::{Section, State, begin_at};
use crate::ui::pages::interview::requirements::estimates;
use crate::ui::pages::interview::rubric::Rubric;
pub(super) use panel::panel;
pub(super) use rounds::{contrast, lesson_link};

const WAITING: &str = "Running your answers …";

/// The rating of a finished attempt, once its runs are there. Tracked.
pub(super) fn rating(state: State) -> Option<Rating> {
    let saved = state.saved.get();
    saved.is_finished.then(|| state.with_runs(|question, runs| question.rate_attempt(&saved, runs)))??
}

/// The same, which also saves the level for the list of questions.
pub(super) fn use_saved_rating(state: State) -> Memo<Option<Rating>> {
    let rating = Memo::new(move |_| rating(state));
    Effect::new(move |_| {
        let is_new =
            |level: &Option<Level>| state.saved.with_untracked(|it| !it.has_earlier_rules && it.level != *level);
        if let Some(level) = rating.get().map(|it| it.level).filter(is_new) {
            state.save(|attempt| attempt.level = level.filter(|_| attempt.is_finished));
        }
    });
    rating
}

pub(super) fn column(state: State) -> AnyView {
    let shown = Memo::new(move |_| (state.section.get(), state.saved.read().is_finished));
    let column = move || {
        let shown = shown.get();
        untrack(|| match shown {
            (Section::Rounds, true) => result(state),
            (Section::Rounds, false) => unfinished(state),
            (section, _) => further(state, section),
        })
    };
    column.into_any()
}

/// The level, and what it follows from.
fn result(state: State) -> AnyView {
    let (rating, is_rated) = (use_saved_rating(state), state.question().is_rated);
    let reports = Memo::new(move |_| {
        let report =
            |round: &Round| Some((round.clone(), state.with_runs(|question, runs| question.report(round, runs))??));
        state.saved.read().rounds.iter().map_while(report).collect::<Vec<(Round, RoundReport)>>()
    });
    let headline = Signal::derive(move || rating.get().map_or(WAITING.to_owned(), |it| it.headline));
    let lead = match (is_rated, state.is_exercise()) {
        (true, _) => "Your level is the lowest of these results.",
        (_, true) => "A warm-up gives no level.",
        _ => "This question gives no level, because it isn’t known to be safe from guessing.",
    };
    let warm_up = state.saved.get_untracked().submitted.filter(|_| state.is_exercise()).map(|design| {
        view! { <div class="text-sheet interview"><h2>"What the runs proved"</h2> {requirements::list(state, design)} {answer::section(state)}</div> }
    });
    view! {
        <div class="replay-main has-text">
            {head(headline, format!("{lead} Select a fault to watch its run.").into(), ().into_any())}
            <div class="round-review" tabindex="0" role="group" aria-labelledby="headline">
                {move || state.saved.read().earlier_rules_note().filter(|_| is_rated).map(|it| view! { <p class="earlier-rules">{it}</p> })}
                {move || rating.get().map(|it| rounds::results(it.scores, is_rated))}
                {move || (!state.is_exercise()).then(|| panel::further(state))}
                {move || rounds::table(state, reports.get())}
                {warm_up}
                {earlier_work(state).map(|it| view! { <div class="text-sheet interview">{it}</div> })}
            </div>
        </div>
    }
    .into_any()
}

/// What the candidate did before the question had predictions, if anything.
fn earlier_work(state: State) -> Option<AnyView> {
    let earlier = state.saved.read_untracked().earlier.clone();
    let (summary, choices) =
        (earlier.summary(), earlier.choices.into_iter().map(|it| view! { <li>{it}</li> }).collect::<Vec<_>>());
    let choices = (!choices.is_empty())
        .then(|| view! { <details><summary>"What you chose in the earlier version of this question"</summary> <ul>{choices}</ul></details> });
    (summary.is_some() || choices.is_some())
        .then(|| view! { {summary.map(|it| view! { <p>{it}</p> })} {choices} }.into_any())
}

fn unfinished(state: State) -> AnyView {
    let (headline, answers) = match state.question().cost_round {
        Some(_) => ("The review comes after the cost round.", "your repairs, and your costs and decisions"),
        None => ("The review comes after the last fault.", "and your repairs"),
    };
    let body = view! {
        <p>{format!("It rates your design as you committed it, your predictions, {answers}. Only first answers count.")}</p>
        {earlier_work(state)}
    };
    text_column(headline.to_owned().into(), String::new().into(), ().into_any(), body.into_any())
}

/// One of the pages that the panel leads to.
fn further(state: State, section: Section) -> AnyView {
    let (text, submitted) = (state.progress.question(), state.saved.read_untracked().submitted.clone());
    let (headline, detail, body) = match section {
        Section::Estimates => {
            let all = estimates((0..text.estimates.len()).collect(), &state.question().mistakes);
            ("Your estimates.", "They don’t count towards the level.", all)
        }
        Section::Costs => {
            let list = submitted.map(|design| requirements::list(state, design)).into_any();
            (
                "Requirements and costs.",
                "Each is one run of the design that you committed, at the usual load. A harm costs money even if the requirement tolerates it.",
                list,
            )
        }
        Section::Rubric | Section::Rounds => (
            "Check your notes against the rubric.",
            "Netsplit doesn’t judge prose, so you grade this. It doesn’t count towards the level.",
            view! { <Rubric /> }.into_any(),
        ),
    };
    let back = button("Back to the review", "go quiet", move || {
        state.section.set(Section::Rounds);
        begin_at("headline");
    });
    text_column(headline.to_owned().into(), detail.to_owned().into(), back, body)
}

/// The requirements of a design from a link. It has no level, since nobody has answered for it.
pub(super) fn of_linked_design(state: State) -> AnyView {
    let design = Memo::new(move |_| state.replay.get().map(|it| it.design));
    let headline = Signal::derive(move || {
        let rows = design.get().and_then(|design| state.with_runs(|question, runs| question.review(&design, runs)));
        rows.map_or("Running this design through every fault …".to_owned(), |rows| review_headline(&rows))
    });
    let list = move || design.get().map(|design| untrack(|| requirements::list(state, design)));
    text_column(
        headline,
        "Each is one run of this design, at the usual load.".to_owned().into(),
        ().into_any(),
        list.into_any(),
    )
}
