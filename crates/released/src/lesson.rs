//! Scenarios and lessons, and the parsers of their files.

mod claim;
mod compiled;
#[cfg(feature = "files")]
pub mod format;
pub mod hands;
mod known;
mod scenario;
mod step;
mod step_view;
mod story;
mod system;

pub use netsplit_session::lesson::{
    COURSES, Citation, ClaimVerdict, ClaimedOutcome, Comparison, GlossaryEntry, INDEX_FORMAT, LESSON_FORMAT,
    LESSON_INDEX_FORMAT, MinorityRead, MinorityWrite, Origin, PartitionBehaviour, ProcessState, PublishedClass, Region,
    Remedy, RunMode, SCENARIO_FORMAT, StepProperties, current_sites, highest_term, move_command, one_way_delay, region,
    region_links, regions, round_trip, round_trip_between,
};

pub use claim::{Claim, ClaimMonitor, Fact, FactContext, FactDescriber, FactSubjects, Literal, Predicate, Quantifier};
pub use compiled::{Lesson, LessonEntry, LessonIndex, Level, Section, Topic};
pub use known::{KnownSystem, MeasuredSystem};
pub use scenario::{ExtraStore, Scenario, ScenarioChange, ScenarioError, ScriptAction, Stores, WaitUntil};
pub use step::{
    AnswerChoice, ComparisonStart, DecidingRecord, LessonStep, MultipleChoice, StepActivity, StepKeyword, StepKind,
    StepSetup, Variant,
};
pub use step_view::{Panel, Reading, StageHighlight, StepView, Tool};
pub use story::{
    CommonQuestion, FollowUpLink, GalleryCard, GalleryGroup, LinkTarget, PredictionChoice, ScenarioEntry,
    ScenarioIndex, Story, StoryPrediction,
};
pub use system::{Configures, System};

#[doc(hidden)]
pub use crate::renamed::lesson::*;

/// The binary format of the page's own data: a short header, then the packed value.
pub mod packed {
    pub use netsplit_session::lesson::packed::{PACKED_FORMAT, PackedError, pack, unpack};
}

/// The text of lessons as a small closed tree: the page needs no Markdown parser, and no text can inject markup.
pub mod text {
    #[doc(hidden)]
    pub use crate::renamed::lesson_text::*;
    pub use netsplit_session::lesson::text::{Block, TextSpan, before_and_after, plain_text, words, words_in_line};
}
