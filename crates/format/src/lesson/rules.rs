//! Rules for a lesson as a whole: which steps it must have, their order, and how long it takes.

use std::ops::Range;

use netsplit_session::lesson::{LessonStep, StepKeyword, estimated_minutes};

use crate::problem::Problem;
use crate::reader::FileReader;

/// The most words in the text of a step.
pub(super) const SAY_MAX: usize = 60;

/// Checks that a lesson has its steps in a valid order, and that its declared `minutes` suffice. Each
/// step, and `minutes`, comes with its position in the file.
pub(super) fn check(
    steps: &[(Range<usize>, LessonStep)],
    minutes: Option<(u8, Range<usize>)>,
    reader: &mut FileReader,
) {
    let Some((last_at, last)) = steps.last() else { return };
    if last.kind.word() != StepKeyword::Explore {
        reader.problem(last_at.clone(), "a lesson must end with an `{explore}` step, where the learner experiments");
    }
    check_order(steps, reader);
    if let Some((minutes, at)) = minutes {
        let needed = estimated_minutes(steps.iter().map(|(_, step)| step));
        if usize::from(minutes) < needed {
            reader.problem(
                at,
                format!("`minutes` is too low: reading the lesson and doing its steps takes at least {needed}"),
            );
        }
    }
}

/// The recommended kinds of step that a lesson lacks, each reported at its last step.
pub(super) fn missing_kinds(steps: &[(Range<usize>, LessonStep)]) -> Vec<Problem> {
    let Some((last_at, _)) = steps.last() else { return Vec::new() };
    let recommended = [
        (StepKeyword::Predict, "learners notice more when they predict the outcome first"),
        (StepKeyword::Goal, "add one where the learner makes something happen"),
        (StepKeyword::Vary, "add one where the learner changes something and compares the runs"),
    ];
    let missing = recommended.into_iter().filter(|(word, _)| steps.iter().all(|(_, step)| step.kind.word() != *word));
    let message = |(word, why): (StepKeyword, &str)| format!("this lesson has no `{{{}}}` step: {why}", word.word());
    missing.map(|kind| Problem { span: last_at.clone(), message: message(kind), help: None }).collect()
}

/// Checks that each prediction is decided by the next step, and that something has happened before each observation.
fn check_order(steps: &[(Range<usize>, LessonStep)], reader: &mut FileReader) {
    for (at, (heading, step)) in steps.iter().enumerate() {
        let next = steps.get(at + 1).map(|(_, step)| step.kind.word());
        if step.kind.word() == StepKeyword::Predict && !next.is_some_and(StepKeyword::settles_prediction) {
            let message = "a prediction must be followed by a `{run}`, `{vary}` or `{twin}` step that settles it";
            reader.problem(heading.clone(), message);
        }
        let happened = |(_, step): &(Range<usize>, LessonStep)| step.kind.word().advances_run();
        if step.kind.word() == StepKeyword::Observe && !steps[..at].iter().any(happened) {
            reader.problem(heading.clone(), "there is nothing to observe yet: put a `{run}` or `{goal}` step first");
        }
    }
}
