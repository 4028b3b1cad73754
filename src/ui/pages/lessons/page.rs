//! The page at a lesson's address. Which frame and which code it needs is only known once the lesson has been fetched.

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::Lesson;

use super::compute::load_families;
use super::fetching::{fetch, first_step};
use super::load_stage::{LoadLessonCode, load_code};
use crate::ui::kit::url_parameters::Query;
use crate::ui::pages::embed::ScenePage;
use crate::ui::pages::walkthrough::LinkedWalkthrough;
use crate::ui::playground::page_layout::{FetchedLesson, PageLayout};

/// A lesson whose first step can be shown at once.
#[derive(Clone)]
struct Opened {
    lesson: Arc<Lesson>,
    step: usize,
    under_load: Option<&'static LoadLessonCode>,
}

async fn open(query: &Query, linked: Option<LinkedWalkthrough>) -> Result<Opened, String> {
    let lesson = match linked {
        Some(linked) => linked.open().await?,
        None => fetch(query.lesson.as_deref().unwrap_or_default()).await?,
    };
    let step = first_step(&lesson, query.step.as_deref());
    load_families(&lesson, step).await?;
    let under_load = if lesson.scenario.load.is_some() { Some(load_code().await?) } else { None };
    Ok(Opened { lesson, step, under_load })
}

/// Fetches the lesson that the URL names, or builds that of its walkthrough, and shows it on the page for lessons under load, as an embedded scene, or in
/// the playground.
#[component]
pub(crate) fn LessonPage(query: Query) -> impl IntoView {
    let (fetched, asked) = (RwSignal::new(None), query.clone());
    let linked = query.has_walkthrough().then(|| LinkedWalkthrough::provide(&query.fragment));
    spawn_local(async move { fetched.set(Some(open(&asked, linked).await)) });
    move || {
        let query = query.clone();
        let with_stage = |Opened { lesson, step, under_load }| {
            let stage = under_load.map(|code| untrack(|| (code.new_stage)(&lesson.steps[step]))).transpose()?;
            Ok((lesson, step, stage))
        };
        let opened: Result<_, String> = fetched.get()?.and_then(with_stage);
        if let Ok((lesson, step, Some(stage))) = opened.clone() {
            provide_context(stage);
            if !query.is_scene {
                return Some(stage.page(lesson, step));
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
