//! The learner's prediction beside what happened. It stays visible after the run that decides it.

use leptos::prelude::*;
use netsplit_guide::lessons::answers::AnswerMark;
use netsplit_guide::lessons::prediction::{card_predictions, is_about_requests};
use netsplit_session::lesson::{DecidingRecord, Lesson, MultipleChoice, StageHighlight, StepKind};
use netsplit_session::session::walk;
use netsplit_sim::base::{ClientId, Endpoint};
use netsplit_view::facts::SeenBy;
use netsplit_view::playback::decisive_moment::{MomentSubject, describe_moment};
use netsplit_view::stage::client_cards::{CardPrediction, only_request};

use super::prose::line;
use super::questions::{answer_content, choice_feedback, choice_text, correct_choice, feedback, letter_on_slide};
use super::state::{LessonPlayer, StepPhase, use_lesson_player};
use crate::ui::playground::run_state::Selected;

/// The lesson step that asks the learner for a prediction, and the later step whose run decides it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct PredictionSteps {
    /// The step that asks the question.
    step: usize,
    /// The step whose run settles it.
    decided_by: usize,
}

/// The earlier prediction that step `here` should still show, if any.
fn relevant_prediction(lesson: &Lesson, here: usize) -> Option<PredictionSteps> {
    let is_question = |step: &usize| matches!(lesson.steps[*step].kind, StepKind::Predict(_));
    let step = (0..here).rev().find(is_question)?;
    let decides = |at: &usize| lesson.steps[*at].kind.word().settles_prediction();
    let decided_by = (step + 1..lesson.steps.len()).find(decides)?;
    // Show a question until it is decided, and where the learner then looks closer at that run.
    let looks_closer = here == decided_by + 1 && matches!(lesson.steps[here].kind, StepKind::Observe { .. });
    (here <= decided_by || looks_closer).then_some(PredictionSteps { step, decided_by })
}

/// The step whose run decides the prediction that a step asks for, if it asks for one.
pub(super) fn deciding_step(lesson: &Lesson, step: usize) -> Option<usize> {
    relevant_prediction(lesson, step + 1).filter(|asked| asked.step == step).map(|asked| asked.decided_by)
}

/// The prediction that a step's run decides, if any.
pub(super) fn decided_question(lesson: &Lesson, here: usize) -> Option<&MultipleChoice> {
    let asked = relevant_prediction(lesson, here).filter(|asked| asked.decided_by == here)?;
    lesson.steps[asked.step].kind.question()
}

impl LessonPlayer {
    /// Whether the run that decides a question was watched to its end.
    fn is_decided(self, asked: PredictionSteps) -> bool {
        if self.current_step.get() != asked.decided_by {
            return self.current_step.get() > asked.decided_by;
        }
        let watched = |side: usize| self.watched.read().contains_key(&(asked.decided_by, side));
        match self.with_step(asked.decided_by, |step| step.kind.word()) {
            netsplit_session::lesson::StepKeyword::Vary => watched(0),
            netsplit_session::lesson::StepKeyword::Twin => watched(1),
            _ => self.phase.get() == StepPhase::Done,
        }
    }

    /// Whether the learner has made a prediction that a run of this step decides, and has not watched that run.
    pub(super) fn has_unsettled_prediction(self) -> bool {
        let (lesson, here) = (self.lesson(), self.current_step.get());
        let asked = relevant_prediction(&lesson, here).filter(|asked| asked.decided_by == here);
        asked.is_some_and(|asked| self.answer(asked.step).flatten().is_some() && !self.is_decided(asked))
    }

    /// The responses that the learner predicts for clients, while the question is on the screen. Once the run plays, a
    /// card says only what really happens.
    pub(super) fn predicted_responses(self) -> Vec<CardPrediction> {
        let (lesson, here) = (self.lesson(), self.current_step.get());
        let StepKind::Predict(question) = &lesson.steps[here].kind else { return Vec::new() };
        let mut all = card_predictions(question, self.answer(here).flatten());
        if let Some(StepKind::Run { script, .. }) = lesson.steps.get(here + 1).map(|next| &next.kind) {
            for prediction in &mut all {
                prediction.request = only_request(script, prediction.client);
            }
        }
        all
    }

    /// Records which of the prediction's answer choices came true in the run that decides it. If the learner changed
    /// more than was asked, it may differ from the lesson's answer.
    pub(super) fn settle_prediction(self) {
        let (lesson, here) = (self.lesson(), self.current_step.get_untracked());
        let Some(asked) = relevant_prediction(&lesson, here).filter(|asked| asked.decided_by == here) else { return };
        let StepKind::Predict(question) = &lesson.steps[asked.step].kind else { return };
        // The learner can't change the costs that a prediction is about.
        if self.shown_option.get_untracked().is_some_and(|option| option != 0)
            || lesson.steps[asked.step].cost.is_some()
        {
            return;
        }
        let seen = self.runs.with_value(|keep| {
            let end = keep.end.as_ref()?;
            let (run, since) =
                end.sides.last().map_or_else(|| (&end.trunk, end.since()), |side| (&side.session, side.since));
            question.choices.iter().position(|choice| walk::predicate_holds(&choice.shows, run, &since))
        });
        self.actual_answers.update(|all| {
            all.insert(asked.step, seen);
        });
    }

    /// Called when the run that decides a prediction is over. It may have been shown from one party's perspective: now show
    /// everything, and highlight the deciding moment.
    pub(super) fn reveal(self) {
        let (lesson, here) = (self.lesson(), self.current_step.get_untracked());
        let Some(asked) = relevant_prediction(&lesson, here).filter(|asked| asked.decided_by == here) else { return };
        self.run_state.set_perspective(SeenBy::Observer);
        let step = &lesson.steps[asked.step];
        // A walkthrough's author has chosen what to highlight.
        if self.stop().is_none() && matches!(&step.kind, StepKind::Predict(question) if is_about_requests(question)) {
            self.show_outcome(step.view.see_as);
        }
    }

    /// Highlights the operation result that decided a prediction: that of the client `asked_about`, else the last one.
    fn show_outcome(self, asked_about: Option<Endpoint>) {
        let frame = self.run_state.frame.get_untracked();
        let of_question = |client: &ClientId| asked_about.is_none_or(|end| end.client().is_none_or(|it| it == *client));
        let found = self.runs.with_value(|keep| {
            let end = keep.end.as_ref()?;
            let ended = |client| walk::find_deciding_record(DecidingRecord::Ended(client), end.shown(), &end.since());
            let clients = frame.clients.iter().map(|client| client.id).filter(of_question);
            let (record, client) = clients.filter_map(|client| Some((ended(client)?, client))).max()?;
            Some((describe_moment(end.shown().cluster(), record)?, client))
        });
        let Some((moment, client)) = found else { return };
        // A selection takes the place of the step's live measurements.
        if let MomentSubject::Operation(operation) = moment.subject
            && self.with_step(self.current_step.get_untracked(), |step| step.view.readings.is_empty())
        {
            self.run_state.selected.set(Some(Selected::Operation(operation)));
        }
        self.run_state.guided.highlights.set(vec![StageHighlight::End(client.into())]);
        self.deciding_moment.set(Some(format!(
            "At {}: {}.",
            crate::ui::kit::time_labels::format_time(moment.at),
            moment.description
        )));
    }
}

/// Reminds the learner of their prediction and, once the run is over, says whether it was right.
#[component]
pub(super) fn PredictionRecap() -> impl IntoView {
    let player = use_lesson_player();
    let lesson = player.lesson();
    let here = player.current_step.get_untracked();
    let asked = relevant_prediction(&lesson, here)?;
    let StepKind::Predict(question) = lesson.steps[asked.step].kind.clone() else { return None };
    let is_decided = Memo::new(move |_| player.is_decided(asked));
    let question = StoredValue::new(question);
    let is_news = here == asked.decided_by;
    Some(move || {
        let answer = player.answer(asked.step).flatten();
        // After opening a link, the learner has not watched the run: assume the lesson's own.
        let seen = player.actual_answers.read().get(&asked.step).copied();
        let is_decided = is_decided.get();
        // Of several runs, only the first is the question's.
        if is_news && player.shown_option.get().is_some_and(|option| option != 0) {
            return ().into_any();
        }
        question.with_value(|question| {
            let seen = seen.unwrap_or_else(|| correct_choice(question));
            recap_card(question, answer, is_decided.then_some(seen), is_news)
        })
    })
}

/// The question with the learner's predicted `answer` and its verdict. `decided` is set once the run is over, and holds
/// the choice that came true, if any. Unless `is_news`, it is collapsed.
fn recap_card(
    question: &MultipleChoice,
    answer: Option<usize>,
    decided: Option<Option<usize>>,
    is_news: bool,
) -> AnyView {
    if answer.is_none() && decided.is_none() {
        return ().into_any();
    }
    let rows = question.choices.iter().enumerate().map(|(at, choice)| {
        let mark = AnswerMark::new(answer == Some(at), decided.map(|seen| seen == Some(at)));
        view! { <p class=mark.class()>{letter_on_slide(at)} {answer_content(&choice.text, mark)}</p> }
    });
    let content = view! {
        <h3>{line(&question.text)}</h3>
        <div class="answers">{rows.collect_view()}</div>
        {decided.map(|seen| verdict(question, answer, seen))}
    }
    .into_any();
    if is_news {
        view! { <section class="recall" class:news=decided.is_some() aria-label="Your prediction">{content}</section> }
            .into_any()
    } else {
        view! { <details class="recall"><summary>"Your prediction"</summary>{content}</details> }.into_any()
    }
}

/// Explains how the choice that came true (`seen`) compares with the learner's prediction (`answer`).
fn verdict(question: &MultipleChoice, answer: Option<usize>, seen: Option<usize>) -> AnyView {
    let Some(right) = correct_choice(question) else { return ().into_any() };
    let expected = &question.choices[right];
    match answer.and_then(|at| question.choices.get(at)) {
        // The lesson's explanations are about its own run.
        _ if seen != Some(right) => view! {
            <p class="feedback why" role="status">
                <strong>"Your run ended differently."</strong> " In the lesson's run: " {choice_text(expected)}
            </p>
        }
        .into_any(),
        Some(chosen) => choice_feedback(chosen),
        None => feedback("You made no prediction.", expected),
    }
}
