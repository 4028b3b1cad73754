//! Fetches lessons, finds the one to go on with, and shows why one could not be loaded.

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::{LESSON_FORMAT, LESSON_INDEX_FORMAT, Lesson, LessonEntry, LessonIndex};

use super::saved_progress;
use super::state::Course;
use crate::ui::fetch::{FetchError, packed};

const FOLDER: &str = "lessons";

/// Fetches the list of lessons.
pub(super) async fn index() -> Result<Vec<LessonEntry>, FetchError> {
    let file = format!("{FOLDER}/index.bin");
    let index: LessonIndex = packed(&file).await?;
    known(&file, index.format, LESSON_INDEX_FORMAT)?;
    Ok(index.lessons)
}

impl Course {
    /// Finds the lesson to go on with: the first after this one in the catalogue that is not finished, else the first of all.
    pub(super) fn find_next_lesson(self) {
        spawn_local(async move {
            let Ok(all) = index().await else { return };
            let own = self.lesson.with_value(|lesson| lesson.id.clone());
            let done = saved_progress::all();
            let is_new =
                |lesson: &&LessonEntry| lesson.id != own && !done.get(&lesson.id).is_some_and(|done| done.is_finished);
            let here = all.iter().position(|lesson| lesson.id == own).unwrap_or_default();
            let next = all[here..].iter().find(is_new).or_else(|| all.iter().find(is_new));
            let _ = self.next_lesson.try_set(next.cloned());
        });
    }
}

/// Fetches a lesson, and finds the step in the address: by its name, or by its position from 1.
pub(crate) async fn fetch(id: &str, step: Option<&str>) -> Result<(Arc<Lesson>, usize), String> {
    if id.is_empty() || !id.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-') {
        return Err("A lesson's name consists of lower-case letters, digits and hyphens".to_owned());
    }
    let file = format!("{FOLDER}/{id}.bin");
    let lesson: Lesson = packed(&file).await.map_err(|error| match error {
        FetchError::Status { status: 404, .. } => format!("There is no lesson \"{id}\""),
        other => format!("The lesson \"{id}\" could not be loaded: {other}"),
    })?;
    known(&file, lesson.format, LESSON_FORMAT).map_err(|error| error.to_string())?;
    let first = step.and_then(|wanted| bounds(&lesson, wanted)).map_or(0, |(first, _)| first);
    Ok((Arc::new(lesson), first))
}

/// A step by its name, or by its position from 1; that may be beyond the end.
pub(super) fn find(lesson: &Lesson, wanted: &str) -> Option<usize> {
    let wanted = wanted.trim();
    lesson.step_named(wanted).or_else(|| wanted.parse::<usize>().ok()?.checked_sub(1))
}

/// The first and the last of the steps that an address names: one, or several such as `3-5` or `3-`. A position beyond the end leads to
/// the last step: the lesson may have become shorter since the link was made.
pub(super) fn bounds(lesson: &Lesson, wanted: &str) -> Option<(usize, usize)> {
    let last_of_all = lesson.steps.len().saturating_sub(1);
    let several = || {
        let (first, last) = wanted.split_once('-')?;
        let last = if last.trim().is_empty() { last_of_all } else { find(lesson, last)? };
        Some((find(lesson, first)?, last))
    };
    let (first, last) = find(lesson, wanted).map(|step| (step, step)).or_else(several)?;
    Some((first.min(last_of_all), last.min(last_of_all)))
}

fn known(file: &str, format: u32, own: u32) -> Result<(), FetchError> {
    if format == own {
        return Ok(());
    }
    let reason = format!("it has format {format}, but the page reads format {own}");
    Err(FetchError::Content { file: file.to_owned(), reason })
}

/// Shown when the lesson could not be loaded: the reason, and how to go on.
#[component]
pub(crate) fn NoLesson(reason: String) -> impl IntoView {
    view! {
        <section class="trouble" id="no-lesson">
            <h1>"No such lesson"</h1>
            <p>{reason} "."</p>
            <p>
                <a href="?page=lessons">"See all lessons"</a>
                ", or "
                <a href="./">"start with the first run"</a>
                "."
            </p>
        </section>
    }
}
