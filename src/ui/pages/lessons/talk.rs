//! A walkthrough on a slide: its progress, and under the stage either a question or the caption of the stop.

use leptos::prelude::*;
use netsplit_session::lesson::text::{Block, plain_text};
use netsplit_session::lesson::{Lesson, MultipleChoice, StepKind};

use super::questions::{choice_text, correct_choice};
use super::state::{LessonPlayer, StepPhase};
use crate::ui::kit::icon::Icon;

/// A headline or question with more characters than these is set smaller, so that it stays on one line.
const LONG_HEADLINES: [usize; 2] = [40, 52];

impl LessonPlayer {
    /// Whether the lesson is a walkthrough, which a slide shows without its panel.
    pub(crate) fn is_walkthrough(self) -> bool {
        self.lesson.with_value(|lesson| lesson.is_walkthrough())
    }

    /// One bar for each stop, and the text under the stage. Without `tells_answers`, a caption stands alone.
    pub(crate) fn talk_view(self, tells_answers: bool) -> AnyView {
        let lesson = self.lesson();
        let stops: Vec<usize> = (0..lesson.steps.len()).filter(|at| lesson.steps[*at].stop().is_some()).collect();
        let bar = |(place, step): (usize, &usize)| {
            // A question belongs to the stop after it.
            let own = place.checked_sub(1).map_or(0, |before| stops[before] + 1)..=*step;
            let step = *step;
            view! { <i class:done={move || self.current_step.get() > step} class:on=move || own.contains(&self.current_step.get())></i> }
        };
        let bars = stops.iter().enumerate().map(bar).collect_view();
        let shown = Memo::new(move |_| (self.current_step.get(), self.phase.get()));
        let text = move || match (&lesson.steps[shown.read().0].kind, shown.get()) {
            (_, (_, StepPhase::Failed(reason))) => headline(format!("This step can’t be shown: {reason}.")),
            (StepKind::Predict(question), _) => question_view(question),
            (_, (here, StepPhase::Done)) => caption_view(&lesson, here, tells_answers),
            _ => ().into_any(),
        };
        view! {
            <div class="talk-progress" aria-hidden="true">{bars}</div>
            <div class="talk-text" role="status">{text}</div>
        }
        .into_any()
    }
}

fn headline(text: String) -> AnyView {
    let [is_long, is_longer] = LONG_HEADLINES.map(|limit| text.chars().count() > limit);
    view! { <h1 dir="auto" class:long=is_long class:longer=is_longer>{text}</h1> }.into_any()
}

fn letter(choice: usize) -> char {
    char::from(b'A' + choice as u8)
}

fn question_view(question: &MultipleChoice) -> AnyView {
    let choices = question.choices.iter().enumerate();
    let choices = choices.map(|(at, choice)| view! { <span><b>{letter(at)}</b> " " {choice_text(choice)}</span> });
    view! { {headline(plain_text(&question.text))} <p class="choices">{choices.collect_view()}</p> }.into_any()
}

/// A step's headline and text, after the answer to the question that the step has decided.
fn caption_view(lesson: &Lesson, here: usize, tells_answers: bool) -> AnyView {
    let step = &lesson.steps[here];
    let question = here.checked_sub(1).and_then(|before| lesson.steps[before].kind.question());
    let answer = question.filter(|_| tells_answers).and_then(|question| {
        let right = correct_choice(question)?;
        let text = format!("{}: {}", letter(right), choice_text(&question.choices[right]));
        Some(view! { <b class="answer-told"><Icon name="check" /> {text}</b> " " })
    });
    let text: Vec<String> = step.say.iter().flat_map(Block::lines).map(plain_text).collect();
    view! { {headline(step.title.clone())} <p>{answer} <bdi>{text.join(" ")}</bdi></p> }.into_any()
}
