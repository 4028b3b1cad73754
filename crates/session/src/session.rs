//! One run that the user steers: commands in, states out. Owns checkpoints, seek, branches, undo and the run record;
//! [`Cluster`] hides which protocol runs. Knows nothing of Leptos.

#[doc(hidden)]
pub mod base64;
mod branch;
mod checkpoints;
mod cluster;
mod ensemble;
pub mod homework;
pub mod link;
pub mod pacelc;
pub mod proof;
mod record;
mod replay;
mod run;
mod steering;
pub mod under_cut;
pub mod walk;

pub use branch::{Branch, BranchId};
pub use checkpoints::CheckpointSpacing;
pub use cluster::{Cluster, Visit};
pub use ensemble::{Difference, Ensemble};
pub use record::{RECORD_FORMAT, RecordError, RunRecord, ScenarioRef, StoreRun};
pub use replay::Replay;
pub use run::{RunReport, run_scenario, run_with};
#[doc(hidden)]
pub use steering::ParkedSession;
pub use steering::{Session, SessionError};

#[doc(hidden)]
pub use crate::compat::session::*;
