//! Fetches lessons, and finds the one to go on with.

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_guide::lessons::course::{CATALOGUE_FORMAT, Catalogue, Part};
use netsplit_guide::lessons::step_numbers::StepNumbers;
use netsplit_session::lesson::{LESSON_FORMAT, LESSON_INDEX_FORMAT, Lesson, LessonEntry, packed};

use super::{load_stage, saved_progress};
use crate::ui::kit::fetch::{FetchError, bytes};

/// The site's directory from which compiled lessons and their index are fetched.
const FOLDER: &str = "lessons";

/// Fetches the list of lessons, section by section.
pub(super) async fn fetch_parts() -> Result<Vec<Part>, FetchError> {
    let file = format!("{FOLDER}/index.bin");
    let catalogue = Catalogue::unpack(&bytes(&file).await?)
        .map_err(|error| FetchError::Content { file: file.clone(), reason: error.to_string() })?;
    if catalogue.format != LESSON_INDEX_FORMAT {
        check_format(&file, catalogue.format, CATALOGUE_FORMAT)?;
    }
    Ok(catalogue.into_parts())
}

/// Fetches all lessons, in the order of the list.
pub(crate) async fn fetch_index() -> Result<Vec<LessonEntry>, FetchError> {
    Ok(fetch_parts().await?.into_iter().flat_map(|part| part.lessons).collect())
}

/// Finds the lesson to go on with: the first after `own` in the catalogue that is not finished, else the first of all.
pub(super) fn find_next_lesson(own: String, found: RwSignal<Option<LessonEntry>>) {
    spawn_local(async move {
        let Ok(all) = fetch_index().await else { return };
        let done = saved_progress::load_all();
        let is_new =
            |lesson: &&LessonEntry| lesson.id != own && !done.get(&lesson.id).is_some_and(|done| done.is_finished);
        let here = all.iter().position(|lesson| lesson.id == own).unwrap_or_default();
        let _ = found.try_set(all[here..].iter().find(is_new).or_else(|| all.iter().find(is_new)).cloned());
    });
}

/// Fetches and decodes the lesson with this id, and converts it if it is under load.
pub(super) async fn fetch(id: &str) -> Result<Arc<Lesson>, String> {
    if id.is_empty() || !id.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-') {
        return Err("A lesson's name consists of lower-case letters, digits and hyphens".to_owned());
    }
    let file = format!("{FOLDER}/{id}.bin");
    let explain = |error| match error {
        FetchError::Status { status: 404, .. } => format!("There is no lesson \"{id}\""),
        other => format!("The lesson \"{id}\" could not be loaded: {other}"),
    };
    let bytes = bytes(&file).await.map_err(explain)?;
    let ordinary: Result<Lesson, _> = packed::unpack(&bytes);
    if !ordinary.as_ref().is_ok_and(|lesson| lesson.format == LESSON_FORMAT)
        && let Some(lesson) = (load_stage::load_code().await?.decode)(&bytes)
    {
        return Ok(Arc::new(lesson));
    }
    let lesson =
        ordinary.map_err(|error| explain(FetchError::Content { file: file.clone(), reason: error.to_string() }))?;
    check_format(&file, lesson.format, LESSON_FORMAT).map_err(|error| error.to_string())?;
    Ok(Arc::new(lesson))
}

/// The index of the step at which an address opens a lesson.
pub(super) fn first_step(lesson: &Lesson, wanted: Option<&str>) -> usize {
    wanted.and_then(|wanted| StepNumbers::of(lesson).range(wanted)).map_or(0, |(first, _)| first)
}

/// Fails unless the `format` version of a fetched file equals `own`, the version that this page reads.
fn check_format(file: &str, format: u32, own: u32) -> Result<(), FetchError> {
    if format == own {
        return Ok(());
    }
    let reason = format!("it has format {format}, but the page reads format {own}");
    Err(FetchError::Content { file: file.to_owned(), reason })
}
