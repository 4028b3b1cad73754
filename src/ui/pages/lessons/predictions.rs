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
use super::questions::{answer_content, choice_text, correct_choice, letter_on_slide, verdict_word};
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
    (here <= decided_by).then_some(PredictionSteps { step, decided_by })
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
        // The second of two runs decides, and a phone may have room for only one.
        if let Ok(Some(runs)) = document().query_selector(".stages.two") {
            runs.set_scroll_top(runs.scroll_height());
        }
        let step = &lesson.steps[asked.step];
        let has_own_highlights = self.stop().is_some() || !lesson.steps[here].shown_by.is_empty();
        if !has_own_highlights && matches!(&step.kind, StepKind::Predict(question) if is_about_requests(question)) {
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
    }
}

/// A prediction whose run has ended.
struct Verdict {
    question: MultipleChoice,
    /// The learner's choice, unless they skipped the question.
    answer: Option<usize>,
    /// The choice that came true, if any.
    seen: Option<usize>,
}

impl LessonPlayer {
    /// The prediction that this step shows. Of several runs, only the first is the question's. Tracked.
    fn shown_prediction(self) -> Option<(PredictionSteps, MultipleChoice)> {
        let lesson = self.lesson();
        let asked = relevant_prediction(&lesson, self.current_step.get_untracked())?;
        let question = lesson.steps[asked.step].kind.question()?.clone();
        self.shown_option.get().is_none_or(|option| option == 0).then_some((asked, question))
    }

    /// The verdict on the prediction that this step's run has decided. Tracked.
    fn verdict(self) -> Option<Verdict> {
        let (asked, question) = self.shown_prediction().filter(|(asked, _)| self.is_decided(*asked))?;
        // After opening a link, the learner has not watched the run: assume the lesson's own.
        let seen = self.actual_answers.read().get(&asked.step).copied().unwrap_or_else(|| correct_choice(&question));
        Some(Verdict { answer: self.answer(asked.step).flatten(), question, seen })
    }

    /// How a step's one box of feedback begins, if its run has decided a prediction. `has_text` says whether the
    /// step's own explanation follows. A slide shows the verdict by itself instead. Tracked.
    pub(super) fn feedback_lead(self, has_text: bool) -> Option<AnyView> {
        self.verdict().filter(|_| !self.is_slide)?.view(has_text)
    }
}

impl Verdict {
    /// The right answer's own explanation would repeat the step's, so it is left out if that follows.
    fn view(&self, has_text: bool) -> Option<AnyView> {
        let right = correct_choice(&self.question)?;
        let expected = &self.question.choices[right];
        let (lead, why) = match self.answer.and_then(|at| self.question.choices.get(at)) {
            // The lesson's explanations are about its own run.
            _ if self.seen != Some(right) => (
                "Your run ended differently.",
                Some(format!("In the lesson's run: {}", choice_text(expected)).into_any()),
            ),
            Some(chosen) if !chosen.is_right => (verdict_word(false), Some(line(&chosen.why).into_any())),
            chosen => {
                let lead = if chosen.is_some() { verdict_word(true) } else { "You made no prediction." };
                (lead, (!has_text).then(|| line(&expected.why).into_any()))
            }
        };
        let is_lead_only = why.is_none();
        Some(view! { <p class="why" class:is-lead=is_lead_only><strong>{lead}</strong> " " {why}</p> }.into_any())
    }
}

/// Reminds the learner of their prediction and, once the run is over, marks the choice that came true.
#[component]
pub(super) fn PredictionRecap() -> impl IntoView {
    let player = use_lesson_player();
    move || {
        let (asked, question) = player.shown_prediction()?;
        let (answer, verdict) = (player.answer(asked.step).flatten(), player.verdict());
        if answer.is_none() && verdict.is_none() {
            return None;
        }
        let row = |at: usize| {
            let mark = AnswerMark::new(answer == Some(at), verdict.as_ref().map(|it| it.seen == Some(at)));
            view! { <p class=mark.class()>{letter_on_slide(at)} {answer_content(&question.choices[at].text, mark)}</p> }
        };
        let rows = player.choice_order(&question).into_iter().map(row).collect_view();
        let own_box = verdict.as_ref().filter(|_| player.is_slide).and_then(|it| it.view(false));
        Some(view! {
            <section class="recall" class:news=verdict.is_some() aria-label="Your prediction">
                <h3>{line(&question.text)}</h3>
                <div class="answers">{rows}</div>
                {own_box.map(|verdict| view! { <div class="feedback why news" role="status">{verdict}</div> })}
            </section>
        })
    }
}
