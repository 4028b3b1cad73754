//! Questions in which the candidate builds a design. A *design* has an option for each of the question's *choices*. A
//! *trial* is a load with some faults, and a *requirement* limits the harm in one trial. Follow-ups, the review and
//! every picture are derived from the runs of a design in those trials.

mod attempt;
mod chart;
mod choices;
pub(crate) mod coverage;
mod defaults;
mod earlier;
mod interviewer;
mod matrix;
mod narration;
pub mod outcome;
mod proof;
mod question;
mod review;
mod run;
pub mod stage;
mod strip;
mod verdict;
mod words;

pub use attempt::{DesignAttempt, Part};
pub use chart::left_margin;
pub use choices::Design;
pub use interviewer::{Answered, FollowUp};
pub use matrix::{MatrixCell, MatrixRow};
pub use proof::DesignProof;
pub use question::{
    Changes, Choice, DESIGN_FORMAT, DesignOption, DesignQuestion, EstimateMistake, Evidence, FIRST_DESIGN_FORMAT,
    Group, HarmPrice, Level, Listing, Opening, Requirement, Setup, Slot, Trial, Whiteboard,
};
pub use review::{Review, ReviewRow};
pub use run::{LOADS, Pending, Run, RunKey, Runs, SCREEN_SECONDS_MAX, USUAL_LOAD};
pub use strip::{Strip, Ticket};
pub use verdict::Verdict;
pub use words::Words;
