//! The page at a lesson's address. Which frame it needs is only known once the lesson has been fetched.

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_load::SceneSetup;
use netsplit_session::lesson::Lesson;

use super::fetching::{fetch, first_step};
use super::under_load::{LoadLessonPage, LoadRuns};
use crate::ui::kit::url_parameters::Query;
use crate::ui::pages::embed::ScenePage;
use crate::ui::pages::walkthrough::LinkedWalkthrough;
use crate::ui::playground::page_layout::{FetchedLesson, PageLayout};

/// Fetches the lesson that the URL names, or builds that of its walkthrough, and shows it on the page for lessons under load, as an embedded scene, or in
/// the playground.
#[component]
pub(crate) fn LessonPage(query: Query) -> impl IntoView {
    let (fetched, id) = (RwSignal::new(None), query.lesson.clone().unwrap_or_default());
    let linked = query.has_walkthrough().then(|| LinkedWalkthrough::provide(&query.fragment));
    spawn_local(async move {
        fetched.set(Some(match linked {
            Some(linked) => linked.open().await,
            None => fetch(&id).await,
        }));
    });
    move || {
        let query = query.clone();
        let with_runs = |lesson: Arc<Lesson>| {
            let step = first_step(&lesson, query.step.as_deref());
            let scene = lesson.steps.get(step).and_then(|step| SceneSetup::of_step(step, None));
            let runs = scene.map(|scene| untrack(|| LoadRuns::new(scene))).transpose()?;
            Ok((lesson, step, runs))
        };
        let opened: Result<_, String> = fetched.get()?.and_then(with_runs);
        if let Ok((lesson, step, Some(runs))) = opened.clone() {
            provide_context(runs);
            if !query.is_scene {
                return Some(view! { <LoadLessonPage lesson runs step /> }.into_any());
            }
        }
        provide_context(FetchedLesson(opened.map(|(lesson, step, _)| (lesson, step))));
        Some(if query.is_scene {
            view! { <ScenePage query /> }.into_any()
        } else {
            view! { <PageLayout query /> }.into_any()
        })
    }
}
