//! A run that the user steers: checkpoints, seeking, branches, undo and share links.

mod cluster;
pub mod homework;
pub mod link;
pub mod pacelc;
pub mod proof;
mod record;
mod report;
mod steering;
pub mod under_cut;
pub mod walk;

pub use netsplit_session::session::{BranchId, CheckpointSpacing, Difference, RECORD_FORMAT, RecordError};

pub use cluster::{Cluster, Visit};
#[doc(hidden)]
pub use pacelc as place;
pub use record::{RunRecord, ScenarioRef, StoreRun};
pub use report::{RunReport, run_scenario, run_with};
pub use steering::{Branch, Ensemble, Replay, Session, SessionError};

#[doc(hidden)]
pub use crate::renamed::session::*;
