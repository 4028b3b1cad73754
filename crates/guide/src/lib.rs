//! What guides a visitor, as plain values: the narration, the set-up and settings of a run, lessons, and the search.

pub mod databases;
pub mod glossary;
pub mod lessons;
pub mod read_costs;
pub mod scenario_subjects;
pub mod search;
pub mod settings;
pub mod setup;
pub mod story;
pub mod walkthrough;
