//! Homework: what a learner did in a lesson, on a seed that their name chooses. The page keeps it, and the command line replays it.
//! There is no secret in it, so a replay proves that actions reach a goal, and not who thought of them.

mod file;
mod marks;

use netsplit_sim::base::Moment;
use netsplit_sim::sim::Command;
use serde::{Deserialize, Serialize};
use xxhash_rust::xxh64::xxh64;

use super::Session;
use super::walk::{Place, is_reached};
use crate::lesson::hands::{permits, word};
use crate::lesson::{Lesson, Step, packed};

pub use file::{FileError, HandedIn};
pub use marks::{Mark, Marks};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Homework {
    /// The lesson's id.
    pub lesson: String,
    /// A hash of the lesson as the learner had it.
    pub edition: u64,
    pub name: String,
    pub seed: u32,
    /// The steps that the learner has been at, in the order of their first visits.
    pub steps: Vec<Work>,
}

/// What a learner did in one step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Work {
    /// The step's id.
    pub step: String,
    /// How long it was on the screen.
    pub ms: u32,
    /// The attempts at its question, each as the index of a choice; `None` where it was skipped.
    pub answers: Vec<Option<u8>>,
    /// How many hints were read before its goal was first reached.
    pub hints: u8,
    /// Whether the solution was shown before that.
    pub was_shown: bool,
    /// How the learner first reached it.
    pub actions: Option<Actions>,
}

/// What a learner did to a run, from where the lesson's author begins the step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Actions {
    pub commands: Vec<(Moment, Command)>,
    /// When the goal was reached.
    pub until: Moment,
}

/// The most letters of a name.
pub const NAME_MAX: usize = 80;

impl Homework {
    /// Homework that is not begun yet; `None` if the name is empty.
    #[must_use]
    pub fn new(lesson: &Lesson, name: &str) -> Option<Self> {
        let words = name.split(|letter: char| letter.is_whitespace() || letter.is_control());
        let name = words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
        let name = name.chars().take(NAME_MAX).collect::<String>().trim_end().to_owned();
        let (seed, edition) = (seed_for(lesson, &name), edition(lesson));
        (!name.is_empty()).then(|| Self { lesson: lesson.id.clone(), edition, name, seed, steps: Vec::new() })
    }

    #[must_use]
    pub fn work(&self, step: &str) -> Option<&Work> {
        self.steps.iter().find(|work| work.step == step)
    }

    pub fn work_mut(&mut self, step: &str) -> &mut Work {
        let at = self.steps.iter().position(|work| work.step == step).unwrap_or_else(|| {
            self.steps.push(Work { step: step.to_owned(), ..Work::default() });
            self.steps.len() - 1
        });
        &mut self.steps[at]
    }

    /// The time in all steps, to the nearest minute.
    #[must_use]
    pub fn minutes(&self) -> u64 {
        (self.steps.iter().map(|work| u64::from(work.ms)).sum::<u64>() + 30_000) / 60_000
    }
}

/// The seed that a name chooses among those of a lesson, in capitals or not.
#[must_use]
pub fn seed_for(lesson: &Lesson, name: &str) -> u32 {
    let at = xxh64(name.to_lowercase().as_bytes(), 0) % (lesson.seeds.len() as u64 + 1);
    lesson.seeds.get(at as usize).copied().unwrap_or(lesson.scenario.seed)
}

/// A hash that changes with anything in a lesson.
#[must_use]
pub fn edition(lesson: &Lesson) -> u64 {
    xxh64(&packed::pack(lesson), 0)
}

impl Actions {
    /// What was done in a run since a step began at a place.
    #[must_use]
    pub fn since(place: &Place, run: &Session) -> Self {
        let own = run.active_branch().commands().get(place.since().applied..run.applied());
        Self { commands: own.unwrap_or_default().to_vec(), until: run.now() }
    }

    /// Does them again, from the place where their step begins.
    ///
    /// # Errors
    /// Why they do not reach the step's goal.
    pub fn replay(&self, step: &Step, place: &Place) -> Result<(), String> {
        let (mut run, since) = (place.trunk.clone(), place.since());
        let go_to = |run: &mut Session, moment: Moment| {
            if run.now() <= moment && moment.time <= crate::lesson::Scenario::UNTIL_MAX {
                run.approach(moment, u64::MAX);
            }
            if run.now() == moment { Ok(()) } else { Err("its actions belong to another run".to_owned()) }
        };
        for (moment, command) in &self.commands {
            if !permits(&step.allow, command) {
                return Err(format!("the step has no tool for `{}`", word(command)));
            }
            go_to(&mut run, *moment)?;
            run.apply(command).map_err(|error| error.to_string())?;
        }
        go_to(&mut run, self.until)?;
        if is_reached(step, 0, &run, &since) { Ok(()) } else { Err("its actions do not reach the goal".to_owned()) }
    }
}
