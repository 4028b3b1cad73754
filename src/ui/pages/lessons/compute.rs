//! Computes the runs of a step between frames, in time slices: to where the step begins, and from there to its end. The page then
//! plays the finished run from its beginning: nothing is decided while the learner watches.

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::{Lesson, Origin, RunMode, StepKind};
use netsplit_session::session::walk::{LessonCursor, Walk, WalkError};

use super::state::{LessonPlayer, StepPhase};
use crate::ui::kit::modules::LoadError;
use crate::ui::kit::time_slice::TimeSlice;
use crate::ui::playground::later::families;

/// How many events to simulate before checking whether it is time to yield to the browser.
pub(super) const EVENTS_PER_CHECK: u64 = 300;

/// Which state of a lesson to compute, and from where.
pub(super) enum StepRequest {
    /// To a step from the lesson's beginning, as a link does.
    Reach(usize),
    /// To a step from where the learner is.
    Enter(usize, LessonCursor),
    /// Back to where the learner was.
    Return(LessonCursor),
    /// To one of the alternative runs of a step in which the learner changes a setting.
    Choose(usize, LessonCursor),
    /// From somewhere within a run to its end.
    Solve(LessonCursor),
    /// From within a run that the learner has changed to its end.
    Resume(LessonCursor),
}

impl StepRequest {
    fn step(&self) -> usize {
        match self {
            Self::Reach(step) | Self::Enter(step, _) => *step,
            Self::Return(place) | Self::Choose(_, place) | Self::Solve(place) | Self::Resume(place) => place.step,
        }
    }
}

/// The simulated lesson states at which a step begins and ends.
pub(super) struct ComputedStep {
    /// Where a step, or a run in it, begins.
    pub(super) start: LessonCursor,
    /// Where it ends, if it runs.
    pub(super) end: Option<LessonCursor>,
}

impl LessonPlayer {
    /// Simulates a lesson step in the background and calls `then` with its start and end states, unless another
    /// computation has started meanwhile.
    pub(super) fn compute(self, request: StepRequest, then: impl FnOnce(ComputedStep) + 'static) {
        self.generation.update_value(|walks| *walks += 1);
        let (walk, lesson) = (self.generation.get_value(), self.lesson());
        self.phase.set(StepPhase::Computing);
        self.ended_unexpectedly.set(false);
        let set_opening = move |is_on| self.under_load.into_iter().for_each(|runs| runs.set_opening(is_on));
        set_opening(true);
        spawn_local(async move {
            let computed = match load_families(&lesson, request.step()).await {
                Ok(()) => compute_step(&lesson, request).await.map_err(|error| error.to_string()),
                Err(error) => Err(error.into()),
            };
            if self.generation.try_get_value() != Some(walk) {
                return;
            }
            set_opening(false);
            match computed {
                Ok(computed) => then(computed),
                Err(reason) => self.phase.set(StepPhase::Failed(reason)),
            }
        });
    }
}

/// Waits for the code of the families that run on the way to a step and within it.
pub(super) async fn load_families(lesson: &Lesson, step: usize) -> Result<(), LoadError> {
    // The load engine has its own instances of the protocols.
    if lesson.scenario.load.is_some() {
        return Ok(());
    }
    families::load_for_scenario(&lesson.scenario).await?;
    for system in lesson.systems_up_to(step) {
        families::load_for(system).await?;
    }
    Ok(())
}

/// Simulates the lesson up to the state that `request` asks for and, if that step plays a run, on to the run's end.
async fn compute_step(lesson: &Arc<Lesson>, request: StepRequest) -> Result<ComputedStep, WalkError> {
    let place = match request {
        StepRequest::Reach(step) => run_to_completion(Walk::jump_to(lesson, step)?).await?,
        StepRequest::Enter(step, place) => run_to_completion(Walk::enter(lesson, step, place)?).await?,
        StepRequest::Choose(option, place) => {
            let place = run_to_completion(Walk::choose(lesson, option, place)?).await?;
            return with_end_state(lesson, place).await;
        }
        StepRequest::Return(place) => place,
        StepRequest::Solve(place) => return with_end_state(lesson, place).await,
        StepRequest::Resume(place) => {
            let place = run_to_completion(Walk::resume(lesson, place)?).await?;
            return with_end_state(lesson, place).await;
        }
    };
    // Runs that start elsewhere have nothing to do with the lesson's own, so the step opens on the first of them.
    if matches!(&lesson.steps[place.step].kind, StepKind::Vary { start, .. } if start.from != Origin::Here) {
        return Ok(ComputedStep { start: run_to_completion(Walk::choose(lesson, 0, place)?).await?, end: None });
    }
    let goes_on = lesson.steps[place.step].kind.word().properties().runs == RunMode::GoOn;
    if goes_on || !place.sides.is_empty() {
        with_end_state(lesson, place).await
    } else {
        Ok(ComputedStep { start: place, end: None })
    }
}

/// Simulates a lesson step from the state `place` to the end of its runs, and returns both states. A run under load
/// is too slow to be simulated twice, and its end is known.
async fn with_end_state(lesson: &Arc<Lesson>, place: LessonCursor) -> Result<ComputedStep, WalkError> {
    if lesson.scenario.load.is_some() {
        return Ok(ComputedStep { start: place, end: None });
    }
    let end = run_to_completion(Walk::solve(lesson, place.clone())?).await?;
    Ok(ComputedStep { start: place, end: Some(end) })
}

/// Drives `walk`, an incremental simulation of lesson steps, to its end, yielding to the browser between time slices.
/// Returns the lesson state reached.
pub(super) async fn run_to_completion(mut walk: Walk) -> Result<LessonCursor, WalkError> {
    let mut slice = TimeSlice::start();
    // Under load, one event is a whole sample.
    let events = if walk.place().trunk.scenario().load.is_some() { 1 } else { EVENTS_PER_CHECK };
    while !walk.advance_some(events)? {
        if slice.is_over() {
            slice.yield_now().await;
        }
    }
    Ok(walk.into_place())
}
