//! How a learner goes through a lesson: entering a step, playing it, solving it, or jumping to it from a link.

use std::sync::{Arc, OnceLock};

use netsplit_session as engine;
use netsplit_sim::base::{Moment, RecordId, SimTime};

use crate::frozen::{Frozen, back};
use crate::lesson::{DecidingRecord, Lesson, LessonStep, Predicate, WaitUntil};
use crate::session::{Cluster, Session, SessionError};

#[doc(hidden)]
pub use crate::renamed::session_walk::*;
pub use netsplit_session::session::walk::StepProgress;

frozen! {
    engine::session::walk::EntryPoint;
    /// The position of a run when a step, or one of its compared runs, began.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub struct EntryPoint {
        pub moment: Moment,
        /// How many commands had been carried out.
        pub applied: usize,
        /// The highest term: elections are counted from there.
        pub epoch: u64,
        /// The length of the trace, in records.
        pub records: u64,
    }
}

impl EntryPoint {
    /// The current position of a run.
    #[must_use]
    pub fn of(session: &Session) -> Self {
        back(engine::session::walk::EntryPoint::of(&session.engine))
    }
}

/// Where each step was entered in the lesson's current run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StepEntries {
    engine: engine::session::walk::StepEntries,
}

impl StepEntries {
    /// Where a step was entered; `None` if it was not, or only in a run that has been abandoned since then.
    #[must_use]
    pub fn entry(&self, step: usize) -> Option<EntryPoint> {
        back(self.engine.entry(step))
    }

    pub(crate) fn wrap(engine: engine::session::walk::StepEntries) -> Self {
        Self { engine }
    }
}

/// A run that a lesson step shows for comparison, separate from the lesson's main run.
#[derive(Clone, Debug)]
pub struct SideRun {
    pub session: Session,
    /// Where the learner started to watch it.
    pub since: EntryPoint,
    /// Its index among the runs of the step.
    pub variant: usize,
}

/// A learner's state in a lesson, which each step passes to the next. It is cheap to clone, so going back means
/// restoring a clone.
#[derive(Clone, Debug)]
pub struct LessonCursor {
    /// The index of the step.
    pub step: usize,
    /// The lesson's main run. Vary and twin steps leave it unchanged.
    pub trunk: Session,
    /// The comparison runs that are shown instead: one in a vary step after a choice, two in a twin step, otherwise
    /// none.
    pub sides: Vec<SideRun>,
    /// Where the steps were entered.
    pub trail: StepEntries,
    /// How many waits of scripts ran into their limit, and how many commands could not be carried out after a change of
    /// settings or an intervention. 0 if everything went as the author intended.
    pub missed: u32,
    /// The first wait that timed out: its condition, and where it began.
    pub in_vain: Option<(WaitUntil, EntryPoint)>,
}

impl LessonCursor {
    /// The run on screen: the step's first comparison run if there is one, otherwise the lesson's main run.
    #[must_use]
    pub fn shown(&self) -> &Session {
        self.sides.first().map_or(&self.trunk, |side| &side.session)
    }

    /// The run on screen, mutably: the step's first comparison run if there is one, otherwise the lesson's main run.
    pub fn shown_mut(&mut self) -> &mut Session {
        self.sides.first_mut().map_or(&mut self.trunk, |side| &mut side.session)
    }

    /// Where the main run was at the start of the last earlier step that advanced it. A step that asks what happened
    /// looks at the events since then.
    #[must_use]
    pub fn observed_since(&self, lesson: &Lesson) -> EntryPoint {
        back(self.clone().into_engine().observed_since(&lesson.up()))
    }

    /// The position of the run on screen when the current lesson step began.
    #[must_use]
    pub fn since(&self) -> EntryPoint {
        self.sides.first().map_or_else(|| self.trail.entry(self.step).unwrap_or_default(), |side| side.since)
    }

    fn wrap(cursor: engine::session::walk::LessonCursor) -> Self {
        let side = |it: engine::session::walk::SideRun| SideRun {
            session: Session::wrap(it.session),
            since: back(it.since),
            variant: it.variant,
        };
        Self {
            step: cursor.step,
            trunk: Session::wrap(cursor.trunk),
            sides: cursor.sides.into_iter().map(side).collect(),
            trail: StepEntries::wrap(cursor.trail),
            missed: cursor.missed,
            in_vain: back(cursor.in_vain),
        }
    }

    pub(crate) fn into_engine(self) -> engine::session::walk::LessonCursor {
        let side = |it: SideRun| engine::session::walk::SideRun {
            session: it.session.engine,
            since: it.since.up(),
            variant: it.variant,
        };
        let mut cursor = engine::session::walk::LessonCursor::at_start(self.trunk.engine);
        (cursor.step, cursor.trail, cursor.missed) = (self.step, self.trail.engine, self.missed);
        (cursor.sides, cursor.in_vain) = (self.sides.into_iter().map(side).collect(), self.in_vain.up());
        cursor
    }
}

frozen! {
    engine::session::walk::WalkError, error;
    /// Why a lesson cannot be played.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum WalkError {
        /// A run cannot do what the lesson asks.
        Session(it: SessionError),
        /// There is no such step.
        NoStep(it: usize),
        /// The step has no such run to choose.
        NoOption(it: usize),
    }
}

impl From<SessionError> for WalkError {
    fn from(error: SessionError) -> Self {
        Self::Session(error)
    }
}

/// A queue of simulation jobs that moves through a lesson, executed in slices.
#[derive(Clone, Debug)]
pub struct Walk {
    engine: engine::session::walk::Walk,
    /// Converted when it is asked for, and dropped whenever the walk goes on.
    place: OnceLock<LessonCursor>,
}

impl Walk {
    /// Starts a lesson: enters its first step with a new run.
    ///
    /// # Errors
    /// When the lesson's scenario cannot run.
    pub fn start(lesson: &Arc<Lesson>) -> Result<Self, WalkError> {
        Self::jump_to(lesson, 0)
    }

    /// Jumps to a step, as a link does, by completing each earlier step the way its author would.
    ///
    /// # Errors
    /// When there is no such step, or the lesson's scenario cannot run.
    pub fn jump_to(lesson: &Arc<Lesson>, step: usize) -> Result<Self, WalkError> {
        engine::session::walk::Walk::jump_with_options(&lesson.up(), step, Cluster::session_options())
            .map(Self::wrap)
            .map_err(back)
    }

    /// Enters a step, normally the next one, from the learner's current place.
    ///
    /// # Errors
    /// When there is no such step.
    pub fn enter(lesson: &Arc<Lesson>, step: usize, place: LessonCursor) -> Result<Self, WalkError> {
        engine::session::walk::Walk::enter(&lesson.up(), step, place.into_engine()).map(Self::wrap).map_err(back)
    }

    /// Prepares the run with index `option` in the current step, in which the learner picks among runs with different
    /// settings.
    ///
    /// # Errors
    ///
    /// When the step offers no such choice, or has no such run.
    pub fn choose(lesson: &Arc<Lesson>, option: usize, place: LessonCursor) -> Result<Self, WalkError> {
        engine::session::walk::Walk::choose(&lesson.up(), option, place.into_engine()).map(Self::wrap).map_err(back)
    }

    /// Continues a run in which the learner has intervened: the rest of the step's script is still carried out. A command that
    /// the learner has given before the script did counts as done.
    ///
    /// # Errors
    /// When there is no such step.
    pub fn resume(lesson: &Arc<Lesson>, place: LessonCursor) -> Result<Self, WalkError> {
        engine::session::walk::Walk::resume(&lesson.up(), place.into_engine()).map(Self::wrap).map_err(back)
    }

    /// Does what the author would do in the current step: carries out a goal's solution, or plays a run or all sides to the end.
    ///
    /// # Errors
    /// When there is no such step.
    pub fn solve(lesson: &Arc<Lesson>, place: LessonCursor) -> Result<Self, WalkError> {
        engine::session::walk::Walk::solve(&lesson.up(), place.into_engine()).map(Self::wrap).map_err(back)
    }

    /// Advances by about `events` events. Returns whether everything is done.
    ///
    /// # Errors
    /// When a run cannot do what the lesson asks. The walk is then over.
    pub fn advance_some(&mut self, events: u64) -> Result<bool, WalkError> {
        self.engine_mut().advance_some(events).map_err(back)
    }

    /// Completes the walk at once.
    ///
    /// # Errors
    /// As `Walk::advance_some`.
    pub fn finish(self) -> Result<LessonCursor, WalkError> {
        self.engine.finish().map(LessonCursor::wrap).map_err(back)
    }

    /// Whether all queued simulation jobs have been executed.
    #[must_use]
    pub fn is_done(&self) -> bool {
        self.engine.is_done()
    }

    /// The learner's current state.
    #[must_use]
    pub fn place(&self) -> &LessonCursor {
        self.place.get_or_init(|| LessonCursor::wrap(self.engine.place().clone()))
    }

    /// Consumes the walk and returns the learner's state.
    #[must_use]
    pub fn into_place(self) -> LessonCursor {
        LessonCursor::wrap(self.engine.into_place())
    }

    pub(crate) fn wrap(engine: engine::session::walk::Walk) -> Self {
        Self { place: OnceLock::new(), engine }
    }

    fn engine_mut(&mut self) -> &mut engine::session::walk::Walk {
        self.place.take();
        &mut self.engine
    }
}

/// When the current run of a lesson step is over; `None` if the learner decides. `option` is the index of the run, in a
/// step that compares several.
#[must_use]
pub fn end_condition(step: &LessonStep, option: usize) -> Option<WaitUntil> {
    back(engine::session::walk::end_condition(&step.up(), option))
}

/// Whether a run that began at `since` has met the end condition `until`, has run out of time, or is still going.
#[must_use]
pub fn progress(until: &WaitUntil, session: &Session, since: &EntryPoint) -> StepProgress {
    engine::session::walk::progress(&until.up(), &session.engine, &since.up())
}

/// Whether a step is done: its run is over, or its goal is reached. A step without a run always counts as done.
#[must_use]
pub fn is_reached(step: &LessonStep, option: usize, session: &Session, since: &EntryPoint) -> bool {
    engine::session::walk::is_reached(&step.up(), option, &session.engine, &since.up())
}

/// Whether a predicate holds in the current state of a run.
#[must_use]
pub fn predicate_holds(predicate: &Predicate, session: &Session, since: &EntryPoint) -> bool {
    engine::session::walk::predicate_holds(&predicate.up(), &session.engine, &since.up())
}

/// Advances a run to a time by at most `events` events, and stops at the very event that ends it. Returns whether it reached
/// the time or its end, and its progress.
pub fn play(
    session: &mut Session,
    until: &WaitUntil,
    since: &EntryPoint,
    to: SimTime,
    events: u64,
) -> (bool, StepProgress) {
    engine::session::walk::play(session.engine_mut(), &until.up(), &since.up(), to, events)
}

/// Finds the trace event that a lesson step shows as having decided the outcome: the last of the kind `what` after
/// `since`.
#[must_use]
pub fn find_deciding_record(what: DecidingRecord, session: &Session, since: &EntryPoint) -> Option<RecordId> {
    engine::session::walk::find_deciding_record(what.up(), &session.engine, &since.up())
}
