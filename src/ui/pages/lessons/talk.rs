//! A walkthrough on a slide: its progress, and under the stage either a question or the caption of the stop.

use leptos::prelude::*;

use super::slide::{Slide, asking};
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
        let text = move || match shown.get() {
            (_, StepPhase::Failed(reason)) => headline(format!("This step can’t be shown: {reason}.")),
            (here, phase) if phase == StepPhase::Done || lesson.steps[here].kind.question().is_some() => {
                untrack(|| self.slide()).view(tells_answers)
            }
            // A question stays up while the run answers it.
            (here, _) => {
                let asked = here.checked_sub(1).and_then(|before| lesson.steps[before].kind.question());
                asked.map(|question| asking(question, String::new()).view(false)).into_any()
            }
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

impl Slide {
    fn view(self, tells_answers: bool) -> AnyView {
        if !self.choices.is_empty() {
            let choices =
                self.choices.into_iter().map(|(letter, text)| view! { <span><b>{letter}</b> " " {text}</span> });
            return view! { {headline(self.headline)} <p class="choices">{choices.collect_view()}</p> }.into_any();
        }
        let answer = self.answer.filter(|_| tells_answers);
        let answer = answer.map(|text| view! { <b class="answer-told"><Icon name="check" /> {text}</b> " " });
        view! { {headline(self.headline)} <p>{answer} <bdi>{self.text}</bdi></p> }.into_any()
    }
}
