//! A run under load as the page holds it: the user's changes, and what the timeline needs of its past.

use std::sync::Arc;

use netsplit_load::{Action, LoadScenario, Problem, ProblemSource, Replay, Setting, Settings, keys};
use netsplit_session::session::homework::GoalActions;
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::sim::Extra;

use super::moment::{SAMPLES_PER_SECOND, last, settings_at, time_of};
use super::shard::{Health, ShardState};
use super::timeline::Chart;
use super::{Moment, Topic};

/// A change extends the run, so that its effects have this long to show.
const TIME_AFTER_A_CHANGE: SimDuration = SimDuration::from_secs(60);

/// An interactive run under load: a simulation that the user can change at any time and undo changes to, plus the
/// history that its timeline shows.
#[derive(Debug)]
pub struct LoadRun {
    pub(super) topic: Topic,
    replay: Replay,
    /// The undo stack: the scenario before each change, the original first.
    earlier: Vec<LoadScenario>,
    /// The settings that the user has changed, in order, each with the height of the undo stack before it.
    settings_changed: Vec<(usize, SimTime, Setting, u64)>,
    /// For each sample, the health of each shard.
    pub(super) health: Vec<Box<[Health]>>,
    /// For each whole second, the values of the chart's lines.
    pub(super) values: Vec<Vec<Option<f64>>>,
    /// The shards' shares of the calls, and the settings that they were computed for.
    shares: Option<(Settings, Arc<[f64]>)>,
}

impl LoadRun {
    /// Validates a scenario and starts its run, without simulating anything yet.
    ///
    /// # Errors
    /// When the scenario can't run.
    pub fn new(scenario: LoadScenario, topic: Topic) -> Result<Self, Problem> {
        let replay = Replay::new(scenario)?;
        Ok(Self {
            topic,
            replay,
            earlier: Vec::new(),
            settings_changed: Vec::new(),
            health: Vec::new(),
            values: Vec::new(),
            shares: None,
        })
    }

    /// The current scenario, including the user's changes.
    #[must_use]
    pub fn scenario(&self) -> &Arc<LoadScenario> {
        self.replay.run().scenario()
    }

    /// The settings in force at a time, after all changes up to and including it.
    #[must_use]
    pub fn settings_at(&self, time: SimTime) -> Settings {
        settings_at(self.scenario(), time)
    }

    /// How far the run has been simulated.
    #[must_use]
    pub fn reached(&self) -> SimTime {
        time_of(self.health.len())
    }

    /// Where the run ends, or has stopped at a limit.
    #[must_use]
    pub fn end(&self) -> SimTime {
        if self.replay.run().halted().is_some() { self.reached() } else { self.scenario().until }
    }

    /// Simulates the next 100 ms, unless the run has reached `time` or its end. Returns whether it did.
    pub fn step_towards(&mut self, time: SimTime) -> bool {
        if self.reached() >= time || !self.replay.tick() {
            return false;
        }
        let samples = self.replay.samples();
        if samples.len() > self.health.len() {
            let settings = settings_at(self.scenario(), self.reached());
            let shards = 0..samples[samples.len() - 1].shards.len();
            let health = shards.map(|shard| ShardState::of(last(samples, 1), shard, &settings).health).collect();
            self.health.push(health);
            if samples.len().is_multiple_of(SAMPLES_PER_SECOND) {
                self.values.push(Chart::of(self.topic, &settings).map_or(Vec::new(), |chart| chart.values(samples)));
            }
        }
        true
    }

    /// The state of the run as of the last sample up to `time`, or of the first sample if that is later. `None` if the
    /// run hasn't been simulated that far.
    pub fn moment(&mut self, time: SimTime) -> Option<Moment> {
        let count = (time.min(self.end()).0 / time_of(1).0).max(1) as usize;
        let samples = self.replay.samples().get(..count)?.to_vec();
        let (time, scenario) = (time_of(count), self.scenario().clone());
        let (settings, shards) = (settings_at(&scenario, time), samples[count - 1].shards.len());
        let cached = self.shares.take().filter(|(known, shares)| *known == settings && shares.len() == shards);
        let shares = cached.map_or_else(|| keys::shard_shares(&settings, shards as u32).into(), |(_, shares)| shares);
        self.shares = Some((settings, Arc::clone(&shares)));
        Some(Moment {
            topic: self.topic,
            is_compact: false,
            shards: (0..shards).map(|shard| ShardState::of(last(&samples, 1), shard, &settings)).collect(),
            halted: self.replay.run().halted().filter(|_| time == self.end()),
            scenario,
            settings,
            time,
            samples,
            shares,
        })
    }

    /// Changes a setting from `time` on, or for the whole run if it can't change during one. That also goes for the
    /// settings of a fault, which has usually happened by the time that the user changes them.
    ///
    /// # Errors
    /// When the run would be beyond a limit. Nothing has changed then.
    pub fn set(&mut self, time: SimTime, setting: Setting, value: u64) -> Result<(), Problem> {
        let height = self.earlier.len();
        self.apply_setting(time, setting, value)?;
        self.settings_changed.extend((self.earlier.len() > height).then_some((height, time, setting, value)));
        Ok(())
    }

    /// The changes that [`Self::set`] has made and that haven't been undone, for a goal that was reached at `until`.
    #[must_use]
    pub fn goal_actions(&self, until: SimTime) -> GoalActions {
        let at = |time| netsplit_sim::base::Moment { time, events: 0 };
        let action = |&(_, time, setting, value): &(usize, SimTime, Setting, u64)| {
            (at(time), Extra::Set { key: setting.describe().key.to_owned(), value }.into())
        };
        GoalActions { commands: self.settings_changed.iter().map(action).collect(), until: at(until) }
    }

    fn apply_setting(&mut self, time: SimTime, setting: Setting, value: u64) -> Result<(), Problem> {
        setting.check(value).map_err(|message| Problem { cause: ProblemSource::Setting(setting), message })?;
        if !setting.is_fixed() && !matches!(setting, Setting::CrashPoint | Setting::FlushShare) {
            return self.act(time, Action::Set(setting, value));
        }
        let mut values = vec![(setting, value)];
        if (self.topic, setting) == (Topic::Cells, Setting::Shards) {
            // Fewer cells are larger ones: the fleet keeps at least its size.
            let Settings { shards, threads, .. } = self.earlier.first().unwrap_or(self.scenario()).settings;
            values.push((Setting::Threads, u64::from(shards * threads).div_ceil(value).min(1_000)));
        }
        self.edit(self.scenario().with(&values))
    }

    /// Schedules an action at `time`, and extends the run to at least a minute after it if the limits allow. A
    /// setting's later changes are dropped, since they would undo this one.
    ///
    /// # Errors
    /// When the run would be beyond a limit. Nothing has changed then.
    pub fn act(&mut self, time: SimTime, action: Action) -> Result<(), Problem> {
        let mut scenario = LoadScenario::clone(self.scenario());
        if let Action::Set(setting, _) = action {
            scenario
                .schedule
                .retain(|(at, it)| *at < time || !matches!(it, Action::Set(other, _) if *other == setting));
        }
        scenario.add(time, action);
        let until = scenario.until.max((time + TIME_AFTER_A_CHANGE).min(LoadScenario::UNTIL_MAX));
        let longer = LoadScenario { until, ..scenario.clone() };
        self.edit(if longer.validate_run().is_ok() { longer } else { scenario })
    }

    /// The settings that the user has changed during the run, with their values at a time.
    fn changes_at(&self, time: SimTime) -> Vec<(Setting, u64)> {
        let Some(original) = self.earlier.first() else { return Vec::new() };
        let settings = settings_at(self.scenario(), time);
        let own = self.scenario().actions_until(time).iter().filter(|it| !original.schedule.contains(it));
        own.filter_map(|(_, action)| match *action {
            Action::Set(setting, _) => Some((setting, settings.get(setting))),
            _ => None,
        })
        .collect()
    }

    /// Whether the user has changed a setting in mid-run, at or before `time`.
    #[must_use]
    pub fn has_changes_at(&self, time: SimTime) -> bool {
        !self.changes_at(time).is_empty()
    }

    /// Makes the user's changes up to `time` hold from the start.
    ///
    /// # Errors
    /// When the run would be beyond a limit. Nothing has changed then.
    pub fn apply_from_the_start(&mut self, time: SimTime) -> Result<(), Problem> {
        self.edit(self.scenario().with(&self.changes_at(time)))
    }

    #[must_use]
    pub fn can_undo(&self) -> bool {
        !self.earlier.is_empty()
    }

    /// Reverts the user's last change, if there is one.
    pub fn undo(&mut self) {
        if let Some(scenario) = self.earlier.pop() {
            self.switch_to(scenario).expect("it has run before");
            self.settings_changed.retain(|(height, ..)| *height < self.earlier.len());
        }
    }

    /// Switches to a changed scenario, and saves the current one for undo. Does nothing if they are equal, and fails
    /// without any change if the new one is invalid.
    fn edit(&mut self, scenario: LoadScenario) -> Result<(), Problem> {
        let before = LoadScenario::clone(self.scenario());
        if scenario != before {
            self.switch_to(scenario)?;
            self.earlier.push(before);
        }
        Ok(())
    }

    /// Replaces the scenario, and discards the history from the point at which the two runs diverge. The undo stack
    /// isn't touched.
    fn switch_to(&mut self, scenario: LoadScenario) -> Result<(), Problem> {
        self.replay.change(scenario)?;
        let kept = self.replay.samples().len();
        self.health.truncate(kept);
        self.values.truncate(kept / SAMPLES_PER_SECOND);
        Ok(())
    }
}
