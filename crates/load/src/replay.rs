//! A run that can be changed at any moment of its past. Looking back needs only the samples. A change restores a
//! checkpoint, or starts over if it is earlier than all of them, and the run is then replayed from there.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::base::{SimDuration, SimTime};

use crate::{LoadScenario, Problem, Sample, Simulation};

/// The simulated time between two checkpoints.
const CHECKPOINT_INTERVAL: SimDuration = SimDuration::from_secs(5);
/// The most checkpoints that are kept, which is enough for the last 30 seconds.
const CHECKPOINTS_MAX: usize = 7;
/// Roughly how many queued items all checkpoints may hold together. A checkpoint copies the queues, so with long ones
/// fewer are kept, but always at least one.
const QUEUED_IN_CHECKPOINTS_MAX: usize = 150_000;

/// A simulation whose scenario can be changed in the past, by going back to a checkpoint and simulating again from
/// there.
#[derive(Debug)]
pub struct Replay {
    run: Simulation,
    /// Copies of the run at recent times, oldest first.
    checkpoints: VecDeque<Simulation>,
    /// The samples from before the last change, which stay valid while the run catches up with it.
    unchanged: Vec<Arc<Sample>>,
}

impl Replay {
    /// Validates a scenario and starts its run.
    ///
    /// # Errors
    /// When the scenario can't run.
    pub fn new(scenario: LoadScenario) -> Result<Self, Problem> {
        scenario.validate_run()?;
        Ok(Self { run: Simulation::new(scenario), checkpoints: VecDeque::new(), unchanged: Vec::new() })
    }

    /// The underlying simulation. After a change, it may be behind `samples` until it has caught up.
    #[must_use]
    pub fn run(&self) -> &Simulation {
        &self.run
    }

    /// All samples that are valid for the current scenario, including those that the run has yet to catch up with after
    /// a change.
    #[must_use]
    pub fn samples(&self) -> &[Arc<Sample>] {
        if self.unchanged.len() > self.run.samples().len() { &self.unchanged } else { self.run.samples() }
    }

    /// Simulates the next 100 ms, and saves a checkpoint if one is due. Returns false once the run is over.
    pub fn tick(&mut self) -> bool {
        let has_run = self.run.tick();
        if self.run.samples().len() == self.unchanged.len() {
            self.unchanged = Vec::new();
        }
        if has_run && self.run.now().0.is_multiple_of(CHECKPOINT_INTERVAL.0) {
            let room = (QUEUED_IN_CHECKPOINTS_MAX / self.run.queued().max(1)).clamp(1, CHECKPOINTS_MAX);
            self.checkpoints.drain(..(self.checkpoints.len() + 1).saturating_sub(room));
            self.checkpoints.push_back(self.run.clone());
        }
        has_run
    }

    /// Switches to another scenario, and keeps as much of the run as the two have in common.
    ///
    /// # Errors
    /// When that scenario can't run. Nothing has changed then.
    pub fn change(&mut self, scenario: LoadScenario) -> Result<(), Problem> {
        scenario.validate_run()?;
        let common = common_past(self.run.scenario(), &scenario);
        self.unchanged = crate::Window::between(self.samples(), SimTime::ZERO, common).0.to_vec();
        self.checkpoints.retain(|checkpoint| checkpoint.now() <= common);
        if self.run.now() > common || common == SimTime::ZERO {
            self.run = self.checkpoints.back().cloned().unwrap_or_else(|| Simulation::new(scenario.clone()));
        }
        self.run.continue_with(Arc::new(scenario));
        Ok(())
    }
}

/// The time up to which two scenarios have the same run.
fn common_past(old: &LoadScenario, new: &LoadScenario) -> SimTime {
    if (old.seed, &old.system, old.settings, &old.breaks) != (new.seed, &new.system, new.settings, &new.breaks) {
        return SimTime::ZERO;
    }
    let same = old.schedule.iter().zip(&new.schedule).take_while(|(old, new)| old == new).count();
    let next = |scenario: &LoadScenario| scenario.schedule.get(same).map_or(scenario.until, |(time, _)| *time);
    next(old).min(next(new))
}
