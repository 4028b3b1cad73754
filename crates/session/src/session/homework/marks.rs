//! Grades one homework submission: replays each goal, and checks each answer against the lesson.

use std::sync::Arc;

use super::{Homework, StepWork, before_added_steps};
use crate::lesson::{Lesson, StepKeyword};
use crate::session::walk::Walk;

/// Whether and how a learner reached a lesson's goal. A replay proves that they did; the use of hints or of the
/// solution is self-reported.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum GoalGrade {
    /// Reached without help.
    Alone,
    WithHints,
    /// The learner was shown the solution.
    Shown,
    Skipped,
    /// The file says that the goal was reached, but the replay disagrees, for this reason.
    Refuted(String),
}

/// The grades for one homework submission: how each goal was reached, and how many questions were answered correctly.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HomeworkGrades {
    /// Each goal, by the id of its step.
    pub goals: Vec<(String, GoalGrade)>,
    /// How many questions the lesson has.
    pub questions: usize,
    /// How many of them were answered correctly at the first attempt.
    pub right: usize,
    /// How many answers were given in all.
    pub attempts: usize,
}

impl HomeworkGrades {
    /// Grades homework. The lesson must have been proven, which guarantees that its right answers match the run for
    /// each of its seeds. Steps that were added after the homework was begun don't count.
    #[must_use]
    pub fn of(homework: &Homework, lesson: &Lesson) -> Self {
        let seeded = |lesson: &Lesson| Arc::new(lesson.with_seed(homework.seed));
        let (today, earlier) = (seeded(lesson), before_added_steps(lesson, homework.edition).as_ref().map(seeded));
        let (lesson, mut marks) = (earlier.as_ref().unwrap_or(&today), Self::default());
        for (at, step) in lesson.steps.iter().enumerate() {
            let work = homework.work(&step.id).cloned().unwrap_or_default();
            if let Some(question) = step.kind.question() {
                let first =
                    work.answers.first().copied().flatten().and_then(|it| question.choices.get(usize::from(it)));
                marks.questions += 1;
                marks.right += usize::from(first.is_some_and(|choice| choice.is_right));
                marks.attempts += work.answers.iter().flatten().count();
            }
            if step.kind.word() == StepKeyword::Goal {
                let grade = match (grade_goal(&work, lesson, at), earlier.as_ref().and(today.step_named(&step.id))) {
                    // It may have been reached after the upgrade, from the state that the added steps lead to.
                    (GoalGrade::Refuted(_), Some(at)) => grade_goal(&work, &today, at),
                    (grade, _) => grade,
                };
                marks.goals.push((step.id.clone(), grade));
            }
        }
        marks
    }

    /// How many goals have this grade.
    #[must_use]
    pub fn count(&self, mark: &GoalGrade) -> usize {
        self.goals.iter().filter(|(_, it)| it == mark).count()
    }
}

/// Grades the goal of the step with index `step`, by replaying the learner's recorded actions.
fn grade_goal(work: &StepWork, lesson: &Arc<Lesson>, step: usize) -> GoalGrade {
    if work.was_shown {
        return GoalGrade::Shown;
    }
    let Some(actions) = &work.actions else { return GoalGrade::Skipped };
    let state = Walk::jump_to(lesson, step).and_then(Walk::finish).map_err(|error| error.to_string());
    match state.and_then(|state| actions.replay(&lesson.steps[step], &state)) {
        Ok(()) if work.hints == 0 => GoalGrade::Alone,
        Ok(()) => GoalGrade::WithHints,
        Err(why) => GoalGrade::Refuted(why),
    }
}
