//! Questions with choices, as large buttons. A prediction is judged later, after the run; an observation is judged at once.

use leptos::prelude::*;
use netsplit_guide::lessons::answers::AnswerMark;
use netsplit_guide::lessons::results::revealing_step;
use netsplit_session::lesson::text::{TextSpan, plain_text};
use netsplit_session::lesson::{AnswerChoice, MultipleChoice};

use super::prose::line;
use super::remote_control::LearnerActivity;
use super::state::{LessonPlayer, StepPhase, use_lesson_player};
use crate::ui::kit::icon::Icon;
use crate::ui::pages::embed::{Scene, use_scene};

/// The inside of an answer's row: its mark, its text, and "Your pick" or "Correct".
pub(super) fn answer_content(text: &[TextSpan], mark: AnswerMark) -> AnyView {
    let (icon, label) = mark.icon_and_label();
    view! { <i class="mark">{icon.map(|name| view! { <Icon name /> })}</i> <span>{line(text)}</span> " " <small>{label}</small> }
        .into_any()
}

/// The letter of the choice with this index.
pub(super) fn letter(choice: usize) -> char {
    char::from(b'A' + choice as u8)
}

/// On a slide or the wall, hands go up for a letter.
pub(super) fn letter_on_slide(choice: usize) -> Option<impl IntoView> {
    use_scene().is_some_and(Scene::is_slide).then(|| view! { <b class="letter">{letter(choice)}</b> })
}

/// A question and a button for each answer. `state` says of an answer whether it was picked and, once that may be
/// shown, whether it is correct.
fn question_view(
    question: &MultipleChoice,
    state: Callback<usize, (bool, Option<bool>)>,
    pick: Callback<usize>,
) -> AnyView {
    let button = |at: usize| {
        let (text, state) = (question.choices[at].text.clone(), Memo::new(move |_| state.run(at)));
        let mark = move || AnswerMark::new(state.get().0, state.get().1);
        view! {
            <button type="button" class=move || mark().class() aria-pressed=move || state.get().0.to_string() on:click=move |_| pick.run(at)>
                {letter_on_slide(at)}
                {move || answer_content(&text, mark())}
            </button>
        }
    };
    view! {
        <h3 id="question">{line(&question.text)}</h3>
        <div class="answers" role="group" aria-labelledby="question">{use_lesson_player().choice_order(question).into_iter().map(button).collect_view()}</div>
    }
    .into_any()
}

/// The index of the answer that is correct in the lesson's own run.
pub(super) fn correct_choice(question: &MultipleChoice) -> Option<usize> {
    question.choices.iter().position(|choice| choice.is_right)
}

/// A multiple-choice question that asks the learner to predict what the simulation will show. It is judged later.
#[component]
pub(super) fn PredictionQuestion(question: MultipleChoice) -> impl IntoView {
    let player = use_lesson_player();
    let step = player.current_step.get_untracked();
    let answer = Memo::new(move |_| player.answer(step));
    let revealed = correct_choice(&question).filter(|_| player.shows_answers());
    let state = Callback::new(move |at| (answer.get() == Some(Some(at)), revealed.map(|right| right == at)));
    view! {
        <section class="question is-prediction" aria-labelledby="question">
            {question_view(&question, state, Callback::new(move |at| player.predict(step, Some(at))))}
            {move || match answer.get() {
                _ if player.has_recorded(step, |work| !work.answers.is_empty()) => {
                    view! { <p class="quiet">"Your first answer is recorded, and is the one that counts."</p> }.into_any()
                }
                Some(Some(_)) if player.is_homework() => view! { <p class="quiet">"You can change it until you go on or hand in."</p> }.into_any(),
                Some(None) if player.is_homework() => view! { <p class="quiet">"Skipping earns no point. You can still answer."</p> }.into_any(),
                answer => prediction_note(answer, Callback::new(move |()| player.predict(step, None))),
            }}
        </section>
    }
}

/// What stands under a prediction's answers. `answer` is `Some(None)` if the question was skipped.
fn prediction_note(answer: Option<Option<usize>>, skip: Callback<()>) -> AnyView {
    match answer {
        None => {
            view! { <button type="button" class="link" on:click=move |_| skip.run(())>"Skip the question"</button> }
                .into_any()
        }
        Some(Some(_)) => view! { <p class="quiet">"You can still change your answer."</p> }.into_any(),
        Some(None) => view! { <p class="quiet">"Skipped. You can still answer."</p> }.into_any(),
    }
}

/// A multiple-choice question about what the simulation just showed, with immediate feedback on each choice.
#[component]
pub(super) fn ObservationQuestion(question: MultipleChoice) -> impl IntoView {
    let player = use_lesson_player();
    let step = player.current_step.get_untracked();
    let right = correct_choice(&question);
    let shows_answers = player.shows_answers();
    let is_wall = use_scene().is_some_and(Scene::is_slide);
    let state = Callback::new(move |at| {
        let was_tried = player.tried_choices.read().contains(&(step, at));
        let is_revealed = was_tried || shows_answers || is_wall && player.deciding_moment.read().is_some();
        (was_tried, is_revealed.then_some(right == Some(at)))
    });
    let asked = question_view(&question, state, Callback::new(move |at| player.observe(step, at, right == Some(at))));
    let feedback = move || {
        let (_, latest) = *player.tried_choices.read().iter().rfind(|(of, _)| *of == step)?;
        let choice = question.choices.get(latest)?;
        let again = (!choice.is_right && !shows_answers && !is_wall).then_some(" Try another answer.");
        Some(
            view! { <p class="why"><strong>{verdict_word(choice.is_right)}</strong> " " {line(&choice.why)} {again}</p> },
        )
    };
    let has_feedback = Memo::new(move |_| player.tried_choices.read().iter().any(|(of, _)| *of == step));
    view! {
        <section class="question" aria-labelledby="question">
            {asked}
            {move || {
                let verdict = feedback();
                let moment = player.deciding_moment.get().filter(|_| !has_feedback.get());
                (verdict.is_some() || moment.is_some()).then(|| view! {
                    <div class="feedback news" role="status">{verdict} {moment.map(|words| deciding_moment(player, &words))}</div>
                })
            }}
            {move || player.deciding_moment.get().is_none().then(|| view! {
                <button type="button" class="link" on:click=move |_| player.skip_observation(step)>"Skip, and show what happened"</button>
            })}
        </section>
    }
}

/// How feedback begins.
pub(super) fn verdict_word(is_right: bool) -> &'static str {
    if is_right { "Correct." } else { "Not quite." }
}

/// Describes the event that decided the run's outcome, which the stage then highlights.
fn deciding_moment(player: LessonPlayer, words: &str) -> AnyView {
    view! { <p class="lit"><strong>"The deciding moment. "</strong> {player.run_state.with_key_names(words)}</p> }
        .into_any()
}

/// The feedback of a step that looks at a run without a question.
#[component]
pub(super) fn DecidingMoment() -> impl IntoView {
    let player = use_lesson_player();
    let moment = move || Some(deciding_moment(player, &player.deciding_moment.get()?));
    move || moment().map(|moment| view! { <div class="feedback news" role="status">{moment}</div> })
}

impl LessonPlayer {
    /// Whether the right answers are marked from the start, as an embed can ask. Homework never does.
    fn shows_answers(self) -> bool {
        !self.is_homework() && use_scene().is_some_and(Scene::shows_answers)
    }

    /// Stores a prediction, or that it was skipped.
    pub(super) fn predict(self, step: usize, answer: Option<usize>) {
        // Homework has its own record of first answers.
        let is_revealed = untrack(|| self.is_done(revealing_step(&self.lesson(), step))) && !self.is_homework();
        self.update_progress(|done| {
            done.answer(&self.step_id(step), answer, is_revealed);
            done.completed_steps.insert(self.step_id(step));
        });
        self.last_activity.set(Some(LearnerActivity::Predicted {
            question: self.step_id(step),
            choice: answer.map_or(-1, |choice| choice as i32),
        }));
        self.phase.set(StepPhase::Done);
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
        self.run_state.announcement.set(verdict_word(is_right).to_owned());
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
