//! The jobs of a walk. Each is short, or is done in slices.

use std::collections::VecDeque;

use netsplit_sim::base::{Moment, SimTime};
use netsplit_sim::sim::Action;

use super::{EntryPoint, LessonCursor, SideRun, StepProgress, Walk, WalkError, play};
use crate::lesson::{Counts, Origin, Recording, Scenario, ScenarioChange, ScriptAction, Stop, WaitUntil};
use crate::session::{Replay, Session};

/// Which run a job applies to: the lesson's main run, or a comparison run by its index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RunTarget {
    Main,
    Side(usize),
}

/// One unit of the simulation work needed to enter, play or solve a lesson step.
#[derive(Clone, Debug)]
pub(super) enum Job {
    /// The learner arrives at a step.
    Arrive { step: usize },
    /// The lesson's run starts over.
    StartOver,
    /// A recording takes the place of the lesson's run.
    OpenRecording(Box<Recording>),
    /// It is replayed off screen, which checks its commands. The run then rewinds to its start, with them scheduled.
    CheckRecording(Box<Replay>),
    /// The lesson's run is rebuilt with other settings.
    Change { change: ScenarioChange },
    /// The position of the lesson's run is recorded as the entry of the step.
    RecordEntry { step: usize },
    /// A side run is created.
    MakeSide { side: usize, variant: usize, from: Origin, change: ScenarioChange, keeps_commands: bool },
    /// The learner starts to watch a side run.
    Begin { side: usize },
    /// Commands are repeated at their times, then the run advances to `until`.
    Replay { who: RunTarget, commands: VecDeque<(Moment, Action)>, until: SimTime },
    /// An action is carried out. `began` is the position at which it started, if it takes time.
    Act { who: RunTarget, act: ScriptAction, began: Option<EntryPoint> },
    /// Actions are carried out off screen, then the run rewinds to where they began, with their commands scheduled.
    /// After an intervention by the learner, a command may fail and is skipped.
    Rehearse {
        who: RunTarget,
        acts: VecDeque<ScriptAction>,
        from: Option<(usize, SimTime)>,
        began: Option<EntryPoint>,
        may_fail: bool,
    },
    /// A side run goes back to where the learner starts to watch it, with its later commands planned.
    Rewind { side: usize, applied: usize, time: SimTime },
    /// A run is played to its end.
    Play { who: RunTarget, until: WaitUntil },
}

impl Walk {
    /// Executes a job, deducting the simulated events from `budget`. Returns the unfinished rest if the budget runs
    /// out.
    pub(super) fn execute(&mut self, job: Job, budget: &mut u64) -> Result<Option<Job>, WalkError> {
        match job {
            Job::Arrive { step } => self.place.step = step,
            Job::StartOver => self.start_over()?,
            Job::OpenRecording(recording) => {
                let replay = Replay::new(&recording.scenario, recording.record)?;
                return Ok(Some(Job::CheckRecording(Box::new(replay))));
            }
            Job::CheckRecording(replay) => return self.check_recording(replay, budget),
            Job::Change { change } => self.change(&change)?,
            Job::RecordEntry { step } => self.place.trail.mark(step, EntryPoint::of(&self.place.trunk)),
            Job::MakeSide { side, variant, from, change, keeps_commands } => {
                self.make_side((side, variant), from, &change, keeps_commands)?;
            }
            Job::Begin { side } => self.begin(side),
            Job::Replay { who, commands, until } => return Ok(self.replay(who, commands, until, budget)),
            Job::Act { who, act, began } => {
                let rest = self.act(who, &act, began, budget)?;
                return Ok(rest.map(|began| Job::Act { who, act, began: Some(began) }));
            }
            Job::Rehearse { who, acts, from, began, may_fail } => {
                return self.rehearse(who, acts, (from, began), may_fail, budget);
            }
            Job::Rewind { side, applied, time } => self.session_mut(RunTarget::Side(side)).rewind(applied, time),
            Job::Play { who, until } => return Ok(self.play_to_end(who, until, budget)),
        }
        Ok(None)
    }

    /// The lesson's main run or one of its comparison runs, as `who` selects.
    fn session_mut(&mut self, who: RunTarget) -> &mut Session {
        match who {
            RunTarget::Main => &mut self.place.trunk,
            RunTarget::Side(side) => &mut self.place.sides[side].session,
        }
    }

    /// The scenario to which the current step's changes apply.
    fn base_scenario(&self) -> &Scenario {
        self.lesson.recording_at(self.place.step).map_or(&self.lesson.scenario, |recording| &recording.scenario)
    }

    /// Replaces the lesson's main run with a fresh one, and forgets where earlier steps were entered.
    fn start_over(&mut self) -> Result<(), WalkError> {
        let LessonCursor { trunk, trail, .. } = &mut self.place;
        *trunk = trunk.start_another(&self.lesson.scenario, self.lesson.scenario.seed)?;
        *trail = super::StepEntries::default();
        Ok(())
    }

    /// Replays a slice of a recording. Once that is done, it becomes the lesson's main run, at its start.
    fn check_recording(&mut self, mut replay: Box<Replay>, budget: &mut u64) -> Result<Option<Job>, WalkError> {
        if !replay.advance_lenient(*budget) {
            *budget = 0;
            return Ok(Some(Job::CheckRecording(replay)));
        }
        self.place.missed += replay.skipped_count() as u32;
        let mut run = replay.finish()?;
        run.seek_stop(Stop { time: SimTime::ZERO, within: Some(Counts::default()) });
        run.forget_ahead();
        self.place.trunk = run;
        self.place.trail = super::StepEntries::default();
        Ok(None)
    }

    /// Rebuilds the lesson's run with other settings: same cluster, workload, seed and commands, up to the same time.
    fn change(&mut self, change: &ScenarioChange) -> Result<(), WalkError> {
        let old = &self.place.trunk;
        let scenario = change.apply(self.base_scenario());
        if let Some(scene) = &change.load {
            self.place.trunk.change_scene(scenario)?;
            self.jobs.push_front(Job::Replay {
                who: RunTarget::Main,
                commands: VecDeque::new(),
                until: scene.opens_at(),
            });
            return Ok(());
        }
        if change.starts_over() {
            self.place.trunk = old.start_another(&scenario, old.seed())?;
            self.place.trail = super::StepEntries::default();
            return Ok(());
        }
        let commands = old.active_branch().commands()[..old.applied()].iter().cloned().collect();
        let until = old.now().time;
        self.place.trunk = old.start_another(&scenario, old.seed())?;
        self.jobs.push_front(Job::Replay { who: RunTarget::Main, commands, until });
        Ok(())
    }

    /// Creates the comparison run in slot `side` for the step's option `variant`, branching off the main run at `from`
    /// with changed settings. `keeps_commands` repeats the main run's later commands in it.
    fn make_side(
        &mut self,
        (side, variant): (usize, usize),
        from: Origin,
        change: &ScenarioChange,
        keeps_commands: bool,
    ) -> Result<(), WalkError> {
        let trunk = &self.place.trunk;
        let entry = match from {
            Origin::Here => EntryPoint::of(trunk),
            Origin::Start => EntryPoint::default(),
            Origin::Step(step) => self.place.trail.entry(step).unwrap_or_default(),
        };
        let is_same = change.is_nothing() && trunk.scenario() == self.base_scenario();
        let session = if is_same {
            trunk.fork_at(entry.applied, entry.moment.time, keeps_commands)
        } else {
            let scenario = change.apply(self.base_scenario());
            self.plan_replay(side, entry, keeps_commands, change.starts_over());
            self.place.trunk.start_another(&scenario, self.place.trunk.seed())?
        };
        let since = EntryPoint::of(&session);
        self.place.sides.truncate(side);
        self.place.sides.push(SideRun { session, since, variant });
        Ok(())
    }

    /// Queues a replay of the main run's commands in a comparison run with other settings, which can't be forked from
    /// it.
    fn plan_replay(&mut self, side: usize, entry: EntryPoint, keeps_commands: bool, starts_over: bool) {
        if starts_over {
            return;
        }
        let trunk = &self.place.trunk;
        let (applied, until) =
            if keeps_commands { (trunk.applied(), trunk.now().time) } else { (entry.applied, entry.moment.time) };
        let commands = trunk.active_branch().commands()[..applied].iter().cloned().collect();
        if keeps_commands {
            self.jobs.push_front(Job::Rewind { side, applied: entry.applied, time: entry.moment.time });
        }
        self.jobs.push_front(Job::Replay { who: RunTarget::Side(side), commands, until });
    }

    /// Marks a comparison run's current position as the point from which the learner watches it.
    fn begin(&mut self, side: usize) {
        let side = &mut self.place.sides[side];
        side.since = EntryPoint::of(&side.session);
    }

    /// Repeats commands in a run at their times, then advances to `until`. Returns the rest as a job if the event
    /// budget runs out.
    fn replay(
        &mut self,
        who: RunTarget,
        mut commands: VecDeque<(Moment, Action)>,
        until: SimTime,
        budget: &mut u64,
    ) -> Option<Job> {
        let mut missed = 0;
        let run = self.session_mut(who);
        while let Some((moment, command)) = commands.front() {
            if !advance(run, moment.time, budget) {
                self.place.missed += missed;
                return Some(Job::Replay { who, commands, until });
            }
            // Skip commands that the changed run cannot carry out: the learner may have given any.
            let is_done = run.apply(command).is_ok();
            commands.pop_front();
            missed += u32::from(!is_done);
        }
        let is_there = advance(run, until, budget);
        self.place.missed += missed;
        (!is_there).then_some(Job::Replay { who, commands, until })
    }

    /// Carries out an action, or a slice of it. If it is unfinished, returns the position at which it started.
    fn act(
        &mut self,
        who: RunTarget,
        act: &ScriptAction,
        began: Option<EntryPoint>,
        budget: &mut u64,
    ) -> Result<Option<EntryPoint>, WalkError> {
        let run = self.session_mut(who);
        let began = began.unwrap_or_else(|| EntryPoint::of(run));
        let is_done = match act {
            ScriptAction::Do(command) => {
                run.apply(command)?;
                true
            }
            ScriptAction::Wait(length) => advance(run, began.moment.time + *length, budget),
            ScriptAction::Until(until) => {
                let (is_over, progress) = play_some(run, until, &began, budget);
                if is_over && progress == StepProgress::Overdue {
                    self.place.missed += 1;
                    self.place.in_vain.get_or_insert_with(|| (until.clone(), began));
                }
                is_over
            }
        };
        Ok((!is_done).then_some(began))
    }

    /// Runs scripted actions off screen, then rewinds, so that their commands stay scheduled for playback. `from` and
    /// `began` resume an unfinished job, and `may_fail` skips commands that fail. Returns the rest if the event budget
    /// runs out.
    fn rehearse(
        &mut self,
        who: RunTarget,
        mut acts: VecDeque<ScriptAction>,
        (from, mut began): (Option<(usize, SimTime)>, Option<EntryPoint>),
        may_fail: bool,
        budget: &mut u64,
    ) -> Result<Option<Job>, WalkError> {
        let run = self.session_mut(who);
        let from = from.unwrap_or_else(|| (run.applied(), run.now().time));
        while let Some(act) = acts.front() {
            began = match self.act(who, act, began, budget) {
                Err(_) if may_fail => {
                    self.place.missed += 1;
                    None
                }
                other => other?,
            };
            if began.is_some() {
                return Ok(Some(Job::Rehearse { who, acts, from: Some(from), began, may_fail }));
            }
            acts.pop_front();
        }
        self.session_mut(who).rewind(from.0, from.1);
        Ok(None)
    }

    /// Plays a run until its end condition. Returns the rest as a job if the event budget runs out.
    fn play_to_end(&mut self, who: RunTarget, until: WaitUntil, budget: &mut u64) -> Option<Job> {
        let since = match who {
            RunTarget::Main => self.place.trail.entry(self.place.step).unwrap_or_default(),
            RunTarget::Side(side) => self.place.sides[side].since,
        };
        let (is_over, progress) = play_some(self.session_mut(who), &until, &since, budget);
        self.place.missed += u32::from(is_over && progress == StepProgress::Overdue);
        (!is_over).then_some(Job::Play { who, until })
    }
}

/// Advances a run to a time by at most `budget` events, and deducts those used. Returns whether it got there.
fn advance(run: &mut Session, until: SimTime, budget: &mut u64) -> bool {
    let before = run.now().events;
    let is_there = run.advance_some(until, *budget);
    *budget = budget.saturating_sub((run.now().events - before).max(1));
    is_there
}

/// Plays a run towards its end condition by at most `budget` events, and deducts those used. Returns whether it is
/// over, and how.
fn play_some(run: &mut Session, until: &WaitUntil, since: &EntryPoint, budget: &mut u64) -> (bool, StepProgress) {
    let before = run.now().events;
    let played = play(run, until, since, SimTime(u64::MAX), *budget);
    *budget = budget.saturating_sub((run.now().events - before).max(1));
    played
}
