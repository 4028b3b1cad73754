//! The model answer with its whiteboard, and the summary to take away.

use leptos::prelude::*;
use netsplit_interview::design::Whiteboard;

use super::notes;
use super::pieces::{button, text_column};
use super::review::rating;
use super::state::{Shown, State, View};
use crate::ui::pages::interview::rubric::model_answer;
use crate::ui::pages::interview::summary;

/// The main column of the model answer: its whiteboard, its text and a button that loads its design.
pub(super) fn column(state: State) -> AnyView {
    let headline = Signal::stored("A model answer.".to_owned());
    let detail =
        Signal::stored("Redraw it from memory, then explain it aloud. Its design meets every requirement.".to_owned());
    text_column(headline, detail, load_button(state), view! { {whiteboard(state)} {passages(state)} }.into_any())
}

/// An exercise ends with its review, so its model answer is a section of that.
pub(super) fn section(state: State) -> AnyView {
    view! {
        <div class="answer-head"><h2>"A model answer"</h2> {load_button(state)}</div>
        {whiteboard(state)}
        {passages(state)}
    }
    .into_any()
}

/// The button that puts the model answer's design on the stage, without saving it.
fn load_button(state: State) -> AnyView {
    button("Run this design", "go", move || {
        state.watch(Shown::new(state.question().model(), 0), View::Stage { goes_on: false })
    })
}

/// The text of the model answer, in which a passage with evidence offers to play the run that supports it.
fn passages(state: State) -> AnyView {
    let question = state.question();
    model_answer(&state.progress.question(), |at| {
        let it = question.evidence.iter().find(|it| it.passage == at)?.clone();
        let shown = Shown::test(&question, it.design, it.requirement);
        Some(Callback::new(move |()| state.watch(shown.clone(), View::Stage { goes_on: true })))
    })
}

/// The model answer's whiteboard, if the question has one: its request paths, API and data model.
fn whiteboard(state: State) -> Option<AnyView> {
    let Whiteboard { paths, api, data } = state.question().whiteboard.clone()?;
    let path = |(name, boxes): (String, Vec<(String, String)>)| {
        let boxes = boxes.into_iter().map(|(name, note)| view! { <li><b>{name}</b> " " {note}</li> });
        view! { <h3>{name}</h3> <ol>{boxes.collect_view()}</ol> }
    };
    let lines = |lines: Vec<String>| lines.into_iter().map(|line| view! { <code>{line}</code> }).collect_view();
    Some(view! { <div class="whiteboard">{paths.into_iter().map(path).collect_view()} <h3>"API"</h3> <p>{lines(api)}</p> <h3>"Data model"</h3> <p>{lines(data)}</p></div> }.into_any())
}

/// The main column with the printable summary of the candidate's work.
pub(super) fn take_away(state: State) -> AnyView {
    let (question, saved) = (state.question(), state.saved.get_untracked());
    let design = saved.submitted.clone().or(question.complete(&saved.draft).ok());
    let items =
        |lines: Vec<String>| view! { <ul>{lines.into_iter().map(|it| view! { <li>{it}</li> }).collect_view()}</ul> };
    let result = move || {
        let rating = rating(state)?;
        let scores = rating.scores.iter().map(|it| format!("{}: {}", it.name, it.count())).collect();
        Some(view! { <h3>"My result"</h3> <p>{rating.headline}</p> {items(scores)} })
    };
    let work = view! {
        {design.map(|design| view! { <h3>"My design"</h3> {items(question.describe(&design))} })}
        {result}
        {notes::list(notes::written(state).into_iter().skip(1))}
        {whiteboard(state).map(|it| view! { <h3>"The model design"</h3> {it} })}
    };
    let is_good = !question.is_rated || saved.level >= Some(question.listing.level);
    let is_good = saved.is_finished.then_some(is_good).ok_or("an answer to every fault");
    let body = summary::take_away(is_good, work.into_any(), move || state.start_again());
    let detail = Signal::stored("A summary to print, and cards to practise with.".to_owned());
    text_column(Signal::stored("Take it with you.".to_owned()), detail, ().into_any(), body)
}
