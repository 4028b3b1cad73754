//! The tests of the crate, as one program.

mod decisions;
mod figures;
mod formulas;
mod measuring;
