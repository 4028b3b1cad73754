//! A load scenario as a session starts it: how actions change it, and what a lesson's step adds to it.

use std::any::Any;
use std::sync::Arc;

use netsplit_session::lesson::{LessonStep, LoadScene, Scenario, StepKind, UnderLoad};
use netsplit_session::session::{Run, Session};
use netsplit_sim::base::packing::pack;
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::sim;
use xxhash_rust::xxh64::xxh64;

use crate::{
    Action, Claim, Control, Controls, LoadScenario, Problem, ProblemSource, Setting, Settings, Simulation, SteeredRun,
    Topic,
};

/// A change extends the run, so that its effects have this long to show.
const TIME_AFTER_A_CHANGE: SimDuration = SimDuration::from_secs(60);

/// The scenario of a session under load, before anyone has changed it.
#[derive(Clone, Debug)]
pub struct SceneSetup {
    pub scenario: LoadScenario,
    /// Decides how it is shown.
    pub topic: Topic,
    pub opens_at: SimTime,
    pub stops_at: SimTime,
    /// The settings whose controls the learner gets in a goal.
    pub allow: Vec<Setting>,
    /// What a lesson says about the run.
    pub claims: Vec<Claim>,
    /// Whether it is part of a walkthrough.
    pub is_recorded: bool,
}

impl SceneSetup {
    /// The whole of a scenario's run, outside a lesson.
    #[must_use]
    pub fn whole(scenario: LoadScenario, topic: Topic) -> Self {
        let (opens_at, stops_at) = (SimTime::ZERO, scenario.until);
        Self { scenario, topic, opens_at, stops_at, allow: Vec::new(), claims: Vec::new(), is_recorded: false }
    }

    /// The one behind the engine's handle.
    #[must_use]
    pub fn of(scene: &UnderLoad) -> Option<&Self> {
        (&**scene as &dyn Any).downcast_ref()
    }

    /// That of a lesson's step, or of one of the runs that it compares. `None` if the lesson isn't under load.
    #[must_use]
    pub fn of_step(step: &LessonStep, option: Option<usize>) -> Option<&Self> {
        let change = match (&step.kind, option) {
            (StepKind::Vary { options, .. }, Some(option)) => &options.get(option)?.change,
            _ => &step.setup.change,
        };
        Self::of(change.load.as_ref()?)
    }

    /// Starts a session, without simulating anything yet.
    ///
    /// # Errors
    /// When the scenario can't run.
    pub fn into_session(self) -> Result<Session, Problem> {
        self.scenario.validate_run()?;
        let seed = self.scenario.seed;
        let scenario = Scenario { load: Some(self.into()), ..Scenario::default() };
        Ok(Session::new(&scenario, seed).expect("it has been validated"))
    }

    /// `scenario` with an action at a time. A setting's later changes are dropped, since they would undo this one, and the
    /// run lasts at least another minute if the limits allow.
    ///
    /// # Errors
    /// When the run would be beyond a limit.
    pub fn changed(&self, scenario: &LoadScenario, time: SimTime, action: Action) -> Result<LoadScenario, Problem> {
        let mut changed = scenario.clone();
        if let Action::Set(setting, value) = action {
            setting.check(value).map_err(|message| Problem { cause: ProblemSource::Setting(setting), message })?;
            if action.holds_from_the_start(time) {
                changed = scenario.with(&self.with_dependent_settings(setting, value));
                return changed.validate_run().map(|()| changed);
            }
            changed.schedule.retain(|(at, it)| *at < time || it.setting() != Some(setting));
        }
        changed.add(time, action);
        // Its shard or node may be gone, if their number was lowered after the action was first given.
        let changed = changed.with(&[]);
        let until = changed.until.max((time + TIME_AFTER_A_CHANGE).min(LoadScenario::UNTIL_MAX));
        let longer = LoadScenario { until, ..changed.clone() };
        longer.validate_run().map(|()| longer).or_else(|_| changed.validate_run().map(|()| changed))
    }

    fn with_dependent_settings(&self, setting: Setting, value: u64) -> Vec<(Setting, u64)> {
        let mut values = vec![(setting, value)];
        if (self.topic, setting) == (Topic::Cells, Setting::Shards) {
            // Fewer cells are larger ones: the fleet keeps at least its size.
            let Settings { shards, threads, .. } = self.scenario.settings;
            values.push((Setting::Threads, u64::from(shards * threads).div_ceil(value).min(1_000)));
        }
        values
    }

    /// The controls that the learner gets in a goal.
    #[must_use]
    pub fn controls(&self) -> Vec<Control> {
        Controls::of(self.topic, &self.scenario).only(&self.allow)
    }

    /// Validates a claim, and judges it by the run with its settings. `runs` has those that were begun for earlier claims.
    fn judge_claim(&self, claim: &Claim, runs: &mut Vec<Simulation>) -> Result<String, String> {
        let claimed = LoadScenario { claims: vec![claim.clone()], ..self.scenario.clone() };
        claimed.validate().map_err(|problem| format!("“{}”: {problem}", claim.name))?;
        let scenario = self.scenario.with(&claim.with);
        let at = runs.iter().position(|run| **run.scenario() == scenario).unwrap_or_else(|| {
            runs.push(Simulation::new(scenario));
            runs.len() - 1
        });
        let run = &mut runs[at];
        while run.now() < claim.until && run.tick() {}
        if let Some(halt) = run.halted().filter(|_| run.now() < claim.until) {
            return Err(format!("the run stops early, because {halt}"));
        }
        let verdict = claim.judge(run);
        if verdict.holds {
            return Ok(claim.name.clone());
        }
        let value = verdict.value.map_or("not measurable".to_owned(), |value| format!("{value:.1}"));
        Err(format!("“{}” doesn't hold: `{}` is {value}", claim.name, claim.measure.word()))
    }
}

impl From<SceneSetup> for UnderLoad {
    fn from(setup: SceneSetup) -> Self {
        Self(Arc::new(setup))
    }
}

impl LoadScene for SceneSetup {
    fn start(&self) -> Result<Box<dyn Run>, String> {
        self.scenario.validate_run().map_err(|problem| problem.message)?;
        Ok(Box::new(SteeredRun::new(self.clone())))
    }

    fn opens_at(&self) -> SimTime {
        self.opens_at
    }

    fn stops_at(&self) -> SimTime {
        self.stops_at
    }

    fn is_recorded(&self) -> bool {
        self.is_recorded
    }

    fn run_hash(&self) -> u64 {
        xxh64(&pack(&(&self.scenario, self.topic), Vec::new()), 0)
    }

    fn task_hash(&self) -> u64 {
        let LoadScenario { seed, system, settings, schedule, breaks, .. } = &self.scenario;
        let task = (seed, system, settings, schedule, breaks, self.opens_at, self.stops_at, &self.allow);
        xxh64(&pack(&task, Vec::new()), 0)
    }

    fn check_by_hand(&self, action: &sim::Action) -> Result<(), String> {
        let Some(Action::Set(setting, value)) = Action::unpack(action) else {
            return Err("the step only has settings".to_owned());
        };
        setting.check(value)?;
        if self.controls().iter().any(|control| control.setting() == setting && control.offers(value)) {
            return Ok(());
        }
        let (key, value) = (setting.describe().key, setting.describe().kind.label(value));
        Err(format!("no control in `allow` sets `{key}` to {value}"))
    }

    fn judge(&self, run: &dyn Run) -> Vec<Result<String, String>> {
        let controls = self.controls();
        let missing = self.allow.iter().filter(|setting| controls.iter().all(|it| it.setting() != **setting));
        let missing = missing.map(|setting| {
            Err(format!("the page has no control for `{}` in this kind of scenario", setting.describe().key))
        });
        let mut runs = vec![SteeredRun::simulation(run).clone()];
        missing.chain(self.claims.iter().map(|claim| self.judge_claim(claim, &mut runs))).collect()
    }
}
