//! Estimates how long a lesson takes.

use super::step::{LessonStep, MultipleChoice, StepActivity, StepKind};
use super::text::{words, words_in_line};

/// The assumed reading speed.
const WORDS_A_MINUTE: usize = 200;

/// How many minutes it takes to read everything and to do the steps, rounded up.
#[must_use]
pub fn estimated_minutes<'s>(steps: impl IntoIterator<Item = &'s LessonStep>) -> usize {
    let add = |(read, done), step| (read + step_words(step), done + step.kind.word().properties().seconds);
    let (read, done): (usize, usize) = steps.into_iter().fold((0, 0), add);
    ((read * 60).div_ceil(WORDS_A_MINUTE) + done).div_ceil(60)
}

/// How many words a learner reads in a lesson step, for estimating the lesson's duration.
fn step_words(step: &LessonStep) -> usize {
    let mut count = words(&step.say) + step.kind.question().map_or(0, question_words);
    if let StepKind::Explain { question, model } = &step.kind {
        count += words_in_line(question) + words(model);
    }
    if let StepActivity::Compared { runs, .. } = step.kind.activity() {
        count += runs.iter().map(|run| words_in_line(&run.say)).sum::<usize>();
    }
    count
}

/// The words that a learner reads: the question, all choices, and one explanation (the longest counts).
fn question_words(question: &MultipleChoice) -> usize {
    let choices: usize = question.choices.iter().map(|choice| words_in_line(&choice.text)).sum();
    let why = question.choices.iter().map(|choice| words_in_line(&choice.why)).max().unwrap_or(0);
    words_in_line(&question.text) + choices + why
}
