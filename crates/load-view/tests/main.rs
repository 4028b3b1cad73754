//! Tests the pages of runs under load, their lessons, and the recordings beside their simulations.

mod lesson_pictures;
mod load;
mod load_lessons;
mod mechanisms;
mod picture;
mod recordings;
mod sweep_findings;
mod sweep_measures;
mod walkthroughs;
