//! The side panel of a question in format 1 or 2, which has decisions instead of a request path. Each combination of
//! them is a scenario, which plays on the playground's stage.

mod back_and_next;
mod countdown;
mod design;
mod outcome;
mod pacelc;
mod prices;
mod state;

use leptos::prelude::*;
use netsplit_interview::InterviewPhase;
use netsplit_session::lesson::Panel;

use super::progress::{not_saved, text_field, use_progress};
use super::requirements::Requirements;
use super::{rubric, storage, summary};
use crate::ui::kit::storage::warning;
use crate::ui::pages::lessons::{blocks, line};
use crate::ui::playground::run_state::use_run_state;
use crate::ui::playground::side_panel::details::LessonDetails;
use state::{InterviewState, use_interview};

/// One question, with navigation between its parts.
#[component]
pub(crate) fn InterviewPanel() -> impl IntoView {
    let (run_state, progress) = (use_run_state(), use_progress());
    run_state.guided.panels.set(vec![Panel::Values]);
    // An interview run shows only its headline, so hide all metrics.
    run_state.guided.readings.set(Some(Vec::new()));
    let interview = InterviewState::new(run_state, progress);
    provide_context(interview);
    let question = interview.question();
    let part = Memo::new(move |_| interview.attempt.read().part);
    let ways = interview.parts().into_iter().map(|to| {
        view! {
            <button type="button" aria-current=move || (part.get() == to).then_some("step") on:click=move |_| interview.go_to_part(to)>{to.title()}</button>
        }
    });
    view! {
        <section class="lesson interview" aria-labelledby="step-title">
            <div class="above-keys">
                <header class="so-far">
                    // Without a run, the page has no headline above a stage.
                    <h1 class="unseen" hidden=move || interview.shown_run.read().is_some()>"Interview"</h1>
                    <h2 id="step-title" tabindex="-1" node_ref=interview.heading>{question.title.clone()}</h2>
                    {(!question.is_exercise).then(|| view! { <nav class="parts-of-talk" aria-label="Parts of the question">{ways.collect_view()}</nav> })}
                </header>
                <div class="lesson-column talk" class:no-stage=move || interview.shown_run.read().is_none() tabindex="0" role="group" aria-label=move || part.get().title()>
                    {move || part_view(interview, part.get())}
                    {question.is_exercise.then(|| view! { <p class="not-saved" role="status">{warning}</p> })}
                    <pacelc::ResultingClass />
                    <LessonDetails />
                </div>
                <outcome::Outcomes />
                {(!question.is_exercise).then(|| view! {
                    <div class="own-words">
                        <div class="beside-clock">
                            <label for="own-words"><strong>"Your answer"</strong></label>
                            <countdown::CountdownTimer />
                        </div>
                        {text_field("own-words", progress.answer, "Type or dictate it as you would say it, part by part. It stays in this browser.")}
                        {not_saved(vec![progress.answer])}
                    </div>
                })}
            </div>
            <back_and_next::BackAndNext />
        </section>
    }
}

/// The panel's content for one part of the interview.
fn part_view(interview: InterviewState, part: InterviewPhase) -> AnyView {
    let question = interview.question();
    match part {
        InterviewPhase::Ask => {
            view! { <div class="prompt">{blocks(&question.prompt)}</div> <Requirements later=Vec::new() /> }.into_any()
        }
        InterviewPhase::Design | InterviewPhase::FollowUps => view! { <design::Design /> }.into_any(),
        InterviewPhase::Grade => view! { <rubric::Rubric /> }.into_any(),
        InterviewPhase::Model => rubric::model_answer(&question, |at| {
            let id = question.answer[at].run?;
            Some(Callback::new(move |()| interview.play(id)))
        }),
        InterviewPhase::Keep => take_away(interview),
    }
}

/// The printable summary of the candidate's attempt, with the result of each design that they ran.
fn take_away(interview: InterviewState) -> AnyView {
    let (question, attempt) = (interview.question(), interview.attempt.get_untracked());
    let runs = attempt.seen.iter().map(|&id| {
        let (task, played) = (&question.tasks[id.task], interview.run_results(id));
        let (headline, say) = task.outcome_text(id.run, &played.counts).unwrap_or_default();
        view! {
            <li>
                <strong>{task.name.clone()}</strong> " · " {outcome::design_label(&question, id)}
                <p><b>{headline}</b> " " {line(&say)}</p> {outcome::count_list(task, &played.counts)}
            </li>
        }
    });
    let work =
        (!attempt.seen.is_empty()).then(|| view! { <h3>"My designs, as they ran"</h3> <ul>{runs.collect_view()}</ul> });
    let again = move || {
        storage::clear_attempt(&interview.question());
        interview.go_to_part(InterviewPhase::Ask);
    };
    let is_good = attempt.is_good(&question).ok_or("a run of your design, and a grade in the rubric");
    summary::take_away(is_good, work.into_any(), again)
}
