//! Netsplit: a deterministic simulation of replication protocols, consistency checkers, and runs that can be steered and replayed.
//!
//! This crate is the library's only supported entry point. Whatever it exports keeps working in later versions. It has the five
//! protocols that it was released with: a file or link that uses a later feature gives an error.

#![cfg_attr(
    feature = "ui",
    expect(
        unreachable_pub,
        reason = "the component macro writes public items for components that only this crate sees"
    )
)]

pub use netsplit_released::{base, check, data, family, lesson, protocol, session, sim, swarm};

#[cfg(feature = "ui")]
#[doc(hidden)]
pub mod ui;

/// System design interview questions of formats 1 and 2, in which each design is a scenario.
#[expect(deprecated, reason = "former names stay exported")]
pub mod interview {
    pub use netsplit_interview::{
        Alternative, AnswerClaim, Attempt, BusinessMetric, BusinessNeed, Card, ClarifyingQuestion, CountedRun,
        CountedRunV1, CountingRules, Counts, Criterion, Decision, DesignRun, DotGrid, Ending, EndingV1, Estimate,
        ExclusiveItem, Finding, FollowUp, HasCards, INTERVIEW_FORMAT, Interview, InterviewPhase, Interviews, LEVELS,
        NEEDS, OperationV1, Passage, Price, Proof, QUESTION_FORMAT, QuestionV1, QuestionsV1, RUBRIC, RubricPoint,
        RunId, RunIdV1, SCREEN_TIME_MAX, Scenarios, Service, SimulatedUser, Task, UserOutcome, ValueTrail, WaitChart,
        anki, best_keyword_match, format_number, number_in, prove, replace_cas_with_read_then_write, sentence_with,
    };
    #[doc(hidden)]
    pub use netsplit_interview::{
        Claimed, Clarify, Count, Counting, Dots, End, Fate, Need, ON_SCREEN, Operation, Part, Person, Play, Played,
        Point, Question, Questions, Row, Run, Thing, Turn, Waits, grouped, look_then_write, with_most,
    };

    /// The authors' format for questions.
    #[cfg(feature = "cli")]
    pub mod file {
        #[doc(hidden)]
        pub use netsplit_interview::file::Written;
        pub use netsplit_interview::file::{ParsedQuestion, parse, tables};
    }

    /// The authors' format for questions of format 1.
    #[cfg(feature = "cli")]
    pub mod format {
        pub use netsplit_interview::format::{parse, tables};
    }
}
