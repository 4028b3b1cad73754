//! Questions with choices, as large buttons. A prediction is judged later, after the run; an observation is judged at once.

use leptos::prelude::*;
use netsplit_session::lesson::text::{TextSpan, plain_text};
use netsplit_session::lesson::{AnswerChoice, MultipleChoice, StepKind};

use super::prose::line;
use super::remote_control::LearnerActivity;
use super::state::{LessonPlayer, StepPhase, use_lesson_player};
use crate::ui::embed::{Scene, use_scene};

/// A multiple-choice question that asks the learner to predict what the simulation will show. It is judged later.
#[component]
pub(super) fn PredictionQuestion(question: MultipleChoice) -> impl IntoView {
    let player = use_lesson_player();
    let step = player.current_step.get_untracked();
    let answer = Memo::new(move |_| player.answer(step));
    let shows_answers = use_scene().is_some_and(Scene::shows_answers);
    let heading = line(&question.text).into_any();
    let choices = question.choices.iter().enumerate().map(|(at, choice)| {
        let (text, is_right) = (line(&choice.text).into_any(), shows_answers && choice.is_right);
        let is_chosen = move || answer.get() == Some(Some(at));
        view! {
            <button
                type="button"
                class="choice"
                class:right=is_right
                aria-pressed=move || if is_chosen() { "true" } else { "false" }
                on:click=move |_| player.predict(step, Some(at))
            >
                <span>{text}</span>
            </button>
        }
    });
    let choices = choices.collect_view();
    view! {
        <section class="question" aria-labelledby="question">
            <p id="question"><strong>{heading}</strong></p>
            <div class="choices" role="group" aria-labelledby="question">{choices}</div>
            {move || match answer.get() {
                None => view! {
                    <button type="button" class="link" on:click=move |_| player.predict(step, None)>"Skip the question"</button>
                }
                .into_any(),
                Some(Some(_)) => view! { <p class="quiet">"Noted. You can still change your answer."</p> }.into_any(),
                Some(None) => view! { <p class="quiet">"Skipped. You can still answer."</p> }.into_any(),
            }}
        </section>
    }
}

/// A multiple-choice question about what the simulation just showed, with immediate feedback on each choice.
#[component]
pub(super) fn ObservationQuestion(question: MultipleChoice) -> impl IntoView {
    let player = use_lesson_player();
    let step = player.current_step.get_untracked();
    let heading = line(&question.text).into_any();
    let right = question.choices.iter().position(|choice| choice.is_right);
    let shows_answers = use_scene().is_some_and(Scene::shows_answers);
    let is_wall = use_scene().is_some_and(Scene::is_projector);
    let choices = question.choices.into_iter().enumerate().map(|(at, choice)| {
        let was_tried = Memo::new(move |_| player.tried_choices.read().contains(&(step, at)));
        let is_found = move || was_tried.get() && Some(at) == right;
        let text = line(&choice.text).into_any();
        let why = StoredValue::new(choice);
        view! {
            <button
                type="button"
                class="choice"
                class:right=move || (shows_answers || is_wall && player.deciding_moment.get().is_some()) && Some(at) == right
                class:was-wrong=move || was_tried.get() && !is_found()
                aria-pressed=move || if was_tried.get() { "true" } else { "false" }
                on:click=move |_| player.observe(step, at, Some(at) == right)
            >
                <span>{text}</span>
            </button>
            {move || was_tried.get().then(|| why.with_value(choice_feedback))}
        }
    });
    let choices = choices.collect_view();
    view! {
        <section class="question" aria-labelledby="question">
            <p id="question"><strong>{heading}</strong></p>
            <div class="choices" role="group" aria-labelledby="question">{choices}</div>
            {move || player.deciding_moment.get().is_none().then(|| view! {
                <button type="button" class="link" on:click=move |_| player.skip_observation(step)>"Show me the moment"</button>
            })}
        </section>
        <DecidingMoment />
    }
}

/// The feedback under a chosen answer: "Right." or "No.", and why.
fn choice_feedback(choice: &AnswerChoice) -> impl IntoView + use<> {
    let is_right = choice.is_right;
    let why = line(&without_yes(&choice.why)).into_any();
    view! {
        <p class="why news" role="status">
            <strong class:promised=is_right>{if is_right { "Right. " } else { "No. " }}</strong>
            {why}
        </p>
    }
}

/// A card that describes the event that decided the run's outcome, once that event is highlighted.
#[component]
pub(super) fn DecidingMoment() -> impl IntoView {
    let player = use_lesson_player();
    move || {
        player.deciding_moment.get().map(|words| {
            view! {
                <div class="card lit news" role="status">
                    <p><strong>"The deciding moment"</strong></p>
                    <p>{player.run_state.with_key_names(&words)}</p>
                    {player.is_observing().then(|| view! {
                        <button type="button" class="link" on:click=move |_| player.show_deciding_moment()>"Show it on the stage"</button>
                    })}
                </div>
            }
        })
    }
}

/// An explanation without the "Yes." with which those of right answers begin: the page says that itself.
pub(super) fn without_yes(why: &[TextSpan]) -> Vec<TextSpan> {
    let mut why = why.to_vec();
    if let Some(TextSpan::Plain(first)) = why.first_mut()
        && let Some(rest) = first.strip_prefix("Yes. ").or_else(|| first.strip_prefix("Yes."))
    {
        *first = rest.to_owned();
    }
    why
}

impl LessonPlayer {
    /// Stores a prediction, or that it was skipped.
    pub(super) fn predict(self, step: usize, answer: Option<usize>) {
        self.update_progress(|done| {
            done.answers.insert(self.step_id(step), answer);
            done.completed_steps.insert(self.step_id(step));
        });
        self.last_activity.set(Some(LearnerActivity::Predicted {
            question: self.step_id(step),
            choice: answer.map_or(-1, |choice| choice as i32),
        }));
        self.phase.set(StepPhase::Done);
        self.run_state.guided.hides_outcomes.set(false);
        self.run_state.announcement.set("Noted. Next shows what happens.".to_owned());
    }

    /// Records the learner's answer to a question about what happened, and shows the event that decided it. Only the
    /// first answer is kept in the saved progress.
    fn observe(self, step: usize, choice: usize, is_right: bool) {
        self.tried_choices.update(|tried| tried.push((step, choice)));
        self.record_work(|work| work.answers.push(Some(choice as u8)));
        let attempt = self.tried_choices.read_untracked().iter().filter(|(at, _)| *at == step).count() as u32;
        self.last_activity.set(Some(LearnerActivity::Answered { question: self.step_id(step), is_right, attempt }));
        if untrack(|| self.answer(step)).is_none() {
            self.update_progress(|done| {
                done.answers.insert(self.step_id(step), Some(choice));
            });
        }
        self.show_deciding_moment();
        self.complete_step();
        self.run_state.announcement.set(if is_right { "Right." } else { "No." }.to_owned());
    }

    /// Whether the current step asks about an earlier run. If a run has just ended instead, its deciding event is on
    /// screen already.
    fn is_observing(self) -> bool {
        self.with_step(self.current_step.get_untracked(), |step| matches!(step.kind, StepKind::Observe { .. }))
    }

    /// Records that the learner skipped the question about what happened, and shows the event that decided it.
    pub(super) fn skip_observation(self, step: usize) {
        self.record_work(|work| work.answers.push(None));
        self.update_progress(|done| {
            done.answers.insert(self.step_id(step), None);
        });
        self.show_deciding_moment();
        self.complete_step();
    }
}

/// The text of a multiple-choice answer, without formatting.
pub(super) fn choice_text(choice: &AnswerChoice) -> String {
    plain_text(&choice.text)
}
