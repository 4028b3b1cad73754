//! The learner's progress, kept in the browser's storage if there is one: a few hundred bytes of text, with a line for each
//! lesson.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_challenge::progress::challenge_of_homework;
pub(super) use netsplit_guide::lessons::progress::LessonProgress;

use crate::ui::kit::storage::{self, StoredText};

/// The local storage key under which the progress in all lessons is saved.
const KEY: &str = "lessons";

/// The key of the missed questions that were answered correctly later: a line of `lesson|step` for each.
const RETRIES_KEY: &str = "retries";

/// The prefix of the local storage keys for the learner's free-text answers.
const ANSWER_KEY_PREFIX: &str = "words.";

/// The progress in every lesson, from the one that was left longest ago. A line that cannot be parsed is ignored.
pub(super) fn load_in_order() -> Vec<(String, LessonProgress)> {
    storage::read(KEY).unwrap_or_default().lines().filter_map(LessonProgress::parse).collect()
}

/// The same by the lessons' ids.
pub(super) fn load_all() -> BTreeMap<String, LessonProgress> {
    load_in_order().into_iter().collect()
}

/// The ids of a lesson's steps whose questions were answered correctly in a retry.
pub(super) fn retried(lesson: &str) -> BTreeSet<String> {
    let stored = storage::read(RETRIES_KEY).unwrap_or_default();
    stored.lines().filter_map(|line| Some(line.strip_prefix(lesson)?.strip_prefix('|')?.to_owned())).collect()
}

/// Takes a question off the review.
pub(super) fn note_retry(lesson: &str, step: &str) {
    let new = format!("{lesson}|{step}");
    storage::update(RETRIES_KEY, |stored| {
        stored.lines().filter(|line| *line != new).chain([new.as_str()]).collect::<Vec<_>>().join("\n")
    });
}

/// The saved progress in the lesson with this id; empty if there is none.
pub(super) fn load(lesson: &str) -> LessonProgress {
    load_all().remove(lesson).unwrap_or_default()
}

/// Changes the stored progress in one lesson, and returns it.
pub(super) fn update(lesson: &str, change: impl FnOnce(&mut LessonProgress)) -> LessonProgress {
    let mut progress = load(lesson);
    change(&mut progress);
    storage::update(KEY, |stored| {
        let others = stored.lines().filter(|line| line.split('|').next() != Some(lesson));
        others.chain([progress.to_line(lesson).as_str()]).collect::<Vec<_>>().join("\n")
    });
    progress
}

/// Calls `reload` whenever another tab has changed the progress in any lesson.
pub(super) fn follow(reload: impl Fn() + Clone + 'static) {
    storage::follow(RETRIES_KEY, reload.clone());
    storage::follow(KEY, reload);
}

/// Deletes the progress in all lessons, what the learner wrote in them, and their homework.
pub(super) fn delete_all() {
    // Interview answers share the prefix, but belong to no lesson.
    let is_answer = |name: &str| name.strip_prefix(ANSWER_KEY_PREFIX).is_some_and(|it| !it.starts_with("interview."));
    let is_homework = |name: &str| {
        name.strip_prefix(super::homework::KEY_PREFIX).is_some_and(|it| challenge_of_homework(it).is_none())
    };
    storage::delete(|name| name == KEY || name == RETRIES_KEY || is_answer(name) || is_homework(name));
}

/// What the learner writes in their own words at a step.
pub(super) fn written_answer(lesson: &str, step: &str) -> StoredText {
    StoredText::new(format!("{ANSWER_KEY_PREFIX}{lesson}.{step}"))
}
