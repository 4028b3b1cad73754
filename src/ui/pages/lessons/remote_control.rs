//! Controls a lesson from outside, by a presentation remote or the host page. Each press does what the Next button
//! would do or, where that waits for the learner, what the learner would do.

use leptos::prelude::*;
use netsplit_guide::lessons::results::revealing_step;
use netsplit_guide::lessons::step_numbers::StepNumbers;
use netsplit_session::lesson::StepKeyword;

use super::back_and_next::NextAction;
use super::state::{LessonPlayer, StepPhase};

/// A learner's latest answer or achievement, reported to a host page that keeps score.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum LearnerActivity {
    Predicted {
        question: String,
        /// The index of the choice, or -1 if the question was skipped.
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
        max_score: u32,
        elapsed_ms: f64,
    },
}

/// What a remote's Next key does in a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RemoteAction {
    /// Nothing, because the step's run is still being computed.
    Wait,
    /// Plays the next of the runs that are to be compared.
    Choose(usize),
    /// Shows the solution of a goal.
    Solve,
    /// Shows the deciding moment of an observation.
    Reveal,
    /// Moves on without an answer, leaving the question to the audience.
    SkipQuestion,
    /// What the Next button does.
    PressNext,
}

/// A lesson step's number, id and title, as reported to the page that embeds this one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct StepInfo {
    /// The step's place in the lesson, from 0.
    pub(crate) position: usize,
    /// The number that names the step in addresses and messages.
    pub(crate) number: usize,
    pub(crate) id: String,
    pub(crate) title: String,
    /// How many steps the lesson has.
    pub(crate) count: usize,
}

impl LessonPlayer {
    /// The current step's number, id and title, and the number of steps. Tracked reactively.
    pub(crate) fn step_info(self) -> StepInfo {
        let here = self.current_step.get();
        let title = self.with_step(here, |step| step.title.clone());
        let number = self.lesson.with_value(|lesson| StepNumbers::of(lesson).number(here));
        StepInfo { position: here, number, id: self.step_id(here), title, count: self.lesson().steps.len() }
    }

    /// Whether the step's run has been computed. Tracked.
    pub(crate) fn is_ready(self) -> bool {
        self.phase.get() != StepPhase::Computing
    }

    /// The lesson's id.
    pub(crate) fn lesson_id(self) -> String {
        self.lesson.with_value(|lesson| lesson.id.clone())
    }

    /// What the Next key of a presentation remote would do, going no further than step `last`; `None` if nothing.
    /// Tracked reactively.
    pub(crate) fn remote_action(self, last: usize) -> Option<RemoteAction> {
        let (here, phase, lesson) = (self.current_step.get(), self.phase.get(), self.lesson());
        // A talk ends at its last stop, without the free exploration.
        let last = if lesson.is_walkthrough() { last.min(lesson.steps.len() - 2) } else { last };
        match phase {
            StepPhase::Computing => return Some(RemoteAction::Wait),
            StepPhase::Failed(_) => return None,
            StepPhase::Ready | StepPhase::Running | StepPhase::Done => {}
        }
        let word = self.with_step(here, |step| step.kind.word());
        self.watched.track();
        if word == StepKeyword::Vary
            && phase != StepPhase::Running
            && let Some(option) = self.first_unwatched()
        {
            return Some(RemoteAction::Choose(option));
        }
        match self.next_button().action {
            NextAction::Leave => None,
            NextAction::NextStep if here >= last => None,
            NextAction::Nothing => match word {
                StepKeyword::Goal => Some(RemoteAction::Solve),
                StepKeyword::Observe => Some(RemoteAction::Reveal),
                _ if here >= last => None,
                _ => Some(RemoteAction::SkipQuestion),
            },
            _ => Some(RemoteAction::PressNext),
        }
    }

    /// Handles the Next key of a presentation remote, going no further than step `last`. Returns whether there was
    /// anything left to do.
    pub(crate) fn advance(self, last: usize) -> bool {
        let Some(onward) = untrack(|| self.remote_action(last)) else { return false };
        let here = self.current_step.get_untracked();
        match onward {
            RemoteAction::Wait => {}
            RemoteAction::Choose(option) => self.choose(option),
            RemoteAction::Solve => self.show_solution(),
            RemoteAction::Reveal => self.skip_observation(here),
            RemoteAction::SkipQuestion => {
                if self.with_step(here, |step| step.kind.word()) == StepKeyword::Predict {
                    self.predict(here, None);
                }
                self.go_to_next_step();
            }
            RemoteAction::PressNext => self.press_next(),
        }
        true
    }

    /// Goes back by one step, at most to step `first`. Returns whether there was one.
    pub(crate) fn retreat(self, first: usize) -> bool {
        let is_there = self.current_step.get_untracked() > first;
        if is_there {
            self.go_back();
        }
        is_there
    }

    /// The step's index, and a progress count within it that grows with each press. `None` while its run is being
    /// computed. Tracked.
    pub(crate) fn position(self) -> Option<(usize, usize)> {
        let (here, phase) = (self.current_step.get(), self.phase.get());
        let word = self.with_step(here, |step| step.kind.word());
        let is_begun = match phase {
            StepPhase::Computing => return None,
            StepPhase::Ready | StepPhase::Failed(_) => false,
            StepPhase::Running => true,
            StepPhase::Done => word != StepKeyword::Vary && (word.has_an_end() || word == StepKeyword::Observe),
        };
        let before = match word {
            StepKeyword::Vary => self.watched.read().keys().filter(|(step, _)| *step == here).count(),
            StepKeyword::Twin => usize::from(self.has_diverged.get()),
            _ => 0,
        };
        Some((here, before + usize::from(is_begun)))
    }

    /// The position of a step, by its id or its number from 1.
    pub(crate) fn find_step(self, step: &str) -> Option<usize> {
        self.lesson
            .with_value(|lesson| StepNumbers::of(lesson).find(step))
            .filter(|step| *step < self.lesson().steps.len())
    }

    /// The first and last step of a range in a URL, such as `3-5`.
    pub(crate) fn step_range(self, steps: &str) -> Option<(usize, usize)> {
        self.lesson.with_value(|lesson| StepNumbers::of(lesson).range(steps))
    }

    /// The last step of a slide that ends with `last`. If that asks for a prediction, the slide goes on to the run that decides it.
    pub(crate) fn step_with_answer(self, last: usize) -> usize {
        self.lesson.with_value(|lesson| revealing_step(lesson, last.min(lesson.steps.len() - 1)))
    }

    /// Starts playing the step's run, if it has one that may be played.
    pub(crate) fn autoplay(self) {
        match untrack(|| self.next_button()).action {
            NextAction::Play | NextAction::PlayPair => self.press_next(),
            _ if self.run_state.allows(netsplit_session::lesson::Tool::Play) => self.run_state.play(),
            _ => {}
        }
    }

    /// The index of the first of the current step's alternative runs that the learner has not watched to its end.
    fn first_unwatched(self) -> Option<usize> {
        let here = self.current_step.get_untracked();
        let count = self.with_step(here, |step| match &step.kind {
            netsplit_session::lesson::StepKind::Vary { options, .. } => options.len(),
            _ => 0,
        });
        (0..count).find(|option| !self.was_watched(*option))
    }
}
