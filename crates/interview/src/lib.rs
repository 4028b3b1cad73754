//! System design interview questions. In format 3, which `design` has, the candidate fills the slots of a request path,
//! and the whole path is simulated under load. In formats 1 and 2, a question describes a system by a few operations,
//! and each combination of an operation's decisions is a scenario. Either way, the outcome is counted in business
//! terms.

mod attempt;
mod cards;
mod compat;
mod counting;
mod counts;
#[doc(hidden)]
pub mod design;
#[cfg(feature = "files")]
pub mod file;
mod first_format;
mod flow;
mod list;
mod outcome_picture;
mod own_words;
mod proof;
mod question;
mod runs;
mod screen_time;
mod search;
mod services;

pub use attempt::{Attempt, InterviewPhase};
pub use cards::{HasCards, anki};
pub use counting::{CountedRun, CountingRules, ExclusiveItem, SimulatedUser, UserOutcome};
pub use counts::{BusinessMetric, Counts};
#[cfg(feature = "files")]
pub use first_format::format;
pub use first_format::{
    AnswerClaim, CountedRunV1, Criterion, EndingV1, FollowUp, LEVELS, OperationV1, QUESTION_FORMAT, QuestionV1,
    QuestionsV1, RUBRIC, RunIdV1, prove,
};
pub use flow::{BusinessNeed, NEEDS};
#[doc(hidden)]
pub use list::{AnyQuestion, QuestionList};
pub use outcome_picture::{DotGrid, WaitChart};
pub use own_words::{best_keyword_match, number_in, sentence_with};
pub use proof::{Finding, Proof};
pub use question::{
    Alternative, Card, ClarifyingQuestion, Decision, Ending, Estimate, INTERVIEW_FORMAT, Interview, Interviews,
    Passage, Price, RubricPoint, Task, format_number,
};
pub use runs::{DesignRun, RunId, Scenarios, replace_cas_with_read_then_write};
pub use screen_time::SCREEN_TIME_MAX;
#[doc(hidden)]
pub use search::search_document;
pub use services::{Service, ValueTrail};

#[doc(hidden)]
pub use crate::compat::root::*;
