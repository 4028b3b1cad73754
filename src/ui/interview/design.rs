//! The decisions of an operation or a follow-up. An exercise has a table of all its runs in
//! their place.

use leptos::prelude::*;
use netsplit_interview::{Part, RunId};

use super::prices::Prices;
use super::use_talk;
use crate::ui::lessons::{blocks, line};
use crate::ui::settings::classes::Half;

#[component]
pub(super) fn Design() -> impl IntoView {
    let talk = use_talk();
    let (part, question) = (talk.part(), talk.question());
    let tasks = Memo::new(move |_| talk.attempt.read().tasks(&talk.question(), part));
    let open = Memo::new(move |_| Some(talk.attempt.read().task).filter(|task| tasks.read().contains(task)));
    let tab = move |at: usize| {
        let is_on = Signal::derive(move || open.get() == Some(at));
        let name = talk.question().tasks[at].name.clone();
        view! { <Half is_on on:click=move |_| talk.go_to(part, Some(at))>{name}</Half> }
    };
    if question.is_exercise {
        let rows = (0..question.tasks.len()).map(|task| view! { <Row task /> });
        return view! { {blocks(&question.prompt)} {rows.collect_view()} <Prices /> }.into_any();
    }
    view! {
        {(part == Part::FollowUps).then_some(view! { <p class="quiet">"Which of these you are asked depends on your design."</p> })}
        <div class="either tasks" role="group" aria-label=part.title()>{move || tasks.get().into_iter().map(tab).collect_view()}</div>
        {move || match open.get() {
            Some(at) => view! { <Decisions at /> }.into_any(),
            None => view! { <p>"Make your choices first, under Design."</p> }.into_any(),
        }}
        <Prices />
    }
    .into_any()
}

#[component]
fn Decisions(at: usize) -> impl IntoView {
    let talk = use_talk();
    let question = talk.question();
    let task = &question.tasks[at];
    let decisions = task.decisions.iter().map(|&at| {
        let decision = question.decisions[at].clone();
        let pick = Memo::new(move |_| talk.attempt.read().picks.get(&at).copied());
        let alternatives = decision.alternatives.into_iter().enumerate().map(|(to, it)| {
            view! {
                <button type="button" class="alternative" data-id=it.id aria-pressed=move || (pick.get() == Some(to)).to_string() on:click=move |_| talk.pick(at, to)>
                    <b>{it.label}</b> " " <span>{line(&it.means)}</span>
                </button>
            }
        });
        view! { <fieldset class="decision"><legend>{decision.ask}</legend>{alternatives.collect_view()}</fieldset> }
    });
    let about = match task.follows {
        Some(_) => {
            view! { <p class="asks"><span class="quiet">"The interviewer: "</span> {line(&task.about)}</p> }.into_any()
        }
        None => view! { <p>{line(&task.about)}</p> }.into_any(),
    };
    view! { {about} {decisions.collect_view()} }
}

/// All runs of one operation of an exercise, each with its headline once it was seen.
#[component]
fn Row(task: usize) -> impl IntoView {
    let talk = use_talk();
    let question = talk.question();
    let cells = (0..question.tasks[task].runs.len()).map(|run| {
        let id = RunId { task, run };
        let is_seen = Memo::new(move |_| talk.attempt.read().seen.contains(&id));
        let headline = move || talk.question().tasks[task].told(run, &talk.played(id).counts).unwrap_or_default().0;
        let label = question.design(id).map(|it| it.label.as_str()).collect::<Vec<_>>().join(", ");
        let means = StoredValue::new(question.design(id).flat_map(|it| it.means.clone()).collect::<Vec<_>>());
        view! {
            <button type="button" class="alternative" aria-pressed=move || (talk.designed() == Some(id)).to_string() on:click=move |_| talk.play_design(id)>
                <b>{label}</b> " "
                <span>{move || if is_seen.get() { headline().into_any() } else { line(&means.get_value()).into_any() }}</span>
            </button>
        }
    });
    let it = &question.tasks[task];
    view! {
        <fieldset class="decision in-row">
            <legend>{it.name.clone()}</legend>
            <p class="quiet">{line(&it.about)}</p>
            {cells.collect_view()}
        </fieldset>
    }
}
