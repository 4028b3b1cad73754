//! Lessons on the page: what a step asks for, in words, and the panel that leads through it.

pub mod answers;
pub mod course;
pub mod goal;
pub mod ledger;
pub mod outline;
pub mod plan;
pub mod prediction;
pub mod progress;
pub mod qr_code;
pub mod results;
pub mod step_numbers;
pub mod syllabus;
pub mod vocabulary;
