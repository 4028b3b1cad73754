//! The numbers by which addresses and embed messages name a lesson's steps. Slides contain these numbers, so a step keeps its
//! number when another is inserted before it: the new step gets the next free one.

use netsplit_session::lesson::Lesson;

/// A line for each built-in lesson: its id, then the ids of its steps in the order of their numbers.
const RELEASED: &str = include_str!("step_numbers.tsv");

/// Translates between the numbers of a lesson's steps, which start at 1, and their positions, which start at 0.
#[derive(Clone, Debug)]
pub struct StepNumbers<'l> {
    lesson: &'l Lesson,
    /// The steps' positions, in the order of their numbers.
    positions: Vec<usize>,
}

impl<'l> StepNumbers<'l> {
    /// An author's own lesson is numbered by position, and so is their version of a built-in one that lacks some of its steps.
    #[must_use]
    pub fn of(lesson: &'l Lesson) -> Self {
        let released = RELEASED.lines().find_map(|line| line.strip_prefix(lesson.id.as_str())?.strip_prefix('\t'));
        let released = released.and_then(|ids| ids.split(' ').map(|id| lesson.step_named(id)).collect());
        let mut positions: Vec<usize> = released.unwrap_or_default();
        let later: Vec<usize> = (0..lesson.steps.len()).filter(|position| !positions.contains(position)).collect();
        positions.extend(later);
        Self { lesson, positions }
    }

    /// The number of the step at a position.
    #[must_use]
    pub fn number(&self, position: usize) -> usize {
        self.positions.iter().position(|it| *it == position).unwrap_or(position) + 1
    }

    /// The position of a step, given its id or its number. A number that is too high gives a position past the end.
    #[must_use]
    pub fn find(&self, step: &str) -> Option<usize> {
        let step = step.trim();
        self.lesson.step_named(step).or_else(|| {
            let index = step.parse::<usize>().ok()?.checked_sub(1)?;
            Some(self.positions.get(index).copied().unwrap_or(index))
        })
    }

    /// The positions of the first and last step that an address names: a single step, or a range such as `3-5` or `3-`. A number
    /// that is too high means the last step, since the lesson may have been shortened since the link was made.
    #[must_use]
    pub fn range(&self, steps: &str) -> Option<(usize, usize)> {
        let last_of_all = self.positions.len().saturating_sub(1);
        let several = || {
            let (first, last) = steps.split_once('-')?;
            let last = if last.trim().is_empty() { last_of_all } else { self.find(last)? };
            Some((self.find(first)?, last))
        };
        let (first, last) = self.find(steps).map(|step| (step, step)).or_else(several)?;
        Some((first.min(last_of_all), last.min(last_of_all)))
    }
}
