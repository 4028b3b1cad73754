//! Marks one piece of homework: replays each goal, and holds each answer against the lesson.

use std::sync::Arc;

use super::{Homework, Work};
use crate::lesson::{Lesson, StepWord};
use crate::session::walk::Walk;

/// How a goal was reached. That it was reached is proven; hints and what was shown are the learner's word.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mark {
    Alone,
    WithHints,
    Shown,
    Skipped,
    /// The file says that it was reached, and the replay does not. With the reason.
    Refuted(String),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Marks {
    /// Each goal, by the id of its step.
    pub goals: Vec<(String, Mark)>,
    /// How many questions the lesson has.
    pub questions: usize,
    /// How many of them were answered rightly at the first attempt.
    pub right: usize,
    /// How many answers were given in all.
    pub attempts: usize,
}

impl Marks {
    /// The lesson must be proven: then the right answers are those that its runs bear out, with each of its seeds.
    #[must_use]
    pub fn of(homework: &Homework, lesson: &Lesson) -> Self {
        let lesson = Arc::new(lesson.with_seed(homework.seed));
        let mut marks = Self::default();
        for (at, step) in lesson.steps.iter().enumerate() {
            let work = homework.work(&step.id).cloned().unwrap_or_default();
            if let Some(question) = step.kind.question() {
                let first =
                    work.answers.first().copied().flatten().and_then(|it| question.choices.get(usize::from(it)));
                marks.questions += 1;
                marks.right += usize::from(first.is_some_and(|choice| choice.is_right));
                marks.attempts += work.answers.iter().flatten().count();
            }
            if step.kind.word() == StepWord::Goal {
                marks.goals.push((step.id.clone(), mark(&work, &lesson, at)));
            }
        }
        marks
    }

    /// How many goals have this mark.
    #[must_use]
    pub fn count(&self, mark: &Mark) -> usize {
        self.goals.iter().filter(|(_, it)| it == mark).count()
    }
}

fn mark(work: &Work, lesson: &Arc<Lesson>, step: usize) -> Mark {
    if work.was_shown {
        return Mark::Shown;
    }
    let Some(actions) = &work.actions else { return Mark::Skipped };
    let place = Walk::reach(lesson, step).and_then(Walk::finish).map_err(|error| error.to_string());
    match place.and_then(|place| actions.replay(&lesson.steps[step], &place)) {
        Ok(()) if work.hints == 0 => Mark::Alone,
        Ok(()) => Mark::WithHints,
        Err(why) => Mark::Refuted(why),
    }
}
