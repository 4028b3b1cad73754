//! The strip at the top of the list of lessons: where the learner stopped, and the missed questions to try again.

use std::collections::BTreeMap;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_guide::lessons::results::{REVIEW_MAX, Results};
use netsplit_session::lesson::LessonEntry;

use super::retry::{QuestionId, review_address};
use super::{fetching, saved_progress};

/// The learner's results in one lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Taken {
    id: String,
    title: String,
    /// The ids of the steps whose questions are still to be tried again.
    missed: Vec<String>,
    /// What its card says about them.
    pub(super) brief: String,
}

/// The results of every lesson that was begun, from the one that was left longest ago.
#[derive(Clone, Copy)]
pub(super) struct TakenLessons(RwSignal<Vec<Taken>>);

impl TakenLessons {
    pub(super) fn new() -> Self {
        let all = Self(RwSignal::new(Vec::new()));
        all.reload();
        all
    }

    /// The list doesn't have the right answers, so this fetches the lessons.
    pub(super) fn reload(self) {
        spawn_local(async move {
            let mut all = Vec::new();
            for (id, progress) in saved_progress::load_in_order() {
                // Homework is saved under names that aren't ids, and a lesson may have been removed.
                let is_begun = progress.is_finished || !progress.completed_steps.is_empty();
                let Some(lesson) = (if is_begun { fetching::fetch(&id).await.ok() } else { None }) else { continue };
                let results = Results::of(&lesson, &progress, &saved_progress::retried(&id));
                let missed = results.to_review().map(|step| lesson.steps[step].id.clone()).collect();
                all.push(Taken { id, title: lesson.title.clone(), missed, brief: results.brief() });
            }
            self.0.try_set(all);
        });
    }

    /// What a finished lesson's card says about its questions. Tracked.
    pub(super) fn brief(self, lesson: &str) -> Option<String> {
        self.0.read().iter().find(|it| it.id == lesson).map(|it| it.brief.clone()).filter(|it| !it.is_empty())
    }

    /// The strip. `progress` is only there to be tracked.
    pub(super) fn strip(
        self,
        lessons: Vec<LessonEntry>,
        progress: RwSignal<BTreeMap<String, saved_progress::LessonProgress>>,
    ) -> impl IntoView {
        let last = move || {
            progress.track();
            continuation(&lessons)
        };
        view! { <div class="resume">{last} {move || review(&self.0.read())}</div> }
    }
}

fn half(class: &'static str, heading: String, detail: String, (label, address): (&'static str, String)) -> AnyView {
    view! {
        <div class=class>
            <p><b>{heading}</b> " " <small>{detail}</small></p>
            <a class="go" class:quiet={class == "to-review"} href=address>{label}</a>
        </div>
    }
    .into_any()
}

/// The way back into the unfinished lesson that was open last.
fn continuation(lessons: &[LessonEntry]) -> Option<AnyView> {
    saved_progress::load_in_order().into_iter().rev().filter(|(_, it)| !it.is_finished).find_map(|(id, progress)| {
        let lesson = lessons.iter().find(|it| it.id == id)?;
        let at = lesson.steps.iter().position(|step| *step == progress.current_step)?;
        let way = ("Continue", format!("?lesson={id}&step={}", progress.current_step));
        Some(half("to-continue", lesson.title.clone(), format!("You stopped at step {}.", at + 1), way))
    })
}

fn review(all: &[Taken]) -> Option<AnyView> {
    let missed = || all.iter().flat_map(|lesson| lesson.missed.iter().map(move |step| (lesson, step)));
    let questions: Vec<QuestionId> =
        missed().take(REVIEW_MAX).map(|(lesson, step)| (lesson.id.clone(), step.clone())).collect();
    let mut titles: Vec<String> = missed().take(REVIEW_MAX).map(|(lesson, _)| lesson.title.clone()).collect();
    titles.dedup();
    let heading = match (questions.len(), missed().count()) {
        (0, _) => return None,
        (1, _) => "1 question to try again".to_owned(),
        (count, total) if count < total => format!("{count} of {total} questions to try again"),
        (count, _) => format!("{count} questions to try again"),
    };
    let source = if titles.len() > 2 { format!("{} lessons", titles.len()) } else { titles.join(" and ") };
    Some(half("to-review", heading, format!("From {source}"), ("Review", review_address(&questions))))
}
