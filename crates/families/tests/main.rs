//! What every family must do, checked for those in `src` and for the example of `docs/writing-a-protocol.md`.

mod by_hand;
mod content;
mod course;
mod diagrams;
mod editing;
#[path = "../example/mod.rs"]
mod example;
mod exercises;
mod folders;
mod guarantees;
mod manual_control;
mod runs;

use netsplit_families::family;
