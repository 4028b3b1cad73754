//! Scenarios and lessons: how a run is set up, what it is claimed to show, and what a lesson says and asks. Knows nothing of
//! how any of it is drawn.

mod catalogue;
mod change;
mod claim;
mod compiled;
mod cost;
mod defaults;
mod distance;
mod duration;
#[doc(hidden)]
pub mod editions;
mod evidence;
mod family;
pub mod hands;
mod known;
pub mod needs;
pub mod packed;
mod problems;
mod recording;
mod regions;
mod scenario;
mod step;
mod stores;
mod story;
mod system;
pub mod text;
mod topic;
mod under_load;
mod watcher;

pub use catalogue::{CommonQuestion, GalleryCard, GalleryGroup, INDEX_FORMAT, ScenarioEntry, ScenarioIndex};
pub use change::{ScenarioChange, ScriptAction, WaitUntil};
pub use claim::{
    Claim, ClaimedOutcome, Comparison, Fact, FactContext, FactDescriber, FactSubjects, Literal, Predicate,
    ProcessState, Quantifier, highest_term,
};
pub use compiled::{
    Citation, GlossaryEntry, LESSON_FORMAT, LESSON_INDEX_FORMAT, Lesson, LessonEntry, LessonIndex, Level, Section,
};
pub use cost::{CostClaim, CostFigure, CostScene, Priced};
pub use distance::{current_sites, move_command, one_way_delay, round_trip_between};
pub use duration::estimated_minutes;
pub use evidence::{Area, Evidence};
pub use family::{
    Election, Family, FamilyConfig, FamilyNode, MeasureQuestion, Part, ReadFreshness, ReplicatedLog, SettingValue,
};
pub use known::{KnownSystem, MeasuredSystem, MinorityRead, MinorityWrite, PartitionBehaviour, PublishedClass, Remedy};
#[doc(hidden)]
pub use known::{Outcomes, Recorded, SystemCard};
pub use recording::{Counts, NodePosition, Recording, Stop};
pub use regions::{Region, region, region_links, regions, round_trip};
pub use scenario::{SCENARIO_FORMAT, Scenario, ScenarioError};
pub use step::{
    AnswerChoice, ComparisonStart, DecidingRecord, LessonStep, MultipleChoice, Origin, Panel, Reading, RunMode,
    StageHighlight, StepActivity, StepKeyword, StepKind, StepProperties, StepSetup, StepView, Tool, Variant,
};
pub use stores::{ExtraStore, Stores};
pub use story::{FollowUpLink, LinkTarget, PredictionChoice, Story, StoryPrediction};
pub use system::{BackupSettings, Capabilities, Configures, LocalReads, Quorums, RaftSettings, System};
pub use topic::{COURSES, Topic};
pub use under_load::{LoadScene, Metrics, UnderLoad};
pub use watcher::{ClaimMonitor, ClaimVerdict};
