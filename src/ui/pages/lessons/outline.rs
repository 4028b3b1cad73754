//! Where the learner is in the lesson: its name, the progress bar, and the list of steps that the step counter opens.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_guide::lessons::outline::{name_in_homework, name_in_list};
use netsplit_session::lesson::Lesson;

use super::saved_progress::LessonProgress;
use crate::ui::kit::icon::Icon;

/// A learner's place in a lesson of either kind.
#[derive(Clone, Copy)]
pub(super) struct Outline {
    pub(super) lesson: StoredValue<Arc<Lesson>>,
    /// In the summary, this is one past the last step.
    pub(super) current_step: RwSignal<usize>,
    pub(super) progress: RwSignal<LessonProgress>,
    /// In homework, the first step whose question is still open. The steps after it are disabled.
    pub(super) open_question: Signal<Option<usize>>,
    pub(super) go_to: Callback<usize>,
}

impl Outline {
    /// Whether the learner has completed the step at this index.
    fn is_done(self, step: usize) -> bool {
        self.progress.read().completed_steps.contains(&self.lesson.read_value().steps[step].id)
    }

    /// The top of the panel, with `extra` beside the step counter, and the list of steps while it is open.
    pub(super) fn view(self, extra: AnyView) -> AnyView {
        let (lesson, is_listed) = (self.lesson.get_value(), RwSignal::new(false));
        let count = lesson.steps.len();
        let segments = move || {
            let here = self.current_step.get();
            let class = |step| match step {
                _ if step == here => "here",
                _ if self.is_done(step) => "done",
                _ => "",
            };
            (0..count).map(|step| view! { <i class=class(step)></i> }).collect_view()
        };
        let toggle = move |_| {
            is_listed.update(|is_listed| *is_listed = !*is_listed);
            super::scroll_text_to_top();
        };
        let step_title = move || {
            let lesson = self.lesson.get_value();
            lesson.steps.get(self.current_step.get()).map_or(&lesson.title, |it| &it.title).clone()
        };
        let counter = move || match self.current_step.get() {
            here if here < count => format!("Step {} of {count}", here + 1),
            _ => "Summary".to_owned(),
        };
        view! {
            <header class="so-far">
                <b class="lesson-name" data-step=step_title>{lesson.title.clone()}</b>
                {extra}
                <button type="button" id="step-line" aria-expanded=move || is_listed.get().to_string() on:click=toggle>
                    {counter}
                    <Icon name="down" />
                </button>
                <div class="lesson-progress" aria-hidden="true">{segments}</div>
            </header>
            {move || is_listed.get().then(|| self.step_list(is_listed))}
        }
        .into_any()
    }

    /// The list of steps, each a button that goes there and closes the list.
    fn step_list(self, is_listed: RwSignal<bool>) -> AnyView {
        let (lesson, here) = (self.lesson.get_value(), self.current_step.get());
        let item = |step: usize| {
            let (is_done, open) = (self.is_done(step), self.open_question.get());
            let is_locked = open.is_some_and(|open| step > open);
            let name = if is_locked {
                name_in_homework(&lesson, step, open)
            } else {
                name_in_list(&lesson, step, here, is_done)
            };
            let go = move |_| {
                is_listed.set(false);
                self.go_to.run(step);
            };
            view! {
                <li>
                    <button type="button" aria-current=(step == here).then_some("step") disabled=is_locked on:click=go>
                        <small>{step + 1}</small>
                        {name.to_owned()}
                        {(is_done && step != here).then(|| view! { <Icon name="check" /> <span class="unseen">", done"</span> })}
                    </button>
                </li>
            }
        };
        view! { <ol class="lesson-steps" aria-label="Steps">{(0..lesson.steps.len()).map(item).collect_view()}</ol> }
            .into_any()
    }
}
