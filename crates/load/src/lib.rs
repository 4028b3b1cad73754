//! Clusters under load. Clients make calls at a given rate, a router turns them into requests to shards, and each shard
//! is a world of its own that runs a real protocol. A run is determined by its [`LoadScenario`] alone.
//!
//! A *call* is what a user waits for. It needs one or more *operations* on the store, and each of those is sent as one
//! or more *requests*, because of retries and hedging.

pub mod application;
mod claim;
mod controls;
pub mod details;
mod draws;
mod group;
pub mod keys;
mod layout;
pub mod lesson;
pub mod link;
mod log_history;
mod measure;
mod needs;
mod node_queue;
pub mod random;
mod run;
mod sample;
mod scenario;
mod scene;
pub mod settings;
mod simulation;
mod slots;
pub mod sweep;
mod topic;
mod validate;

pub use claim::{Claim, Verdict};
pub use controls::{Control, Controls};
pub use measure::{Measure, Window};
pub use run::SteeredRun;
pub use sample::{Counts, Gauges, NodeSample, SAMPLE_INTERVAL, Sample, ShardCounts, ShardSample};
pub use scenario::{Action, Break, COMPILED_LIST, LOAD_FORMAT, LoadScenario, Target};
pub use scene::SceneSetup;
pub use settings::{Setting, Settings};
pub use simulation::{Audit, Halt, Simulation};
pub use topic::Topic;
pub use validate::{Problem, ProblemSource};
