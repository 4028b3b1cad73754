//! Questions with choices, as large buttons. A prediction is judged later, after the run; an observation is judged at once.

use leptos::prelude::*;
use netsplit_session::lesson::text::{Span, plain};
use netsplit_session::lesson::{Choice, Question, StepKind};

use super::driven::Heard;
use super::prose::line;
use super::state::{Course, Phase, use_course};
use crate::ui::embed::{Scene, use_scene};

/// A question that is answered before anything is seen.
#[component]
pub(super) fn Prediction(question: Question) -> impl IntoView {
    let course = use_course();
    let step = course.here.get_untracked();
    let answer = Memo::new(move |_| course.answer(step));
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
                on:click=move |_| course.predict(step, Some(at))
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
                    <button type="button" class="link" on:click=move |_| course.predict(step, None)>"Skip the question"</button>
                }
                .into_any(),
                Some(Some(_)) => view! { <p class="quiet">"Noted. You can still change your answer."</p> }.into_any(),
                Some(None) => view! { <p class="quiet">"Skipped. You can still answer."</p> }.into_any(),
            }}
        </section>
    }
}

/// A question about what was seen.
#[component]
pub(super) fn Observation(question: Question) -> impl IntoView {
    let course = use_course();
    let step = course.here.get_untracked();
    let heading = line(&question.text).into_any();
    let right = question.choices.iter().position(|choice| choice.is_right);
    let shows_answers = use_scene().is_some_and(Scene::shows_answers);
    let is_wall = use_scene().is_some_and(Scene::is_wall);
    let choices = question.choices.into_iter().enumerate().map(|(at, choice)| {
        let was_tried = Memo::new(move |_| course.tried.read().contains(&(step, at)));
        let is_found = move || was_tried.get() && Some(at) == right;
        let text = line(&choice.text).into_any();
        let why = StoredValue::new(choice);
        view! {
            <button
                type="button"
                class="choice"
                class:right=move || (shows_answers || is_wall && course.lit.get().is_some()) && Some(at) == right
                class:was-wrong=move || was_tried.get() && !is_found()
                aria-pressed=move || if was_tried.get() { "true" } else { "false" }
                on:click=move |_| course.observe(step, at, Some(at) == right)
            >
                <span>{text}</span>
            </button>
            {move || was_tried.get().then(|| why.with_value(said_at_once))}
        }
    });
    let choices = choices.collect_view();
    view! {
        <section class="question" aria-labelledby="question">
            <p id="question"><strong>{heading}</strong></p>
            <div class="choices" role="group" aria-labelledby="question">{choices}</div>
            {move || course.lit.get().is_none().then(|| view! {
                <button type="button" class="link" on:click=move |_| course.observe_nothing(step)>"Show me the moment"</button>
            })}
        </section>
        <Lit />
    }
}

fn said_at_once(choice: &Choice) -> impl IntoView + use<> {
    let is_right = choice.is_right;
    let why = line(&without_yes(&choice.why)).into_any();
    view! {
        <p class="why news" role="status">
            <strong class:promised=is_right>{if is_right { "Right. " } else { "No. " }}</strong>
            {why}
        </p>
    }
}

/// The deciding moment, once it is highlighted.
#[component]
pub(super) fn Lit() -> impl IntoView {
    let course = use_course();
    move || {
        course.lit.get().map(|words| {
            view! {
                <div class="card lit news" role="status">
                    <p><strong>"The deciding moment"</strong></p>
                    <p>{course.lab.in_their_words(&words)}</p>
                    {course.is_observing().then(|| view! {
                        <button type="button" class="link" on:click=move |_| course.light()>"Show it on the stage"</button>
                    })}
                </div>
            }
        })
    }
}

/// An explanation without the "Yes." with which those of right answers begin: the page says that itself.
pub(super) fn without_yes(why: &[Span]) -> Vec<Span> {
    let mut why = why.to_vec();
    if let Some(Span::Plain(first)) = why.first_mut()
        && let Some(rest) = first.strip_prefix("Yes. ").or_else(|| first.strip_prefix("Yes."))
    {
        *first = rest.to_owned();
    }
    why
}

impl Course {
    /// Stores a prediction, or that it was skipped.
    pub(super) fn predict(self, step: usize, answer: Option<usize>) {
        self.note(|done| {
            done.answers.insert(self.id(step), answer);
            done.steps.insert(self.id(step));
        });
        self.heard
            .set(Some(Heard::Predicted { question: self.id(step), choice: answer.map_or(-1, |choice| choice as i32) }));
        self.phase.set(Phase::Done);
        self.lab.guided.hides_outcomes.set(false);
        self.lab.spoken.set("Noted. Next shows what happens.".to_owned());
    }

    /// Stores the first observation, and shows the deciding moment.
    fn observe(self, step: usize, choice: usize, is_right: bool) {
        self.tried.update(|tried| tried.push((step, choice)));
        self.note_work(|work| work.answers.push(Some(choice as u8)));
        let attempt = self.tried.read_untracked().iter().filter(|(at, _)| *at == step).count() as u32;
        self.heard.set(Some(Heard::Answered { question: self.id(step), is_right, attempt }));
        if untrack(|| self.answer(step)).is_none() {
            self.note(|done| {
                done.answers.insert(self.id(step), Some(choice));
            });
        }
        self.light();
        self.finish();
        self.lab.spoken.set(if is_right { "Right." } else { "No." }.to_owned());
    }

    /// Whether the step looks back at an earlier run. Where a run has just ended, the moment is on the stage already.
    fn is_observing(self) -> bool {
        self.with_step(self.here.get_untracked(), |step| matches!(step.kind, StepKind::Observe { .. }))
    }

    pub(super) fn observe_nothing(self, step: usize) {
        self.note_work(|work| work.answers.push(None));
        self.note(|done| {
            done.answers.insert(self.id(step), None);
        });
        self.light();
        self.finish();
    }
}

pub(super) fn words(choice: &Choice) -> String {
    plain(&choice.text)
}
