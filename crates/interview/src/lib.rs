//! System design interview questions. In format 3, which `design` has, the candidate fills the slots of a request path, and the
//! whole path is simulated under load. `legacy` has formats 1 and 2. The other modules have the texts that all formats share.

mod attempt;
mod cards;
#[doc(hidden)]
pub mod design;
#[cfg(feature = "files")]
pub mod file;
mod flow;
mod legacy;
mod list;
mod own_words;
mod proof;
mod question;
mod search;

pub use attempt::{Attempt, InterviewPhase};
pub use cards::{HasCards, anki};
pub use flow::{BusinessNeed, NEEDS};
pub use legacy::counting::{CountedRun, CountingRules, ExclusiveItem, SimulatedUser, UserOutcome};
pub use legacy::counts::{BusinessMetric, Counts};
#[cfg(feature = "files")]
pub use legacy::format_1::format;
pub use legacy::format_1::{
    AnswerClaim, CountedRunV1, Criterion, EndingV1, FollowUp, LEVELS, OperationV1, QUESTION_FORMAT, QuestionV1,
    QuestionsV1, RUBRIC, RunIdV1, prove,
};
pub use legacy::outcome_picture::{DotGrid, WaitChart};
pub use legacy::runs::{DesignRun, RunId, Scenarios, replace_cas_with_read_then_write};
pub use legacy::screen_time::SCREEN_TIME_MAX;
pub use legacy::services::{Service, ValueTrail};
pub use legacy::tasks::{Alternative, Decision, Ending, Interviews, Price, Task};
#[doc(hidden)]
pub use list::{AnyQuestion, QuestionList};
pub use own_words::{best_keyword_match, number_in, sentence_with};
pub use proof::{Finding, Proof};
pub use question::{
    Card, ClarifyingQuestion, Estimate, INTERVIEW_FORMAT, Interview, Passage, RubricPoint, format_number,
};
#[doc(hidden)]
pub use search::search_document;

#[doc(hidden)]
pub use crate::legacy::renamed::root::*;
