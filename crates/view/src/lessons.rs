//! Lessons on the page: what a step asks for, in words, and the panel that leads through it.

pub mod goal;
pub mod guess;
pub mod plan;
pub mod qr_code;
