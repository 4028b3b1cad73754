//! How a learner goes through a lesson: entering a step, playing it, solving it, or jumping to it from a link. Everything that
//! takes simulated time is a [`Walk`], which is done in slices so that the page stays responsive. Knows nothing of the page.

mod job;
mod plan;

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::base::{Moment, RecordId, SimDuration, SimTime};
use netsplit_sim::sim::Kind;

use self::job::{Job, RunTarget};
use super::steering::{Session, SessionError, SessionOptions};
use crate::lesson::{
    DecidingRecord, FactContext, Lesson, LessonStep, Predicate, ScriptAction, StepActivity, WaitUntil, highest_term,
};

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

impl EntryPoint {
    /// The current position of a run.
    #[must_use]
    pub fn of(session: &Session) -> Self {
        let cluster = session.run().world();
        Self {
            moment: session.now(),
            applied: session.applied(),
            epoch: cluster.map_or(0, |cluster| highest_term(cluster)),
            records: cluster.map_or(0, |cluster| cluster.record_count()),
        }
    }
}

/// Where each step was entered in the lesson's current run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StepEntries(Vec<Option<EntryPoint>>);

impl StepEntries {
    /// Where a step was entered; `None` if it was not, or only in a run that has been abandoned since then.
    #[must_use]
    pub fn entry(&self, step: usize) -> Option<EntryPoint> {
        self.0.get(step).copied().flatten()
    }

    /// Records where the run was when a step was entered, and forgets the entries of later steps.
    fn mark(&mut self, step: usize, entry: EntryPoint) {
        self.0.resize(step, None);
        self.0.push(Some(entry));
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
    /// The state before a lesson's first step is entered, with `trunk` as its main run.
    #[must_use]
    pub fn at_start(trunk: Session) -> Self {
        Self { step: 0, trunk, sides: Vec::new(), trail: StepEntries::default(), missed: 0, in_vain: None }
    }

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
        let happened = |step: &usize| lesson.steps[*step].kind.word().advances_run();
        let last = (0..self.step.min(lesson.steps.len())).rev().find(happened);
        last.and_then(|step| self.trail.entry(step)).unwrap_or_default()
    }

    /// The position of the run on screen when the current lesson step began.
    #[must_use]
    pub fn since(&self) -> EntryPoint {
        self.sides.first().map_or_else(|| self.trail.entry(self.step).unwrap_or_default(), |side| side.since)
    }
}

/// Why a lesson cannot be played.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum WalkError {
    /// A run cannot do what the lesson asks.
    #[error(transparent)]
    Session(#[from] SessionError),
    /// There is no such step.
    #[error("the lesson has no step {0}")]
    NoStep(usize),
    /// The step has no such run to choose.
    #[error("the step has no choice {0}")]
    NoOption(usize),
}

/// A queue of simulation jobs that moves through a lesson, executed in slices.
#[derive(Clone, Debug)]
pub struct Walk {
    lesson: Arc<Lesson>,
    jobs: VecDeque<Job>,
    place: LessonCursor,
}

/// Whether a lesson step's run is still going, has met its end condition, or has run out of time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepProgress {
    /// It continues.
    Open,
    /// It is done.
    Reached,
    /// It has reached its time limit, and its condition does not hold.
    Overdue,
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
        Self::jump_with_options(lesson, step, SessionOptions::default())
    }

    /// Like [`Walk::jump_to`], with other options for the lesson's sessions.
    ///
    /// # Errors
    /// As for [`Walk::jump_to`].
    pub fn jump_with_options(lesson: &Arc<Lesson>, step: usize, options: SessionOptions) -> Result<Self, WalkError> {
        lesson.steps.get(step).ok_or(WalkError::NoStep(step))?;
        let trunk = Session::with_options(&lesson.scenario, lesson.scenario.seed, options)?;
        let mut walk = Self { lesson: lesson.clone(), jobs: VecDeque::new(), place: LessonCursor::at_start(trunk) };
        // Begin with the last step that starts the run over: earlier steps have no effect.
        let first = (0..=step).rev().find(|&at| lesson.steps[at].setup.leaves_the_run()).unwrap_or(0);
        if !lesson.steps[first].setup.leaves_the_run() {
            walk.plan_recording(lesson.recording.as_deref());
        }
        for before in first..step {
            walk.plan_entry(before, false);
            walk.plan_solution(before);
        }
        walk.plan_entry(step, true);
        Ok(walk)
    }

    /// Enters a step, normally the next one, from the learner's current place.
    ///
    /// # Errors
    /// When there is no such step.
    pub fn enter(lesson: &Arc<Lesson>, step: usize, place: LessonCursor) -> Result<Self, WalkError> {
        lesson.steps.get(step).ok_or(WalkError::NoStep(step))?;
        let mut walk = Self { lesson: lesson.clone(), jobs: VecDeque::new(), place };
        walk.place.sides.clear();
        walk.plan_entry(step, true);
        Ok(walk)
    }

    /// Prepares the run with index `option` in the current step, in which the learner picks among runs with different
    /// settings.
    ///
    /// # Errors
    ///
    /// When the step offers no such choice, or has no such run.
    pub fn choose(lesson: &Arc<Lesson>, option: usize, place: LessonCursor) -> Result<Self, WalkError> {
        let step = lesson.steps.get(place.step).ok_or(WalkError::NoStep(place.step))?;
        let StepActivity::Compared { start, runs, are_together: false } = step.kind.activity() else {
            return Err(WalkError::NoOption(option));
        };
        let variant = runs.get(option).ok_or(WalkError::NoOption(option))?;
        let mut walk = Self { lesson: lesson.clone(), jobs: VecDeque::new(), place };
        walk.place.sides.clear();
        walk.plan_side(0, option, start, variant);
        Ok(walk)
    }

    /// Continues a run in which the learner has intervened: the rest of the step's script is still carried out. A command that
    /// the learner has given before the script did counts as done.
    ///
    /// # Errors
    /// When there is no such step.
    pub fn resume(lesson: &Arc<Lesson>, place: LessonCursor) -> Result<Self, WalkError> {
        let step = lesson.steps.get(place.step).ok_or(WalkError::NoStep(place.step))?;
        let script = script(step, place.sides.first().map(|side| side.variant));
        let (done, began) = script_progress(script, place.shown(), &place.since());
        let acts: VecDeque<ScriptAction> = script[done..].iter().cloned().collect();
        let who = if place.sides.is_empty() { RunTarget::Main } else { RunTarget::Side(0) };
        let mut walk = Self { lesson: lesson.clone(), jobs: VecDeque::new(), place };
        if acts.iter().any(|act| matches!(act, ScriptAction::Do(_))) {
            walk.jobs.push_back(Job::Rehearse { who, acts, from: None, began: Some(began), may_fail: true });
        }
        Ok(walk)
    }

    /// Does what the author would do in the current step: carries out a goal's solution, or plays a run or all sides to the end.
    ///
    /// # Errors
    /// When there is no such step.
    pub fn solve(lesson: &Arc<Lesson>, place: LessonCursor) -> Result<Self, WalkError> {
        lesson.steps.get(place.step).ok_or(WalkError::NoStep(place.step))?;
        let step = place.step;
        let mut walk = Self { lesson: lesson.clone(), jobs: VecDeque::new(), place };
        walk.plan_solution(step);
        walk.plan_sides_to_their_end(step);
        Ok(walk)
    }

    /// Advances by about `events` events. Returns whether everything is done.
    ///
    /// # Errors
    /// When a run cannot do what the lesson asks. The walk is then over.
    pub fn advance_some(&mut self, events: u64) -> Result<bool, WalkError> {
        let mut left = events.max(1);
        while let Some(job) = self.jobs.pop_front() {
            if left == 0 {
                self.jobs.push_front(job);
                return Ok(false);
            }
            if let Some(rest) = self.execute(job, &mut left)? {
                self.jobs.push_front(rest);
            }
        }
        Ok(true)
    }

    /// Completes the walk at once.
    ///
    /// # Errors
    /// As [`Walk::advance_some`].
    pub fn finish(mut self) -> Result<LessonCursor, WalkError> {
        while !self.advance_some(u64::MAX)? {}
        Ok(self.place)
    }

    /// Whether all queued simulation jobs have been executed.
    #[must_use]
    pub fn is_done(&self) -> bool {
        self.jobs.is_empty()
    }

    /// The learner's current state.
    #[must_use]
    pub fn place(&self) -> &LessonCursor {
        &self.place
    }

    /// Consumes the walk and returns the learner's state.
    #[must_use]
    pub fn into_place(self) -> LessonCursor {
        self.place
    }
}

/// The author's actions that are carried out while the learner watches a step's run. `variant` selects one of its
/// comparison runs.
fn script(step: &LessonStep, variant: Option<usize>) -> &[ScriptAction] {
    match step.kind.activity() {
        StepActivity::Watched { script, .. } => script,
        StepActivity::Compared { runs, .. } => variant.and_then(|at| runs.get(at)).map_or(&[], |run| &run.script),
        StepActivity::Nothing | StepActivity::Steered { .. } => &[],
    }
}

/// How many actions of a script a run has completed, and its position after the last scripted command, where the next
/// action began. The script's commands appear among the run's in the same order, possibly with the learner's in
/// between.
fn script_progress(script: &[ScriptAction], run: &Session, since: &EntryPoint) -> (usize, EntryPoint) {
    let commands = &run.active_branch().commands()[..run.applied()];
    let wanted = |from: usize| {
        let act = script.iter().enumerate().skip(from).find(|(_, act)| matches!(act, ScriptAction::Do(_)));
        act.map(|(at, act)| (at, act.clone()))
    };
    let (mut done, mut last) = (0, None);
    for (place, (moment, command)) in commands.iter().enumerate().skip(since.applied) {
        if let Some((at, ScriptAction::Do(next))) = wanted(done)
            && next == *command
        {
            (done, last) = (at + 1, Some((place + 1, moment.time)));
        }
    }
    let began = last.map_or(*since, |(applied, time)| EntryPoint::of(&run.fork_at(applied, time, false)));
    (done, began)
}

/// When the current run of a lesson step is over; `None` if the learner decides. `option` is the index of the run, in a
/// step that compares several.
#[must_use]
pub fn end_condition(step: &LessonStep, option: usize) -> Option<WaitUntil> {
    match step.kind.activity() {
        StepActivity::Watched { until, .. } => Some(until.clone()),
        StepActivity::Steered { reach, .. } => Some(WaitUntil::condition(reach.clone(), SimDuration(u64::MAX))),
        StepActivity::Compared { runs, .. } => runs.get(option).map(|run| run.until.clone()),
        StepActivity::Nothing => None,
    }
}

/// Whether a run that began at `since` has met the end condition `until`, has run out of time, or is still going.
#[must_use]
pub fn progress(until: &WaitUntil, session: &Session, since: &EntryPoint) -> StepProgress {
    if let Some(stop) = until.stop {
        return if session.has_reached(stop) { StepProgress::Reached } else { StepProgress::Open };
    }
    let is_over = session.now().time.since(since.moment.time) >= until.limit;
    match &until.holds {
        Some(holds) if predicate_holds(holds, session, since) => StepProgress::Reached,
        Some(_) if is_over => StepProgress::Overdue,
        Some(_) => StepProgress::Open,
        None if is_over => StepProgress::Reached,
        None => StepProgress::Open,
    }
}

/// Whether a step is done: its run is over, or its goal is reached. A step without a run always counts as done.
#[must_use]
pub fn is_reached(step: &LessonStep, option: usize, session: &Session, since: &EntryPoint) -> bool {
    end_condition(step, option).is_none_or(|until| progress(&until, session, since) == StepProgress::Reached)
}

/// Whether a predicate holds in the current state of a run.
#[must_use]
pub fn predicate_holds(predicate: &Predicate, session: &Session, since: &EntryPoint) -> bool {
    predicate.holds(&FactContext::of(session.run(), since.epoch))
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
    match until.stop {
        Some(stop) if to < stop.time => return (session.advance_some(to, events), StepProgress::Open),
        Some(stop) if !session.advance_to_stop(stop, events) => return (false, StepProgress::Open),
        Some(stop) if session.has_reached(stop) => return (true, StepProgress::Reached),
        Some(_) => return (true, StepProgress::Overdue),
        None => {}
    }
    let to = to.min(since.moment.time + until.limit);
    for _ in 0..events {
        match progress(until, session, since) {
            StepProgress::Open => {}
            over => return (true, over),
        }
        if session.advance_some(to, 1) {
            return (true, progress(until, session, since));
        }
    }
    (false, progress(until, session, since))
}

/// Finds the trace event that a lesson step shows as having decided the outcome: the last of the kind `what` after
/// `since`.
#[must_use]
pub fn find_deciding_record(what: DecidingRecord, session: &Session, since: &EntryPoint) -> Option<RecordId> {
    let mut own = Vec::new();
    let mut found = None;
    for record in session.cluster().records() {
        let is_deciding = match (what, record.kind) {
            (DecidingRecord::Ended(wanted), Kind::Invoked { op, client, .. }) if client == wanted => {
                own.push(op);
                false
            }
            _ if record.id.0 < since.records => false,
            (DecidingRecord::Ended(_), Kind::Ended { op, .. }) => own.contains(&op),
            (DecidingRecord::WaitedInVain(wanted), Kind::WaitingFor { party, .. }) => party == wanted,
            (DecidingRecord::Dropped { from, to, why }, Kind::Dropped { from: sender, to: receiver, why: reason }) => {
                from.is_none_or(|it| it == sender)
                    && to.is_none_or(|it| it == receiver)
                    && why.is_none_or(|it| it == reason)
            }
            (DecidingRecord::Stopped(wanted), Kind::Stopped { node, .. }) => node == wanted,
            (DecidingRecord::Command, Kind::Command(_)) => true,
            _ => false,
        };
        if is_deciding {
            found = Some(record.id);
        }
    }
    found
}
