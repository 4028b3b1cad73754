//! A lesson that somebody drives from outside: a speaker's remote, or the page that has the lesson in a frame. Each press does what the
//! Next button would do, and where that waits for the learner, what the learner would do.

use leptos::prelude::*;
use netsplit_session::lesson::StepWord;

use super::back_and_next::Does;
use super::fetching;
use super::state::{Course, Phase};

/// What a learner has just said or done, for a host page that counts it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Heard {
    Predicted {
        question: String,
        choice: i32,
    },
    Answered {
        question: String,
        is_right: bool,
        attempt: u32,
    },
    /// All steps are done. The score is how many questions were answered rightly at the first try.
    Finished {
        lesson: String,
        score: u32,
        most: u32,
        ms: f64,
    },
}

/// What a press does in a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Onward {
    /// Nothing: what the last one asked for comes in a moment.
    Wait,
    /// Plays the next of the runs that are to be compared.
    Choose(usize),
    Solve,
    Reveal,
    /// Leaves a question to the audience.
    Pass,
    /// What the Next button does.
    Press,
}

/// A step as the host page knows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct StepSeen {
    /// From 1.
    pub(crate) number: usize,
    pub(crate) id: String,
    pub(crate) title: String,
    pub(crate) count: usize,
}

impl Course {
    /// The step that is shown. Tracked.
    pub(crate) fn seen(self) -> StepSeen {
        let here = self.here.get();
        let title = self.with_step(here, |step| step.title.clone());
        StepSeen { number: here + 1, id: self.id(here), title, count: self.lesson().steps.len() }
    }

    /// Whether the step is shown: its run may still be computed before. Tracked.
    pub(crate) fn is_ready(self) -> bool {
        self.phase.get() != Phase::Walking
    }

    /// The lesson's id.
    pub(crate) fn lesson_id(self) -> String {
        self.lesson.with_value(|lesson| lesson.id.clone())
    }

    /// What a press would do, at most up to step `last`. Tracked.
    pub(crate) fn onward(self, last: usize) -> Option<Onward> {
        let (here, phase) = (self.here.get(), self.phase.get());
        match phase {
            Phase::Walking => return Some(Onward::Wait),
            Phase::Failed(_) => return None,
            Phase::Ready | Phase::Running | Phase::Done => {}
        }
        let word = self.with_step(here, |step| step.kind.word());
        self.watched.track();
        if word == StepWord::Vary
            && phase != Phase::Running
            && let Some(option) = self.first_unwatched()
        {
            return Some(Onward::Choose(option));
        }
        match self.next().does {
            Does::Leave => None,
            Does::GoOn if here >= last => None,
            Does::Nothing => match word {
                StepWord::Goal => Some(Onward::Solve),
                StepWord::Observe => Some(Onward::Reveal),
                _ if here >= last => None,
                _ => Some(Onward::Pass),
            },
            _ => Some(Onward::Press),
        }
    }

    /// Goes on by one press, at most to step `last`. Returns whether there was anything left to do.
    pub(crate) fn advance(self, last: usize) -> bool {
        let Some(onward) = untrack(|| self.onward(last)) else { return false };
        let here = self.here.get_untracked();
        match onward {
            Onward::Wait => {}
            Onward::Choose(option) => self.choose(option),
            Onward::Solve => self.show_solution(),
            Onward::Reveal => self.observe_nothing(here),
            Onward::Pass => {
                if self.with_step(here, |step| step.kind.word()) == StepWord::Predict {
                    self.predict(here, None);
                }
                self.go_on();
            }
            Onward::Press => self.press(),
        }
        true
    }

    /// Goes back by one step, at most to step `first`. Returns whether there was one.
    pub(crate) fn retreat(self, first: usize) -> bool {
        let is_there = self.here.get_untracked() > first;
        if is_there {
            self.go_back();
        }
        is_there
    }

    /// The step from 0, and how much of it was shown: a number that grows with its presses. `None` while its run is computed. Tracked.
    pub(crate) fn place(self) -> Option<(usize, usize)> {
        let (here, phase) = (self.here.get(), self.phase.get());
        let word = self.with_step(here, |step| step.kind.word());
        let is_begun = match phase {
            Phase::Walking => return None,
            Phase::Ready | Phase::Failed(_) => false,
            Phase::Running => true,
            Phase::Done => word != StepWord::Vary && (word.has_an_end() || word == StepWord::Observe),
        };
        let before = match word {
            StepWord::Vary => self.watched.read().keys().filter(|(step, _)| *step == here).count(),
            StepWord::Twin => usize::from(self.has_parted.get()),
            _ => 0,
        };
        Some((here, before + usize::from(is_begun)))
    }

    /// The position of a step, by its id or its number from 1.
    pub(crate) fn find(self, step: &str) -> Option<usize> {
        self.lesson.with_value(|lesson| fetching::find(lesson, step)).filter(|step| *step < self.lesson().steps.len())
    }

    /// The first and the last of the steps that an address names.
    pub(crate) fn bounds(self, steps: &str) -> Option<(usize, usize)> {
        self.lesson.with_value(|lesson| fetching::bounds(lesson, steps))
    }

    /// Plays the step's run if it waits for that.
    pub(crate) fn start(self) {
        match untrack(|| self.next()).does {
            Does::Play | Does::PlayPair => self.press(),
            _ if self.lab.allows(netsplit_session::lesson::Tool::Play) => self.lab.play(),
            _ => {}
        }
    }

    fn first_unwatched(self) -> Option<usize> {
        let here = self.here.get_untracked();
        let count = self.with_step(here, |step| match &step.kind {
            netsplit_session::lesson::StepKind::Vary { options, .. } => options.len(),
            _ => 0,
        });
        (0..count).find(|option| !self.was_watched(*option))
    }
}
