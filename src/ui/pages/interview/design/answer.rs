//! The model answer with its whiteboard, and the summary to take away.

use leptos::prelude::*;
use netsplit_interview::design::{ReviewRow, Whiteboard};

use super::panel::explanations;
use super::pieces::{button, text_column};
use super::review::use_review;
use super::state::State;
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
    button("Load this design", "go", move || state.try_out(state.question().model(), None))
}

/// The text of the model answer, in which a passage with evidence offers to play the run that supports it.
fn passages(state: State) -> AnyView {
    let question = state.question();
    model_answer(&state.progress.question(), |at| {
        let it = question.evidence.iter().find(|it| it.passage == at)?.clone();
        Some(Callback::new(move |()| state.try_out(it.design.clone(), Some(it.requirement))))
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

/// The main column with the printable summary of the candidate's work. It first switches back to the candidate's own
/// design.
pub(super) fn take_away(state: State) -> AnyView {
    // The summary is of the candidate's own work.
    state.return_to_own_design();
    let (question, review, saved) = (state.question(), use_review(state), state.saved.get_untracked());
    let open = (0..question.choices.len()).filter(|at| question.is_open(&saved.design, *at));
    let choices = open.map(|at| view! { <li>{format!("{}: {}", question.choices[at].label, question.option(&saved.design, at).label)}</li> });
    let row = move |it: ReviewRow| {
        view! { <li>{format!("{} {} {}.", if it.verdict.is_met() { "✓" } else { "✕" }, state.question().requirements[it.requirement].goal, it.result)}</li> }
    };
    let work = view! {
        <h3>"My design"</h3> <ul>{choices.collect_view()}</ul>
        {move || review.get().map(|it| view! { <h3>"What its runs proved"</h3> <p>{it.headline()}</p> <ul>{it.rows.into_iter().map(row).collect_view()}</ul> })}
        {explanations(state).map(|all| view! { <h3>"My answers to the follow-ups"</h3> {all} })}
        {whiteboard(state).map(|it| view! { <h3>"The model design"</h3> {it} })}
    };
    let is_good = saved
        .is_reviewed
        .then_some(saved.rating >= Some(question.listing.level))
        .ok_or("a look at the review of your design");
    let body = summary::take_away(is_good, work.into_any(), move || state.start_again());
    let detail = Signal::stored("A summary to print, and cards to practise with.".to_owned());
    text_column(Signal::stored("Take it with you.".to_owned()), detail, ().into_any(), body)
}
