//! The learner's progress, kept in the browser's storage if there is one: a few hundred bytes of text, with a line for each
//! lesson.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_challenge::progress::challenge_of_homework;

use crate::ui::kit::storage::{self, StoredText};

/// The local storage key under which the progress in all lessons is saved.
const KEY: &str = "lessons";

/// The prefix of the local storage keys for the learner's free-text answers.
const ANSWER_KEY_PREFIX: &str = "words.";

/// The progress in one lesson. Steps are stored by name, since a lesson may change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct LessonProgress {
    /// The step where the learner was last.
    pub(super) current_step: String,
    /// Whether the lesson was completed.
    pub(super) is_finished: bool,
    /// The steps that were done.
    pub(super) completed_steps: BTreeSet<String>,
    /// The answers by step: the choice's number, or `None` for a skipped question.
    pub(super) answers: BTreeMap<String, Option<usize>>,
}

impl LessonProgress {
    /// Serializes the progress in the lesson with this id as one `|`-separated line, for local storage.
    fn to_line(&self, lesson: &str) -> String {
        let steps: Vec<&str> = self.completed_steps.iter().map(String::as_str).collect();
        let answers: Vec<String> = self
            .answers
            .iter()
            .map(|(step, answer)| {
                format!("{step}:{}", answer.map_or_else(|| "-".to_owned(), |answer| answer.to_string()))
            })
            .collect();
        let finished = if self.is_finished { "finished" } else { "open" };
        format!("{lesson}|{}|{finished}|{}|{}", self.current_step, steps.join(","), answers.join(","))
    }

    /// Parses a line that `to_line` wrote into the lesson's id and its progress.
    fn parse(line: &str) -> Option<(String, LessonProgress)> {
        let mut parts = line.split('|');
        let (lesson, here, finished) = (parts.next()?, parts.next()?, parts.next()?);
        let words = |part: Option<&str>| -> Vec<String> {
            part.unwrap_or_default().split(',').filter(|word| !word.is_empty()).map(str::to_owned).collect()
        };
        let steps = words(parts.next()).into_iter().collect();
        let answer = |word: String| {
            let (step, answer) = word.split_once(':')?;
            Some((step.to_owned(), answer.parse().ok()))
        };
        let answers = words(parts.next()).into_iter().filter_map(answer).collect();
        Some((
            lesson.to_owned(),
            LessonProgress {
                current_step: here.to_owned(),
                is_finished: finished == "finished",
                completed_steps: steps,
                answers,
            },
        ))
    }
}

/// The progress in every lesson. A line that cannot be parsed is ignored.
pub(super) fn load_all() -> BTreeMap<String, LessonProgress> {
    storage::read(KEY).unwrap_or_default().lines().filter_map(LessonProgress::parse).collect()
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
    storage::follow(KEY, reload);
}

/// Deletes the progress in all lessons, what the learner wrote in them, and their homework.
pub(super) fn delete_all() {
    // Interview answers share the prefix, but belong to no lesson.
    let is_answer = |name: &str| name.strip_prefix(ANSWER_KEY_PREFIX).is_some_and(|it| !it.starts_with("interview."));
    let is_homework = |name: &str| {
        name.strip_prefix(super::homework::KEY_PREFIX).is_some_and(|it| challenge_of_homework(it).is_none())
    };
    storage::delete(|name| name == KEY || is_answer(name) || is_homework(name));
}

/// What the learner writes in their own words at a step.
pub(super) fn written_answer(lesson: &str, step: &str) -> StoredText {
    StoredText::new(format!("{ANSWER_KEY_PREFIX}{lesson}.{step}"))
}
