//! What a candidate takes along: a sheet to print, cards for Anki, a link to the run, and a day on which the question comes back.

use super::run::{told, words_of};
use super::{blocks, line, stored, use_talk};
use crate::interview::{LEVELS, Question, RUBRIC, anki};
use crate::ui::dialogs::file::save;
use crate::ui::lab::Dialog;
use leptos::prelude::*;

#[component]
pub(super) fn Keep(question: Question) -> impl IntoView {
    let talk = use_talk();
    let grades = talk.grades.get_untracked();
    let days = stored::graded(&question.id, &grades);
    let name = format!("netsplit-{}.txt", question.id);
    let (cards, told) = (question.clone(), RwSignal::new(String::new()));
    let save_cards = move |_| {
        told.set(format!("{} Anki takes it under File, Import.", save(&anki([&cards]), "text/plain", &name)));
    };
    view! {
        <p>{match days {
            Some(1) => "This question comes back tomorrow.".to_owned(),
            Some(days) => format!("This question comes back in {days} days."),
            None => "This browser stores nothing for this page, so the question will not come back by itself.".to_owned(),
        }}</p>
        <Show when=move || days.is_some()>
            <p class="quiet">"Your answer and that day are kept in this browser only. Safari deletes both after seven days without a visit: what you take along here stays."</p>
        </Show>
        <div class="keys-to-keep">
            <button type="button" class="quiet-key edged" id="print" on:click=|_| drop(window().print())>"Print the sheet"</button>
            <button type="button" class="quiet-key edged" id="anki" on:click=save_cards>"Cards for Anki"</button>
            <button type="button" class="quiet-key edged" on:click=move |_| talk.lab.dialog.set(Some(Dialog::Share))>"Link to the run on the stage"</button>
        </div>
        <p role="status">{move || told.get()}</p>
        <Sheet question />
    }
}

/// Everything on one page.
#[component]
fn Sheet(question: Question) -> impl IntoView {
    let talk = use_talk();
    let played = talk.played.get_untracked();
    let runs = played.iter().map(|(turn, counts)| {
        let operation = &question.operations[turn.operation];
        let asked = turn.follow_up.map(|at| line(&question.follow_ups[at].ask).into_any());
        let say = question.end(*turn, counts).map(|end| line(&end.say).into_any());
        view! {
            <li>
                <strong>{operation.name.clone()}</strong> " · " {words_of(*turn)} <br /> {asked}
                {told(operation, counts)}
                {say}
            </li>
        }
    });
    let runs = runs.collect_view();
    let grades = talk.grades.get_untracked();
    let graded = RUBRIC
        .iter()
        .zip(grades)
        .filter_map(|(criterion, level)| Some(view! { <li>{criterion.line} ": " {LEVELS[level?]}</li> }));
    let words = stored::own_words(&question.id);
    let cards = question.cards.iter().map(|card| {
        view! { <dt>{card.front.clone()}</dt><dd>{card.back.clone()}</dd> }
    });
    view! {
        <article class="sheet-to-print" aria-label="The sheet">
            <h2>{question.title.clone()}</h2>
            {blocks(&question.prompt)}
            <h3>"My choices, as they ran"</h3>
            {if played.is_empty() { view! { <p class="quiet">"You have run nothing yet."</p> }.into_any() } else { view! { <ul>{runs}</ul> }.into_any() }}
            {(!words.trim().is_empty()).then(|| view! { <h3>"Why"</h3> <p class="own">{words}</p> })}
            <h3>"A model answer"</h3>
            <ul>{question.answer.iter().map(|claimed| view! { <li>{line(&claimed.say)}</li> }).collect_view()}</ul>
            <h3>"To remember"</h3>
            <dl>{cards.collect_view()}</dl>
            {grades.iter().any(Option::is_some).then(|| view! { <h3>"My grades"</h3> <ul class="grades">{graded.collect_view()}</ul> })}
        </article>
    }
}
