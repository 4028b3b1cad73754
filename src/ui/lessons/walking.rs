//! Computes the runs of a step between frames, in time slices: to where the step begins, and from there to its end. The page then
//! plays the finished run from its beginning: nothing is decided while the learner watches.

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::{Lesson, Runs};
use netsplit_session::session::walk::{Place, Walk, WalkError};

use super::state::{Course, Phase};
use crate::ui::time_slice::Slice;

/// Events between two checks of the wall clock.
pub(super) const EVENTS: u64 = 300;

pub(super) enum Goes {
    /// To a step from the lesson's beginning, as a link does.
    Reach(usize),
    /// To a step from where the learner is.
    Enter(usize, Place),
    /// Back to where the learner was.
    Return(Place),
    /// To one of the runs of a vary step.
    Choose(usize, Place),
    /// From somewhere within a run to its end.
    Solve(Place),
    /// The same for a run that the learner has changed.
    Resume(Place),
}

/// The result of a walk.
pub(super) struct Made {
    /// Where a step, or a run in it, begins.
    pub(super) place: Place,
    /// Where it ends, if it runs.
    pub(super) end: Option<Place>,
}

impl Course {
    /// Walks in the background, then calls `then` with the result, unless another walk has begun meanwhile.
    pub(super) fn walk(self, goes: Goes, then: impl FnOnce(Made) + 'static) {
        self.walks.update_value(|walks| *walks += 1);
        let (walk, lesson) = (self.walks.get_value(), self.lesson());
        self.phase.set(Phase::Walking);
        self.went_otherwise.set(false);
        spawn_local(async move {
            let made = make(&lesson, goes).await;
            if self.walks.try_get_value() != Some(walk) {
                return;
            }
            match made {
                Ok(made) => then(made),
                Err(error) => self.phase.set(Phase::Failed(error.to_string())),
            }
        });
    }
}

async fn make(lesson: &Arc<Lesson>, goes: Goes) -> Result<Made, WalkError> {
    let place = match goes {
        Goes::Reach(step) => finish(Walk::reach(lesson, step)?).await?,
        Goes::Enter(step, place) => finish(Walk::enter(lesson, step, place)?).await?,
        Goes::Choose(option, place) => {
            let place = finish(Walk::choose(lesson, option, place)?).await?;
            return solved(lesson, place).await;
        }
        Goes::Return(place) => place,
        Goes::Solve(place) => return solved(lesson, place).await,
        Goes::Resume(place) => {
            let place = finish(Walk::resume(lesson, place)?).await?;
            return solved(lesson, place).await;
        }
    };
    let goes_on = lesson.steps[place.step].kind.word().way().runs == Runs::GoOn;
    if goes_on || !place.sides.is_empty() { solved(lesson, place).await } else { Ok(Made { place, end: None }) }
}

/// A place, and the place where its runs end.
async fn solved(lesson: &Arc<Lesson>, place: Place) -> Result<Made, WalkError> {
    let end = finish(Walk::solve(lesson, place.clone())?).await?;
    Ok(Made { place, end: Some(end) })
}

pub(super) async fn finish(mut walk: Walk) -> Result<Place, WalkError> {
    let mut slice = Slice::start();
    while !walk.advance_some(EVENTS)? {
        if slice.is_over() {
            slice.next().await;
        }
    }
    Ok(walk.into_place())
}
