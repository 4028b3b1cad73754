//! A simulation under load as a session's [`Run`]. One event is one sample interval, and an action changes its scenario.

use std::any::Any;
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::sync::Arc;

use netsplit_session::lesson::Metrics;
use netsplit_session::session::{AnyWorld, CheckpointLimit, Run};
use netsplit_sim::base::{Moment, SimDuration, SimTime};
use netsplit_sim::sim::{self, ActionError, MemoryLimit};
use xxhash_rust::xxh64::xxh64;

use crate::{Action, Halt, LoadScenario, SAMPLE_INTERVAL, SceneSetup, Simulation, Window};

/// The samples between two checkpoints.
const CHECKPOINT_INTERVAL: u64 = 50;
/// The most checkpoints that are kept, which is enough for the last 30 seconds.
const CHECKPOINTS_MAX: usize = 7;
/// Roughly how many queued items all checkpoints may hold together. A checkpoint copies the queues, so with long ones
/// fewer are kept.
const QUEUED_IN_CHECKPOINTS_MAX: usize = 150_000;

/// A simulation under load that a session steers. It goes on past its scenario's end if it is asked to.
///
/// One event is one sample, and an action changes the scenario. The page shows the past from the samples, and reschedules the
/// session's actions when the user changes it.
#[derive(Clone, Debug)]
pub struct SteeredRun {
    setup: Arc<SceneSetup>,
    simulation: Simulation,
}

// The shards are trait objects, which hide from the compiler that they are plain values.
impl UnwindSafe for SteeredRun {}
impl RefUnwindSafe for SteeredRun {}

impl SteeredRun {
    pub(crate) fn new(setup: SceneSetup) -> Self {
        Self { simulation: Simulation::new(setup.scenario.clone()), setup: Arc::new(setup) }
    }

    /// The simulation of a session's run.
    ///
    /// # Panics
    /// When the run isn't under load.
    #[must_use]
    pub fn simulation(run: &dyn Run) -> &Simulation {
        &(run as &dyn Any).downcast_ref::<Self>().expect("the run is under load").simulation
    }

    /// The moment at which every such run takes its sample for a time.
    #[must_use]
    pub fn moment_at(time: SimTime) -> Moment {
        Moment { time, events: time.0 / SAMPLE_INTERVAL.0 }
    }
}

impl Run for SteeredRun {
    fn boxed_clone(&self) -> Box<dyn Run> {
        Box::new(self.clone())
    }

    fn now(&self) -> Moment {
        Self::moment_at(self.simulation.now())
    }

    fn next_event_at(&mut self) -> Option<SimTime> {
        Some(self.simulation.now() + SAMPLE_INTERVAL).filter(|next| *next <= LoadScenario::UNTIL_MAX)
    }

    fn step_until(&mut self, until: SimTime) -> bool {
        self.next_event_at().is_some_and(|next| next <= until) && self.simulation.tick_past_the_end()
    }

    fn advance(&mut self, until: SimTime) {
        while self.step_until(until) {}
    }

    fn advance_to(&mut self, moment: Moment) {
        self.advance(moment.time);
    }

    /// A setting that holds for the whole run makes it simulate its past again, so the page schedules those at the start.
    fn apply(&mut self, action: &sim::Action) -> Result<(), ActionError> {
        let (action, now) = (Action::unpack(action).ok_or(ActionError::InvalidUnderLoad)?, self.simulation.now());
        let scenario = self.setup.changed(self.simulation.scenario(), now, action);
        let scenario = scenario.map_err(|_| ActionError::InvalidUnderLoad)?;
        if action.holds_from_the_start(now) {
            self.simulation = Simulation::new(scenario);
            self.advance(now);
        } else {
            self.simulation.continue_with(Arc::new(scenario));
        }
        Ok(())
    }

    /// It keeps no trace, so this covers the calls of each sample and their outcomes.
    fn trace_hash(&self) -> u64 {
        self.simulation.samples().iter().fold(0, |hash, sample| {
            let counts =
                [sample.counts.calls, sample.counts.succeeded, sample.counts.rejected, sample.counts.timed_out];
            xxh64(counts.map(u32::to_le_bytes).as_flattened(), hash)
        })
    }

    fn halted(&self) -> Option<sim::Halt> {
        self.simulation.halted().map(|halt| match halt {
            Halt::Queued => sim::Halt::OpenOperations,
            Halt::InFlight => sim::Halt::MessagesInFlight,
            Halt::Logs | Halt::List => sim::Halt::TraceBytes,
        })
    }

    fn halt_reason(&self) -> Option<String> {
        self.simulation.halted().map(|halt| halt.to_string())
    }

    /// Its own limits on queues and logs bound its memory.
    fn limit_memory(&mut self, _: MemoryLimit) {}

    fn checkpoint_limit(&self) -> CheckpointLimit {
        let count = (QUEUED_IN_CHECKPOINTS_MAX / self.simulation.queued().max(1)).clamp(1, CHECKPOINTS_MAX);
        CheckpointLimit::Latest { count, events: CHECKPOINT_INTERVAL }
    }

    fn world(&self) -> Option<&dyn AnyWorld> {
        None
    }

    fn metrics(&self) -> Option<&dyn Metrics> {
        Some(self)
    }
}

impl Metrics for SteeredRun {
    fn metric(&self, name: &str, over: SimDuration) -> Option<f64> {
        Window(self.simulation.samples()).metric(name, over)
    }
}
