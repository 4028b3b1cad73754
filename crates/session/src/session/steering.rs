//! A session: a run with a cursor. Commands are carried out at the cursor; going back restores the exact state; a command in
//! the past opens a branch and keeps the old future.

mod branching;
mod drawing;
mod parking;
mod rehearsal;
mod seek;
mod stops;
mod undo;

use std::sync::Arc;

use netsplit_sim::base::{Moment, SimTime};
use netsplit_sim::sim::{ActionError, CommandError, MemoryLimit};

use super::branch::{Branch, BranchId};
use super::checkpoints::{BranchPosition, CheckpointSpacing, Checkpoints};
use super::record::{RunRecord, ScenarioRef};
use super::replay::Replay;
use super::{AnyWorld, Run, Start, start_world};
use crate::lesson::{Scenario, ScenarioError};

pub use parking::ParkedSession;

/// A simulation run that the user steers, with commands, seeking in time, undo and alternative histories (branches).
#[derive(Clone, Debug)]
pub struct Session {
    scenario: Arc<Scenario>,
    seed: u32,
    options: SessionOptions,
    run: Box<dyn Run>,
    cursor: BranchPosition,
    branches: Vec<Branch>,
    active: usize,
    undone: Vec<BranchId>,
}

/// How a session runs its scenario. None of this changes what happens in the run, up to the memory limit.
#[derive(Clone, Copy, Debug)]
pub struct SessionOptions {
    /// Creates the run.
    pub start: Start,
    pub spacing: CheckpointSpacing,
    pub memory_limit: MemoryLimit,
}

impl Default for SessionOptions {
    fn default() -> Self {
        // In a browser, a session is there to be shown.
        let memory_limit = if cfg!(target_arch = "wasm32") { MemoryLimit::PAGE } else { MemoryLimit::NATIVE };
        Self {
            start: |scenario, seed| start_world(scenario, seed),
            spacing: CheckpointSpacing::default(),
            memory_limit,
        }
    }
}

/// Why a session cannot do what it is asked.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SessionError {
    /// The scenario cannot run.
    #[error("the scenario cannot run: {}", list(.0))]
    Scenario(Vec<ScenarioError>),
    /// The command cannot be carried out.
    #[error(transparent)]
    Command(#[from] CommandError),
    /// There is no command to undo.
    #[error("there is nothing to undo")]
    NothingToUndo,
    /// Nothing was undone, or another command was carried out since then.
    #[error("there is nothing to redo")]
    NothingToRedo,
    /// There is no such branch.
    #[error("there is no branch {}", .0.0)]
    NoBranch(BranchId),
    /// A command of a run record cannot be carried out.
    #[error("command {number} of the record, at {at}: {error}")]
    Replay {
        /// The number of the command, from 1.
        number: usize,
        at: Moment,
        error: CommandError,
    },
    /// An action other than a command cannot be carried out.
    #[error(transparent)]
    Action(ActionError),
}

impl From<ActionError> for SessionError {
    fn from(error: ActionError) -> Self {
        if let ActionError::Command(error) = error { Self::Command(error) } else { Self::Action(error) }
    }
}

/// Joins scenario errors into one message.
fn list(problems: &[ScenarioError]) -> String {
    let words: Vec<String> = problems.iter().map(ToString::to_string).collect();
    words.join("; ")
}

impl Session {
    /// A run of a scenario with a seed, before its first event.
    ///
    /// # Errors
    /// When the scenario cannot run.
    pub fn new(scenario: &Scenario, seed: u32) -> Result<Self, SessionError> {
        Self::with_options(scenario, seed, SessionOptions::default())
    }

    /// A new run of another scenario or seed, created by the same [`Start`] as this one.
    ///
    /// # Errors
    /// When the scenario cannot run.
    pub fn start_another(&self, scenario: &Scenario, seed: u32) -> Result<Self, SessionError> {
        Self::with_options(scenario, seed, SessionOptions { start: self.options.start, ..SessionOptions::default() })
    }

    /// Like [`Session::new`], with other options than the defaults.
    ///
    /// # Errors
    /// When the scenario cannot run.
    pub fn with_options(scenario: &Scenario, seed: u32, options: SessionOptions) -> Result<Self, SessionError> {
        let mut run = match (&scenario.load, scenario.problems()) {
            (Some(scene), _) => scene.start().map_err(|why| vec![ScenarioError::UnderLoad(why)]),
            (None, problems) if problems.is_empty() => Ok((options.start)(scenario, seed)),
            (None, problems) => Err(problems),
        }
        .map_err(SessionError::Scenario)?;
        run.limit_memory(options.memory_limit);
        let first = Branch {
            id: BranchId(0),
            name: "main".to_owned(),
            parent: None,
            commands: Vec::new(),
            checkpoints: Checkpoints::new(options.spacing, &*run),
            furthest: BranchPosition::default(),
            head: None,
            left_at: BranchPosition::default(),
            discarded: Vec::new(),
            joined: Vec::new(),
        };
        let scenario = Arc::new(scenario.clone());
        Ok(Self {
            scenario,
            seed,
            options,
            run,
            cursor: BranchPosition::default(),
            branches: vec![first],
            active: 0,
            undone: vec![],
        })
    }

    /// Replays a record up to its moment. The caller may compare the hash with that of the record: a record of another version
    /// can lead to another hash, and runs all the same.
    ///
    /// # Errors
    /// When the scenario cannot run, or a command of the record cannot be carried out at its moment.
    pub fn replay(scenario: &Scenario, record: &RunRecord) -> Result<Self, SessionError> {
        Replay::new(scenario, record.clone())?.finish()
    }

    #[must_use]
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// The scenario, shared.
    #[must_use]
    pub fn scenario_shared(&self) -> Arc<Scenario> {
        self.scenario.clone()
    }

    #[must_use]
    pub fn seed(&self) -> u32 {
        self.seed
    }

    /// The simulation at the current playback position.
    #[must_use]
    pub fn run(&self) -> &dyn Run {
        &*self.run
    }

    /// The simulated cluster at the current playback position.
    ///
    /// # Panics
    /// When the run is under load.
    #[must_use]
    pub fn cluster(&self) -> &dyn AnyWorld {
        self.run.world().expect("only a run under load has no cluster")
    }

    /// The latest time that counts in a lesson's step.
    pub(super) fn deadline(&self) -> SimTime {
        self.scenario.load.as_ref().map_or(Scenario::UNTIL_MAX, |scene| scene.stops_at())
    }

    /// The simulation at the furthest position to which the active branch was ever run. The timeline shows its trace.
    #[must_use]
    pub fn furthest(&self) -> &dyn Run {
        let branch = &self.branches[self.active];
        branch.head.as_deref().filter(|_| self.cursor < branch.furthest).unwrap_or(&*self.run)
    }

    /// The current playback position: the simulated time and the number of events processed.
    #[must_use]
    pub fn now(&self) -> Moment {
        self.run.now()
    }

    /// When the next event or command of the branch is due, if there is one.
    #[must_use]
    pub fn next_at(&mut self) -> Option<SimTime> {
        let command = self.branches[self.active].commands.get(self.cursor.applied).map(|(moment, _)| moment.time);
        self.run.next_event_at().into_iter().chain(command).min()
    }

    /// The hash of the event trace up to the current playback position.
    #[must_use]
    pub fn trace_hash(&self) -> u64 {
        self.run.trace_hash()
    }

    /// Advances to a time, events at that time included.
    pub fn advance(&mut self, until: SimTime) {
        while !self.advance_some(until, u64::MAX) {}
    }

    /// Advances to a time by at most `events` events, so that the page can keep its frames short. Returns whether it got there or
    /// the run has halted.
    pub fn advance_some(&mut self, until: SimTime, events: u64) -> bool {
        let last = self.run.now().events.saturating_add(events);
        while let Some(moment) = self.next_command_by(until) {
            if !self.go_to(moment, last) {
                self.update_cursor();
                return self.run.halted().is_some();
            }
            self.apply_next_command();
        }
        let is_there = self.go_until(until, last);
        if is_there {
            self.run.advance(until);
        }
        self.update_cursor();
        is_there || self.run.halted().is_some()
    }

    /// Takes one step: the next command of the branch if it comes before the next event, otherwise that event. Returns whether
    /// there was one.
    pub fn step(&mut self) -> bool {
        self.step_until(SimTime(u64::MAX))
    }

    /// Like [`Session::step`], but only if the step is due by `until`.
    pub fn step_until(&mut self, until: SimTime) -> bool {
        let next_event = self.run.next_event_at();
        let command = self.branches[self.active].commands.get(self.cursor.applied).map(|(moment, _)| *moment);
        let is_command_next = command.is_some_and(|moment| {
            moment.events <= self.now().events && next_event.is_none_or(|event| moment.time <= event)
        });
        let stepped = if is_command_next {
            let moment = command.unwrap_or_default();
            if moment.time > until || self.run.halted().is_some() {
                return false;
            }
            self.run.advance_to(moment);
            self.apply_next_command();
            true
        } else {
            self.run.step_until(until)
        };
        self.update_cursor();
        stepped
    }

    /// Goes back by one event. Returns whether there was one.
    pub fn step_back(&mut self) -> bool {
        let Some(events) = self.now().events.checked_sub(1) else { return false };
        self.restore_events(events);
        true
    }

    /// Seeks to a time, back or forward; events and commands at that time are included.
    pub fn seek(&mut self, time: SimTime) {
        let branch = &self.branches[self.active];
        let applied = branch.commands.partition_point(|(moment, _)| moment.time <= time);
        let target = BranchPosition { moment: Moment { time, events: u64::MAX }, applied };
        let (start, _) = branch.checkpoints.before(target);
        let is_on_the_way = start <= self.cursor && self.now().time <= time;
        if !is_on_the_way {
            self.stash_head();
            self.restart_before(target);
        }
        self.advance(time);
    }

    /// Seeks to a moment of the active branch, back or forward: before the commands that were given at that moment.
    pub fn seek_moment(&mut self, moment: Moment) {
        let commands = &self.branches[self.active].commands;
        let applied = commands.partition_point(|(at, _)| *at < moment);
        self.return_to(moment, applied);
    }

    /// How many saved states (checkpoints) the current branch of the run's history keeps for seeking.
    #[must_use]
    pub fn checkpoints(&self) -> usize {
        self.branches[self.active].checkpoints.len()
    }

    /// What a share link or file needs to repeat this run: the seed, the active branch's commands, and the current
    /// position and trace hash.
    #[must_use]
    pub fn record(&self, scenario: ScenarioRef) -> RunRecord {
        RunRecord {
            engine: crate::VERSION.to_owned(),
            scenario,
            seed: self.seed,
            commands: self.branches[self.active].commands.clone(),
            at: self.now(),
            applied: self.cursor.applied as u32,
            hash: self.trace_hash(),
            stores: Vec::new(),
        }
    }
}
