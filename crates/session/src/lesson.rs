//! Scenarios and lessons: how a run is set up, what it is claimed to show, and what a lesson says and asks. Knows nothing of
//! how any of it is drawn.

mod catalogue;
mod change;
mod claim;
mod compiled;
mod distance;
pub mod hands;
mod known;
pub mod packed;
mod problems;
mod regions;
mod scenario;
mod step;
mod stores;
mod story;
#[doc(hidden)]
pub mod system;
pub mod text;
mod topic;
mod watcher;

pub use catalogue::{Asked, Card, Entry, Group, INDEX_FORMAT, Index};
pub use change::{Act, Change, Until};
pub use claim::{
    Claim, Comparison, Fact, Literal, Named, NodeWord, OutcomeWord, Predicate, Quantifier, Sight, Telling, epoch,
};
pub use compiled::{
    GlossaryEntry, LESSON_FORMAT, LESSON_INDEX_FORMAT, Lesson, LessonEntry, LessonIndex, Level, Section, Source,
};
pub use distance::{between, moving, one_way, whereabouts};
pub use known::{Fate, Heard, KnownSystem, Placed, Published, Remedy, UnderCut};
pub use regions::{Region, region, region_links, regions, round_trip};
pub use scenario::{SCENARIO_FORMAT, Scenario, ScenarioError};
pub use step::{
    Choice, Deciding, Happening, Mark, Origin, Panel, Question, Reading, Runs, Setup, Start, Step, StepKind, StepView,
    StepWord, Tool, Variant, Way,
};
pub use stores::{Store, Stores};
pub use story::{Answer, Bet, Next, Opens, Story};
pub use system::{Configures, System};
pub use topic::{COURSES, Topic};
pub use watcher::{ClaimVerdict, Watcher};
