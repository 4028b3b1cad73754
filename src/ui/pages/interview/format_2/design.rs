//! The design decisions for an operation or a follow-up question. An exercise shows a table of all its runs instead.

use leptos::prelude::*;
use netsplit_interview::{InterviewPhase, RunId};

use super::prices::Prices;
use super::use_interview;
use crate::ui::pages::lessons::{blocks, line};
use crate::ui::playground::side_panel::settings::classes::ToggleButton;

/// The interview's design phase: a tab for each operation or follow-up, with its decisions and prices. An exercise
/// lists all its runs instead.
#[component]
pub(super) fn Design() -> impl IntoView {
    let interview = use_interview();
    let (part, question) = (interview.part(), interview.question());
    let tasks = Memo::new(move |_| interview.attempt.read().tasks(&interview.question(), part));
    let open = Memo::new(move |_| Some(interview.attempt.read().task).filter(|task| tasks.read().contains(task)));
    let tab = move |at: usize| {
        let is_on = Signal::derive(move || open.get() == Some(at));
        let name = interview.question().tasks[at].name.clone();
        view! { <ToggleButton is_on on:click=move |_| interview.go_to(part, Some(at))>{name}</ToggleButton> }
    };
    if question.is_exercise {
        let rows = (0..question.tasks.len()).map(|task| view! { <ExerciseRow task /> });
        return view! { {blocks(&question.prompt)} {rows.collect_view()} <Prices /> }.into_any();
    }
    view! {
        {(part == InterviewPhase::FollowUps).then_some(view! { <p class="quiet">"Which of these you are asked depends on your design."</p> })}
        <div class="segmented tasks" role="group" aria-label=part.title()>{move || tasks.get().into_iter().map(tab).collect_view()}</div>
        {move || match open.get() {
            Some(at) => view! { <Decisions at /> }.into_any(),
            None => view! { <p>"Make your choices first, under Design."</p> }.into_any(),
        }}
        <Prices />
    }
    .into_any()
}

/// The design decisions of the operation or follow-up with index `at`, each with a button for every alternative.
#[component]
fn Decisions(at: usize) -> impl IntoView {
    let interview = use_interview();
    let question = interview.question();
    let task = &question.tasks[at];
    let decisions = task.decisions.iter().map(|&at| {
        let decision = question.decisions[at].clone();
        let pick = Memo::new(move |_| interview.attempt.read().picks.get(&at).copied());
        let alternatives = decision.alternatives.into_iter().enumerate().map(|(to, it)| {
            view! {
                <button type="button" class="alternative" data-id=it.id aria-pressed=move || (pick.get() == Some(to)).to_string() on:click=move |_| interview.pick(at, to)>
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

/// All runs of one operation in an exercise. Each shows its headline once it has been watched.
#[component]
fn ExerciseRow(task: usize) -> impl IntoView {
    let interview = use_interview();
    let question = interview.question();
    let cells = (0..question.tasks[task].runs.len()).map(|run| {
        let id = RunId { task, run };
        let is_seen = Memo::new(move |_| interview.attempt.read().seen.contains(&id));
        let headline = move || interview.question().tasks[task].outcome_text(run, &interview.run_results(id).counts).unwrap_or_default().0;
        let label = question.design(id).map(|it| it.label.as_str()).collect::<Vec<_>>().join(", ");
        let means = StoredValue::new(question.design(id).flat_map(|it| it.means.clone()).collect::<Vec<_>>());
        view! {
            <button type="button" class="alternative" aria-pressed=move || (interview.designed_run() == Some(id)).to_string() on:click=move |_| interview.play_design(id)>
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
