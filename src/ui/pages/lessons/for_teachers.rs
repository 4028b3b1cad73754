//! Fetches the lesson for a teacher's page: either the teacher's pack or the window that controls the projector.

use leptos::prelude::*;
use leptos::task::spawn_local;

use super::fetching::{fetch, first_step};
use super::teacher::TeacherWindow;
use super::teacher_pack::TeacherPack;
use super::unfinished_homework::unless_homework_is_open;
use crate::ui::kit::url_parameters::Query;
use crate::ui::playground::page_layout::{LoadState, problem};

/// Fetches the lesson that the URL names, and shows its teaching materials if `is_pack`, or else the window that
/// controls the projector.
#[component]
pub(crate) fn TeachersPage(query: Query, is_pack: bool) -> impl IntoView {
    let fetched = RwSignal::new(None);
    let id = query.lesson.unwrap_or_default();
    spawn_local(async move { fetched.set(Some(fetch(&id).await)) });
    move || match fetched.get() {
        None => view! { <main class="page"><p role="status">"Loading …"</p></main> }.into_any(),
        Some(Err(reason)) => view! { <main>{problem(&LoadState::NoLesson(reason))}</main> }.into_any(),
        Some(Ok(lesson)) => {
            let step = first_step(&lesson, query.step.as_deref());
            unless_homework_is_open(lesson.clone(), move || {
                let lesson = lesson.clone();
                if is_pack {
                    view! { <TeacherPack lesson /> }.into_any()
                } else {
                    view! { <TeacherWindow lesson step /> }.into_any()
                }
            })
        }
    }
}

/// Whether the page's URL only works on this computer.
pub(super) fn is_local() -> bool {
    ["", "localhost", "127.0.0.1", "[::1]"].contains(&window().location().hostname().unwrap_or_default().as_str())
}
