//! Interview questions: a system that somebody is asked to design, in a few operations. For each, a candidate makes some decisions: which
//! store, compare-and-set or not, a queue in front. Every design is a run, counted in business words.

mod attempt;
mod cards;
mod counting;
mod counts;
#[cfg(feature = "files")]
pub mod file;
mod first_format;
mod flow;
mod outcome_picture;
mod own_words;
mod proof;
mod question;
mod runs;
mod screen_time;
mod services;

pub use attempt::{Attempt, Part};
pub use cards::{HasCards, anki};
pub use counting::{Counting, Fate, Person, Played, Thing};
pub use counts::{Count, Counts};
#[cfg(feature = "files")]
pub use first_format::format;
pub use first_format::{
    Claimed, Criterion, End, FollowUp, LEVELS, Operation, Play, QUESTION_FORMAT, Question, Questions, RUBRIC, Turn,
    prove,
};
pub use flow::{NEEDS, Need};
pub use outcome_picture::{Dots, Waits};
pub use own_words::{number_in, sentence_with, with_most};
pub use proof::{Finding, Proof};
pub use question::{
    Alternative, Card, Clarify, Decision, Ending, Estimate, INTERVIEW_FORMAT, Interview, Interviews, Passage, Point,
    Price, Task, grouped,
};
pub use runs::{Run, RunId, Scenarios, look_then_write};
pub use screen_time::ON_SCREEN;
pub use services::{Row, Service};
