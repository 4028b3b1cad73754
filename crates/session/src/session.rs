//! One run that the user steers: commands in, states out. Owns checkpoints, seek, branches, undo and the run record;
//! [`AnyWorld`] hides which protocol runs. Knows nothing of Leptos.

mod any_world;
mod branch;
mod checkpoints;
mod ensemble;
pub mod homework;
pub mod link;
pub mod pacelc;
pub mod proof;
mod record;
mod replay;
mod run;
mod run_report;
mod steering;
pub mod under_cut;
pub mod walk;

#[cfg(not(target_arch = "wasm32"))]
pub use any_world::JsonRecord;
pub(crate) use any_world::start_as;
pub use any_world::{AnyFlight, AnyRecord, AnyWorld, Simulated, link_deferred, start_world};
pub use branch::{Branch, BranchId};
pub use checkpoints::{CheckpointLimit, CheckpointSpacing};
pub use ensemble::{Difference, Ensemble};
pub use record::{RECORD_FORMAT, RecordError, RunRecord, ScenarioRef, StoreRun};
pub use replay::Replay;
pub use run::{Run, Start};
pub use run_report::{RunReport, run_scenario, run_with};
#[doc(hidden)]
pub use steering::ParkedSession;
pub use steering::{Session, SessionError, SessionOptions};
