//! What sessions and lessons know of a run under load, which a crate above this one simulates.

use std::any::Any;
use std::fmt::Debug;
use std::ops::Deref;
use std::panic::RefUnwindSafe;
use std::sync::Arc;

use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::sim::Action;
use serde::{Serialize, Serializer};

use crate::session::Run;

/// A load scenario, and the part of its run that a lesson's step shows.
pub trait LoadScene: Any + Debug + Send + Sync + RefUnwindSafe {
    /// Creates the run, before its first event.
    ///
    /// # Errors
    /// Why it can't run.
    fn start(&self) -> Result<Box<dyn Run>, String>;

    /// Where the step opens.
    fn opens_at(&self) -> SimTime;

    /// Where the step's run stops.
    fn stops_at(&self) -> SimTime;

    /// Whether the run is a recorded one, which a walkthrough replays.
    fn is_recorded(&self) -> bool;

    /// A hash that is the same for two scenes of the same run.
    fn run_hash(&self) -> u64;

    /// A hash of the run, the part that is shown and the learner's controls, without any wording.
    fn task_hash(&self) -> u64;

    /// Checks that the learner has a control for an action.
    ///
    /// # Errors
    /// Why they don't.
    fn check_by_hand(&self, action: &Action) -> Result<(), String>;

    /// Judges its claims and controls, given its unchanged run. Each result says what was proven, or what is wrong.
    fn judge(&self, run: &dyn Run) -> Vec<Result<String, String>>;
}

/// A shared [`LoadScene`]. It is never stored: load files have formats of their own, and are converted on reading.
#[derive(Clone, Debug)]
pub struct UnderLoad(pub Arc<dyn LoadScene>);

impl Deref for UnderLoad {
    type Target = dyn LoadScene;

    fn deref(&self) -> &Self::Target {
        &*self.0
    }
}

impl PartialEq for UnderLoad {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl Eq for UnderLoad {}

/// Only for the hashes that tell editions of homework apart.
impl Serialize for UnderLoad {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_u64(self.task_hash())
    }
}

/// What can be measured in a run under load.
pub trait Metrics {
    /// A metric, by its name in files, over the latest part of the run. `None` if there is nothing to measure.
    fn metric(&self, name: &str, over: SimDuration) -> Option<f64>;
}
