//! Tests the narration, the set-up, lessons and the search against whole runs.

mod classes;
mod comparison_runs;
mod course;
mod first_minute;
mod gallery;
mod glossary;
mod goal;
mod known_causes;
mod lessons;
mod moving;
mod picture;
mod read_costs;
mod results;
mod scoreboard;
mod search;
mod setup;
mod show_me;
mod step_numbers;
mod story;
mod teaching;
mod walkthrough;
