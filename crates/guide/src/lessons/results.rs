//! How a learner did on a lesson's questions: the score at the first try, and what is left to review.

use std::collections::BTreeSet;

use netsplit_session::lesson::{Lesson, MultipleChoice, StepKind};
use netsplit_sim::base::{Purpose, Stream, StreamId};

use super::progress::LessonProgress;

/// The most questions in one review.
pub const REVIEW_MAX: usize = 5;

/// What became of a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    Right,
    /// The first answer was wrong, or there was none.
    Missed {
        said: Option<usize>,
    },
    /// It was missed, and answered correctly later. That doesn't change the score.
    Retried,
}

/// A question whose answer the learner has been shown, or has passed by.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuestionResult {
    /// The index of its step.
    pub step: usize,
    pub standing: Standing,
}

/// The results of one lesson, in the order of its steps.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Results {
    pub questions: Vec<QuestionResult>,
    are_all_predictions: bool,
}

/// The step in which the answer to a step's question is shown: the next one for a prediction, and otherwise its own.
#[must_use]
pub fn revealing_step(lesson: &Lesson, step: usize) -> usize {
    let is_prediction = matches!(lesson.steps[step].kind, StepKind::Predict(_));
    (step + usize::from(is_prediction)).min(lesson.steps.len() - 1)
}

impl Results {
    /// `retried` has the ids of the steps whose questions were answered correctly in a retry. Until the lesson is finished,
    /// only the questions that have been revealed count.
    #[must_use]
    pub fn of(lesson: &Lesson, progress: &LessonProgress, retried: &BTreeSet<String>) -> Self {
        let result = |step: usize| {
            let (id, question) = (&lesson.steps[step].id, lesson.steps[step].kind.question()?);
            let is_revealed = progress.completed_steps.contains(&lesson.steps[revealing_step(lesson, step)].id);
            // The lesson may have lost a choice since it was answered.
            let said = progress.first_answer(id).filter(|choice| *choice < question.choices.len());
            let standing = match said {
                Some(choice) if question.choices[choice].is_right => Standing::Right,
                _ if retried.contains(id) => Standing::Retried,
                said => Standing::Missed { said },
            };
            (progress.is_finished || is_revealed).then_some(QuestionResult { step, standing })
        };
        let are_all_predictions =
            lesson.steps.iter().all(|it| it.kind.question().is_none() || matches!(it.kind, StepKind::Predict(_)));
        Self { questions: (0..lesson.steps.len()).filter_map(result).collect(), are_all_predictions }
    }

    /// How many were right at the first try.
    #[must_use]
    pub fn score(&self) -> usize {
        self.questions.iter().filter(|it| it.standing == Standing::Right).count()
    }

    /// The steps whose questions are still to be tried again.
    pub fn to_review(&self) -> impl Iterator<Item = usize> {
        self.questions.iter().filter(|it| matches!(it.standing, Standing::Missed { .. })).map(|it| it.step)
    }

    /// The summary's headline.
    #[must_use]
    pub fn headline(&self, is_finished: bool) -> String {
        let noun = if self.are_all_predictions { "prediction" } else { "question" };
        let lead = if is_finished { "Done. You" } else { "So far, you" };
        match (self.score(), self.questions.len()) {
            (_, 0) if is_finished => "Done.".to_owned(),
            (_, 0) => "You haven’t answered any questions yet.".to_owned(),
            (1, 1) => format!("{lead} got the {noun} right."),
            (_, 1) => format!("{lead} missed the {noun}."),
            (score, count) => format!("{lead} got {score} of {count} {noun}s right."),
        }
    }

    /// The line under it.
    #[must_use]
    pub fn advice(&self) -> String {
        let missed = match (self.to_review().count(), self.questions.len()) {
            (_, 0) => return String::new(),
            (0, 1) if self.score() == 1 => return "You can replay it.".to_owned(),
            (0, count) if self.score() == count => return "You can replay any of them.".to_owned(),
            (0, _) => return "You have since corrected the rest. The score is for first tries.".to_owned(),
            (1, 1) => "it",
            (1, _) => "the one you missed",
            _ => "the ones you missed",
        };
        format!("You can retry {missed} now, or later from the top of Lessons.")
    }

    /// What a lesson's card says about them: "3 of 3 right", or "1 to review".
    #[must_use]
    pub fn brief(&self) -> String {
        match (self.to_review().count(), self.questions.len()) {
            (_, 0) => String::new(),
            (0, count) => format!("{} of {count} right", self.score()),
            (missed, _) => format!("{missed} to review"),
        }
    }
}

/// The order of a question's choices in a retry. Every order is as likely, so a choice's old place says nothing about it.
#[must_use]
pub fn shuffled(question: &MultipleChoice, seed: u32) -> Vec<usize> {
    let (mut stream, count) = (Stream::new(seed, Purpose::Arrival, StreamId(0, 0)), question.choices.len());
    let mut order: Vec<usize> = (0..count).collect();
    for at in (1..count).rev() {
        order.swap(at, (stream.at(at as u64) % (at as u64 + 1)) as usize);
    }
    order
}
