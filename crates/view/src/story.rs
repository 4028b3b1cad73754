//! A run as one story: where it opens, what is said under the stage, the bet before its outcome, and where it ends. All of it is a
//! function of the run and of what its reader has answered.

mod bet;
mod line_below_the_stage;
mod opening_and_end;
mod sentence;
mod verdict;

pub use bet::{deeds, mending, right};
pub use line_below_the_stage::{Choice, Reader, Telling, address};
pub use opening_and_end::{Course, Search};
