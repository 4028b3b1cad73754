//! A run under load as the page holds it: the user's changes, and what the timeline needs of its past.

use std::sync::Arc;

use netsplit_load::{
    Action, LoadScenario, Problem, Sample, SceneSetup, Setting, Settings, Simulation, SteeredRun, keys,
};
use netsplit_session::session::Session;
use netsplit_session::session::homework::GoalActions;
use netsplit_sim::base::{SimDuration, SimTime};

use super::mechanism::{self, Ownership, Sources};
use super::moment::{SAMPLES_PER_SECOND, last, settings_at, time_of};
use super::shard::{Health, ShardState};
use super::staging::Staging;
use super::timeline::Chart;
use super::{Moment, Topic};

/// The user's actions, in the order of their times.
type Changes = Vec<(SimTime, Action)>;

/// A session under load, and the history that its timeline shows. Looking back needs only the samples, so the session stays
/// at the front of the run, and goes back only when the past is changed.
#[derive(Debug)]
pub struct LoadRun {
    pub(super) topic: Topic,
    session: Session,
    /// The scenario with all of the session's actions.
    scenario: Arc<LoadScenario>,
    /// The undo stack: the actions before each change.
    earlier: Vec<Changes>,
    /// After a change, these go up to it while the session is still catching up from a checkpoint.
    samples: Vec<Arc<Sample>>,
    /// For each sample, the health of each shard.
    pub(super) health: Vec<Box<[Health]>>,
    /// For each whole second, the values of the chart's lines.
    pub(super) values: Vec<Vec<Option<f64>>>,
    /// The shards' shares of the calls, and the settings that they were computed for.
    shares: Option<(Settings, Arc<[f64]>)>,
    /// The same calls without hedging or coalescing, if the picture compares the run with that.
    baseline: Option<Simulation>,
    /// Where the keys of a hash ring were at the last moment.
    ownership: Option<Arc<Ownership>>,
    /// `None` outside a lesson.
    pub(super) staging: Option<Staging>,
}

fn setup_of(session: &Session) -> &SceneSetup {
    session.scenario().load.as_ref().and_then(SceneSetup::of).expect("the session is under load")
}

impl LoadRun {
    /// Validates a scenario and starts its run, without simulating anything yet.
    ///
    /// # Errors
    /// When the scenario can't run.
    pub fn new(scenario: LoadScenario, topic: Topic) -> Result<Self, Problem> {
        SceneSetup::whole(scenario, topic).into_session().map(Self::of)
    }

    /// Takes over a session that has carried out all its actions, such as that of a lesson's step.
    ///
    /// # Panics
    /// When it isn't under load.
    #[must_use]
    pub fn of(session: Session) -> Self {
        let mut run = Self {
            topic: setup_of(&session).topic,
            scenario: SteeredRun::simulation(session.run()).scenario().clone(),
            session,
            earlier: Vec::new(),
            samples: Vec::new(),
            health: Vec::new(),
            values: Vec::new(),
            shares: None,
            baseline: None,
            ownership: None,
            staging: None,
        };
        run.renew_baseline();
        run.add_new_samples();
        run
    }

    #[must_use]
    pub fn session(&self) -> &Session {
        &self.session
    }

    /// What the session began with.
    #[must_use]
    pub fn setup(&self) -> &SceneSetup {
        setup_of(&self.session)
    }

    fn simulation(&self) -> &Simulation {
        SteeredRun::simulation(self.session.run())
    }

    /// The current scenario, including the user's changes.
    #[must_use]
    pub fn scenario(&self) -> &Arc<LoadScenario> {
        &self.scenario
    }

    /// The settings in force at a time, after all changes up to and including it.
    #[must_use]
    pub fn settings_at(&self, time: SimTime) -> Settings {
        settings_at(self.scenario(), time)
    }

    /// How far the run has been simulated.
    #[must_use]
    pub fn reached(&self) -> SimTime {
        time_of(self.samples.len())
    }

    /// Where the run ends, or has stopped at a limit.
    #[must_use]
    pub fn end(&self) -> SimTime {
        if self.simulation().halted().is_some() { self.reached() } else { self.scenario().until }
    }

    /// The smallest step of the playhead.
    #[must_use]
    pub fn resolution(&self) -> SimDuration {
        mechanism::resolution(self.topic, &self.scenario)
    }

    /// Starts the baseline again, unless a change has left it as it was.
    fn renew_baseline(&mut self) {
        let wanted = mechanism::baseline(self.topic, &self.scenario);
        if self.baseline.as_ref().map(|run| &**run.scenario()) != wanted.as_ref() {
            self.baseline = wanted.map(Simulation::new);
        }
    }

    /// Whether the baseline has yet to get to a time that the run itself has reached.
    fn is_baseline_behind(&self, time: SimTime) -> bool {
        self.baseline.as_ref().is_some_and(|run| run.now() < time.min(self.reached()) && run.halted().is_none())
    }

    /// Whether everything that is shown at `time` has been simulated.
    #[must_use]
    pub fn has_reached(&self, time: SimTime) -> bool {
        self.reached() >= time.min(self.end()) && !self.is_baseline_behind(time)
    }

    /// Simulates the next 100 ms of the run or of its baseline, unless both have reached `time` or the end. Returns
    /// whether it did.
    pub fn step_towards(&mut self, time: SimTime) -> bool {
        if self.is_baseline_behind(time) {
            return self.baseline.as_mut().is_some_and(Simulation::tick);
        }
        if self.has_reached(time) {
            return false;
        }
        self.session.advance_some(time_of(self.simulation().samples().len() + 1), 1);
        self.add_new_samples();
        true
    }

    fn add_new_samples(&mut self) {
        while let Some(sample) = self.simulation().samples().get(self.samples.len()).cloned() {
            let shards = 0..sample.shards.len();
            self.samples.push(sample);
            let (samples, settings) = (&self.samples, self.settings_at(self.reached()));
            self.health.push(shards.map(|shard| ShardState::of(last(samples, 1), shard, &settings).health).collect());
            if samples.len().is_multiple_of(SAMPLES_PER_SECOND) {
                self.values.push(Chart::of(self.topic).map_or(Vec::new(), |chart| chart.values(samples)));
            }
        }
    }

    /// The state of the run as of the last sample up to `time`, or of the first sample if that is later. `None` if the
    /// run hasn't been simulated that far.
    pub fn moment(&mut self, time: SimTime) -> Option<Moment> {
        let count = (time.min(self.end()).0 / time_of(1).0).max(1) as usize;
        let samples = self.samples.get(..count)?.to_vec();
        let playhead = SimTime(time.0 - time.0 % self.resolution().0).min(self.reached()).max(time_of(count));
        let (time, scenario) = (time_of(count), self.scenario().clone());
        let (settings, shards) = (settings_at(&scenario, time), samples[count - 1].shards.len());
        let cached = self.shares.take().filter(|(known, shares)| *known == settings && shares.len() == shards);
        let shares = cached.map_or_else(|| keys::shard_shares(&settings, shards as u32).into(), |(_, shares)| shares);
        self.shares = Some((settings, Arc::clone(&shares)));
        let moment = Moment {
            topic: self.topic,
            playhead,
            is_free: false,
            mechanism: None,
            staging: self.staging,
            is_compact: false,
            shards: (0..shards).map(|shard| ShardState::of(last(&samples, 1), shard, &settings)).collect(),
            halted: self.simulation().halted().filter(|_| time == self.end()),
            scenario,
            settings,
            time,
            samples,
            shares,
        };
        let baseline = self.baseline.as_ref().filter(|run| run.now() >= playhead).map(Simulation::samples);
        let sources = Sources { samples: &self.samples, baseline, ownership: &mut self.ownership };
        Some(Moment { mechanism: mechanism::of(&moment, sources), ..moment })
    }

    /// Gives an action at `time`, or at the start if it changes a setting for the whole run.
    ///
    /// # Errors
    /// When the run would be beyond a limit. Nothing has changed then.
    pub fn act(&mut self, time: SimTime, action: Action) -> Result<(), Problem> {
        let mut changes = self.changes();
        insert(&mut changes, time, action);
        self.edit(changes)
    }

    /// The user's actions up to `until`, for a goal that was reached then.
    #[must_use]
    pub fn goal_actions(&self, until: SimTime) -> GoalActions {
        let commands = self.session.active_branch().commands().iter().filter(|(at, _)| at.time <= until);
        GoalActions { commands: commands.cloned().collect(), until: SteeredRun::moment_at(until) }
    }

    fn changes(&self) -> Changes {
        let commands = self.session.active_branch().commands().iter();
        commands.filter_map(|(moment, action)| Some((moment.time, Action::unpack(action)?))).collect()
    }

    /// The settings that the user has changed during the run, at or before `time`.
    fn changed_by(&self, time: SimTime) -> Vec<Setting> {
        let changes = self.changes().into_iter().filter(|(at, _)| SimTime::ZERO < *at && *at <= time);
        changes.filter_map(|(_, action)| action.setting()).collect()
    }

    /// Whether the user has changed a setting in mid-run, at or before `time`.
    #[must_use]
    pub fn has_changes_at(&self, time: SimTime) -> bool {
        !self.changed_by(time).is_empty()
    }

    /// Makes the user's changes up to `time` hold from the start.
    ///
    /// # Errors
    /// When the run would be beyond a limit. Nothing has changed then.
    pub fn apply_from_the_start(&mut self, time: SimTime) -> Result<(), Problem> {
        let (mut changes, settings) = (self.changes(), self.settings_at(time));
        for setting in self.changed_by(time) {
            insert(&mut changes, SimTime::ZERO, Action::Set(setting, settings.get(setting)));
        }
        self.edit(changes)
    }

    #[must_use]
    pub fn can_undo(&self) -> bool {
        !self.earlier.is_empty()
    }

    /// Reverts the user's last change, if there is one.
    pub fn undo(&mut self) {
        if let Some(changes) = self.earlier.pop() {
            let scenario = self.scenario_with(&changes).expect("it has run before");
            self.switch_to(changes, scenario);
        }
    }

    /// Switches to other actions, and saves the current ones for undo. Does nothing if they make no difference.
    fn edit(&mut self, changes: Changes) -> Result<(), Problem> {
        let scenario = self.scenario_with(&changes)?;
        if scenario != *self.scenario {
            self.earlier.push(self.changes());
            self.switch_to(changes, scenario);
        }
        Ok(())
    }

    /// The scenario that the session will have after these actions, which also proves that it can carry them out.
    fn scenario_with(&self, changes: &Changes) -> Result<LoadScenario, Problem> {
        let setup = self.setup();
        changes.iter().try_fold(setup.scenario.clone(), |scenario, &(at, action)| setup.changed(&scenario, at, action))
    }

    /// Discards the history from where the two runs diverge.
    fn switch_to(&mut self, changes: Changes, scenario: LoadScenario) {
        let commands = changes.into_iter().map(|(at, action)| (SteeredRun::moment_at(at), action.into()));
        let kept = self.session.reschedule(commands.collect()).map_or(usize::MAX, |moment| moment.events as usize);
        self.scenario = Arc::new(scenario);
        self.renew_baseline();
        self.samples.truncate(kept);
        self.health.truncate(kept);
        self.values.truncate(kept / SAMPLES_PER_SECOND);
    }
}

/// Adds an action after all others up to its time. It replaces later changes of the same setting, which would undo it.
fn insert(changes: &mut Changes, time: SimTime, action: Action) {
    let time = if action.holds_from_the_start(time) { SimTime::ZERO } else { time };
    changes.retain(|(at, other)| *at < time || action.setting().is_none() || other.setting() != action.setting());
    changes.insert(changes.partition_point(|(at, _)| *at <= time), (time, action));
}
