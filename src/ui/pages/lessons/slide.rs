//! What a lesson shows after one press of a remote, as plain text. A walkthrough's slide displays it, and exports write it down.

use leptos::prelude::*;
use netsplit_session::lesson::text::{Block, before_and_after, plain_text};
use netsplit_session::lesson::{LessonStep, MultipleChoice, StepKind};
use netsplit_view::text::describe::capitalize;
use wasm_bindgen::JsValue;

use super::predictions::decided_question;
use super::questions::{choice_text, correct_choice, letter};
use super::state::{LessonPlayer, StepPhase};
use crate::ui::kit::js_values::{js_array, js_object};

/// A question with its choices, or the text of a step.
#[derive(Clone, Default, PartialEq)]
pub(super) struct Slide {
    pub(super) headline: String,
    pub(super) text: String,
    pub(super) choices: Vec<(char, String)>,
    /// The right choice of the question that has just been decided.
    pub(super) answer: Option<String>,
    /// What the speaker may add.
    notes: Vec<String>,
}

fn prose(blocks: &[Block]) -> String {
    blocks.iter().flat_map(Block::lines).map(plain_text).collect::<Vec<_>>().join(" ")
}

fn right_answer(question: &MultipleChoice) -> Option<String> {
    correct_choice(question).map(|right| format!("{}: {}", letter(right), choice_text(&question.choices[right])))
}

pub(super) fn asking(question: &MultipleChoice, context: String) -> Slide {
    let choices = question.choices.iter().enumerate().map(|(at, it)| (letter(at), choice_text(it))).collect();
    let notes = vec![right_answer(question).map_or(String::new(), |it| format!("The answer is {it}"))];
    Slide { headline: plain_text(&question.text), text: context, choices, notes, ..Slide::default() }
}

impl LessonPlayer {
    /// What the current step shows in its current phase. Tracked.
    pub(super) fn slide(self) -> Slide {
        let (lesson, here, is_done) = (self.lesson(), self.current_step.get(), self.phase.get() == StepPhase::Done);
        let step = &lesson.steps[here];
        let before = prose(before_and_after(&step.say).0);
        let titled = |text: String| Slide { headline: step.title.clone(), text, ..Slide::default() };
        match &step.kind {
            StepKind::Predict(question) => asking(question, before),
            StepKind::Observe { question: Some(question), .. } if !is_done => asking(question, before),
            StepKind::Observe { question: Some(question), .. } => {
                let why = correct_choice(question).map(|right| plain_text(&question.choices[right].why));
                Slide { answer: right_answer(question), ..titled(why.unwrap_or_default()) }
            }
            StepKind::Explain { question, model } => {
                Slide { headline: plain_text(question), text: before, notes: vec![prose(model)], ..Slide::default() }
            }
            _ if let Some(outcome) = self.outcome(step).filter(|_| is_done) => {
                let is_questions_run = self.shown_option.get().is_none_or(|option| option == 0);
                let answer = decided_question(&lesson, here).filter(|_| is_questions_run).and_then(right_answer);
                match outcome.is_empty() {
                    true => Slide { answer, ..titled(before) },
                    false => Slide { answer, notes: vec![before], ..titled(outcome) },
                }
            }
            _ => titled(before),
        }
    }

    /// What is said once a step's run is over. `None` if it has none.
    fn outcome(self, step: &LessonStep) -> Option<String> {
        let told =
            |variant: &netsplit_session::lesson::Variant| format!("{}: {}", variant.label, plain_text(&variant.say));
        match &step.kind {
            StepKind::Vary { options, .. } => options.get(self.shown_option.get()?).map(told),
            StepKind::Twin { first, second, .. } => Some(format!("{} {}", told(first), told(second))),
            StepKind::Run { .. } | StepKind::Goal { .. } => Some(capitalize(&prose(before_and_after(&step.say).1))),
            _ => None,
        }
    }

    /// The slide for a recording that goes no further than step `last`: a `Slide` of `assets/export/types.d.ts`, or `null` while
    /// its run is being prepared.
    pub(crate) fn recorded_slide(self, last: usize) -> JsValue {
        let (lesson, here, phase) = (self.lesson(), self.current_step.get(), self.phase.get());
        if phase == StepPhase::Computing || self.under_load.is_some_and(|stage| stage.is_busy()) {
            return JsValue::NULL;
        }
        let (step, Slide { headline, text, choices, answer, mut notes }) = (&lesson.steps[here], self.slide());
        notes.extend(step.notes.as_deref().map(prose));
        notes.retain(|note| !note.is_empty());
        // A recording leaves out the free exploration at the end.
        let explores = lesson.steps.last().is_some_and(|step| step.kind == StepKind::Explore);
        let last = last.min(lesson.steps.len().saturating_sub(1 + usize::from(explores)));
        let is_playing = self.run_state.status.get().is_playing || phase == StepPhase::Running;
        js_object(&[
            ("headline", headline.into()),
            ("text", text.into()),
            ("choices", js_array(choices.iter().map(|(letter, text)| format!("{letter}: {text}")))),
            ("answer", answer.unwrap_or_default().into()),
            ("notes", js_array(notes)),
            (
                "description",
                if phase == StepPhase::Done || step.kind.question().is_some() { &step.alt } else { &step.title }.into(),
            ),
            ("isPlaying", is_playing.into()),
            ("isLast", (!is_playing && self.remote_action(last).is_none()).into()),
            ("step", here.into()),
            ("stepCount", (last + 1).into()),
            ("problem", if let StepPhase::Failed(reason) = phase { reason.into() } else { JsValue::UNDEFINED }),
        ])
    }
}
