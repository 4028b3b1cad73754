//! Homework: what a learner did in a lesson, which the page records and the command line replays.

use netsplit_session as engine;
use netsplit_sim::base::Moment;
use netsplit_sim::sim::Command;

use crate::frozen::{Frozen, back};
use crate::lesson::{Lesson, LessonStep};
use crate::session::Session;
use crate::session::walk::LessonCursor;

#[doc(hidden)]
pub use crate::renamed::session_homework::*;
pub use netsplit_session::session::homework::{GoalGrade, HomeworkFileError, NAME_MAX};

frozen! {
    engine::session::homework::Homework, serde;
    /// A learner's recorded work in a lesson, which they hand in and a teacher replays for grading.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct Homework {
        /// The lesson's id.
        pub lesson: String,
        /// A hash of what the lesson asked of the learner, without its wording.
        pub edition: u64,
        pub name: String,
        pub seed: u32,
        /// The steps that the learner has visited, in order of first visit.
        pub steps: Vec<StepWork>,
    }
}

impl Homework {
    /// The text of the file that the learner hands in: a readable summary, then the same data encoded with a checksum.
    #[must_use]
    pub fn to_file(&self) -> String {
        self.up().to_file()
    }

    /// Creates empty homework. Returns `None` if the name is empty.
    #[must_use]
    pub fn new(lesson: &Lesson, name: &str) -> Option<Self> {
        back(engine::session::homework::Homework::new(&lesson.up(), name))
    }

    /// What the learner did in the step with this id; `None` if they never visited it.
    #[must_use]
    pub fn work(&self, step: &str) -> Option<&StepWork> {
        self.steps.iter().find(|work| work.step == step)
    }

    /// The record of what the learner did in the step with this id, created if it is missing.
    pub fn work_mut(&mut self, step: &str) -> &mut StepWork {
        let at = self.steps.iter().position(|work| work.step == step).unwrap_or_else(|| {
            self.steps.push(StepWork { step: step.to_owned(), ..StepWork::default() });
            self.steps.len() - 1
        });
        &mut self.steps[at]
    }

    /// The time in all steps, to the nearest minute.
    #[must_use]
    pub fn minutes(&self) -> u64 {
        self.up().minutes()
    }
}

frozen! {
    engine::session::homework::StepWork, serde;
    /// What a learner did in one step.
    #[derive(Clone, Debug, Default, PartialEq, Eq)]
    pub struct StepWork {
        /// The step's id.
        pub step: String,
        /// How long the step was on screen, in milliseconds.
        pub ms: u32,
        /// The attempts at its question, each as the index of a choice; `None` where it was skipped.
        pub answers: Vec<Option<u8>>,
        /// How many hints were read before its goal was first reached.
        pub hints: u8,
        /// Whether the solution was shown before that.
        pub was_shown: bool,
        /// The actions with which the learner first reached the goal.
        pub actions: Option<GoalActions>,
    }
}

frozen! {
    engine::session::homework::GoalActions, serde;
    /// The commands that a learner applied to a run, starting from the state in which the author's solution enters the
    /// step.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct GoalActions {
        pub commands: Vec<(Moment, Command)>,
        /// When the goal was reached.
        pub until: Moment,
    }
}

impl GoalActions {
    /// The commands applied to a run since the current step began.
    #[must_use]
    pub fn since(state: &LessonCursor, run: &Session) -> Self {
        back(engine::session::homework::GoalActions::since(&state.clone().into_engine(), &run.engine))
    }

    /// Replays the actions from the state in which their step begins.
    ///
    /// # Errors
    /// The reason why they don't reach the step's goal.
    pub fn replay(&self, step: &LessonStep, state: &LessonCursor) -> Result<(), String> {
        self.up().replay(&step.up(), &state.clone().into_engine())
    }
}

frozen! {
    engine::session::homework::Submission;
    /// A parsed homework file.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct Submission {
        /// The homework in its encoded data.
        pub homework: Homework,
        /// The name in the readable summary, if it differs from the encoded one.
        pub other_name: Option<String>,
        /// Whether the rest of the summary contradicts the encoded data.
        pub is_edited: bool,
    }
}

impl Submission {
    /// Parses a file, tolerating changed line breaks and text that mail programs or editors added around it. The
    /// encoded data alone is enough.
    ///
    /// # Errors
    /// When it has no encoded data that can be decoded.
    pub fn read(text: &str) -> Result<Self, HomeworkFileError> {
        Self::down(&engine::session::homework::Submission::read(text)?).ok_or(HomeworkFileError::Newer)
    }
}

frozen! {
    engine::session::homework::HomeworkGrades;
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
}

impl HomeworkGrades {
    /// Grades homework. The lesson must have been proven, which guarantees that its right answers match the run for
    /// each of its seeds.
    #[must_use]
    pub fn of(homework: &Homework, lesson: &Lesson) -> Self {
        back(engine::session::homework::HomeworkGrades::of(&homework.up(), &lesson.up()))
    }

    /// How many goals have this grade.
    #[must_use]
    pub fn count(&self, mark: &GoalGrade) -> usize {
        self.up().count(mark)
    }
}

/// Selects one of a lesson's seeds by hashing the learner's name, ignoring case.
#[must_use]
pub fn seed_for(lesson: &Lesson, name: &str) -> u32 {
    engine::session::homework::seed_for(&lesson.up(), name)
}

/// A hash that changes with anything in a lesson.
#[must_use]
pub fn lesson_hash(lesson: &Lesson) -> u64 {
    engine::session::homework::lesson_hash(&lesson.up())
}
