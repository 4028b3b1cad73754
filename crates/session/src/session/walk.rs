//! How a learner goes through a lesson: entering a step, playing it, solving it, or jumping to it from a link. Everything that
//! takes simulated time is a [`Walk`], which is done in slices so that the page stays responsive. Knows nothing of the page.

mod job;
mod plan;

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::base::{Moment, RecordId, SimDuration, SimTime};

use self::job::{Job, Who};
use super::steering::{Session, SessionError};
use crate::lesson::{Act, Deciding, Happening, Lesson, Predicate, Sight, Step, Until, epoch};

/// The position of a run when a step, or one of its compared runs, began.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    pub moment: Moment,
    /// How many commands had been carried out.
    pub applied: usize,
    /// The highest term: elections are counted from there.
    pub epoch: u64,
    /// The length of the trace, in records.
    pub records: u64,
}

impl Entry {
    /// The current position of a run.
    #[must_use]
    pub fn of(session: &Session) -> Self {
        let cluster = session.cluster();
        Self { moment: session.now(), applied: session.applied(), epoch: epoch(cluster), records: cluster.records() }
    }
}

/// Where each step was entered in the lesson's current run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Trail(Vec<Option<Entry>>);

impl Trail {
    /// Where a step was entered; `None` if it was not, or only in a run that has been abandoned since then.
    #[must_use]
    pub fn entry(&self, step: usize) -> Option<Entry> {
        self.0.get(step).copied().flatten()
    }

    fn mark(&mut self, step: usize, entry: Entry) {
        self.0.resize(step, None);
        self.0.push(Some(entry));
    }
}

/// One of the runs that a vary or twin step shows.
#[derive(Clone, Debug)]
pub struct Side {
    pub session: Session,
    /// Where the learner started to watch it.
    pub since: Entry,
    /// Its index among the runs of the step.
    pub variant: usize,
}

/// A learner's place in a lesson, which each step passes to the next. It is cheap to clone; to go back, restore a clone.
#[derive(Clone, Debug)]
pub struct Place {
    /// The index of the step.
    pub step: usize,
    /// The lesson's own run. Vary and twin steps leave it unchanged.
    pub trunk: Session,
    /// The runs that are shown instead: one in a vary step after a choice, two in a twin step, otherwise none.
    pub sides: Vec<Side>,
    /// Where the steps were entered.
    pub trail: Trail,
    /// How many waits of scripts ran into their limit, and how many commands could not be carried out after a change of
    /// settings or an intervention. 0 if everything went as the author intended.
    pub missed: u32,
    /// The first wait that ran into its limit: what it waited for, and since when.
    pub in_vain: Option<(Until, Entry)>,
}

impl Place {
    /// The run that is shown: the first side if there is one, otherwise the lesson's own.
    #[must_use]
    pub fn shown(&self) -> &Session {
        self.sides.first().map_or(&self.trunk, |side| &side.session)
    }

    /// The same, mutable.
    pub fn shown_mut(&mut self) -> &mut Session {
        self.sides.first_mut().map_or(&mut self.trunk, |side| &mut side.session)
    }

    /// Where the last run or goal step before this one began. An observe step looks at what has happened since then.
    #[must_use]
    pub fn observed_since(&self, lesson: &Lesson) -> Entry {
        let happened = |step: &usize| lesson.steps[*step].kind.word().happens();
        let last = (0..self.step.min(lesson.steps.len())).rev().find(happened);
        last.and_then(|step| self.trail.entry(step)).unwrap_or_default()
    }

    /// Where the run that is shown began in this step.
    #[must_use]
    pub fn since(&self) -> Entry {
        self.sides.first().map_or_else(|| self.trail.entry(self.step).unwrap_or_default(), |side| side.since)
    }
}

/// Why a lesson cannot be walked.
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

/// Work on the runs of a lesson, done in slices.
#[derive(Clone, Debug)]
pub struct Walk {
    lesson: Arc<Lesson>,
    jobs: VecDeque<Job>,
    place: Place,
}

/// The progress of a step's run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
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
        Self::reach(lesson, 0)
    }

    /// Jumps to a step, as a link does: each earlier step is done as its author would do it.
    ///
    /// # Errors
    /// When there is no such step, or the lesson's scenario cannot run.
    pub fn reach(lesson: &Arc<Lesson>, step: usize) -> Result<Self, WalkError> {
        lesson.steps.get(step).ok_or(WalkError::NoStep(step))?;
        let trunk = Session::new(&lesson.scenario, lesson.scenario.seed)?;
        let place = Place { step: 0, trunk, sides: Vec::new(), trail: Trail::default(), missed: 0, in_vain: None };
        let mut walk = Self { lesson: lesson.clone(), jobs: VecDeque::new(), place };
        // Begin with the last step that starts the run over: earlier steps have no effect.
        let first = (0..=step).rev().find(|&at| lesson.steps[at].setup.start_over).unwrap_or(0);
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
    pub fn enter(lesson: &Arc<Lesson>, step: usize, place: Place) -> Result<Self, WalkError> {
        lesson.steps.get(step).ok_or(WalkError::NoStep(step))?;
        let mut walk = Self { lesson: lesson.clone(), jobs: VecDeque::new(), place };
        walk.place.sides.clear();
        walk.plan_entry(step, true);
        Ok(walk)
    }

    /// Makes one of the runs of the current vary step. `option` is its index.
    ///
    /// # Errors
    /// When the step is no vary step, or has no such run.
    pub fn choose(lesson: &Arc<Lesson>, option: usize, place: Place) -> Result<Self, WalkError> {
        let step = lesson.steps.get(place.step).ok_or(WalkError::NoStep(place.step))?;
        let Happening::Compared { start, runs, are_together: false } = step.kind.happening() else {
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
    pub fn resume(lesson: &Arc<Lesson>, place: Place) -> Result<Self, WalkError> {
        let step = lesson.steps.get(place.step).ok_or(WalkError::NoStep(place.step))?;
        let script = script(step, place.sides.first().map(|side| side.variant));
        let (done, began) = carried_out(script, place.shown(), &place.since());
        let acts: VecDeque<Act> = script[done..].iter().cloned().collect();
        let who = if place.sides.is_empty() { Who::Trunk } else { Who::Side(0) };
        let mut walk = Self { lesson: lesson.clone(), jobs: VecDeque::new(), place };
        if acts.iter().any(|act| matches!(act, Act::Do(_))) {
            walk.jobs.push_back(Job::Rehearse { who, acts, from: None, began: Some(began), may_fail: true });
        }
        Ok(walk)
    }

    /// Does what the author would do in the current step: carries out a goal's solution, or plays a run or all sides to the end.
    ///
    /// # Errors
    /// When there is no such step.
    pub fn solve(lesson: &Arc<Lesson>, place: Place) -> Result<Self, WalkError> {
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
            if let Some(rest) = self.work(job, &mut left)? {
                self.jobs.push_front(rest);
            }
        }
        Ok(true)
    }

    /// Completes the walk at once.
    ///
    /// # Errors
    /// As [`Walk::advance_some`].
    pub fn finish(mut self) -> Result<Place, WalkError> {
        while !self.advance_some(u64::MAX)? {}
        Ok(self.place)
    }

    #[must_use]
    pub fn is_done(&self) -> bool {
        self.jobs.is_empty()
    }

    /// The learner's place so far.
    #[must_use]
    pub fn place(&self) -> &Place {
        &self.place
    }

    /// The same, by value.
    #[must_use]
    pub fn into_place(self) -> Place {
        self.place
    }
}

/// The script that is carried out in a run of a step while the learner watches.
fn script(step: &Step, variant: Option<usize>) -> &[Act] {
    match step.kind.happening() {
        Happening::Watched { script, .. } => script,
        Happening::Compared { runs, .. } => variant.and_then(|at| runs.get(at)).map_or(&[], |run| &run.script),
        Happening::Nothing | Happening::Steered { .. } => &[],
    }
}

/// How many acts of a script a run has completed, and its position after the last scripted command, where the next act began.
/// The script's commands are among those of the run in the same order, with the learner's between them.
fn carried_out(script: &[Act], run: &Session, since: &Entry) -> (usize, Entry) {
    let commands = &run.active_branch().commands()[..run.applied()];
    let wanted = |from: usize| {
        let act = script.iter().enumerate().skip(from).find(|(_, act)| matches!(act, Act::Do(_)));
        act.map(|(at, act)| (at, act.clone()))
    };
    let (mut done, mut last) = (0, None);
    for (place, (moment, command)) in commands.iter().enumerate().skip(since.applied) {
        if let Some((at, Act::Do(next))) = wanted(done)
            && next == *command
        {
            (done, last) = (at + 1, Some((place + 1, moment.time)));
        }
    }
    let began = last.map_or(*since, |(applied, time)| Entry::of(&run.fork_at(applied, time, false)));
    (done, began)
}

/// When the current run of a step is over; `None` if the learner decides. `option` is the index of a run in a vary or twin step.
#[must_use]
pub fn until(step: &Step, option: usize) -> Option<Until> {
    match step.kind.happening() {
        Happening::Watched { until, .. } => Some(until.clone()),
        Happening::Steered { reach, .. } => Some(Until { holds: Some(reach.clone()), limit: SimDuration(u64::MAX) }),
        Happening::Compared { runs, .. } => runs.get(option).map(|run| run.until.clone()),
        Happening::Nothing => None,
    }
}

/// The progress of a run since it began.
#[must_use]
pub fn progress(until: &Until, session: &Session, since: &Entry) -> Progress {
    let is_over = session.now().time.since(since.moment.time) >= until.limit;
    match &until.holds {
        Some(holds) if is_so(holds, session, since) => Progress::Reached,
        Some(_) if is_over => Progress::Overdue,
        Some(_) => Progress::Open,
        None if is_over => Progress::Reached,
        None => Progress::Open,
    }
}

/// Whether a step is done: its run is over, or its goal is reached. A step without a run always counts as done.
#[must_use]
pub fn is_reached(step: &Step, option: usize, session: &Session, since: &Entry) -> bool {
    until(step, option).is_none_or(|until| progress(&until, session, since) == Progress::Reached)
}

/// Whether a predicate holds in the current state of a run.
#[must_use]
pub fn is_so(predicate: &Predicate, session: &Session, since: &Entry) -> bool {
    predicate.holds(&Sight::plain(session.cluster(), since.epoch))
}

/// Advances a run to a time by at most `events` events, and stops at the very event that ends it. Returns whether it reached
/// the time or its end, and its progress.
pub fn play(session: &mut Session, until: &Until, since: &Entry, to: SimTime, events: u64) -> (bool, Progress) {
    let to = to.min(since.moment.time + until.limit);
    for _ in 0..events {
        match progress(until, session, since) {
            Progress::Open => {}
            over => return (true, over),
        }
        if session.advance_some(to, 1) {
            return (true, progress(until, session, since));
        }
    }
    (false, progress(until, session, since))
}

/// The deciding record of an observe step: the last one of its kind since an entry.
#[must_use]
pub fn deciding(what: Deciding, session: &Session, since: &Entry) -> Option<RecordId> {
    session.cluster().visit(job::Find { what, since: since.records })
}
