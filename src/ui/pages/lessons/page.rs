//! The page at a lesson's address. Which frame it needs is only known once the lesson has been fetched.

use leptos::prelude::*;
use leptos::task::spawn_local;

use super::fetching::{Fetched, fetch, first_step};
use super::under_load::LoadLessonPage;
use crate::ui::kit::url_parameters::Query;
use crate::ui::pages::embed::ScenePage;
use crate::ui::playground::page_layout::{FetchedLesson, PageLayout};

/// Fetches the lesson that the URL names, and shows it on the page for lessons under load, as an embedded scene, or in
/// the playground.
#[component]
pub(crate) fn LessonPage(query: Query) -> impl IntoView {
    let (fetched, id) = (RwSignal::new(None), query.lesson.clone().unwrap_or_default());
    spawn_local(async move { fetched.set(Some(fetch(&id).await)) });
    move || {
        let query = query.clone();
        Some(match fetched.get()? {
            Ok(Fetched { lesson, under_load: Some(under_load) }) => {
                view! { <LoadLessonPage text=lesson lesson=under_load query /> }.into_any()
            }
            ordinary => {
                let with_step = |it: Fetched| (it.lesson.clone(), first_step(&it.lesson, query.step.as_deref()));
                provide_context(FetchedLesson(ordinary.map(with_step)));
                if query.is_scene {
                    view! { <ScenePage query /> }.into_any()
                } else {
                    view! { <PageLayout query /> }.into_any()
                }
            }
        })
    }
}
