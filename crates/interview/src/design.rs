//! Questions in which the candidate builds a design. A *design* has an option for each of the question's *choices*. A
//! *trial* is a load with some faults, and a *requirement* limits the harm in one trial. In a *round*, the candidate
//! predicts a trial's outcome and repairs the design. Verdicts, levels and pictures are all derived from runs.
//!
//! Everything asks for runs through `Runs`, which on the page answers `Pending` until a run has been simulated. An attempt stores
//! answers, not verdicts. `guessers` tries to earn a level without understanding.

mod attempt;
pub mod board;
mod chart;
mod choices;
pub mod cost;
pub(crate) mod coverage;
mod defaults;
mod earlier;
mod echo;
mod export;
mod guessers;
mod matrix;
mod narration;
pub mod outcome;
mod proof;
mod question;
mod rating;
mod review;
mod rounds;
mod run;
mod shuffle;
pub mod stage;
mod strip;
mod verdict;
mod witness;
mod words;

pub use attempt::{DesignAttempt, EarlierWork, Part};
pub use board::Draft;
pub use chart::left_margin;
pub use choices::Design;
pub use guessers::{Guessing, RANDOM_ATTEMPTS};
pub use matrix::{MatrixCell, MatrixRow};
pub use proof::DesignProof;
pub use question::{
    Changes, Choice, DESIGN_FORMAT, DesignOption, DesignQuestion, EstimateMistake, Evidence, FIRST_DESIGN_FORMAT,
    Group, HarmPrice, Level, Listing, Opening, Requirement, Setup, Slot, Trial, Whiteboard,
};
pub use rating::{Rating, Score};
pub use review::{ReviewRow, ToleratedHarm, review_headline};
pub use rounds::{Answer, Contrast, Help, Mark, Repair, Round, RoundReport, Told};
pub use run::{LOADS, Pending, Run, RunKey, RunKind, Runs, SCREEN_SECONDS_MAX, USUAL_LOAD};
pub use strip::{DOTS_MAX, Strip, Ticket};
pub use verdict::Verdict;
pub use witness::RunSearch;
pub use words::Words;
