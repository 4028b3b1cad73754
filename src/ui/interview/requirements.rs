//! What the interviewer says, what a candidate may ask back, and the estimates that follow from the answers.

use leptos::html::Input;
use leptos::prelude::*;
use netsplit_interview::{Clarify, Estimate, grouped, number_in};

use super::use_talk;
use crate::ui::lessons::{blocks, line};

#[component]
pub(super) fn Requirements() -> impl IntoView {
    let question = use_talk().question();
    let clarify = question.clarify.iter().cloned().enumerate().map(|(at, it)| view! { <AskBack at it /> });
    let estimates = question.estimates.iter().cloned().enumerate().map(|(at, it)| view! { <Guess at it /> });
    view! {
        <div class="prompt">{blocks(&question.prompt)}</div>
        <h2>"Ask before you design"</h2>
        <ul class="questions">{clarify.collect_view()}</ul>
        {(!question.estimates.is_empty()).then(|| view! { <h2>"Estimate, from the answers"</h2> })}
        {estimates.collect_view()}
    }
}

#[component]
fn AskBack(at: usize, it: Clarify) -> impl IntoView {
    let talk = use_talk();
    let is_asked = Memo::new(move |_| talk.attempt.read().asked.contains(&at));
    let Clarify { ask, answer, is_worth } = it;
    view! {
        <li>
            <button type="button" class="choice" aria-pressed=move || is_asked.get().to_string() on:click=move |_| talk.change(|it| _ = it.asked.insert(at))>
                <span>{line(&ask)}</span>
            </button>
            <div role="status">
                {move || is_asked.get().then(|| view! {
                    <p class="came">{line(&answer)} {(!is_worth).then_some(view! { " " <b>"This does not change the design."</b> })}</p>
                })}
            </div>
        </li>
    }
}

#[component]
fn Guess(at: usize, it: Estimate) -> impl IntoView {
    let talk = use_talk();
    let (id, field) = (format!("estimate-{at}"), NodeRef::<Input>::new());
    let guess = Memo::new(move |_| talk.attempt.read().guesses.get(&at).cloned());
    let compare = move || {
        let typed = field.get_untracked().map(|field| field.value()).unwrap_or_default();
        talk.change(|attempt| _ = attempt.guesses.insert(at, typed));
    };
    let ask = line(&it.ask);
    let told = move || {
        let verdict = match guess.get().map(|typed| (number_in(&typed), typed))? {
            (Some(number), _) if (number / it.is - 1.0).abs() < 0.05 => "Right. ",
            (Some(number), _) if it.is_near(number) => "Near enough. ",
            (Some(_), _) => "More than a factor of two off. ",
            (None, typed) if typed.trim().is_empty() => "",
            (None, _) => "There is no number in that. ",
        };
        Some(
            view! { <p class="came"><b>{verdict}</b> {format!("{} ≈ {}. ", it.how, grouped(it.is))} {line(&it.so)}</p> },
        )
    };
    // Not a form: a sandboxed frame would not submit it.
    view! {
        <div class="estimate">
            <label for=id.clone()>{ask}</label>
            <p>
                <input id=id type="text" inputmode="decimal" autocomplete="off" node_ref=field prop:value=guess.get_untracked().unwrap_or_default()
                    on:keydown=move |event| if event.key() == "Enter" { compare() } />
                <button type="button" class="quiet-key edged" on:click=move |_| compare()>"Compare"</button>
            </p>
            <div role="status">{told}</div>
        </div>
    }
}
