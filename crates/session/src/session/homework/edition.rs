//! Tells whether homework was made with a version of a lesson that asks for the same work.

use xxhash_rust::xxh64::xxh64;

use super::lesson_hash;
use crate::lesson::{Lesson, LessonStep, MultipleChoice, StepKind, Variant, packed};

/// Older homework carries the [`lesson_hash`] of its lesson. Each row has a built-in lesson's id, that hash of one of its
/// versions, and the [`task_hash`] of the same version.
const EARLIER_EDITIONS: &str = include_str!("earlier_editions.tsv");

/// The most added steps that are recognized.
const ADDED_MAX: usize = 3;

/// A hash of what a lesson asks the learner to do: its run, its steps and their right answers. Rewording doesn't change it.
#[doc(hidden)]
#[must_use]
pub fn task_hash(lesson: &Lesson) -> u64 {
    let scenario = &lesson.scenario;
    let run = (scenario.seed, scenario.until, &scenario.system, &scenario.world, &scenario.faults);
    let step = |step: &LessonStep| (step.id.clone(), step.allow.clone(), step.setup.clone(), without_text(&step.kind));
    let mut bytes = packed::pack(&(&lesson.id, run, lesson.steps.iter().map(step).collect::<Vec<_>>()));
    // Only if there are any, so that earlier lessons keep their hashes.
    if !scenario.extras.is_empty() {
        bytes.extend(packed::pack(&scenario.extras));
    }
    xxh64(&bytes, 0)
}

/// Whether homework of this `edition` was made with a version that differs from `lesson` in its wording at most.
#[doc(hidden)]
#[must_use]
pub fn asks_the_same(lesson: &Lesson, edition: u64) -> bool {
    edition == lesson_hash(lesson) || is_task_of(task_hash(lesson), edition)
}

fn is_task_of(task: u64, edition: u64) -> bool {
    task == edition || EARLIER_EDITIONS.contains(&format!("{edition:016x}\t{task:016x}"))
}

/// The version of a lesson with which homework of this `edition` was begun, if steps have only been added since. A hash
/// can't be reversed, so this tries the lesson without each choice of up to `ADDED_MAX` steps.
#[must_use]
pub fn before_added_steps(lesson: &Lesson, edition: u64) -> Option<Lesson> {
    /// Removes `count` of the steps from `first` on.
    fn without(lesson: &mut Lesson, first: usize, count: usize, edition: u64) -> bool {
        if count == 0 {
            return is_task_of(task_hash(lesson), edition);
        }
        (first..lesson.steps.len()).any(|at| {
            let step = lesson.steps.remove(at);
            let is_found = without(lesson, at, count - 1, edition);
            if !is_found {
                lesson.steps.insert(at, step);
            }
            is_found
        })
    }
    let mut earlier = Some(lesson).filter(|it| !asks_the_same(it, edition))?.clone();
    (1..=ADDED_MAX).any(|count| without(&mut earlier, 0, count, edition)).then_some(earlier)
}

fn without_text(kind: &StepKind) -> StepKind {
    let clear_question = |question: &mut MultipleChoice| {
        question.text.clear();
        for choice in &mut question.choices {
            choice.text.clear();
            choice.why.clear();
        }
    };
    let clear_variant = |variant: &mut Variant| {
        variant.label.clear();
        variant.say.clear();
        variant.claims.clear();
    };
    let mut kind = kind.clone();
    match &mut kind {
        StepKind::Predict(question) | StepKind::Observe { question: Some(question), .. } => clear_question(question),
        StepKind::Explain { question, model } => {
            question.clear();
            model.clear();
        }
        StepKind::Vary { options, .. } => options.iter_mut().for_each(clear_variant),
        StepKind::Twin { first, second, .. } => {
            clear_variant(first);
            clear_variant(second);
        }
        StepKind::Observe { question: None, .. } | StepKind::Run { .. } | StepKind::Goal { .. } | StepKind::Explore => {
        }
    }
    kind
}
