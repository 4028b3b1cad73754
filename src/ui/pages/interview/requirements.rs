//! The clarifying questions that a candidate can ask, and the estimates that follow from the answers.

use leptos::prelude::*;
use netsplit_interview::design::EstimateMistake;
use netsplit_interview::{ClarifyingQuestion, Estimate, format_number, number_in};

use super::progress::use_progress;
use super::storage;
use crate::ui::pages::lessons::line;

/// The clarifying questions to ask, and the estimates to make, except for those that are asked `later`.
#[component]
pub(super) fn Requirements(later: Vec<usize>, #[prop(optional)] mistakes: Vec<EstimateMistake>) -> impl IntoView {
    let question = use_progress().question();
    let clarify =
        question.clarify.iter().cloned().enumerate().map(|(at, it)| view! { <ClarifyingQuestionButton at it /> });
    let now: Vec<usize> = (0..question.estimates.len()).filter(|at| !later.contains(at)).collect();
    view! {
        <h2>"Ask before you design"</h2>
        <ul class="questions">{clarify.collect_view()}</ul>
        {(!now.is_empty()).then(|| view! { <h2>"Estimate, from the answers"</h2> })}
        {estimates(now, &mistakes)}
    }
}

/// The fields of the estimates with these indexes.
pub(super) fn estimates(indexes: Vec<usize>, mistakes: &[EstimateMistake]) -> AnyView {
    let question = use_progress().question();
    let of = |at: usize| mistakes.iter().filter(|it| it.estimate == at).cloned().collect::<Vec<_>>();
    indexes
        .into_iter()
        .map(|at| view! { <EstimateField at it=question.estimates[at].clone() mistakes=of(at) /> })
        .collect_view()
        .into_any()
}

/// A button for clarifying question number `at`, which reveals the interviewer's answer when pressed.
#[component]
fn ClarifyingQuestionButton(at: usize, it: ClarifyingQuestion) -> impl IntoView {
    let progress = use_progress();
    let is_asked = Memo::new(move |_| progress.attempt.read().asked.contains(&at));
    let ClarifyingQuestion { ask, answer, is_worth } = it;
    view! {
        <li>
            <button type="button" class="answer" aria-pressed=move || is_asked.get().to_string() on:click=move |_| progress.update(|it| _ = it.asked.insert(at))>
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

/// A field for back-of-the-envelope estimate number `at`, which the candidate types and compares with the expected
/// figure.
#[component]
fn EstimateField(at: usize, it: Estimate, mistakes: Vec<EstimateMistake>) -> impl IntoView {
    let progress = use_progress();
    let (id, typed) = (format!("estimate-{at}"), storage::estimate(&progress.question().id, at));
    let guess = Memo::new(move |_| progress.attempt.read().guesses.get(&at).cloned());
    // Earlier versions stored an estimate only once it was compared.
    let is_edited = RwSignal::new(false);
    let text =
        move || Some(typed.get()).filter(|it| !it.is_empty() || is_edited.get()).or(guess.get()).unwrap_or_default();
    let edit = move |event| {
        is_edited.set(true);
        typed.set(event_target_value(&event));
    };
    let compare = move || progress.update(|attempt| _ = attempt.guesses.insert(at, untrack(text)));
    let ask = line(&it.ask);
    let told = move || {
        let (typed, is_about) = (guess.get()?, |number: f64, figure: f64| (number / figure - 1.0).abs() < 0.05);
        let mistake = number_in(&typed).and_then(|number| mistakes.iter().find(|it| is_about(number, it.value as f64)));
        let verdict = match (number_in(&typed), typed) {
            _ if let Some(mistake) = mistake => &format!("{} ", mistake.say),
            (Some(number), _) if is_about(number, it.is) => "Right. ",
            (Some(number), _) if it.is_near(number) => "Near enough. ",
            (Some(_), _) => "More than a factor of two off. ",
            (None, typed) if typed.trim().is_empty() => "",
            (None, _) => "There is no number in that. ",
        };
        Some(
            view! { <p class="came"><b>{verdict.to_owned()}</b> {format!("{} ≈ {}. ", it.how, format_number(it.is))} {line(&it.so)}</p> },
        )
    };
    // Not a form: a sandboxed frame would not submit it.
    view! {
        <div class="estimate">
            <label for=id.clone()>{ask}</label>
            <p>
                <input id=id type="text" inputmode="decimal" autocomplete="off" prop:value=text on:input=edit
                    on:keydown=move |event| if event.key() == "Enter" { compare() } />
                <button type="button" class="go quiet" on:click=move |_| compare()>"Compare"</button>
            </p>
            <div role="status">{told}</div>
        </div>
    }
}
