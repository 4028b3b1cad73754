//! Prices both sides of a trade-off: failed requests, wrong data and slowness, in dollars a year.
//!
//! *Measurements* come from runs, and *assumptions* from the user. `price` is the only place where the two meet, so editing an
//! assumption never needs a run.

mod assumptions;
mod decision;
mod estimate;
mod figure;
mod inputs;
pub mod lesson;
pub mod measure;
mod price;
mod scale;

pub use assumptions::{Assumption, Assumptions, Business};
pub use decision::{CLEAR_SHARE, Comparison, Confidence, DRAWS, Flip, Zone};
pub use estimate::{Cell, Estimate, Memo, Section, Source, Sum, Table, Term, Verdict, cell};
pub use figure::{FigureError, Unit, amount, dollars, milliseconds, percent, two_digits};
pub use inputs::{InputError, Inputs};
pub use price::{ByKind, Cost, Harms, Kind, Measured, Part, Wrong, YEAR_S, cheapest, price};
pub use scale::Scale;
