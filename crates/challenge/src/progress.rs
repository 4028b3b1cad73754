//! What a player has achieved in each challenge, as the browser stores it, and the same as homework.

use netsplit_session::session::homework::{GoalGrade, Homework, HomeworkFile, TaskOutcome};

use crate::challenge::Challenge;

/// The progress in one challenge.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The fewest moves or changes with which it was solved.
    pub best: Option<usize>,
    /// The unfinished attempt, as links write it.
    pub begun: String,
}

impl Progress {
    /// Finds a challenge's progress in the stored text, which has a line `id|version|best|attempt` for each. What was achieved in
    /// another version doesn't count.
    #[must_use]
    pub fn read(stored: &str, challenge: &Challenge) -> Self {
        let start = format!("{}|{}|", challenge.id, challenge.version);
        let own = stored.lines().find_map(|line| line.strip_prefix(&start)?.split_once('|'));
        own.map_or_else(Self::default, |(best, begun)| Self { best: best.parse().ok(), begun: begun.to_owned() })
    }

    /// The stored text with this progress in place of the challenge's earlier one. Other lines stay as they are.
    #[must_use]
    pub fn write(&self, stored: &str, challenge: &Challenge) -> String {
        let start = format!("{}|{}|", challenge.id, challenge.version);
        let own = format!("{start}{}|{}", self.best.map_or(String::new(), |best| best.to_string()), self.begun);
        stored.lines().filter(|line| !line.starts_with(&start)).chain([own.as_str()]).collect::<Vec<_>>().join("\n")
    }

    /// The number of moves or changes in the unfinished attempt.
    #[must_use]
    pub fn begun_count(&self) -> usize {
        self.begun.split(',').filter(|part| !part.is_empty() && *part != "wait").count()
    }
}

/// What precedes a challenge's id where homework names its lesson. No lesson has a dot in its id.
const HOMEWORK_PREFIX: &str = "challenge.";

/// The one step of such homework, whose written answer is the best solution.
pub const HOMEWORK_STEP: &str = "solution";

/// The id of the challenge that homework is for, given what it names as its lesson.
#[must_use]
pub fn challenge_of_homework(lesson: &str) -> Option<&str> {
    lesson.strip_prefix(HOMEWORK_PREFIX)
}

impl Challenge {
    /// What its homework names as the lesson.
    #[must_use]
    pub fn homework_id(&self) -> String {
        format!("{HOMEWORK_PREFIX}{}", self.id)
    }

    /// Empty homework. `None` if the name is empty.
    #[must_use]
    pub fn new_homework(&self, name: &str) -> Option<Homework> {
        let (lesson, name) = (self.homework_id(), Homework::tidy_name(name)?);
        Some(Homework { lesson, edition: self.version.into(), name, seed: self.scenario.seed, steps: Vec::new() })
    }

    /// The two tasks of its homework with their outcomes, for a solution with this many moves or changes.
    #[must_use]
    pub fn homework_tasks(&self, file: &HomeworkFile, count: Option<usize>) -> [(&'static str, TaskOutcome); 2] {
        let was_shown = file.homework.work(HOMEWORK_STEP).is_some_and(|work| work.was_shown);
        let outcome = |is_met: bool| match is_met {
            true => TaskOutcome::Reached,
            false if was_shown => TaskOutcome::SolutionShown,
            false => TaskOutcome::NotDone,
        };
        [("solved", outcome(count.is_some())), ("at-par", outcome(count.is_some_and(|count| count <= self.par())))]
    }

    /// Replays the solution in homework. Returns its grade, and its number of moves or changes if it works.
    #[must_use]
    pub fn grade(&self, file: &HomeworkFile) -> (GoalGrade, Option<usize>) {
        let work = file.homework.work(HOMEWORK_STEP).cloned().unwrap_or_default();
        match file.written.get(HOMEWORK_STEP).map(|answer| self.judge(answer)) {
            None => (if work.was_shown { GoalGrade::Shown } else { GoalGrade::Skipped }, None),
            Some(Ok(count)) => (if work.hints == 0 { GoalGrade::Alone } else { GoalGrade::WithHints }, Some(count)),
            Some(Err(why)) => (GoalGrade::Refuted(why), None),
        }
    }
}
